/** Finds the live coordinators of a datacenter during a failure, and the nodes that they can reach. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import { groupCoordinatorsByReach } from '../network/coordinator-groups.ts'
import { getForwarderReach } from '../network/forwarded-writes.ts'
import type { Failure } from '../network/reachability.ts'
import type { CoordinatorClass } from '../requests/range-evaluation.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'

/** Returns the live coordinators, grouped by reachability. Empty if all are down or the datacenter has no nodes. */
export function getLiveCoordinators(
  cluster: Pick<SimulatedCluster, 'topology' | 'network'>,
  failure: Failure,
  datacenter: string,
): readonly CoordinatorClass[] {
  const index = cluster.topology.indexByDatacenter.get(datacenter)
  if (index === undefined) return []
  return getCoordinatorClasses(cluster, failure, index)
}

const getCoordinatorClasses = memoizeWithKey(buildCoordinatorClasses, ({ topology, network }, failure, index) => [
  topology,
  network,
  failure,
  index,
])

function buildCoordinatorClasses(
  { topology, network }: Pick<SimulatedCluster, 'topology' | 'network'>,
  failure: Failure,
  datacenter: number,
): readonly CoordinatorClass[] {
  const owners = topology.ownersByDatacenter[datacenter]!
  const forwarderReach = getForwarderReach({ topology, network }, failure, datacenter)
  return groupCoordinatorsByReach(topology, network, failure, datacenter).map(group => ({
    coordinators: group.coordinators,
    reaches: group.reaches,
    ...(forwarderReach ? { forwarderReach } : {}),
    localNodes: owners.length,
    localAlive: sumBy(owners, node => group.reaches[node]!),
    reachesAllNodes: !group.reaches.includes(0),
  }))
}
