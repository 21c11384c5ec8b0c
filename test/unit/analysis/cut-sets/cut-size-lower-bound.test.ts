/** Tests the lower bound on cut set sizes in a mesh with gaps, where no two nodes reach the same set of nodes. */

import { expect, test } from 'vitest'
import { computeResilienceRows } from '../../../../server/src/core/analysis/cut-sets/resilience-rows.ts'
import { type NetworkModel, routeCodes } from '../../../../server/src/core/analysis/network/reachability.ts'
import { createTopology, type RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { createPairwiseRoutes } from '../constructors.ts'

test('bounds the size of minimal cut sets by counting when reachability varies too much for a search', () => {
  const nodes = Array.from({ length: 24 }, (_, i) => ({
    name: `n${i + 10}`,
    datacenter: i < 12 ? 'dc1' : 'dc2',
    rack: `r${i % 3}`,
    tokenCount: 16,
  }))
  const topology = createTopology(nodes)
  // Each node cannot reach one node of the other datacenter, and that node is different for each.
  const routes = Int32Array.from({ length: 24 * 24 }, (_, i) =>
    Math.abs(Math.floor(i / 24) - (i % 24)) === 12 ? routeCodes.none : routeCodes.underlay,
  )
  const network: NetworkModel = {
    hosts: nodes.map(({ name }) => name),
    routes: createPairwiseRoutes(routes),
    chains: [],
    assumptions: [],
  }
  const rf3 = { total: 3, transient: 0 }
  const replication: RingReplication = {
    kind: 'networkTopology',
    rfByDatacenter: new Map([
      ['dc1', rf3],
      ['dc2', rf3],
    ]),
  }
  const [quorum, localQuorum] = computeResilienceRows(
    { topology, network, partitioner: 'murmur3', version: '5.0' },
    [{ name: 'k', replication }],
    { operations: ['read'], levels: ['QUORUM', 'LOCAL_QUORUM'], clientDatacenters: ['dc1'] },
  )
  expect(quorum!.smallestFatal.nodes).toMatchObject({ size: null, atLeast: 2 })
  expect(localQuorum!.smallestFatal.nodes).toMatchObject({ size: 2, basis: 'exact' })
  expect(localQuorum!.smallestFatal.datacenters).toMatchObject({ size: null, basis: 'exact' })
})
