/**
 * Who gets a write in another datacenter. A coordinator sends it to one replica there, which passes it on to the others
 * of that datacenter; each of them answers the coordinator itself (StorageProxy.sendToHintedReplicas, measured by
 * test/lab). So a replica counts if the coordinator reaches it and the one that passes the write on does, too. Which
 * one that is, the server leaves to chance; here it is the best. Reads and the commits of conditional updates go to
 * every replica directly (StorageProxy.commitPaxos, PaxosCommit.isSelfOrSend).
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import { type CoordinatorGroup, coordinatorGroups } from './reach-after-loss.ts'
import type { Loss, Network } from './reachability.ts'

/**
 * By node: 1 for each node that it reaches. Only of datacenters whose live nodes do not all reach each other: in any
 * other a write gets to every replica that the coordinator reaches.
 */
export type ReachWithin = ReadonlyMap<number, Uint8Array>

/** What a coordinator reaches, and what others reach that pass its writes on. */
export interface SeenNodes {
  readonly reaches: Uint8Array
  /** Missing where no other datacenter is parted. */
  readonly passesOn?: ReachWithin
}

/** For the coordinators of a datacenter: the nodes of all others that are parted; undefined where none is. */
export function reachWithinOthers(
  { shape, network }: { readonly shape: ClusterShape; readonly network?: Network | undefined },
  loss: Loss,
  client: number,
): ReachWithin | undefined {
  if (!network) return undefined
  const found = new Map<number, Uint8Array>()
  for (let datacenter = 0; datacenter < shape.datacenters.length; datacenter++) {
    if (datacenter === client) continue
    for (const { coordinators, reaches } of partedGroups(shape, network, loss, datacenter) ?? [])
      for (const node of coordinators) found.set(node, reaches)
  }
  return found.size > 0 ? found : undefined
}

const partedGroups = memoizeWithKey(
  (shape: ClusterShape, network: Network, loss: Loss, datacenter: number): readonly CoordinatorGroup[] | undefined => {
    const live = shape.ownersOfDatacenter[datacenter]!.filter(node => !loss.hosts.has(node))
    const groups = coordinatorGroups(shape, network, loss, datacenter)
    return groups.some(({ reaches }) => live.some(node => !reaches[node])) ? groups : undefined
  },
  (_shape, network, loss, datacenter) => [network, loss, datacenter],
)

/** How many of these replicas, of any datacenters, take a write from the coordinator. */
export function replicasTaking(replicas: readonly number[], seen: SeenNodes, datacenterOf: Int32Array): number {
  const datacenters = seen.passesOn ? new Set(replicas.map(node => datacenterOf[node]!)) : []
  let taking = 0
  for (const node of replicas) taking += seen.reaches[node]!
  for (const datacenter of datacenters) taking -= replicasMissed(datacenter, replicas, seen, datacenterOf)
  return taking
}

/** Of those that the coordinator reaches in one datacenter: how many miss a write although the best passes it on. */
export function replicasMissed(
  datacenter: number,
  replicas: Iterable<number>,
  { reaches, passesOn }: SeenNodes,
  datacenterOf: Int32Array,
): number {
  let fewest = Number.POSITIVE_INFINITY
  for (const first of replicas) {
    if (!reaches[first] || datacenterOf[first] !== datacenter) continue
    const within = passesOn?.get(first)
    if (!within) return 0
    let missed = 0
    for (const node of replicas) if (reaches[node] && datacenterOf[node] === datacenter && !within[node]) missed++
    fewest = Math.min(fewest, missed)
  }
  return fewest === Number.POSITIVE_INFINITY ? 0 : fewest
}
