/** Who is left to coordinate in a datacenter after a loss, and what they see. */

import { reachWithinOthers } from '../network/passed-on-writes.ts'
import { coordinatorGroups } from '../network/reach-after-loss.ts'
import type { Loss, Network } from '../network/reachability.ts'
import type { CoordinatorClass } from '../requests/verdict-of-ranges.ts'
import type { ClusterView } from './cluster-view.ts'

const known = new WeakMap<Network, WeakMap<Loss, Map<number, readonly CoordinatorClass[]>>>()

/** Live coordinators by what they reach; none when nobody is left, or the datacenter has no node. */
export function coordinatorsAfter(
  { shape, network }: Pick<ClusterView, 'shape' | 'network'>,
  loss: Loss,
  datacenter: string,
): readonly CoordinatorClass[] {
  const index = shape.datacenters.indexOf(datacenter)
  if (index < 0) return []
  if (!network) return classesAfter({ shape }, loss, index)
  const byLoss = known.get(network) ?? new WeakMap<Loss, Map<number, readonly CoordinatorClass[]>>()
  known.set(network, byLoss)
  const byDatacenter = byLoss.get(loss) ?? new Map<number, readonly CoordinatorClass[]>()
  byLoss.set(loss, byDatacenter)
  const classes = byDatacenter.get(index) ?? classesAfter({ shape, network }, loss, index)
  byDatacenter.set(index, classes)
  return classes
}

function classesAfter(
  { shape, network }: Pick<ClusterView, 'shape' | 'network'>,
  loss: Loss,
  index: number,
): readonly CoordinatorClass[] {
  const owners = shape.ownersOfDatacenter[index]!
  const passesOn = reachWithinOthers({ shape, network }, loss, index)
  return coordinatorGroups(shape, network, loss, index).map(group => ({
    coordinators: group.coordinators,
    reaches: group.reaches,
    ...(passesOn ? { passesOn } : {}),
    localNodes: owners.length,
    localAlive: owners.reduce((sum, node) => sum + group.reaches[node]!, 0),
    everyNode: !group.reaches.includes(0),
  }))
}
