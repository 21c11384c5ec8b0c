/**
 * Tells the nodes that a node can reach from those that it sees as up.
 *
 * Any node relays heartbeats (Gossiper.notifyFailureDetector), so a peer that was up stays up while a chain of live
 * nodes connects it. Marking a peer up needs direct contact (Gossiper.markAlive), so a peer that the node could never
 * reach is down. A peer that looks up but cannot be reached is called silent: requests wait for it and time out.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import { type Failure, noFailure } from '../network/reachability.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'

/** Live nodes of one datacenter that no request can tell apart. */
export interface GossipView {
  readonly nodes: readonly number[]
  readonly datacenter: number
  readonly reaches: Uint8Array
  /** 1 for each node that these nodes see as up. */
  readonly seesUp: Uint8Array
  readonly silent: readonly number[]
  /** The same number for all nodes that a chain of live nodes connects. */
  readonly side: number
}

export interface GossipViews {
  readonly views: readonly GossipView[]
  /** The index of each node's view. The nodes that are down get one further number per datacenter. */
  readonly classByNode: Int32Array
  readonly classCount: number
}

type Network = Pick<SimulatedCluster, 'topology' | 'network'>

/** Checks whether some live nodes cannot reach each other. */
export function hasPartition(cluster: Network, failure: Failure): boolean {
  return (cluster.network !== undefined || failure.links !== undefined) && hasUnreachablePair(cluster, failure)
}

/** Checks whether the nodes differ so much in what they reach that not every kind of range can be evaluated. */
export function isIrregular(cluster: Network, failure: Failure): boolean {
  const count = (name: string): number => getLiveCoordinators(cluster, failure, name).length
  return cluster.network !== undefined && sumBy(cluster.topology.datacenters, name => count(name)) > 64
}

const getKey = ({ topology, network }: Network, failure: Failure) => [topology, network, failure] as const

const hasUnreachablePair = memoizeWithKey((cluster: Network, failure: Failure): boolean => {
  const groups = cluster.topology.datacenters.flatMap(name => getLiveCoordinators(cluster, failure, name))
  return groups.some(({ reaches }) => groups.some(({ coordinators }) => coordinators.some(node => !reaches[node])))
}, getKey)

export const getGossipViews = memoizeWithKey((cluster: Network, failure: Failure): GossipViews => {
  const { datacenters, datacenterByNode } = cluster.topology
  const classes = datacenters.flatMap((name, datacenter) => {
    const before = new Map(
      getLiveCoordinators(cluster, noFailure, name).flatMap(({ coordinators, reaches }) =>
        coordinators.map(node => [node, reaches] as const),
      ),
    )
    return getLiveCoordinators(cluster, failure, name).flatMap(({ coordinators, reaches }) =>
      [...groupBy(coordinators, node => before.get(node)!)].map(([reached, nodes]) => ({
        nodes,
        datacenter,
        reaches,
        reached,
      })),
    )
  })

  const classByNode = datacenterByNode.map(datacenter => classes.length + datacenter)
  for (const [index, { nodes }] of classes.entries()) for (const node of nodes) classByNode[node] = index

  const sides = findSides(classes)
  const views = classes.map(({ reached, ...view }, index): GossipView => {
    const side = sides[index]!
    const seesUp = new Uint8Array(reached.length)
    const silent: number[] = []
    for (let node = 0; node < reached.length; node++) {
      if (!reached[node] || sides[classByNode[node]!] !== side) continue
      seesUp[node] = 1
      if (!view.reaches[node]) silent.push(node)
    }
    return { ...view, side, seesUp, silent }
  })

  return { views, classByNode, classCount: classes.length + datacenters.length }
}, getKey)

/** Numbers the connected components. */
function findSides(classes: readonly Pick<GossipView, 'nodes' | 'reaches'>[]): readonly number[] {
  const sides = classes.map(() => -1)
  for (const start of classes.keys()) {
    if (sides[start] !== -1) continue
    sides[start] = start
    const queue = [start]
    for (const current of queue)
      for (const [next, { nodes }] of classes.entries())
        if (sides[next] === -1 && classes[current]!.reaches[nodes[0]!]) {
          sides[next] = start
          queue.push(next)
        }
  }
  return sides
}
