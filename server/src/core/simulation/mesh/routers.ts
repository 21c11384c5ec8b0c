/** The hosts that carry the traffic of a cluster. */

import { listGateways } from '../../analysis/network/reachability.ts'
import { memoize } from '../../cache/memoize.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import { findAllowedRoute } from '../../model/mesh/host-graph.ts'
import { locateSiteGateways } from '../../model/mesh/site-gateways.ts'
import { getClusterAnalysisInput, listRouteFaults } from '../scenario/cluster-projection.ts'

/** Names the nodes of a cluster that has a mesh, and the hosts that route for them. */
export const listRouters = memoize((cluster: Cluster): ReadonlySet<string> => {
  const { network } = getClusterAnalysisInput(cluster)
  const routers = new Set([
    ...cluster.nodes.map(({ name }) => name),
    ...locateGateways(cluster).keys(),
    ...(network ? listGateways(network).map(host => network.hosts[host]!) : []),
    ...listRouteFaults(cluster).flatMap(({ host, next }) => [host.name, next.name]),
  ])

  // A hub whose tunnels are all broken is on no route, but nodes or gateways still send it the traffic for others.
  const addresses = cluster.datacenters.flatMap(({ nodes }) =>
    nodes.slice(0, 2).flatMap(node => findInternodeAddress(node) ?? []),
  )
  for (const host of cluster.mesh!.hosts.filter(({ name }) => routers.has(name)))
    for (const address of addresses) {
      const next = findAllowedRoute(host, address)?.peer.remote?.host
      if (next && !next.node) routers.add(next.name)
    }
  return routers
})

/** Maps the name of each site's gateway to its datacenter, even if no route through it works. */
export function locateGateways({ mesh, nodes, datacenters, formerGateways }: Cluster): ReadonlyMap<string, string> {
  const sites = mesh && locateSiteGateways(mesh, nodes, formerGateways)
  return new Map(
    datacenters.flatMap(({ name, nodes: members }) =>
      members.flatMap(node => sites?.get(node)?.gateways ?? []).map(gateway => [gateway.name, name] as const),
    ),
  )
}
