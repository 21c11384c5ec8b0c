/** Tests site gateways and hubs: their findings and fixes, and the verdicts that depend on them. */

import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import {
  analyzeFiles,
  applyFirstFix,
  changeRoutes,
  createNetwork,
  editFiles,
  type Files,
  type layouts,
  listHeadlines,
  listNetworkFindings,
  type NetworkOptions,
  type RouteChanges,
  renameHosts,
  writeNetwork,
} from '../../support/gateway-networks.ts'
import { runCommand } from '../cli/run-command.ts'

const write = (
  shape: NetworkOptions['shape'],
  siteCount: number,
  changes: RouteChanges = {},
  layout: keyof typeof layouts = 'vpn',
) => writeNetwork(changeRoutes(createNetwork({ shape, siteCount }), changes), layout, false)
const omit = (files: Files, host: string): Files =>
  new Map([...files].filter(([path]) => !path.endsWith(`${host}/wg0.conf`)))
const query = async (files: Files, ...argv: readonly string[]) =>
  JSON.parse((await runCommand([...argv, '--format', 'json'], files)).output).clusters[0]

const lacksSubnet = write('mesh', 3, { 'gw-east>gw-west': '10.99.0.3/32' })
const lacksTunnel = write('mesh', 3, { 'gw-east>gw-west': undefined, 'gw-west>gw-east': undefined })
const ownInsteadOfOther = { 'gw-east>gw-west': '10.99.0.3/32, 10.1.0.0/24' }
const summaries = { 'gw-east>hub': '10.0.0.0/8', 'gw-west>hub': '10.0.0.0/8' }

test.each([
  ['error: east cannot reach west: gw-east has no route to 10.2.0.0/24', lacksSubnet],
  ['warning: east may not reach west: gw-east has no tunnel to gw-west', lacksTunnel],
  [
    'error: west cannot reach east: gw-east routes its own LAN 10.1.0.0/24 into the tunnel',
    write('mesh', 2, ownInsteadOfOther, 'site'),
  ],
  [
    'error: west cannot reach east: hub routes 10.1.0.0/24 to gw-west instead of gw-east',
    write('hub', 2, { 'hub>gw-east': '10.99.0.2/32, 10.2.0.0/24', 'hub>gw-west': '10.99.0.3/32, 10.1.0.0/24' }),
  ],
  [
    'warning: east may not reach west: hub has no route to 10.2.0.0/24',
    write('hub', 2, { ...summaries, 'hub>gw-west': '10.99.0.3/32' }, 'site'),
  ],
  [
    'error: east1 cannot reach east2 and west: east1 has no route to 10.99.0.0/24',
    omit(write('star', 2, { 'east1>hub': '10.99.0.1/32' }), 'hub'),
  ],
])('reports and fixes "%s"', (headline, files) => {
  expect(listHeadlines(files)).toEqual([headline])
  expect(listHeadlines(applyFirstFix(files, listNetworkFindings(analyzeFiles(files))[0]!))).toEqual([])
})

test('offers no fix if either of two gateways may have the LAN that they route to each other', () => {
  const [finding] = listNetworkFindings(
    analyzeFiles(renameHosts(write('mesh', 2, ownInsteadOfOther), { 'gw-east': 'gw1', 'gw-west': 'gw2' })),
  )
  expect(finding!.headline).toContain('route 10.1.0.0/24 to each other')
  expect(listFixes(finding!)).toEqual([])
})

const withOffice = (prefixes: string, toOffice: string) =>
  writeNetwork(
    changeRoutes(
      [
        ...createNetwork({ shape: 'mesh', siteCount: 2 }),
        { name: 'office', site: undefined, id: 50, peers: new Map() },
      ],
      { 'office>gw-east': prefixes, 'gw-east>office': toOffice },
    ),
  )

test.each<readonly [string, Files]>([
  ['summaries that include the own LAN', write('hub', 2, summaries)],
  [
    'sections without tunnel addresses',
    editFiles(write('mesh', 3), text => text.replaceAll(/10\.99\.0\.\d\/32, /g, '')),
  ],
  ['an office that reaches one site', withOffice('10.99.0.2/32, 10.1.0.0/24', '10.99.0.50/32')],
  ['a summary toward an office', withOffice('10.99.0.2/32', '10.0.0.0/8')],
  ['gateways whose hub has no file', omit(write('hub', 3), 'hub')],
  ['a gateway without a file', omit(write('mesh', 3), 'gw-west')],
  [
    'a site that forwards for two others',
    write('mesh', 3, {
      'gw-east>gw-west': undefined,
      'gw-west>gw-east': undefined,
      'gw-east>gw-north': '10.99.0.4/32, 10.2.0.0/24, 10.3.0.0/24',
      'gw-west>gw-north': '10.99.0.4/32, 10.1.0.0/24, 10.3.0.0/24',
    }),
  ],
  [
    'hooks that route over another link',
    editFiles(lacksTunnel, (text, path) =>
      path.includes('north')
        ? text
        : text.replace('MTU', `PostUp = ip route add 10.${path.includes('east') ? 2 : 1}.0.0/24 via 172.16.0.1\nMTU`),
    ),
  ],
  [
    'files that are named like interfaces',
    new Map([...write('mesh', 3, {}, 'flat')].map(([path, text]) => [path.replace('/gw-', '/wg-gw-'), text])),
  ],
  [
    'IPv6',
    editFiles(write('hub', 2), text =>
      text
        .replaceAll(/10\.(\d+)\.0\./g, 'fd00:$1::')
        .replaceAll('/24', '/64')
        .replaceAll('/32', '/128'),
    ),
  ],
])('accepts %s', async (_, files) => {
  expect(listHeadlines(files)).toEqual([])
  expect((await query(files, 'simulate', '--level', 'ALL')).result).toBe('ok')
  expect((await query(files, 'simulate', '--level', 'ALL', '--lose', 'gateway:gw-east')).result).toBe('fails')
})

test('default routes to a hub carry the traffic, and get one warning', async () => {
  const files = write('hub', 2, { 'gw-east>hub': '0.0.0.0/0', 'gw-west>hub': '0.0.0.0/0' })
  expect(listHeadlines(files)).toEqual(['warning: 0.0.0.0/0 is a default route into the tunnel'])
  expect((await query(files, 'simulate', '--level', 'ALL')).result).toBe('ok')
  expect((await query(files, 'simulate', '--level', 'ALL', '--lose', 'gateway:gw-east')).result).toBe('fails')
})

test('a route to a site includes the node that is its gateway', () => {
  const files = [...write('mesh', 2, { 'gw-east>gw-west': '10.99.0.3/32' }, 'site')]
  const onNodes = new Map(files.map(([path, text]) => [path.replace(/gw-(\w+)/, (_, site) => `${site}1`), text]))
  expect(listHeadlines(onNodes)).toEqual(['error: east cannot reach west: east1 has no route to 10.2.0.0/24'])
})

test('joins gateways that have one interface for each tunnel', () => {
  const files = [...lacksSubnet].flatMap(([path, text]) => {
    const [own, ...peers] = text.split('[Peer]')
    if (peers.length === 0) return [[path, text] as const]
    return peers.map((peer, index) => {
      const link = Number(/10\.99\.0\.(\d)/.exec(own!)![1]) + Number(/10\.99\.0\.(\d)/.exec(peer)![1])
      const single = `${own}[Peer]${peer}`.replaceAll('10.99.0', `10.99.${link}`).replaceAll('51820', `5182${link}`)
      return [path.replace('wg0', `wg${index}`), single] as const
    })
  })
  expect(listHeadlines(new Map(files))).toEqual(listHeadlines(lacksSubnet))
})

test('does not advise removing the subnet of nodes behind a gateway', () => {
  expect(analyzeFiles(write('mixed', 2)).findings.map(({ rule }) => rule)).not.toContain('mesh/prefix-without-node')
})

describe('a split between replicas', () => {
  const lacksEndpoints = editFiles(write('mesh', 2), text => text.replace(/^Endpoint.*\n/m, ''))
  test.each([
    ['gw-east has no route to 10.2.0.0/24', lacksSubnet],
    ['gw-east has no tunnel to gw-west', lacksTunnel],
    ['east cannot reach west through WireGuard', lacksEndpoints],
  ])('is the doubt of the verdict: %s', async (cause, files) => {
    expect(await query(files, 'simulate')).toMatchObject({
      result: 'unknown',
      doubt: expect.stringContaining(cause),
    })
    expect((await runCommand(['simulate', '--all-up', '--fail-on-outage'], files)).status).toBe(1)
    const { output } = await runCommand(['resilience'], files)
    expect(output).toMatch(/^UNKNOWN +Now, with all nodes up, /m)
    expect(output).not.toMatch(/^OK/m)
  })

  test('fails the requests that cross it', async () => {
    expect(await query(lacksSubnet, 'simulate', '--level', 'EACH_QUORUM')).toMatchObject({
      result: 'fails',
      reason: expect.stringMatching(/none is reachable\. east cannot reach west/),
    })
  })

  test('does not concern a keyspace on one side', async () => {
    expect(
      (
        await query(
          editFiles(lacksSubnet, text => text.replace("'west': 2, ", '')),
          'simulate',
        )
      ).result,
    ).toBe('ok')
  })
})

test.each<readonly [string, string, Files]>([
  ['known gateways', 'ok', write('mesh', 2)],
  ['a broken route', 'unknown', lacksSubnet],
  ['nodes whose hub has no file', 'fails', omit(write('star', 2), 'hub')],
  ['gateways whose hub has no file', 'unknown', omit(write('hub', 2), 'hub')],
  ['gateways whose sites are unknown', 'unknown', omit(write('hub', 2, summaries), 'hub')],
])('the scorecard and the assertions agree on %s', async (_, result, files) => {
  expect(
    (await query(files, 'simulate', '--lose', `gateway:${result === 'fails' ? '192.0.2.1' : 'gw-east'}`)).result,
  ).toBe(result)
  const { scorecard } = await query(files, 'resilience')
  for (const failure of ['gateway', 'tunnel']) {
    expect(scorecard).toContainEqual(expect.objectContaining({ failure, result }))
    const asserted = new Map(files).set(
      'foretell.yaml',
      `cassandra: "5.0"\nassertions:\n  - shop survives any 1 ${failure}\n`,
    )
    const rule = analyzeFiles(asserted).findings.find(finding => finding.rule.startsWith('assertions/'))?.rule
    expect(rule).toBe({ fails: 'assertions/failed', unknown: 'assertions/undecidable' }[result])
  }
})

describe.each([true, false])('nodes without peers (private keys: %s)', hasKeys => {
  const nodes = createNetwork({ shape: 'star', siteCount: 2 }).flatMap(host =>
    host.address ? { ...host, peers: new Map() } : [],
  )
  const peerless = writeNetwork(nodes, 'site', hasKeys)

  test('get one finding each, whose fix writes all sections', () => {
    const listOthers = (some: Files) =>
      listNetworkFindings(analyzeFiles(some)).filter(({ rule }) => rule !== 'wireguard/unfilled-values')

    let files: Files = peerless
    for (let left = nodes.length; left > 0; left--) {
      const findings = listOthers(files).flatMap(({ occurrences }) => occurrences)
      expect(findings.map(({ related }) => related)).toEqual(Array(left).fill([]))
      files = applyFirstFix(files, findings[0]!)
    }
    expect(listOthers(files)).toEqual([])
    expect(analyzeFiles(files).findings.map(({ rule }) => rule)).toContain('wireguard/unfilled-values')
    expect(analyzeFiles(files).meshes[0]!.tunnels).toHaveLength(6)
    expect(files.get('east/east1/wg0.conf')!.includes('<public-key-of-west1>')).toBe(!hasKeys)
  })

  test('can complete a section inside a bracket that the editor has closed', () => {
    const path = 'east/east1/wg0.conf'
    const text = `${peerless.get(path)}[P]`
    const items = getCompletions(analyzeFiles(new Map(peerless).set(path, text)), path, text.length - 1)
    const { replace, insertText } = items.find(({ label }) => label === '[Peer] west1')!
    expect(applyEdits({ path, text }, [{ span: replace, newText: insertText }])).toMatch(
      /Endpoint = <address-of-west1>:51820\nPersistentKeepalive = 25\n$/,
    )
  })
})
