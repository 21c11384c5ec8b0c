/** What a node does when its disk fails. */

import { sentences } from '../../format/say.ts'
import { textSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { appendLines } from '../line-edits.ts'
import { linesOfNeighbours } from '../neighbour-values.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { unlessMisspelt } from '../yields.ts'

export default rule({
  id: 'disk/failures-ignored',
  scope: 'node',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  releases: 'all',
  appliesTo: 'production',
  title: 'node that goes on with a failing disk',
  why: 'With disk_failure_policy ignore a node stays in the cluster although it cannot read or write its disk: requests to it fail, and the others still think it healthy. ignore also counts when the line is missing.',
  remedy: 'Write stop, as the shipped file does: the node leaves the cluster and stays for inspection.',
  sources: ['Cassandra: Config.disk_failure_policy', 'cassandra.yaml: disk_failure_policy'],
  yieldsTo: [unlessMisspelt],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
disk_failure_policy: ignore
#                    ^^^^^^ 💡 warning[disk/failures-ignored]: stop
`,
  alsoBad: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ 💡 info[disk/failures-ignored]: not set
`,
  ],
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
disk_failure_policy: stop
`,
  *check(node) {
    const policy = textSetting(node, 'disk_failure_policy')
    if (policy.kind === 'known' && policy.value.toLowerCase() === 'ignore' && policy.span) {
      const { span } = policy
      yield {
        at: span,
        message: sentences(
          `When a disk of ${sayNode(node)} fails, requests to it fail,`,
          'and the other nodes still think it healthy. Write stop.',
        ),
        about: [settingOf(node, 'disk_failure_policy')],
        concerns: [node],
        fixes: () => [{ title: 'Write stop', safe: false, edits: [{ at: span, newText: 'stop' }] }],
      }
    }
    if (policy.kind === 'known' && policy.value === 'ignore' && !policy.span && node.yaml?.root)
      yield {
        at: node.span,
        effect: 'informs',
        message: sentences(
          `disk_failure_policy is not set on ${sayNode(node)}: Cassandra then ignores a failing disk.`,
          'Write stop, as the shipped file does.',
        ),
        about: [settingOf(node, 'disk_failure_policy')],
        concerns: [node],
        fixes: ({ nodesAround }) => {
          const theirs = linesOfNeighbours(nodesAround(node), 'disk_failure_policy')
          const line = theirs && !theirs.toLowerCase().includes('ignore') ? theirs : 'disk_failure_policy: stop'
          return [{ title: `Insert ${line}`, safe: false, edits: [appendLines(node.yaml!.root!.span, line)] }]
        },
      }
  },
})
