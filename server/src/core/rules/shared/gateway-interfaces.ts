/** Finds the interfaces of gateways that carry the traffic of a cluster. */

import { listGateways } from '../../analysis/network/reachability.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'

/** `isCandidate` comes first, because the routes take time to compute. */
export function listGatewayInterfaces(
  cluster: Cluster,
  isCandidate: (iface: MeshInterface) => boolean,
): readonly MeshInterface[] {
  const candidates = cluster.mesh?.interfaces.filter(iface => !iface.node && isCandidate(iface)) ?? []
  const network = candidates.length > 0 ? getClusterAnalysisInput(cluster).network : undefined
  if (!network) return []
  const gateways = new Set(listGateways(network).map(index => network.hosts[index]))
  // A gateway may have other interfaces, such as one for laptops.
  return candidates.filter(
    ({ host, peers }) =>
      gateways.has(host.name) && peers.some(({ remote }) => remote && (remote.node || gateways.has(remote.host.name))),
  )
}
