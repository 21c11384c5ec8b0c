/** Whether the nodes of a cluster under PropertyFileSnitch read the same places of nodes. */

import { memoize } from '../../cache/memo.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { groupByValue, type ValueGroup } from './agreement.ts'
import { getTopologyTable } from './location.ts'
import type { Node } from './node.ts'

/** Nodes by what their topology files say, the largest group first; one group at most where they agree. */
export const groupByTopologyFile: (nodes: readonly Node[]) => readonly ValueGroup<string>[] = memoize(nodes =>
  groupByValue(nodes, normalizeTopologyFile),
)

/** Where PropertyFileSnitch puts whom, in an order of its own. */
function normalizeTopologyFile(node: Node): Fact<string> {
  if (!node.topology || knownValue(node.snitch) !== 'PropertyFileSnitch') return unknown('no topology file decides')
  const { byAddress, fallback, isComplete } = getTopologyTable(node.topology)
  if (!isComplete || [...byAddress.values()].some(({ placeholder }) => placeholder))
    return unknown('the topology file names hosts or placeholders')
  const lines = [...byAddress].map(([address, { value }]) => `${address}=${value.trim()}`).sort()
  return known(`${lines.join('\n')}\n${fallback?.value ?? ''}`)
}
