/** The steps that make a change of replication safe: each is named exactly where it protects data. */
import { expect, test } from 'vitest'
import { assessReplicationChange } from '../../../server/src/core/changes/safe-replication.ts'
import { listSafetyConditions } from '../../../server/src/core/changes/safety-conditions.ts'
import { threeRacks, writeCluster } from '../remedies/cluster-spec.ts'
import { load } from '../remedies/remedy-fixtures.ts'

type Replication = Record<string, number> | number

const toFactors = (replication: Replication) =>
  typeof replication === 'number' ? replication : new Map(Object.entries(replication))

function listConditions(
  nodes: Record<string, readonly string[]>,
  from: Replication,
  to: Replication,
  keyspaces = ['shop'],
) {
  const cluster = load(writeCluster({ nodes, replication: from })).clusters[0]!
  return listSafetyConditions(
    keyspaces.map(keyspace => assessReplicationChange({ keyspace, cluster, from: toFactors(from), to: toFactors(to) })),
  )
}

/** Returns the commands in their order. A repair before the change is called `first`. */
const listCommands = (...input: Parameters<typeof listConditions>): string =>
  listConditions(...input)
    .flatMap(sentence =>
      sentence.startsWith('Before the change') ? 'first' : (/(?:nodetool|repeat that) (\w+)/.exec(sentence)?.[1] ?? []),
    )
    .join(' ')

const [oneRack, twoRacks] = [
  ['r1', 'r1', 'r1', 'r1'],
  ['r1', 'r1', 'r2', 'r2'],
]
const twoSites = { east: threeRacks, west: threeRacks }

test.each<[string, Parameters<typeof listConditions>, string]>([
  ['a higher RF', [twoSites, { east: 2 }, { east: 3 }], 'repair'],
  ['first replicas in a datacenter', [twoSites, { east: 3 }, { east: 3, west: 3 }], 'first rebuild'],
  ['first replicas beside a single copy', [twoSites, { east: 1 }, { east: 1, west: 1 }], 'rebuild'],
  ['a lower RF', [twoSites, { east: 3 }, { east: 2 }], 'first cleanup'],
  ['an RF that falls to the number of nodes', [twoSites, { east: 5 }, { east: 3 }], 'first'],
  ['a lower RF in one of two datacenters', [twoSites, { east: 3, west: 3 }, { east: 3, west: 2 }], 'first cleanup'],
  ['a lower RF of SimpleStrategy', [twoSites, 3, 2], 'first cleanup'],
  ['a strategy that chooses the same nodes', [{ east: oneRack }, 2, { east: 2 }], ''],
  ['a strategy that adds to the same nodes', [{ east: oneRack }, 2, { east: 3 }], 'first repair'],
  ['a strategy that takes one of them away', [{ east: oneRack }, 3, { east: 2 }], 'first repair cleanup'],
  ['a strategy that chooses other nodes', [{ east: twoRacks }, 2, { east: 2 }], 'first repair cleanup'],
  ['a strategy that adds to a single copy', [{ east: twoRacks }, 1, { east: 2 }], 'repair'],
  ['a strategy that puts every row on every node', [twoSites, 3, { east: 3, west: 3 }], 'first repair'],
  ['a strategy that does so in one datacenter only', [twoSites, 3, { east: 3, west: 2 }], 'first repair cleanup'],
  ['SimpleStrategy after a single copy', [twoSites, { east: 1 }, 2], 'repair cleanup'],
])('%s', (_, input, commands) => {
  expect(listCommands(...input)).toBe(commands)
})

test.each([
  [['shop'], '`nodetool repair -full shop`'],
  [['shop', 'stock'], '`nodetool repair -full`'],
])('the repair of %j is %s', (keyspaces, command) => {
  expect(listConditions(twoSites, { east: 2 }, { east: 3 }, keyspaces)).toContain(
    `New replicas are empty, so after the change, run ${command} on every node, one at a time`,
  )
})

test('a raise by more than 1 is made in steps', () => {
  expect(listConditions(twoSites, { east: 1 }, { east: 3 })).toContain(
    'New replicas are empty, so raise the RF by 1 at a time. After each step, run `nodetool repair -full shop` on every node, one at a time',
  )
})

test('a rebuild names its keyspace and its source', () => {
  expect(listConditions(twoSites, { east: 3 }, { east: 3, west: 3 }).join()).toContain(
    'run `nodetool rebuild -ks shop -- east` on each node there',
  )
})
