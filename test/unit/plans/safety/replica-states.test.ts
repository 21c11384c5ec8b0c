/** Tests the data-safety check on single transitions. */
import { expect, test } from 'vitest'
import type { DataOperation } from '../../../../server/src/core/changes/data-operation.ts'
import { describeDataRisks } from '../../../../server/src/core/changes/data-risks.ts'
import { getReplicaLayout } from '../../../../server/src/core/changes/replica-layout.ts'
import {
  advanceReplicaStates,
  createReplicaStates,
  listRemainingRisks,
} from '../../../../server/src/core/changes/replica-states.ts'
import { buildCluster, type ClusterSketch } from './cluster-sketch.ts'

type Step = readonly [edit: Partial<ClusterSketch>, ...operations: DataOperation[]]

function listRisks(start: ClusterSketch, ...steps: readonly Step[]) {
  let sketch = start
  let states = createReplicaStates(getReplicaLayout(buildCluster(sketch).cluster))
  const risks = steps.flatMap(([edit, ...operations]) => {
    sketch = { ...sketch, ...edit }
    const transition = advanceReplicaStates(states, getReplicaLayout(buildCluster(sketch).cluster), operations)
    states = transition.states
    return transition.risks
  })
  return [...risks, ...listRemainingRisks(states)]
}

const listKinds = (...args: Parameters<typeof listRisks>) => [...new Set(listRisks(...args).map(({ kind }) => kind))]
const shop = (rf: number | readonly number[]) => ({ keyspaces: { shop: rf } })
const dc1 = ['a1', 'a2', 'a3', 'a4', 'a5']
const dc2 = ['b1', 'b2', 'b3']
const repair = (nodes: readonly string[]): DataOperation => ({ kind: 'repair', keyspaces: ['shop'], nodes })
const rebuild = (sourceDatacenter: string): DataOperation => ({
  kind: 'rebuild',
  keyspaces: [],
  nodes: dc2,
  sourceDatacenter,
})
const readAt = (level: string) => ({ workloads: [`{keyspace: shop, read: ${level}, write: ${level}, clients: [dc1]}`] })

test('lowering the RF needs a repair first', () => {
  expect(listKinds({ nodes: [5], ...shop([5]) }, [shop([3])])).toEqual(['stale-read'])
  expect(listKinds({ nodes: [5], ...shop([3]) }, [shop([1]), repair(dc1)])).toEqual(['writes-lost'])
  expect(listKinds({ nodes: [5], ...shop([3]) }, [{}, repair(dc1)], [shop([1])])).toEqual([])
  expect(listKinds({ nodes: [5], ...shop([3]) }, [{}, repair(['a1'])], [shop([1])])).toEqual(['writes-lost'])
})

test('a repair of primary ranges must run in every datacenter', () => {
  const run = (nodes: readonly string[]) =>
    listKinds(
      { nodes: [5, 3], ...shop([3, 3]) },
      [{}, { kind: 'repair', keyspaces: [], nodes, isPrimaryRangeOnly: true }],
      [shop([3, 0])],
    )
  expect(run(dc1)).toEqual(['writes-lost'])
  expect(run([...dc1, ...dc2])).toEqual([])
})

test('raising the RF exposes empty replicas to reads that they can answer alone', () => {
  const raise: Step = [shop([3]), repair(dc1)]
  expect(listKinds({ nodes: [5], ...shop([2]) }, raise)).toEqual([])
  expect(listKinds({ nodes: [5], ...shop([1]) }, raise)).toEqual(['empty-read'])
  expect(listKinds({ nodes: [5], ...shop([2]) }, [shop([3])])).toEqual(['left-empty'])
  const start = { nodes: [5], ...shop([2]), ...readAt('LOCAL_ONE') }
  expect(describeDataRisks(listRisks(start, raise))).toEqual([
    'Reads of keyspace `shop` at LOCAL_ONE in dc1 can return no data, because empty replicas can answer them.',
  ])
  expect(listKinds(start, [{}, { kind: 'restrict-reads', keyspaces: ['shop'], to: 'LOCAL_QUORUM' }], raise)).toEqual([])
})

test('moving a keyspace in one statement loses its data', () => {
  expect(listKinds({ nodes: [3, 3], ...shop([3, 0]) }, [shop([0, 3]), rebuild('dc1')])).toEqual([
    'data-lost',
    'no-source',
  ])
})

test('a new datacenter is safe for local reads, and for QUORUM only after a repair', () => {
  const start = { nodes: [5, 3], ...shop([3, 0]) }
  const add: Step = [shop([3, 3]), rebuild('dc1')]
  expect(listKinds(start, add)).toEqual([])
  expect(listKinds({ ...start, ...readAt('QUORUM') }, add)).toEqual(['stale-read'])
  expect(listKinds({ ...start, ...readAt('QUORUM') }, [{}, repair(dc1)], add)).toEqual([])
  expect(listKinds({ ...start, ...readAt('ONE') }, add)).toEqual(['empty-read'])
})

test('nodes that join without a bootstrap take over ranges of the default system_auth', () => {
  const start = { nodes: [3], ...shop([3]), hasAuthentication: true }
  expect(listRisks(start, [{ nodes: [3, 3] }])).toEqual([{ kind: 'data-lost', keyspace: 'system_auth' }])
  expect(listRisks(start, [{ nodes: [4] }, { kind: 'bootstrap', nodes: ['a4'] }])).toEqual([])
})

test('a change of strategy moves replicas only if there are several racks or datacenters', () => {
  const convert: Step = [shop([3]), repair(dc1)]
  expect(listKinds({ nodes: [5], ...shop(3) }, convert)).toEqual([])
  expect(listKinds({ nodes: [5], racks: 3, ...shop(3) }, [{}, repair(dc1)], convert)).toEqual(['empty-read'])
})

test('a replacement needs a repair, and cannot restore a single replica', () => {
  const replace: DataOperation = { kind: 'replace', nodes: ['a2'] }
  expect(listKinds({ nodes: [5], ...shop([3]) }, [{}, replace])).toEqual(['stale-read'])
  expect(listKinds({ nodes: [5], ...shop([3]) }, [{}, replace], [{}, repair(['a2'])])).toEqual([])
  expect(listKinds({ nodes: [5], ...shop([1]) }, [{}, replace])).toEqual(['data-lost'])
})

test('a decommission keeps the data, unless the last replicas leave', () => {
  const start = { nodes: [5, 3], ...shop([0, 3]) }
  expect(listKinds({ nodes: [5], ...shop([1]) }, [{ nodes: [4] }, { kind: 'decommission', nodes: ['a5'] }])).toEqual([])
  expect(listKinds(start, [{ nodes: [5] }, { kind: 'decommission', nodes: dc2 }])).toEqual(['data-lost'])
})
