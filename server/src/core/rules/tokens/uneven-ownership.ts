import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatDecimal } from '../../format/text-format.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByIgnoredEdit, supersededByNodeJoining, supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/uneven-ownership',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'uneven token ownership',
  description: joinParagraphs(
    'Reports a node that owns more than 1.2 times the average share of the token ring in its datacenter.',
    'The rule applies only with Murmur3Partitioner. Foretell must know the tokens of every node in the datacenter.',
  ),
  rationale: joinSentences(
    'One node stores more data and serves more requests than the others, and its disk fills up first.',
    'The spacing of the tokens decides how much data each node owns.',
  ),
  remedy: joinParagraphs(
    'Before the nodes join, set evenly spaced initial_token values. `foretell tokens` calculates them.',
    'If a node has already joined, use `nodetool move`. This works only for a node with a single token.',
  ),
  sources: [
    'Apache Cassandra documentation: Dynamo, consistent hashing',
    'Cassandra: Murmur3Partitioner.describeOwnership',
  ],
  supersededBy: [
    supersededByOutOfRange,
    supersededByNodeJoining,
    supersededByIgnoredEdit,
    { rule: 'tokens/repeated-token', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x2
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#              ^ warning[tokens/uneven-ownership]: 100 %
#- dc1/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 1
`,
  valid: { replace: 'initial_token: 1', with: 'initial_token: -9223372036854775808' },
  *check(datacenter) {
    const { nodes } = datacenter
    if (nodes.length < 2 || !isClusterComplete(datacenter.cluster)) return

    const ring: { readonly token: bigint; readonly node: Node }[] = []
    for (const node of nodes) {
      const tokens = knownValue(node.tokens)
      if (!tokens || knownValue(node.partitioner) !== 'Murmur3Partitioner' || node.yamlIsShared) return
      // For a running node, live/uneven-ownership uses the effective ownership, which counts replicas.
      if (tokens === node.observed?.tokens?.value) return
      for (const token of tokens) ring.push({ token, node })
    }
    ring.sort((a, b) => Number(a.token > b.token) - Number(a.token < b.token))

    const ringSize = 1n << 64n
    const owned = new Map<Node, bigint>(nodes.map(node => [node, 0n]))
    ring.forEach(({ token, node }, index) => {
      const previousToken = ring[(index + ring.length - 1) % ring.length]!.token
      const width = ring.length === 1 ? ringSize : (((token - previousToken) % ringSize) + ringSize) % ringSize
      owned.set(node, owned.get(node)! + width)
    })

    let largest = nodes[0]!
    for (const node of nodes) if (owned.get(node)! > owned.get(largest)!) largest = node
    const share = Number((owned.get(largest)! * 1_000_000n) / ringSize) / 10_000
    const mean = 100 / nodes.length
    if (share <= mean * 1.2) return

    yield {
      span: (largest.tokens.kind === 'known' && largest.tokens.span) || largest.span,
      headline: text`Node ${largest} owns ${formatDecimal(share)} % of the token ring in datacenter ${datacenter.name}, but the average is ${formatDecimal(mean)} %`,
      detail: 'This node will get more data and requests than average.',
      help: 'Space the initial_token values evenly',
      changesStored: [{ nodes, property: 'initial_token' }],
      entities: [datacenter],
      relatedEntities: [largest, nodeSettingEntity(largest, 'initial_token')],
    }
  },
})
