/** Tests which nodes may restart together, and why they must sometimes restart one at a time or not at all. */

import { expect, test } from 'vitest'
import type { ScenarioOptions } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { getRestartPlan } from '../../../server/src/core/simulation/verdict/restart-plan.ts'
import { exampleHostConfig, exampleMesh } from '../../support/example-mesh.ts'
import { load } from '../workspace/fix-harms/assess-edit.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import {
  application,
  cartsView,
  declare,
  oneHost,
  oneSite,
  passwords,
  roles,
  saveShares,
  saveTokens,
  shop,
  sites,
  useShop,
  withUnknownRf,
} from './verdict-fixtures.ts'

const plan = (fixture: string, options?: ScenarioOptions, ignored?: readonly string[]) =>
  getRestartPlan(load(fixture).clusters[0]!, options, ignored)

const shorten = (names: readonly string[]): string => names.join('+').replaceAll(/east|10\.1\.0\.|db/g, '')
const formatBatches = ({ batches }: ReturnType<typeof plan>): string => batches.map(shorten).join(' ')

const nodes = sites({ east: 'abcabc' })
const threeRacks = nodes + shop({ east: 3 })
const withLogins = sites({ east: 'abcabc' }, passwords) + shop({ east: 3 })
const [byRack, singly] = ['1+4 2+5 3+6', '1 2 3 4 5 6']
const atOne = useShop('read: ONE, write: ONE')
const sixUp = 'UN UN UN UN UN UN'
const noSchema = 'the real replication of your keyspaces is unknown'
const noSpare = 'each additional node that is down causes more errors'
const withoutRack = (fixture: string, ...names: readonly string[]): string =>
  fixture + names.map(name => `#- ${name}/cassandra-rackdc.properties\ndc=east\nrack={{ rack }}\n`).join('')
const allNames = [1, 2, 3, 4, 5, 6].map(number => `east${number}`)
const tokens = allNames
  .map((name, i) => `#- ${name}/cassandra.yaml (patch)\nnum_tokens: 1\ninitial_token: ${i}000\n`)
  .join('')

test.each<[string, string, string, (string | undefined)?, ScenarioOptions?, string[]?]>([
  ['a quorum spares one rack', threeRacks, byRack],
  ['a declared ONE spares two racks', threeRacks + atOne, '1+2+4+5 3+6'],
  ["a client's ONE does not lift the precaution", threeRacks + application('cart', 'east', 'one'), byRack],
  ['a keyspace without a workload stays protected', threeRacks + createKeyspace('logs', { east: 3 }) + atOne, byRack],
  [
    'an ignored keyspace does not',
    threeRacks + createKeyspace('logs', { east: 3 }) + atOne,
    '1+2+4+5 3+6',
    undefined,
    {},
    ['logs'],
  ],
  ['logins need a quorum too', withLogins + roles({ east: 3 }) + atOne, byRack],
  ['no request has a replica to spare', nodes + shop({ east: 2 }), singly, noSpare],
  ['one request of two has', threeRacks + useShop('read: QUORUM, write: ALL'), byRack],
  ['no file has a keyspace', nodes, singly, noSchema],
  ['the only keyspace is a system one', `${nodes}#- schema.cql\n${roles({ east: 3 })}`, singly, noSchema],
  [
    'the only keyspace is local',
    `${nodes}#- schema.cql\nCREATE KEYSPACE cache WITH replication = {'class': 'LocalStrategy'};`,
    singly,
    noSchema,
  ],
  ['one RF is unknown', threeRacks + withUnknownRf('logs'), singly, 'the replication of keyspace logs is unknown'],
  [
    'only foretell.yaml has one replication',
    threeRacks + declare('keyspaces: { logs: { replication: { east: 3 } } }'),
    singly,
    'no script or saved output shows the stated replication',
  ],
  [
    'foretell.yaml contradicts the script',
    threeRacks + declare('keyspaces: { shop: { replication: { east: 2 } } }'),
    singly,
    'some of the files contradict each other',
  ],
  [
    'a datacenter is unknown',
    `${threeRacks}#- east6/cassandra-rackdc.properties\ndc={{ site }}\nrack=c\n`,
    singly,
    'the datacenter of east6 is unknown',
  ],
  ['one rack is unknown', withoutRack(threeRacks, 'east6'), singly, 'the racks of some nodes in east are unknown'],
  ['no rack is known, which is the worst case', withoutRack(threeRacks, ...allNames), singly],
  [
    'no rack is known beside tokens',
    withoutRack(threeRacks + tokens, ...allNames),
    singly,
    'the racks of some nodes in east are unknown',
  ],
  ['racks and tokens are known', threeRacks + tokens, byRack],
  ['seeds have no files', oneHost() + shop({ dc1: 3 }), '1', 'the cluster may have more nodes than the files show'],
  ['the nodes are only counted', shop({ east: 3 }) + declare('datacenters: { east: { nodes: 6, racks: 3 } }'), ''],
  ['no file has a node', shop({ east: 3 }), ''],
  [
    'a view has partners in other racks',
    threeRacks + cartsView,
    singly,
    'replicas reject a read repair if their partner for materialized view by_total is down',
  ],
  [
    'saved output is cut off',
    `${saveTokens(sixUp, 3).split('UN  10.1.0.4')[0]}UN  10.1\n${shop({ dc1: 3 })}`,
    '1 2 3',
    'the saved nodetool output does not list every node',
  ],
  [
    'a node may be a hub',
    `${oneSite}#- dc1/db1/wg0.conf\n${exampleHostConfig(1, 2, { peers: { 2: { AllowedIPs: '10.20.1.0/24' } } })}`,
    '1 2 3 4',
    'a node may forward the WireGuard traffic of others',
  ],
])('the batches if %s', (_, fixture, batches, reason, options, ignored) => {
  const result = plan(fixture, options, ignored)
  expect([formatBatches(result), result.sequentialReason]).toEqual([batches, reason])
  expect(result).toMatchObject({ blockedNodes: [], criticalNodes: [], isReplicationEntered: false })
})

const twoUnknown = threeRacks + withUnknownRf('logs') + withUnknownRf('audit')

test.each<[string, boolean, string, string, ScenarioOptions]>([
  ['no schema', true, byRack, nodes, { replication: '3' }],
  ['no schema, by name', true, byRack, nodes, { replication: '3', keyspaces: ['shop'] }],
  ['a keyspace of a script', false, byRack, threeRacks, { replication: '5' }],
  ['the same by name', false, byRack, threeRacks, { replication: '5', keyspaces: ['shop'] }],
  ['all unknown factors', true, byRack, twoUnknown, { replication: '3' }],
  ['one of two unknown factors', true, singly, twoUnknown, { replication: '3', keyspaces: ['logs'] }],
  ['the roles', false, singly, nodes, { replication: '3', keyspaces: ['system_auth'] }],
  ['the RF that the nodes own', true, byRack, saveShares(sixUp, 3, 50), { replication: '3' }],
  ['a higher RF than they own', false, singly, saveShares(sixUp, 3, 50), { replication: '5' }],
  ['a lower RF than they own', false, singly, saveShares(sixUp, 3, 50), { replication: '2' }],
  ['their RF in another datacenter', false, singly, saveShares(sixUp, 3, 50), { replication: 'dc2:3' }],
  ['their RF with SimpleStrategy', true, singly, saveShares(sixUp, 3, 50), { replication: 'SimpleStrategy:3' }],
  ['a higher RF with SimpleStrategy', false, singly, saveShares(sixUp, 3, 50), { replication: 'SimpleStrategy:4' }],
  ['a higher RF where each node owns everything', true, '1 2 3', saveShares('UN UN UN', 3, 100), { replication: '4' }],
  ['a lower RF there', false, '1 2 3', saveShares('UN UN UN', 3, 100), { replication: '2' }],
  [
    'shares that may be those of system_traces',
    true,
    '1 2 3 4',
    saveShares('UN UN UN UN', 1, 50, '90 KiB'),
    { replication: '3' },
  ],
  [
    'the RF of shares that ignore racks',
    true,
    '1 2 3 4',
    saveShares('UN UN UN UN', 4, 75).replace('75.0%', '120.0%').replace('75.0%', '30.0%'),
    { replication: '3' },
  ],
])('whether a replication that is entered for %s counts: %s', (_, isEntered, batches, fixture, options) => {
  const result = plan(fixture, options)
  expect([result.isReplicationEntered, formatBatches(result)]).toEqual([isEntered, batches])
})

const twoSites = sites({ east: 'ab', west: 'abc' }) + shop({ east: 2, west: 3 })

test.each([
  ['a quorum of three', threeRacks, []],
  ['ALL', threeRacks + useShop('read: QUORUM, write: ALL'), ['write ALL']],
  ['logins with one replica', withLogins + roles({ east: 1 }), ['read LOCAL_QUORUM stated']],
  ['logins with the default replication', withLogins, ['read LOCAL_QUORUM assumed']],
  [
    'clients that would have to fail over',
    twoSites + useShop('read: LOCAL_QUORUM, clients: [east], failover: [west], failoverWhen: unavailable'),
    ['read LOCAL_QUORUM failover'],
  ],
  ['clients that cannot', twoSites + useShop('read: LOCAL_QUORUM, clients: [east]'), ['read LOCAL_QUORUM']],
  [
    'a view, which a read repair writes too',
    sites({ east: 'aaaaaa' }) + shop({ east: 3 }) + cartsView,
    ['read LOCAL_QUORUM views', 'write LOCAL_QUORUM views'],
  ],
])('what the restart of one node interrupts with %s', (_, fixture, expected) => {
  const interrupted = plan(fixture).interruptedWorkloads.map(({ operation, level, login, needsFailover, views }) =>
    [operation, level, login, needsFailover && 'failover', views && 'views'].filter(Boolean).join(' '),
  )
  expect(interrupted).toEqual(expected)
})

// With one rack, the replicas of a range are three neighbors on the ring. So node 1 shares data with 2, 3, 6 and 7.
const firstDown = 'DN UN UN UN UN UN UN'
const ring = saveTokens(firstDown, 1, { shop: 'dc1=3' })
const everyOther = '2+3+4+5+6+7'

test.each<[string, string, [batches: string, blocked: string, critical: string, unproven?: string], ScenarioOptions?]>([
  ['a quorum', ring, ['4 5', '2+3+6+7', '2+3+6+7']],
  ['ONE', ring + atOne, ['2 3 4 5 6 7', '', '']],
  [
    'a request that any restart interrupts',
    saveTokens(firstDown, 1, { shop: 'dc1=3', logs: 'dc1=1' }),
    ['4 5', '2+3+6+7', everyOther],
  ],
  ['an unknown replication', saveTokens(firstDown, 1), ['', everyOther, '2+3+6+7', noSchema]],
  [
    'an RF that the shares contradict',
    saveShares('DN UN UN', 3, 100),
    ['', '2+3', '2+3', 'the Owns column shows another replication than you entered'],
    { replication: '1' },
  ],
])(
  'which nodes may restart beside a down one, with %s',
  (_, fixture, [batches, blocked, critical, unproven], options) => {
    const result = plan(fixture, options)
    expect([
      formatBatches(result),
      shorten(result.blockedNodes),
      shorten(result.criticalNodes),
      result.unprovenReason,
    ]).toEqual([batches, blocked, critical, unproven])
    expect(result.sequentialReason).toBe('node 10.1.0.1 is already down')
  },
)

test('a node that is down blocks nothing if all are taken to be up', () => {
  const result = plan(saveTokens('DN UN UN UN UN UN', 3, { shop: 'dc1=3' }), { allUp: true })
  expect([formatBatches(result), result.blockedNodes, result.sequentialReason]).toEqual([byRack, [], undefined])
})

test('nodes restart one at a time while another leaves', () => {
  const result = plan(saveTokens('UL UN UN UN UN UN', 3, { shop: 'dc1=3' }))
  expect([formatBatches(result), result.sequentialReason]).toEqual([singly, '10.1.0.1 is leaving'])
})

test.each([
  ['every tunnel works', {}, '1+2 3+4', undefined],
  ['db3 cannot reach db4', { 3: { peers: { 4: undefined } } }, '1+3 2+4', undefined],
])('the batches for TWO of four replicas if %s', (_, overrides, batches, reason) => {
  const result = plan(exampleMesh(4, overrides, true) + shop({ dc1: 4 }) + useShop('read: TWO, write: TWO'))
  expect([formatBatches(result), result.sequentialReason]).toEqual([batches, reason])
})
