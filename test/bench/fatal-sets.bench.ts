/**
 * Benchmark: minimal cut sets, restart batches and failure simulation for 1,000 nodes × 256 tokens × 50 keyspaces.
 *
 * Prints time and memory use, and asserts nothing.
 */

import { computeResilienceRows } from '../../server/src/core/analysis/cut-sets/resilience-rows.ts'
import { planRestartBatches } from '../../server/src/core/analysis/cut-sets/restart-batches.ts'
import { resolveFailureUnits } from '../../server/src/core/analysis/network/reachability.ts'
import { createTopology, type RingReplication } from '../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../server/src/core/analysis/ring/token-ring.ts'
import { generateRingNodes } from '../conformance/placement/generated-rings.ts'
import { createFullMesh, simulateFailure } from '../unit/analysis/constructors.ts'

function measure<T>(label: string, work: () => T): T {
  const start = performance.now()
  const cpuAtStart = process.cpuUsage()
  const result = work()
  const cpuUsage = process.cpuUsage(cpuAtStart)
  const memory = process.memoryUsage()
  console.log(
    `${label.padEnd(72)} ${(performance.now() - start).toFixed(1).padStart(8)} ms, CPU ${((cpuUsage.user + cpuUsage.system) / 1000).toFixed(0)} ms   rss ${(memory.rss / 2 ** 20).toFixed(0)} MB, heap ${(memory.heapUsed / 2 ** 20).toFixed(0)} MB, buffers ${(memory.arrayBuffers / 2 ** 20).toFixed(0)} MB`,
  )
  return result
}

const racks = ['rack1', 'rack2', 'rack3']
const nodes = generateRingNodes({
  name: '',
  nodes: 1000,
  vnodes: 256,
  seed: '1000256',
  dcs: ['dc1', 'dc2'],
  racks: { dc1: racks, dc2: racks },
})
/** 50 keyspaces with 25 different combinations of replication factors. */
const keyspaces = Array.from({ length: 50 }, (_, i) => {
  const rfByDatacenter = new Map([
    ['dc1', { total: 1 + (i % 5), transient: 0 }],
    ['dc2', { total: 1 + (Math.floor(i / 5) % 5), transient: 0 }],
  ])
  return {
    name: `keyspace${i + 1}`,
    replication: { kind: 'networkTopology', rfByDatacenter } satisfies RingReplication as RingReplication,
  }
})
const uniformKeyspaces = keyspaces.map(keyspace => ({ ...keyspace, replication: keyspaces[12]!.replication }))

const topology = measure('index 1,000 nodes', () => createTopology(nodes))
for (const [title, keyspaceList] of [
  ['50 keyspaces, 25 different replications', keyspaces],
  ['50 keyspaces, all {dc1: 3, dc2: 3}', uniformKeyspaces],
] as const) {
  console.log(`\n${title}`)
  const ring = measure('ring of 256,000 tokens', () => buildTokenRing(topology))
  const cluster = { topology, ring, partitioner: 'murmur3', version: '5.0' } as const
  const rows = measure('smallest fatal sets, all rows', () => computeResilienceRows(cluster, keyspaceList))
  console.log(`  ${rows.length} rows`)
  measure('the same again', () => computeResilienceRows(cluster, keyspaceList))
  measure('restart batches', () => planRestartBatches(cluster, keyspaceList))
  const nodeFailure = resolveFailureUnits(topology, undefined, [{ kind: 'node', name: nodes[0]!.name }]).failure
  measure('one node lost, all outcomes', () => simulateFailure(cluster, keyspaceList, nodeFailure))
  const rackFailure = resolveFailureUnits(topology, undefined, [
    { kind: 'rack', datacenter: 'dc1', rack: 'rack1' },
  ]).failure
  measure('one rack lost, all outcomes', () => simulateFailure(cluster, keyspaceList, rackFailure))
  const network = measure('full mesh of 499,500 tunnels', () => createFullMesh(topology))
  measure('smallest fatal sets with tunnels, all rows', () =>
    computeResilienceRows({ ...cluster, network }, keyspaceList),
  )
  measure('one node lost, in the mesh', () => simulateFailure({ ...cluster, network }, keyspaceList, nodeFailure))
  const tunnelFailure = resolveFailureUnits(topology, network, [
    { kind: 'tunnel', between: [nodes[0]!.name, nodes[1]!.name] },
  ]).failure
  measure('one tunnel lost, in the mesh', () => simulateFailure({ ...cluster, network }, keyspaceList, tunnelFailure))
}
