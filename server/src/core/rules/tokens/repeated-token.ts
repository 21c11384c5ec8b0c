/** A token belongs to one node of the whole cluster. */

import { say, sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange } from '../yields.ts'

export default rule({
  id: 'tokens/repeated-token',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'one initial_token on two nodes',
  why: 'Tokens are unique in the whole cluster, over all datacenters. The second node that claims one is refused when it bootstraps.',
  remedy: 'Give each node tokens of its own; in a further datacenter shift them by a little.',
  sources: ['Cassandra: BootStrapper (Bootstrapping to existing token … is not allowed)'],
  yieldsTo: [unlessOutOfRange],
  bad: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#- dc2/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#              ^ error[tokens/repeated-token]: db1
`,
  good: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#- dc2/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 1
`,
  *check(cluster) {
    const owner = new Map<bigint, Node>()
    for (const node of cluster.nodes) {
      const { first, count } = takenTokens(node, owner)
      if (!first) continue
      const { token, other } = first
      yield {
        at: (node.tokens.kind === 'known' && node.tokens.span) || node.span,
        message: sentences(
          say`${node} and ${other} both have the token ${String(token)}${count > 1 && ` and ${count - 1} more`}.`,
          'The second one that starts is refused. Give each node tokens of its own, over all datacenters.',
        ),
        see:
          other.tokens.kind === 'known' && other.tokens.span
            ? [{ at: other.tokens.span, message: `the tokens of ${other.name}` }]
            : [],
        about: [node, other],
        concerns: [settingOf(node, 'initial_token')],
      }
    }
  },
})

/** Enters a node's tokens, and says which other nodes have already. */
function takenTokens(
  node: Node,
  owner: Map<bigint, Node>,
): { readonly first: { readonly token: bigint; readonly other: Node } | undefined; readonly count: number } {
  if (node.tokens.kind !== 'known') return { first: undefined, count: 0 }
  const taken = node.tokens.value.flatMap(token => {
    const other = owner.get(token)
    if (!other) owner.set(token, node)
    return other && other !== node && other.yaml !== node.yaml ? [{ token, other }] : []
  })
  return { first: taken[0], count: taken.length }
}
