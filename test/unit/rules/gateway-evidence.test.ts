/** Tests what makes WireGuard hosts the gateways of a cluster once their routes are wrong, and what does not. */

import { describe, expect, test } from 'vitest'
import { formatMessage, listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import { compareRevisions } from '../../../server/src/core/workspace/revisions/compare-revisions.ts'
import {
  analyzeFiles,
  applyFirstFix,
  changeRoutes,
  createNetwork,
  editFiles,
  type Files,
  type Host,
  listHeadlines,
  listNetworkFindings,
  renameHosts,
  writeNetwork,
} from '../../support/gateway-networks.ts'
import { unwrap } from '../../support/unwrap.ts'

const write = (hosts: readonly Host[], hasKeys = false): Files => writeNetwork(hosts, 'vpn', hasKeys)
const twoSites = (): readonly Host[] => createNetwork({ shape: 'mesh', siteCount: 2 })
const healthy = write(twoSites())
const dropSubnets = (files: Files): Files => editFiles(files, text => text.replace(/, 10\.\d\.0\.0\/24/g, ''))
const anonymous = { 'gw-east': 'gw1', 'gw-west': 'gw2' }

function simulate(files: Files, ...lose: readonly string[]) {
  const request = { lose, level: 'EACH_QUORUM', operation: 'write' } as const
  return unwrap(buildFailureReport(analyzeFiles(files), request)).report.clusters[0]!
}
const listRows = (files: Files): readonly string[] =>
  unwrap(buildResilienceReport(analyzeFiles(files), {})).report.clusters[0]!.scorecard.map(
    ({ failure, result }) => `${failure} ${result}`,
  )
function fixAll(files: Files): Files {
  const [finding] = listNetworkFindings(analyzeFiles(files)).flatMap(({ occurrences }) => occurrences)
  return finding && listFixes(finding)[0] ? fixAll(applyFirstFix(files, finding)) : files
}

describe('gateways without a route that fits', () => {
  const swapped = { 'gw-east>gw-west': '10.99.0.3/32, 10.1.0.0/24', 'gw-west>gw-east': '10.99.0.2/32, 10.2.0.0/24' }
  const hub = createNetwork({ shape: 'hub', siteCount: 2 })
  test.each<readonly [string, Files]>([
    ['their names', dropSubnets(healthy)],
    ['names in another style', renameHosts(dropSubnets(healthy), { 'gw-east': 'EastRouter01', 'gw-west': 'west' })],
    ['their folders', renameHosts(dropSubnets(writeNetwork(twoSites(), 'site')), anonymous)],
    ['their names, against their routes', write(changeRoutes(twoSites(), swapped))],
    [
      'the routes of their hub',
      renameHosts(write(changeRoutes(hub, { 'gw-east>hub': '10.99.0.0/24', 'gw-west>hub': '10.99.0.0/24' })), {
        ...anonymous,
        hub: 'core',
      }),
    ],
    [
      'their routes, with Table = off',
      editFiles(renameHosts(healthy, anonymous), text => text.replace('MTU', 'Table = off\nMTU')),
    ],
  ])('are known by %s', (_, files) => {
    const findings = listNetworkFindings(analyzeFiles(files))
    expect(findings.map(({ rule, severity }) => `${severity} ${rule}`)).toContain('warning reach/broken-route')
    const { result, outcomes } = simulate(files)
    expect([result, ...outcomes.map(({ verdict }) => verdict)]).toEqual(['unknown', 'unknown', 'unknown'])
    const fixed = fixAll(files)
    expect([listHeadlines(fixed), simulate(fixed).result]).toEqual([[], 'ok'])
  })

  test('state the assumption', () => {
    const [finding] = listNetworkFindings(analyzeFiles(dropSubnets(healthy)))
    expect(formatMessage(finding!)).toContain('Foretell assumes that gw-west is the gateway of west')
  })

  test.each([
    ['subnets', dropSubnets],
    ['peers', (files: Files) => editFiles(files, text => text.replace(/\[Peer\][^[]*/, ''))],
  ])('are known from the base of a diff that removes their %s', (_, spoil) => {
    const before = renameHosts(healthy, anonymous)
    const { added } = compareRevisions(analyzeFiles(before), analyzeFiles(spoil(before)), undefined)
    expect(added.map(({ severity, rule }) => `${severity} ${rule}`)).toContain('error change/route-removed')
  })

  test('are known if both have the wrong key for the other', () => {
    const files = editFiles(write(twoSites(), true), text => text.replace(/PublicKey = ..../, 'PublicKey = AAAA'))
    expect(listNetworkFindings(analyzeFiles(files)).map(({ rule }) => rule)).toContain('mesh/wrong-public-key')
    expect(simulate(files).result).not.toBe('ok')
  })
})

test.each<readonly [string, string, (text: string, path: string) => string]>([
  ['a missing comma on both', 'fails', text => text.replace('/32, ', '/32 ')],
  ['both endpoints inside the tunnel', 'fails', text => text.replace('192.0.2.', '10.99.0.')],
  ['one endpoint inside the tunnel', 'unknown', text => text.replace('192.0.2.3', '10.99.0.3')],
  ['keys that were emptied on every host', 'ok', text => text.replace(/PostUp.*/, 'PrivateKey =')],
  ['keys that were left out', 'ok', text => text.replace(/PostUp.*/, 'PrivateKey = REDACTED')],
  [
    'Table = off and routes in hooks',
    'ok',
    text => text.replace('MTU', 'Table = off\nPostUp = ip route add 10.0.0.0/14 dev %i\nMTU'),
  ],
  [
    'Table = off and a routing daemon',
    'ok',
    text => text.replace('MTU', 'Table = off\nMTU').replace(/, 10\.\d\.0\.0\/24/, ', 0.0.0.0/0'),
  ],
])('with %s, a write to both sites is %s', (_, result, change) => {
  for (const files of [healthy, renameHosts(healthy, anonymous)])
    expect(simulate(editFiles(files, change)).result).toBe(result)
})

describe('a VPN for something else', () => {
  const nodes = twoSites().filter(({ address }) => address)
  const createHost = (name: string, id: number): Host => ({ name, site: undefined, id, peers: new Map() })
  const writeVpn = (names: readonly string[], routes: Parameters<typeof changeRoutes>[1]): Files =>
    write(changeRoutes([...nodes, ...names.map((name, index) => createHost(name, 50 + index))], routes))
  const toOneSite = (gateway: string, office: string, toOffice: string): Files =>
    writeVpn([gateway, office], {
      [`${office}>${gateway}`]: '10.99.0.50/32, 10.1.0.0/24',
      [`${gateway}>${office}`]: `10.99.0.51/32${toOffice}`,
    })
  const toBothSites = (office: string, toOffice: string): Files =>
    writeVpn(['vpn-east', 'vpn-west', office], {
      [`${office}>vpn-east`]: '10.99.0.50/32, 10.1.0.0/24',
      [`${office}>vpn-west`]: '10.99.0.51/32, 10.2.0.0/24',
      [`vpn-east>${office}`]: `10.99.0.52/32${toOffice}`,
      [`vpn-west>${office}`]: `10.99.0.52/32${toOffice}`,
    })
  const pair = (a: string, b: string): Files =>
    writeVpn([a, b], { [`${a}>${b}`]: '10.99.0.51/32', [`${b}>${a}`]: '10.99.0.50/32' })
  const without = listRows(write(nodes))
  test.each<readonly [string, Files]>([
    ['an office at one site', toOneSite('gw-east', 'office', ', 10.3.0.0/24')],
    ['an office with a summary', toOneSite('gw-east', 'office', ', 10.0.0.0/8')],
    ['an office with its own name', toOneSite('gw1', 'berlin', ', 192.168.50.0/24')],
    ['an office that is named like a gateway', toOneSite('gw-east', 'gw-berlin', ', 192.168.50.0/24')],
    ['a server that reaches one site', toOneSite('gw-east', 'monitoring', '')],
    ['an office at both sites', toBothSites('berlin', ', 192.168.50.0/24')],
    ['a laptop at both sites', toBothSites('alice', '')],
    ['other servers in both sites', pair('redis-east', 'redis-west')],
    ['offices in the same cities', pair('office-gw-east', 'office-gw-west')],
    [
      'hosts that only forward',
      editFiles(pair('gw1', 'gw2'), text => text.replace('MTU', 'PostUp = sysctl -w net.ipv4.ip_forward=1\nMTU')),
    ],
  ])('changes nothing: %s', (_, files) => {
    expect(listHeadlines(files)).toEqual([])
    expect(listRows(files)).toEqual(without)
    expect(simulate(files).result).toBe('ok')
  })

  test('changes nothing beside the real gateways', () => {
    const office = [...toBothSites('berlin', ', 192.168.50.0/24')].flatMap(([path, text]) =>
      path.startsWith('vpn/') ? [[path, text.replaceAll('10.99.', '10.77.')] as const] : [],
    )
    expect(listRows(new Map([...healthy, ...office]))).toEqual(listRows(healthy))
  })

  test('changes nothing if the office has no file', () => {
    const files = new Map(
      editFiles(toOneSite('gw-east', 'office', ', 10.0.0.0/8'), text => text.replace('[Peer]', '# office\n[Peer]')),
    )
    files.delete('vpn/office/wg0.conf')
    expect(listRows(files)).toEqual(without)
  })

  test('gateways of one cluster say nothing about another with the same datacenters', () => {
    const other = [...write(nodes)].flatMap(([path, text]) =>
      path.includes('/')
        ? [[`search/${path}`, text.replace('shop', 'search').replace(/10\.(\d)\.0/g, '10.7$1.0')] as const]
        : [],
    )
    expect(listHeadlines(new Map([...healthy, ...other]))).toEqual([])
  })
})

describe.each([true, false])('an active and a standby gateway (private keys: %s)', hasKeys => {
  const addStandbys = (files: Files): Files =>
    new Map([
      ...files,
      ...[...files].flatMap(([path, text]) =>
        path.includes('gw-') ? [[path.replace('/wg0', '-b/wg0'), text] as const] : [],
      ),
    ])
  const files = addStandbys(write(twoSites(), hasKeys))

  test('get no finding, and the failure of one is unknown', () => {
    expect(listHeadlines(files)).toEqual([])
    expect([simulate(files).result, simulate(files, 'gateway:gw-east').result]).toEqual(['ok', 'unknown'])
    expect(listRows(files)).toContain('gateway unknown')
  })

  test('have their routes checked and fixed together', () => {
    const broken = editFiles(files, text => text.replace(', 10.2.0.0/24', ''))
    expect(simulate(broken).result).not.toBe('ok')
    expect(fixAll(broken)).toEqual(files)
  })

  test('get a warning if their routes differ', () => {
    const differing = editFiles(files, (text, path) =>
      path.includes('east-b') ? text.replace(', 10.2.0.0/24', '') : text,
    )
    expect(listHeadlines(differing)).toEqual([expect.stringMatching(/^warning: .* different routes/)])
    expect(simulate(differing).result).toBe('unknown')
  })
})

test('a copy of the file of another site is no standby', () => {
  const files = new Map(write(createNetwork({ shape: 'hub', siteCount: 2 })))
  files.set('vpn/gw-west/wg0.conf', files.get('vpn/gw-east/wg0.conf')!)
  expect(listNetworkFindings(analyzeFiles(files)).map(({ rule, severity }) => `${severity} ${rule}`)).toContain(
    'error mesh/duplicate-address',
  )
})

test('of two separate pairs of gateways, one must work', () => {
  const second = [...healthy].flatMap(([path, text]) =>
    path.includes('gw-')
      ? [
          [
            path.replace('/wg0', '-2/wg0'),
            text.replaceAll('10.99.', '10.98.').replace(/PublicKey = ..../, 'PublicKey = AAAA'),
          ] as const,
        ]
      : [],
  )
  const files = new Map([...healthy, ...second])
  const dropWest = (part: string) =>
    editFiles(files, (text, path) => (path.includes(part) ? text.replace(', 10.2.0.0/24', '') : text))
  expect([listHeadlines(files), simulate(files).result]).toEqual([[], 'ok'])
  expect(simulate(dropWest('gw-east-2')).result).toBe('ok')
  for (const broken of [dropWest('gw-east'), dropSubnets(files)]) {
    expect(simulate(broken).result).toBe('unknown')
    expect(listHeadlines(broken)).not.toEqual([])
  }
})
