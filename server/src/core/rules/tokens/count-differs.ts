/** A node's number of tokens is its share of the data. */

import { say, sentences } from '../../format/say.ts'
import { trimNumber } from '../../format/words.ts'
import { groupByValue } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange } from '../yields.ts'

export default rule({
  id: 'tokens/count-differs',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'nodes of one datacenter with different num_tokens',
  why: 'Each token is a share of the data. A node with four times the tokens gets about four times the data and the requests.',
  remedy:
    'Use one number for equal machines before they join. A node that has joined keeps its tokens for life: to change them, decommission it and let it join anew.',
  sources: ['Apache Cassandra documentation: cassandra.yaml, num_tokens', 'Cassandra: BootStrapper.getBootstrapTokens'],
  yieldsTo: [unlessOutOfRange, { rule: 'settings/startup-conflict', sharing: 'setting' }],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 64
#           ^^ warning[tokens/count-differs]: 4 times
`,
  good: '#- cluster: 1x3',
  *check(datacenter) {
    if (datacenter.declared?.state !== undefined || datacenter.nodes.some(node => node.declared.state !== undefined))
      return
    const [most, ...others] = groupByValue(datacenter.nodes, node => node.tokenCount)
    if (!most) return
    const pattern = most.nodes[0]!
    for (const other of others)
      for (const { node, span } of other.nodes) {
        const ratio = other.value / most.value
        yield {
          at: span ?? node.span,
          message: sentences(
            say`${node.name} has ${other.value} tokens, ${most.nodes.map(same => same.node)} [has|have] ${most.value}:`,
            say`it gets ${trimNumber(ratio)} times the data. Use one number.`,
            'A node that has joined must leave and join again to change it.',
          ),
          see: pattern.span ? [{ at: pattern.span, message: `${most.value} on ${pattern.node.name}` }] : [],
          about: [settingOf(node, 'num_tokens')],
          concerns: [node, datacenter],
        }
      }
  },
})
