/**
 * Which nodes a loss makes look different to the coordinators of a large sparse mesh: what they see of all other ranges
 * is what they saw before, and is not looked at again.
 */

import { memoizeWithKey } from '../../cache/memo.ts'
import type { ReachWithin } from '../network/passed-on-writes.ts'
import type { CoordinatorClass } from './verdict-of-ranges.ts'

/** 1 for each node that some coordinator, or some node that passes a write on, reaches otherwise than before. */
export type TouchedNodes = Uint8Array

/**
 * `usual`: 1 for nodes that most coordinators reach with nothing lost. Undefined where the loss changes more than who
 * is reached.
 */
export function touchedNodes(
  atRest: readonly CoordinatorClass[],
  groups: readonly CoordinatorClass[],
  usual: Uint8Array,
): TouchedNodes | undefined {
  const findsBatchlog = ({ localAlive, localNodes }: CoordinatorClass) => localAlive >= Math.min(2, localNodes)
  if (!atRest.every(findsBatchlog) || !groups.every(findsBatchlog)) return undefined
  return compared(atRest, groups, usual)
}

const compared = memoizeWithKey(
  (atRest: readonly CoordinatorClass[], groups: readonly CoordinatorClass[], usual: Uint8Array): TouchedNodes => {
    const touched = new Uint8Array(usual.length)
    const compare = (a: Uint8Array, b: Uint8Array) => {
      for (let node = 0; node < touched.length; node++) if (a[node] !== b[node]) touched[node] = 1
    }
    const before = new Map(atRest.flatMap(({ coordinators, reaches }) => coordinators.map(node => [node, reaches])))
    for (const { coordinators, reaches } of groups)
      for (const node of coordinators) {
        compare(before.get(node) ?? usual, reaches)
        before.delete(node)
      }
    // Whoever coordinates no longer saw what most see of the others, and most still do.
    for (const [node, reaches] of before) {
      compare(reaches, usual)
      touched[node] = 1
    }
    comparePassing(atRest[0]!.passesOn, groups[0]!.passesOn, { touched, compare })
    return touched
  },
  (atRest, groups) => [atRest, groups],
)

function comparePassing(
  before: ReachWithin = new Map(),
  after: ReachWithin = new Map(),
  { touched, compare }: { readonly touched: Uint8Array; readonly compare: (a: Uint8Array, b: Uint8Array) => void },
): void {
  for (const node of new Set([...before.keys(), ...after.keys()])) {
    const [a, b] = [before.get(node), after.get(node)]
    if (a && b) compare(a, b)
    else touched[node] = 1
  }
}
