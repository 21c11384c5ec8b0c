/** Whether the nodes of a cluster under PropertyFileSnitch read the same places of nodes. */

import { memo } from '../../cache/memo.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { groupByValue, type ValueGroup } from './agreement.ts'
import { topologyTable } from './location.ts'
import type { Node } from './node.ts'

/** Nodes by what their topology files say, the largest group first; one group at most where they agree. */
export const topologyGroups: (nodes: readonly Node[]) => readonly ValueGroup<string>[] = memo(nodes =>
  groupByValue(nodes, topologyText),
)

/** Where PropertyFileSnitch puts whom, in an order of its own. */
function topologyText(node: Node): Fact<string> {
  if (!node.topology || knownValue(node.snitch) !== 'PropertyFileSnitch') return unknown('no topology file decides')
  const { byAddress, fallback, complete } = topologyTable(node.topology)
  if (!complete || [...byAddress.values()].some(({ placeholder }) => placeholder))
    return unknown('the topology file names hosts or placeholders')
  const places = [...byAddress].map(([address, { value }]) => `${address}=${value.trim()}`).sort()
  return known(`${places.join('\n')}\n${fallback?.value ?? ''}`)
}
