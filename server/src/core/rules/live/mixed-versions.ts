import { groupBy } from '../../collections/group-by.ts'
import { mentionPlan } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { capitalizeText, text } from '../../format/text.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/mixed-versions',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  title: 'unfinished Cassandra upgrade',
  description: joinParagraphs(
    'Reports a cluster whose nodes run different Cassandra versions, according to saved output.',
    joinSentences(
      'If only the patch number differs, such as 4.1.9 and 4.1.10, the finding is informational.',
      'Otherwise, it is a warning.',
    ),
  ),
  rationale: joinSentences(
    'Repairs, schema changes and topology changes are not safe between major versions.',
    'A cluster should run mixed versions only during a rolling upgrade.',
  ),
  remedy: text`Finish the upgrade. ${capitalizeText(mentionPlan('upgrade', '--to VERSION'))} lists the steps.`,
  sources: ['Measured: nodetool describecluster with one node of 5.0.9 among nodes of 4.1.10'],
  invalid: `
#- peers.txt
 peer       | data_center | release_version
------------+-------------+-----------------
 10.20.1.11 |         dc1 |          4.1.10
 10.20.1.12 |         dc1 |          4.1.10
 10.20.1.13 |         dc1 |           5.0.9
#                                     ^^^^^ warning[live/mixed-versions]: 5.0.9 on 10.20.1.13

(3 rows)
`,
  moreInvalid: [
    `
#- peers.txt
 peer       | data_center | release_version
------------+-------------+-----------------
 10.20.1.11 |         dc1 |           5.0.8
 10.20.1.12 |         dc1 |           5.0.9
#                                     ^^^^^ info[live/mixed-versions]: 5.0.9 on 10.20.1.12

(2 rows)
`,
  ],
  valid: `
#- peers.txt
 peer       | data_center | release_version
------------+-------------+-----------------
 10.20.1.11 |         dc1 |           5.0.9
 10.20.1.12 |         dc1 |           5.0.9

(2 rows)
`,
  *check(cluster) {
    const members = listObservedNodes(cluster).flatMap(node =>
      node.observed?.version ? { node, version: node.observed.version } : [],
    )
    // Commands print the same prerelease as `6.0-alpha2` and as `6.0.0-alpha2`.
    const byVersion = groupBy(members, ({ version }) => version.value.replace(/^(\d{1,2}\.\d{1,2})-/, '$1.0-'))
    if (byVersion.size < 2) return
    const groups = [...byVersion].sort(([, a], [, b]) => b.length - a.length)
    const isPatchUpgrade = new Set(groups.map(([version]) => version.split('.', 2).join('.'))).size === 1
    const versions = groups.map(([version, group]) => msg`${version} on ${group.map(({ node }) => node)}`)
    yield {
      span: groups.at(-1)![1][0]!.version.span,
      effect: isPatchUpgrade ? 'informs' : 'breaks-later',
      headline: msg`The cluster runs different Cassandra versions: ${groups.map(([version]) => version)}`,
      detail: `It runs ${versions.join('; ')}.`,
      help: isPatchUpgrade
        ? 'Finish the upgrade'
        : 'Finish the upgrade before you run a repair, change the schema, or add or remove nodes',
      entities: [cluster],
    }
  },
})
