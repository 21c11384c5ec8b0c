/**
 * Finds the nodes whose reachability a failure changes in a large sparse mesh. Ranges without such a node look the same
 * as before to the coordinators, and are not evaluated again.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import type { ForwarderReach } from '../network/forwarded-writes.ts'
import type { CoordinatorClass } from './range-evaluation.ts'

/** 1 for each node whose reachability has changed for some coordinator or forwarder. */
export type AffectedNodeMask = Uint8Array

/**
 * Returns the affected nodes, or undefined if the failure changes more than reachability. `majority` has 1 for each
 * node that most coordinators reach without the failure.
 */
export function getAffectedNodes(
  healthyGroups: readonly CoordinatorClass[],
  groups: readonly CoordinatorClass[],
  majority: Uint8Array,
): AffectedNodeMask | undefined {
  const hasBatchlog = ({ localAlive, localNodes }: CoordinatorClass) => localAlive >= Math.min(2, localNodes)
  if (!healthyGroups.every(hasBatchlog) || !groups.every(hasBatchlog)) return undefined
  return diffReachability(healthyGroups, groups, majority)
}

const diffReachability = memoizeWithKey(
  (
    healthyGroups: readonly CoordinatorClass[],
    groups: readonly CoordinatorClass[],
    majority: Uint8Array,
  ): AffectedNodeMask => {
    const affected = new Uint8Array(majority.length)
    const compare = (a: Uint8Array, b: Uint8Array) => {
      for (let node = 0; node < affected.length; node++) if (a[node] !== b[node]) affected[node] = 1
    }
    const before = new Map(
      healthyGroups.flatMap(({ coordinators, reaches }) => coordinators.map(node => [node, reaches])),
    )
    for (const { coordinators, reaches } of groups)
      for (const node of coordinators) {
        compare(before.get(node) ?? majority, reaches)
        before.delete(node)
      }
    // For a coordinator that is down, only its deviations matter, because most coordinators still have the majority
    // view.
    for (const [node, reaches] of before) {
      compare(reaches, majority)
      affected[node] = 1
    }
    diffForwarders(healthyGroups[0]!.forwarderReach, groups[0]!.forwarderReach, { affected, compare })
    return affected
  },
  (healthyGroups, groups) => [healthyGroups, groups],
)

function diffForwarders(
  before: ForwarderReach = new Map(),
  after: ForwarderReach = new Map(),
  { affected, compare }: { readonly affected: Uint8Array; readonly compare: (a: Uint8Array, b: Uint8Array) => void },
): void {
  for (const node of new Set([...before.keys(), ...after.keys()])) {
    const [a, b] = [before.get(node), after.get(node)]
    if (a && b) compare(a, b)
    else affected[node] = 1
  }
}
