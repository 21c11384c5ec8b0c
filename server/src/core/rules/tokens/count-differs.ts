/** Reports nodes of one datacenter with different num_tokens, which gives them different shares of the data. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { formatDecimal } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { groupByValue } from '../../model/node/value-groups.ts'
import { defineRule } from '../rule.ts'
import { outOfRangeRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'tokens/count-differs',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'advice',
  versions: 'all',
  title: 'nodes of one datacenter with different num_tokens',
  rationale:
    'Each token is a share of the data. A node with four times the tokens gets about four times the data and the requests.',
  remedy:
    'Use one number for equal machines before they join. A node that has joined keeps its tokens for life: to change them, decommission it and let it join anew.',
  sources: ['Apache Cassandra documentation: cassandra.yaml, num_tokens', 'Cassandra: BootStrapper.getBootstrapTokens'],
  supersededBy: [outOfRangeRule, { rule: 'settings/startup-conflict', sharing: 'setting' }],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 64
#           ^^ warning[tokens/count-differs]: 4 times
`,
  valid: '#- cluster: 1x3',
  *check(datacenter) {
    if (datacenter.config?.state !== undefined || datacenter.nodes.some(node => node.config.state !== undefined)) return
    const [majority, ...minorities] = groupByValue(datacenter.nodes, node => node.tokenCount)
    if (!majority) return
    const reference = majority.nodes[0]!
    for (const minority of minorities)
      for (const { node, span } of minority.nodes) {
        const ratio = minority.value / majority.value
        yield {
          span: span ?? node.span,
          message: joinSentences(
            msg`${node.name} has ${minority.value} tokens, ${majority.nodes.map(member => member.node)} [has|have] ${majority.value}:`,
            msg`it gets ${formatDecimal(ratio)} times the data. Use one number.`,
            'A node that has joined must leave and join again to change it.',
          ),
          related: reference.span
            ? [{ span: reference.span, message: `${majority.value} on ${reference.node.name}` }]
            : [],
          entities: [nodeSettingEntity(node, 'num_tokens')],
          relatedEntities: [node, datacenter],
        }
      }
  },
})
