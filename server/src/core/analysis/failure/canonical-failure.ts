/**
 * A canonical form for failures that differ only in which of several interchangeable nodes or racks are down. They are
 * evaluated once, and identical nodes get identical estimates instead of different sampling noise.
 */
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { CoordinatorClass } from '../requests/range-evaluation.ts'
import { type ClusterTopology, groupInterchangeableRacks } from '../ring/cluster-topology.ts'

/**
 * Returns the same array for the coordinators of a datacenter in all equivalent failures. Returns undefined if some
 * token is known, or if the coordinators or the forwarders differ in what they reach.
 */
export const canonicalizeCoordinators = memoizeWithKey(
  (topology: ClusterTopology, groups: readonly CoordinatorClass[]): readonly CoordinatorClass[] | undefined => {
    const [group] = groups
    if (!group || groups.length > 1 || group.forwarderReach || hasTokens(topology)) return undefined
    const reaches = internReaches(topology, canonicalizeReaches(topology, group.reaches))
    return internCoordinators(topology, topology.datacenterByNode[group.coordinators[0]!]!, { ...group, reaches })
  },
  (topology, groups) => [groups, topology],
)

const hasTokens = memoize(({ nodes }: ClusterTopology): boolean => nodes.some(({ tokens }) => tokens?.length))

const internReaches = memoizeWithKey(
  (_topology: ClusterTopology, reaches: Uint8Array): Uint8Array => reaches,
  (topology, reaches) => [topology, reaches.join('')],
)

/** With a single class, the coordinators only identify the datacenter. */
const internCoordinators = memoizeWithKey(
  (topology: ClusterTopology, datacenter: number, group: CoordinatorClass): readonly CoordinatorClass[] => [
    { ...group, coordinators: topology.nodesByDatacenter[datacenter]! },
  ],
  (_topology, datacenter, { reaches }) => [reaches, datacenter],
)

function canonicalizeReaches(topology: ClusterTopology, actual: Uint8Array): Uint8Array {
  const actualNodes = listActualNodes(topology, actual)
  return actual.map((_, node) => actual[actualNodes[node]!]!)
}

/** Returns, for each node of the canonical failure, the node of the actual failure that it stands for. */
export const listActualNodes = memoizeWithKey(
  (topology: ClusterTopology, actual: Uint8Array): readonly number[] => {
    const actualNodes = [...actual.keys()]
    const tokenCount = (node: number) => topology.nodes[node]!.tokenCount
    for (const racks of groupInterchangeableRacks(topology)) {
      if (racks.every(rack => rack.every(node => actual[node] === 1))) continue
      const sorted = racks
        .map(rack => rack.toSorted((a, b) => tokenCount(a) - tokenCount(b) || actual[a]! - actual[b]!))
        .map(nodes => ({ nodes, pattern: nodes.map(node => actual[node]!).join('') }))
        .sort((a, b) => compareAscending(a.pattern, b.pattern))
      for (const [index, rack] of racks.entries())
        for (const [position, node] of rack.entries()) actualNodes[node] = sorted[index]!.nodes[position]!
    }
    return actualNodes
  },
  (topology, actual) => [actual, topology],
)
