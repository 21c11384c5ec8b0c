/** Reports a token that two nodes claim. Tokens must be unique across the whole cluster. */

import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/repeated-token',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'same token on two nodes',
  description: 'Reports two nodes of a cluster that have the same token, even if they are in different datacenters.',
  rationale: joinSentences(
    'The second node with the same token will fail to join.',
    'Tokens must be unique in the whole cluster, across all datacenters.',
  ),
  remedy: joinSentences(
    'Give each node unique tokens.',
    'If a new datacenter has the same tokens as an existing one, add a small offset to the new tokens.',
  ),
  errorMessages: ['Bootstrapping to existing token … is not allowed (decommission/removenode the old node first).'],
  sources: ['Cassandra: BootStrapper (Bootstrapping to existing token … is not allowed)'],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#- dc2/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#              ^ error[tokens/repeated-token]: db1
`,
  valid: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#- dc2/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 1
`,
  *check(cluster) {
    const owners = new Map<bigint, Node>()
    for (const node of cluster.nodes) {
      const { first, count } = claimTokens(node, owners)
      if (!first) continue
      const { token, owner } = first
      yield {
        span: (node.tokens.kind === 'known' && node.tokens.span) || node.span,
        headline: text`Nodes ${node} and ${owner} both have token ${String(token)}${count > 1 && ` and ${count - 1} more`}`,
        detail: 'The node that starts second will fail to join.',
        help: 'Give the node that has not joined yet tokens that are unique across all datacenters',
        related:
          owner.tokens.kind === 'known' && owner.tokens.span
            ? [{ span: owner.tokens.span, message: `the tokens of node ${owner.name}` }]
            : [],
        entities: [node, owner],
        relatedEntities: [nodeSettingEntity(node, 'initial_token')],
      }
    }
  },
})

/**
 * Records a node's tokens in `owners`. Returns the first token that another node already owns, and the number of such
 * tokens.
 */
function claimTokens(
  node: Node,
  owners: Map<bigint, Node>,
): { readonly first: { readonly token: bigint; readonly owner: Node } | undefined; readonly count: number } {
  if (node.tokens.kind !== 'known') return { first: undefined, count: 0 }
  const collisions = node.tokens.value.flatMap(token => {
    const owner = owners.get(token)
    if (!owner) owners.set(token, node)
    return owner && owner !== node && owner.yaml !== node.yaml ? [{ token, owner }] : []
  })
  return { first: collisions[0], count: collisions.length }
}
