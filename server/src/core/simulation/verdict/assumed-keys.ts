/** Finds the hosts whose WireGuard keys an answer has to assume. */

import { listGateways } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasAssumedKeys } from '../../model/mesh/node-faults.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'

/** Lists the nodes and gateways. A host that carries none of their traffic, such as a laptop, does not matter. */
export const listHostsWithAssumedKeys = memoize((cluster: Cluster): readonly string[] => {
  const { mesh } = cluster
  const keyless = mesh?.interfaces.filter(iface => hasAssumedKeys(mesh, iface)) ?? []
  if (keyless.length === 0) return []

  const { network } = getClusterAnalysisInput(cluster)
  const gateways = new Set(network && listGateways(network).map(index => network.hosts[index]))
  return unique(keyless.flatMap(({ node, host }) => (node || gateways.has(host.name) ? host.name : [])))
})
