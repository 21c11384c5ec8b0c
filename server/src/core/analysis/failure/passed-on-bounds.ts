/**
 * How many replicas take a write that one of them passes on, whatever the tokens are: of those that a coordinator
 * reaches in another datacenter, whose nodes do not all reach each other.
 */

import { replicasTaking, type SeenNodes } from '../network/passed-on-writes.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import type { Interval } from './interval.ts'

interface PartedNodes {
  /** Nodes that miss others. */
  readonly parted: number
  /** Of those one misses so many at most, and one so many at least. */
  readonly mostMissed: number
  readonly fewestMissed: number
}

function partedAmong(reached: readonly number[], { passesOn }: SeenNodes): PartedNodes {
  const missed = reached.map(first => {
    const within = passesOn?.get(first)
    return within ? reached.reduce((sum, node) => sum + 1 - within[node]!, 0) : 0
  })
  return {
    parted: missed.filter(each => each > 0).length,
    mostMissed: missed.reduce((a, b) => Math.max(a, b), 0),
    fewestMissed: missed.reduce((a, b) => Math.min(a, b), reached.length),
  }
}

/** `live`: copies of any one range in the datacenter that the coordinator reaches; `placed`: all of them. */
export function takingWithin(
  { ownersOfDatacenter, datacenterOf }: ClusterShape,
  datacenter: number,
  seen: SeenNodes,
  { live, placed }: { readonly live: Interval; readonly placed: number },
): Interval {
  const owners = ownersOfDatacenter[datacenter]!
  if (!owners.some(node => seen.passesOn?.has(node))) return live
  if (placed === owners.length) {
    const taking = replicasTaking(owners, seen, datacenterOf)
    return { least: taking, most: taking }
  }
  const reached = owners.filter(node => seen.reaches[node])
  const { parted, mostMissed, fewestMissed } = partedAmong(reached, seen)
  return {
    // More copies than there are parted nodes: one lies on a node that misses none.
    least: live.least > parted ? live.least : Math.max(Math.min(1, live.least), live.least - mostMissed),
    most: Math.min(live.most, reached.length - fewestMissed),
  }
}

/** Of `live` copies anywhere outside of the coordinator's datacenter, so many take the write at least. */
export function fewestTaking({ ownersOfDatacenter }: ClusterShape, seen: SeenNodes, live: number): number {
  if (!seen.passesOn) return live
  const missed = ownersOfDatacenter.reduce((sum, owners) => {
    const reached = owners.filter(node => seen.reaches[node])
    return sum + partedAmong(reached, seen).mostMissed
  }, 0)
  return Math.max(Math.min(1, live), live - missed)
}
