/** Who is left to coordinate in a datacenter after a loss, and what they see. */

import { memoizeWithKey } from '../../cache/memo.ts'
import { reachWithinOthers } from '../network/passed-on-writes.ts'
import { coordinatorGroups } from '../network/reach-after-loss.ts'
import type { Loss } from '../network/reachability.ts'
import type { CoordinatorClass } from '../requests/verdict-of-ranges.ts'
import type { ClusterView } from './cluster-view.ts'

/** Live coordinators by what they reach; none when nobody is left, or the datacenter has no node. */
export function coordinatorsAfter(
  { shape, network }: Pick<ClusterView, 'shape' | 'network'>,
  loss: Loss,
  datacenter: string,
): readonly CoordinatorClass[] {
  const index = shape.datacenters.indexOf(datacenter)
  if (index < 0) return []
  return network ? memoizedClassesAfter({ shape, network }, loss, index) : classesAfter({ shape }, loss, index)
}

const memoizedClassesAfter = memoizeWithKey(classesAfter, ({ network }, loss, index) => [network!, loss, index])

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
