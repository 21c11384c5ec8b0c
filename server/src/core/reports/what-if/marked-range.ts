/** Finds the range of a ring whose replicas the map marks, so that the two agree until the user picks a range. */

import type { ReplicaPlacementPart } from '../../analysis/replicas/replica-placement.ts'
import type { RingLayout } from '../../analysis/ring/token-ring.ts'
import { keepBest, unique } from '../../collections/lists.ts'

/** The replicas that the map marks for the clients of each datacenter, the most important first. */
export type MarkedReplicas = readonly (readonly number[])[]

/**
 * Returns the first position whose range has the marked replicas. The marks of two datacenters are found apart, so a
 * real ring may have no range with both. The earlier marks then win.
 */
export function findMarkedPosition(
  ring: RingLayout,
  parts: readonly ReplicaPlacementPart[],
  marks: MarkedReplicas,
): number {
  const holds = (node: number, position: number): boolean =>
    parts.some(({ replicas, replicaCount, indexOf }) => {
      const first = indexOf[position]! * replicaCount
      for (let slot = first; slot < first + replicaCount; slot++) if (replicas[slot] === node) return true
      return false
    })

  const tests = marks.map(nodes => (position: number) => nodes.every(node => holds(node, position)))
  return keepBest([...ring.owners.keys()], ...tests)[0]!
}

/** Moves one token of each marked replica to the start of an example, so that its first range has exactly these. */
export function arrangeExample(example: RingLayout, marks: MarkedReplicas): RingLayout {
  const { datacenterByNode } = example.topology

  // The marks of several clients can differ within a datacenter, and a mixture of them may be no valid placement.
  const marked = unique(
    marks.flatMap((nodes, index) => {
      const taken = new Set(marks.slice(0, index).flatMap(earlier => earlier.map(node => datacenterByNode[node])))
      return nodes.filter(node => !taken.has(datacenterByNode[node]))
    }),
  )
  if (marked.length === 0) return example

  const moved = new Set(marked.map(node => example.owners.indexOf(node)))
  const rest = example.owners.filter((_, position) => !moved.has(position))
  return { ...example, owners: Int32Array.from([...marked, ...rest]) }
}
