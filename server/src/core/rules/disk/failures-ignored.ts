/** Reports a `disk_failure_policy` of `ignore`, which keeps a node with a failed disk in the cluster. */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { appendLines } from '../line-edits.ts'
import { findNeighborLines } from '../neighbor-values.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'
import { misspelledKeyRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'disk/failures-ignored',
  scope: 'node',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  versions: 'all',
  appliesTo: 'production',
  title: 'node that goes on with a failing disk',
  rationale:
    'With disk_failure_policy ignore a node stays in the cluster although it cannot read or write its disk: requests to it fail, and the others still think it healthy. ignore also counts when the line is missing.',
  remedy: 'Write stop, as the shipped file does: the node leaves the cluster and stays for inspection.',
  sources: ['Cassandra: Config.disk_failure_policy', 'cassandra.yaml: disk_failure_policy'],
  supersededBy: [misspelledKeyRule],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
disk_failure_policy: ignore
#                    ^^^^^^ 💡 warning[disk/failures-ignored]: stop
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ 💡 info[disk/failures-ignored]: not set
`,
  ],
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
disk_failure_policy: stop
`,
  *check(node) {
    const policy = getStringSetting(node, 'disk_failure_policy')
    if (policy.kind === 'known' && policy.value.toLowerCase() === 'ignore' && policy.span) {
      const { span } = policy
      yield {
        span,
        message: joinSentences(
          `When a disk of ${describeNode(node)} fails, requests to it fail,`,
          'and the other nodes still think it healthy. Write stop.',
        ),
        entities: [nodeSettingEntity(node, 'disk_failure_policy')],
        relatedEntities: [node],
        fixes: () => [{ title: 'Write stop', safe: false, edits: [{ span, newText: 'stop' }] }],
      }
    }
    if (policy.kind === 'known' && policy.value === 'ignore' && !policy.span && node.yaml?.root)
      yield {
        span: node.span,
        effect: 'informs',
        message: joinSentences(
          `disk_failure_policy is not set on ${describeNode(node)}: Cassandra then ignores a failing disk.`,
          'Write stop, as the shipped file does.',
        ),
        entities: [nodeSettingEntity(node, 'disk_failure_policy')],
        relatedEntities: [node],
        fixes: ({ getClusterNodes }) => {
          const neighborLines = findNeighborLines(getClusterNodes(node), 'disk_failure_policy')
          const line =
            neighborLines && !neighborLines.toLowerCase().includes('ignore')
              ? neighborLines
              : 'disk_failure_policy: stop'
          return [{ title: `Insert ${line}`, safe: false, edits: [appendLines(node.yaml!.root!.span, line)] }]
        },
      }
  },
})
