import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatDecimal } from '../../format/text-format.ts'
import { isGrowing } from '../../model/cluster/marked-new.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { interruptedDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/count-differs',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'advice',
  fixGround: 'repair',
  traits: ['only-compares'],
  title: 'nodes of one datacenter with different num_tokens',
  description: 'Reports a node whose num_tokens differs from that of the other nodes in its datacenter.',
  rationale: joinSentences(
    'Data and requests are spread unevenly.',
    'A node with four times as many tokens gets about four times as much data and four times as many requests.',
  ),
  remedy: joinParagraphs(
    'Give nodes with the same hardware the same num_tokens before they join the cluster.',
    'A node that has already joined cannot change num_tokens. For such a node:',
    numberedList(
      'Add a new node with the right value.',
      `Decommission the old node. ${interruptedDecommissionAdvice}.`,
    ),
  ),
  sources: ['Apache Cassandra documentation: cassandra.yaml, num_tokens', 'Cassandra: BootStrapper.getBootstrapTokens'],
  supersededBy: [supersededByOutOfRange, { rule: 'settings/startup-conflict', sharing: 'setting' }],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 64
#           ^^ warning[tokens/count-differs]: 4 times
`,
  valid: '#- cluster: 1x3',
  *check(datacenter) {
    if (isGrowing(datacenter)) return
    const { cluster, nodes } = datacenter
    const [right, ...otherGroups] = rankValues(cluster, 'num_tokens', node => node.tokenCount, nodes).sides
    if (!right) return
    const reference = right.nodes[0]!
    for (const group of otherGroups)
      for (const { node, span } of group.nodes) {
        const ratio = group.value / right.value
        yield {
          span: span ?? node.span,
          headline: text`Node ${node} has ${group.value} [token|tokens], but ${right.nodes.map(member => member.node)} [has|have] ${right.value}`,
          detail: joinTexts(
            text`Node ${node} gets about ${ratio < 0.1 ? `1/${Math.round(1 / ratio)}` : `${formatDecimal(ratio)} times`} as much data.`,
            'A node that has joined cannot change num_tokens.',
          ),
          help: `Set num_tokens to ${right.value}`,
          changesStored: [{ nodes: [node], property: 'num_tokens', value: String(right.value) }],
          related: reference.span
            ? [{ span: reference.span, message: `num_tokens is ${right.value} on node ${reference.node.name}` }]
            : [],
          entities: [nodeSettingEntity(node, 'num_tokens')],
          relatedEntities: [node, datacenter],
        }
      }
  },
})
