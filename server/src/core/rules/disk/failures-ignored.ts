import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { defineRule } from '../rule.ts'
import { addSetting } from '../shared/line-edits.ts'
import { findMostCommonSettingLines } from '../shared/neighbor-values.ts'
import { nameNode } from '../shared/node-messages.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'disk/failures-ignored',
  scope: 'node',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  appliesTo: 'production',
  fixGround: 'tuning',
  title: 'node that ignores disk failures',
  description:
    'Reports `disk_failure_policy: ignore` and `commit_failure_policy: ignore`. Also reports a missing disk_failure_policy, which defaults to `ignore`.',
  rationale: joinSentences(
    'After a disk failure, requests to the node fail, but the other nodes still consider it healthy.',
    'With `disk_failure_policy: ignore`, the node stays in service.',
  ),
  remedy: joinSentences(
    'Set the policy to `stop` in cassandra.yaml.',
    'After a disk failure, the node then stops gossip and client connections.',
    'Its process keeps running, so you can inspect it.',
  ),
  sources: ['Cassandra: Config.disk_failure_policy', 'cassandra.yaml: disk_failure_policy, commit_failure_policy'],
  supersededBy: [supersededByMisspelledKey],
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
  valid: { replace: 'disk_failure_policy: ignore', with: 'disk_failure_policy: stop' },
  *check(node) {
    const commit = getStringSetting(node, 'commit_failure_policy')
    if (commit.kind === 'known' && commit.value.toLowerCase() === 'ignore' && commit.span) {
      const { span } = commit
      yield {
        span,
        effect: 'informs',
        headline: 'A node whose commit log fails will stay in service',
        detail: text`If that disk fails on ${nameNode(node)}, its writes fail or are not durable.`,
        help: 'Set commit_failure_policy to `stop`',
        entities: [nodeSettingEntity(node, 'commit_failure_policy')],
        relatedEntities: [node],
        fixes: () => [{ title: 'Set commit_failure_policy to stop', safe: false, edits: [{ span, newText: 'stop' }] }],
      }
    }

    const policy = getStringSetting(node, 'disk_failure_policy')
    if (policy.kind === 'known' && policy.value.toLowerCase() === 'ignore' && policy.span) {
      const { span } = policy
      yield {
        span,
        headline: 'A node with a failed disk will fail requests but still be considered healthy',
        detail: text`The other nodes will keep sending requests to ${nameNode(node)} if one of its disks fails.`,
        help: 'Set disk_failure_policy to `stop`',
        entities: [nodeSettingEntity(node, 'disk_failure_policy')],
        relatedEntities: [node],
        fixes: () => [{ title: 'Set disk_failure_policy to stop', safe: false, edits: [{ span, newText: 'stop' }] }],
      }
    }

    if (policy.kind === 'known' && policy.value === 'ignore' && !policy.span && node.yaml?.root)
      yield {
        span: node.span,
        effect: 'informs',
        headline: 'Cassandra will ignore disk failures because disk_failure_policy is not set',
        detail: text`This affects ${nameNode(node)}.`,
        help: 'Add `disk_failure_policy: stop`, as in the cassandra.yaml that comes with Cassandra',
        entities: [nodeSettingEntity(node, 'disk_failure_policy')],
        relatedEntities: [node],
        fixes: ({ getClusterNodes }) => {
          const neighborLines = findMostCommonSettingLines(getClusterNodes(node), 'disk_failure_policy')
          const line =
            neighborLines && !neighborLines.toLowerCase().includes('ignore')
              ? neighborLines
              : 'disk_failure_policy: stop'
          return [{ title: `Add ${line}`, safe: false, edits: [addSetting(node.yaml!.root!.span, line)] }]
        },
      }
  },
})
