/**
 * A canonical form for failures that differ only in which of several interchangeable nodes or racks are down. Sampled
 * rings are evaluated against it, so that identical nodes get identical estimates instead of different sampling noise.
 */
import type { CoordinatorClass } from '../requests/range-evaluation.ts'
import { type ClusterTopology, groupInterchangeableRacks } from '../ring/cluster-topology.ts'

/** Only valid when no token is known and `group` is the only class of coordinators. */
export function canonicalizeCoordinatorClass(topology: ClusterTopology, group: CoordinatorClass): CoordinatorClass {
  const reaches = group.reaches.slice()
  const tokenCount = (node: number) => topology.nodes[node]!.tokenCount
  for (const racks of groupInterchangeableRacks(topology)) {
    const patterns = racks
      .map(rack =>
        rack
          .toSorted((a, b) => tokenCount(a) - tokenCount(b) || group.reaches[a]! - group.reaches[b]!)
          .map(node => group.reaches[node]!)
          .join(''),
      )
      .sort()
    for (const [index, rack] of racks.entries())
      for (const [position, node] of rack.entries()) reaches[node] = Number(patterns[index]![position])
  }
  return { ...group, reaches }
}
