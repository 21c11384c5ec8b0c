/**
 * Tests the detection of unreachable private endpoints, and that fixes which add an Endpoint cause no other problem.
 */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Finding } from '../../../server/src/core/findings/finding.ts'
import { ruleById } from '../../../server/src/core/findings/rule-by-id.ts'
import { exampleMesh, type LineOverrides } from '../../support/example-mesh.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { applyEachFix, findAll, listProblems } from './rule-results.ts'

type PeerOverrides = Readonly<Record<string, LineOverrides | undefined>>

/** db1 and db2 are in dc1, db3 and db4 in dc2. A key such as `1>4` is the [Peer] section for db4 on db1. */
function mesh(peers: PeerOverrides, settings: LineOverrides = {}): string {
  const hosts = [1, 2, 3, 4].map(host => {
    const hostPeers = Object.entries(peers).filter(([key]) => key.startsWith(`${host}>`))
    return [
      host,
      { interface: settings, peers: Object.fromEntries(hostPeers.map(([key, value]) => [key.slice(2), value])) },
    ]
  })
  const files = exampleMesh(4, Object.fromEntries(hosts))
    .replace(/#- db([34])/g, '#- dc2/db$1')
    .replace(/#- db/g, '#- dc1/db')
    .replaceAll('10.20.1.13', '10.20.2.11')
    .replaceAll('10.20.1.14', '10.20.2.12')
    .replaceAll('/24', '/16')
  return `#- cluster: 2x2\n${files}`
}

const noEndpoint: LineOverrides = { Endpoint: undefined }
const endpoint = (host: string, port = 51820): LineOverrides => ({ Endpoint: `${host}:${port}` })
/** The example cluster has committed keys, and all four of its nodes are seeds. */
const listNetworkProblems = (findings: readonly Finding[]) =>
  listProblems(findings).filter(problem => !/committed-key|every-node-a-seed/.test(problem))
const getProblems = (workspace: string) => listNetworkProblems(findAll(workspace))

/** Asserts that the rule's first fix removes its finding and changes no other, and returns the title of the fix. */
function expectCleanFix(rule: string, workspace: string): string {
  const before = getProblems(workspace)
  const [fixed] = applyEachFix(rule, workspace)
  expect(fixed, `a fix of ${rule}`).toBeDefined()
  expect(listNetworkProblems(fixed!.findings)).toEqual(before.filter(problem => !problem.endsWith(rule)))
  return fixed!.title
}

test('the unchanged mesh has no problems', () => expect(getProblems(mesh({}))).toEqual([]))

describe('mesh/endpoint-out-of-reach', () => {
  const rule = 'mesh/endpoint-out-of-reach'

  describe.each(['192.168.7.4', '172.17.0.1', '172.18.0.5', '[fd12::4]'])(
    '%s with only a neighbor dialing publicly',
    host => {
      test.each([
        ['one remote host', { '1>4': endpoint(host), '2>4': noEndpoint }],
        ['every remote host', { '1>4': endpoint(host), '2>4': endpoint(host) }],
      ])('is reported when %s dials it', (_, peers) => {
        expect(getProblems(mesh(peers))).toEqual([`warning ${rule}`])
        expect(expectCleanFix(rule, mesh(peers))).toBe('Set Endpoint to 192.0.2.4:51820')
      })
    },
  )

  test('a container bridge is no evidence of a private network between the datacenters', () => {
    const workspace = mesh({ '1>3': endpoint('172.17.0.1'), '1>4': endpoint('192.168.7.4') })
    expect(getProblems(workspace)).toEqual([`warning ${rule}`, `warning ${rule}`])
  })

  test.each([
    ['the neighbor dials privately', { '3>4': endpoint('192.168.7.4') }],
    ['several remote hosts are dialed privately', { '1>3': endpoint('192.168.7.3'), '1>4': endpoint('192.168.7.4') }],
    [
      'all traffic between the datacenters is private',
      {
        ...Object.fromEntries(['1>3', '2>3', '2>4', '4>1', '4>2', '3>1'].map(key => [key, noEndpoint])),
        '1>4': endpoint('192.168.7.4'),
        '3>2': endpoint('192.168.6.2'),
      },
    ],
  ])('is not reported when %s', (_, peers) => expect(getProblems(mesh(peers))).not.toContain(`warning ${rule}`))
})

describe('the fix of mesh/endpoint-on-neither-side', () => {
  const rule = 'mesh/endpoint-on-neither-side'
  const broken = (peers: PeerOverrides = {}, settings: LineOverrides = {}) =>
    mesh({ '1>4': noEndpoint, '4>1': noEndpoint, ...peers }, settings)
  const toDb4 = (changes: LineOverrides) => ({ '2>4': changes, '3>4': changes })
  const reversed = 'Add Endpoint = 192.0.2.1:51820 on db4'

  test.each([undefined, 'off', '0', '120'])('sets a keepalive that is %s', keepalive => {
    const workspace = broken({ '1>4': { ...noEndpoint, PersistentKeepalive: keepalive } })
    expect(expectCleanFix(rule, workspace)).toContain('192.0.2.4:51820 and a keepalive')
  })

  test('keeps a shorter keepalive', () => {
    const workspace = broken({ '1>4': { ...noEndpoint, PersistentKeepalive: '15' } })
    expect(expectCleanFix(rule, workspace)).toBe('Add Endpoint = 192.0.2.4:51820 on db1')
  })

  test('prefers the address that the same datacenter dials', () => {
    expect(expectCleanFix(rule, broken({ '3>4': endpoint('192.168.7.4') }))).toContain('192.0.2.4:51820')
  })

  test('uses a private address between peered datacenters', () => {
    const workspace = broken({ ...toDb4(endpoint('192.168.7.4')), '2>3': endpoint('192.168.7.3') })
    expect(expectCleanFix(rule, workspace)).toContain('192.168.7.4:51820')
  })

  test.each([
    ['a private address of another datacenter', broken({ '2>4': noEndpoint, '3>4': endpoint('192.168.7.4') })],
    ['a container bridge', broken(toDb4(endpoint('172.17.0.1')))],
    ['a tunnel address', broken(toDb4(endpoint('10.20.2.12')))],
    ['a loopback address', broken(toDb4(endpoint('127.0.0.1')))],
    ['a host name', broken(toDb4(endpoint('db4.corp.net')))],
    ['a forwarded port', broken(toDb4(endpoint('192.0.2.3', 51821)))],
    ['an IPv6 address that the MTU has no room for', broken(toDb4(endpoint('[2001:db8::4]')), { MTU: '1440' })],
  ])('does not copy %s', (_, workspace) => expect(expectCleanFix(rule, workspace)).toBe(reversed))

  test('is not offered when neither side has a usable address', () => {
    const peers = {
      '2>4': noEndpoint,
      '3>4': endpoint('192.168.7.4'),
      '3>1': noEndpoint,
      '2>1': endpoint('192.168.6.1'),
    }
    expect(getProblems(broken(peers))).toEqual([`error ${rule}`])
    expect(applyEachFix(rule, broken(peers))).toEqual([])
  })
})

describe('fixes that add a [Peer] section', () => {
  const privateOnly = { '2>4': noEndpoint, '3>4': endpoint('192.168.7.4') }

  test('add a keepalive on the only side that can dial', () => {
    const workspace = mesh({ ...privateOnly, '1>4': undefined, '4>1': { PersistentKeepalive: undefined } })
    expectCleanFix('mesh/one-sided-peer', workspace)
    expect(applyEachFix('mesh/one-sided-peer', workspace)[0]!.text.match(/192\.168\.7\.4/g)).toHaveLength(1)
  })

  test('do not copy a private address into another datacenter', () => {
    const workspace = mesh({
      '3>4': endpoint('192.168.7.4'),
      '2>1': endpoint('192.168.6.1'),
      '1>4': undefined,
      '4>1': undefined,
    })
    expectCleanFix('reach/missing-path', workspace)
  })
})

const isSupersededBy = (id: string, supersedingRule: string) =>
  ruleById.get(id)?.supersededBy?.some(({ rule }) => rule === supersedingRule)

test('no fix that sets an Endpoint causes a new problem, whatever the other peers dial', () => {
  const pairs = [1, 2, 3, 4].flatMap(from => [1, 2, 3, 4].filter(to => to !== from).map(to => [from, to] as const))
  const variants = (to: number): (LineOverrides | undefined)[] => [
    ...[{}, {}, noEndpoint, noEndpoint, noEndpoint, undefined],
    ...[{ ...noEndpoint, PersistentKeepalive: undefined }, { PersistentKeepalive: undefined }],
    ...[`192.168.7.${to}`, '172.17.0.1', `db${to}.corp.net`, `[2001:db8::${to}]`, '198.51.100.9'].map(host =>
      endpoint(host),
    ),
    endpoint(`192.0.2.${to}`, 51821),
  ]
  const peers = fc.record(
    Object.fromEntries(pairs.map(([from, to]) => [`${from}>${to}`, fc.constantFrom(...variants(to))])),
  )
  const rules = [
    'mesh/endpoint-on-neither-side',
    'mesh/endpoint-out-of-reach',
    'mesh/one-sided-peer',
    'reach/missing-path',
  ]
  fc.assert(
    fc.property(peers, changes => {
      const workspace = mesh(changes)
      const before = new Set(findAll(workspace).map(({ rule }) => rule))
      for (const fixedRule of rules.filter(rule => before.has(rule))) {
        // A fix may uncover an existing problem of the same tunnel that its finding superseded.
        const wasHidden = (rule: string) =>
          fixedRule !== 'mesh/endpoint-on-neither-side' && isSupersededBy(rule, fixedRule)
        for (const { findings } of applyEachFix(fixedRule, workspace))
          expect(listProblems(findings.filter(({ rule }) => !before.has(rule) && !wasHidden(rule)))).toEqual([])
      }
    }),
    { numRuns: shareOfRuns(100) },
  )
})
