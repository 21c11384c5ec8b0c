/** Checks whether the nodes of a cluster that uses PropertyFileSnitch agree on the location of each node. */

import { memoize } from '../../cache/memoize.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { indexTopologyFile } from './location.ts'
import type { Node } from './node.ts'
import { groupNodesByValue, type NodeValueGroup } from './value-groups.ts'

/**
 * Groups nodes by the contents of their topology files, largest group first. If they agree, there is at most one group.
 */
export const groupByTopologyFile: (nodes: readonly Node[]) => readonly NodeValueGroup<string>[] = memoize(nodes =>
  groupNodesByValue(nodes, normalizeTopologyFile),
)

/** Returns the locations that PropertyFileSnitch assigns, as text in a canonical order. */
function normalizeTopologyFile(node: Node): Fact<string> {
  if (!node.topology || knownValue(node.snitch) !== 'PropertyFileSnitch')
    return unknown('the node does not get its location from a topology file')
  const { byAddress, fallback, isComplete } = indexTopologyFile(node.topology)
  if (!isComplete || [...byAddress.values()].some(({ placeholder }) => placeholder))
    return unknown('the topology file contains host names or placeholders')
  const lines = [...byAddress].map(([address, { value }]) => `${address}=${value.trim()}`).sort()
  return known(`${lines.join('\n')}\n${fallback?.value ?? ''}`)
}
