/** No promise passes beside a fault that its question covers, and nothing else takes one away. */
import { describe, expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import {
  askGate,
  configure,
  healthy,
  holds,
  listOpenGates,
  meshed,
  open,
  patch,
  run,
  savedOutput,
  snapshotOf,
  tlsOnOne,
  withDriver,
  withKeyspaces,
} from './workspaces.ts'

const tlsRule = 'security/internode-encryption-differs'
const everyNode = ['db1', 'db2', 'db3']
const seeds = (list: string) =>
  `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${list}"`
const loopback = patch('db3', 'listen_address: localhost')
const extendTunnel = (lines: string) => {
  const { text } = parseFixture(meshed).files.find(({ path }) => path === 'dc1/db1/wg0.conf')!
  return `${meshed}\n#- dc1/db1/wg0.conf\n${text}\n${lines}\n`
}

test.each<[string, string, readonly string[], boolean]>([
  ['a healthy cluster', healthy, everyNode, true],
  ['TLS on one node', healthy + tlsOnOne, [], false],
  ['TLS on one node, while all run', healthy + tlsOnOne + savedOutput, [], false],
  ['a node that will not start', healthy + patch('db2', 'num_tokns: 4'), ['db1', 'db3'], false],
  ['a node on loopback', healthy + loopback, [], false],
  [
    'a node on loopback, which is no sign that the output is old',
    healthy + patch('db3', 'listen_address: localhost\nrpc_address: 10.20.1.13') + savedOutput,
    ['db1', 'db2'],
    false,
  ],
  ['a client on the storage port', healthy + withDriver('orders'), [], false],
  ['a client on the storage port, while all run', healthy + withDriver('orders') + savedOutput, [], false],
  ['one wrong contact point of two', healthy + withDriver('orders', [7000, 9042]), everyNode, true],
  ['a datacenter that does not exist', healthy + withKeyspaces("'dc1': 3, 'lima': 3"), [], false],
  ['seeds that keep a node apart', healthy + patch('db3', seeds('10.20.1.13')), [], false],
  [
    'the same seeds on a node that has joined',
    healthy + patch('db3', seeds('10.20.1.13')) + savedOutput,
    everyNode,
    true,
  ],
  ['a rejected query', `${healthy}\n#- q.cql\nSELEC * FROM orders.lines;\n`, everyNode, true],
  ['a warning about tuning', healthy + patch('db1', 'auto_snapshot: false'), everyNode, true],
  [
    'that warning as an error',
    healthy + patch('db1', 'auto_snapshot: false') + configure('rules: { disk/auto-snapshot-off: error }'),
    everyNode,
    true,
  ],
  [
    'a suppressed fault',
    healthy + tlsOnOne + configure(`suppress: [{ rule: ${tlsRule}, reason: a proxy }]`),
    everyNode,
    true,
  ],
  ['a lowered fault', healthy + tlsOnOne + configure(`rules: { ${tlsRule}: warning }`), everyNode, true],
  [
    'a suppressed loopback address',
    healthy + loopback + configure('rules: { identity/loopback-in-cluster: off }'),
    everyNode,
    true,
  ],
  [
    'the peer of a laptop',
    extendTunnel('[Peer]\nPublicKey = foretellExampleKeyOfLaptop////////////////A='),
    everyNode,
    true,
  ],
  [
    'an error in that peer',
    extendTunnel(`[Peer]\nPublicKey = ${'A'.repeat(43)}=\nAllowedIPs = 192.168.9.9/32`),
    everyNode,
    true,
  ],
  ['a line in it that wg rejects', extendTunnel('[Peer]\nPublicKey = short\nAllowedIPs = 192.168.9.9/32'), [], false],
])('%s', (_, fixture, gates, assertionHolds) => {
  expect(listOpenGates(fixture)).toEqual(gates)
  expect(holds(fixture)).toBe(assertionHolds)
  expect(open(fixture).resilience().clusters[0]!.restartBatches.flat()).toEqual(gates)
})

test('saved output excuses the nodes that keep running, and not the one that restarts', () => {
  const fixture = healthy + patch('db3', 'broadcast_address: 10.20.1.13\nlisten_address: 127.0.0.1') + savedOutput
  expect(listOpenGates(fixture)).toEqual(['db1', 'db2'])
  expect(open(fixture).resilience().clusters[0]!.unsafeToRestart).toEqual(['db3'])
})

test('in a mesh, a running node is reached at its saved address, whatever its file says now', () => {
  const fixture = meshed + patch('db3', 'broadcast_address: 10.20.1.13\nlisten_address: 127.0.0.1')
  expect(listOpenGates(fixture + savedOutput)).toEqual(['db1', 'db2'])
  expect(listOpenGates(fixture)).toEqual([])
})

test('a file that pairs with no saved member counts for the members without files', () => {
  const fixture = healthy + patch('db3', 'listen_address: 10.20.1.99\nnum_tokns: 4') + savedOutput
  expect(listOpenGates(fixture, ['10.20.1.11', '10.20.1.12', '10.20.1.13'])).toEqual(['10.20.1.11', '10.20.1.12'])
})

test('saved output settles a keyspace whose replication it shows', () => {
  expect(listOpenGates(healthy + withKeyspaces("'dc1': 3, 'lima': 3") + savedOutput)).toEqual(everyNode)
})

test.each([
  ['client', withDriver('orders')],
  ['replication', withKeyspaces("'dc1': 3, 'lima': 3")],
])('the %s of another keyspace takes no promise away', (_, fault) => {
  expect(askGate(healthy + fault, 'db1', 'stock').passed).toBe(true)
  expect(askGate(healthy + fault, 'db1', 'orders').passed).toBe(false)
})

test('the refusal names the line and the way out', () => {
  expect(askGate(healthy + tlsOnOne, 'db2').reasons).toEqual([
    expect.stringMatching(new RegExp(`dc1/db1/cassandra.yaml:\\d+: Node db1 .* suppress ${tlsRule}\\.$`)),
  ])
})

test('a baseline overrules nothing', () => {
  const ids = open(healthy + tlsOnOne).check.findings.flatMap(({ rule, id }) => (rule === tlsRule ? id : []))
  const fixture = `${healthy + tlsOnOne + configure('baseline: known.json')}#- known.json\n${JSON.stringify({ version: 2, findings: ids })}\n`
  expect(open(fixture).check.findings.map(({ rule }) => rule)).not.toContain(tlsRule)
  expect(holds(fixture)).toBe(false)
  expect(askGate(fixture, 'db2').reasons).toEqual([expect.stringContaining('Your baseline hides this problem.')])
})

test('a warning that supersedes a fault is one too', () => {
  const joining =
    patch('db3', 'allocate_tokens_for_local_replication_factor: 3') + configure('nodes: { db3: { state: new } }')
  const inRack = (rack: string) =>
    `\n#- dc1/db2/cassandra-rackdc.properties\ndc=dc1\nrack=${rack}\n#- dc1/db3/cassandra-rackdc.properties\ndc=dc1\nrack=r1\n`
  const listRules = (rack: string) =>
    snapshotOf(healthy + joining + inRack(rack)).faults.standing.map(({ rule }) => rule)
  expect(listRules('r2')).toEqual(['tokens/allocation-refused'])
  expect(listRules('R1')).toEqual(['topology/names-nearly-equal'])
})

describe('a plan', () => {
  const listUnmet = async (command: string, fixture: string) => {
    const { steps } = JSON.parse(await run(`plan ${command} --format json`, fixture))
    return steps.flatMap((step: { do: string; holds: { holds: boolean }[] }) =>
      step.holds.some(({ holds }) => holds === false) ? step.do : [],
    )
  }

  test('restarts no node beside a fault', async () => {
    expect(await listUnmet('rolling-restart', healthy)).toEqual([])
    expect(await listUnmet('rolling-restart', healthy + tlsOnOne)).toEqual(['Restart datacenter dc1'])
    expect(await listUnmet('rolling-restart', healthy + withDriver('orders'))).toEqual(['Restart datacenter dc1'])
    expect(await run('plan rolling-restart --verbose', healthy + tlsOnOne)).not.toContain('Foretell predicts')
  })

  test('follows what saved output settles, and what only it shows', async () => {
    expect(
      await listUnmet('rolling-restart cluster.txt', healthy + withKeyspaces("'dc1': 3, 'lima': 3") + savedOutput),
    ).toEqual([])
    const moved = `${healthy}\n#- dc1/db3/cassandra-rackdc.properties\ndc=dc1\nrack=r9\n${savedOutput}`
    expect(await listUnmet('rolling-restart', moved)).toEqual(['Restart datacenter dc1'])
  })

  test('is not blocked by a fault that it removes', async () => {
    const fixture = healthy + patch('db3', 'listen_address: 10.20.1.13\nbroadcast_address: 127.0.0.1')
    expect(
      await listUnmet('remove-node --node db1', fixture + withKeyspaces("'dc1': 2").replace("'dc1': 3", "'dc1': 2")),
    ).not.toEqual([])
    expect(
      await run('plan remove-node --node db3', fixture + withKeyspaces("'dc1': 2").replace("'dc1': 3", "'dc1': 2")),
    ).not.toContain('If the finding is wrong')
  })
})

test('the plan that the fix of a replication names runs as printed', async () => {
  const staging = ['cluster_name: staging', 'listen_address: 10.9.0.1', seeds('10.9.0.1')].join('\n')
  const roles = "ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"
  const fixture = `#- cluster: 2x3\n#- staging/db9/cassandra.yaml\n${staging}\n${withKeyspaces("'dc1': 3, 'dc2': 3")}${roles}\n`
  const findHelp = (files: string) =>
    open(files).check.findings.find(({ rule, severity }) => rule.startsWith('replication/') && severity === 'error')!
      .help
  const [, command] = /`foretell (plan [^`]+)`/.exec(findHelp(fixture))!
  expect(await run(command!, fixture)).toContain('This plan has')

  // No datacenter has data to copy.
  expect(findHelp(healthy + withKeyspaces("'DC1': 3"))).not.toContain('foretell plan')
})
