/** Reports an upgrade that skips a required intermediate version of Cassandra. */
import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import { listVersionChanges } from '../../changes/version-changes.ts'
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/release-skipped',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'upgrade that skips a release which must lie between',
  rationale:
    'While nodes are upgraded one after another, old and new ones have to talk to each other. 5.0 speaks only to 4.0 and later: the first upgraded node would find no cluster.',
  remedy: 'Upgrade all nodes to the release between, then go on.',
  sources: ['Cassandra: MessagingService.accept_messaging', 'Apache Cassandra NEWS: upgrading'],
  invalid: `
#- cluster: 1x2
#- foretell.yaml
cassandra: "3.11"
#- edit
#- foretell.yaml
cassandra: "5.0"
#^^^^^^^^^^^^^^^ warning[change/release-skipped]: 4.1 first
`,
  valid: `
#- cluster: 1x2
#- foretell.yaml
cassandra: "4.1"
#- edit
#- foretell.yaml
cassandra: "5.0"
`,
  *check(change) {
    if (change.before.nodes.length < 2) return
    for (const { before, after, nodes, span } of listVersionChanges(change)) {
      const intermediate = findIntermediateSeries(before, after)
      if (intermediate === undefined) continue
      yield {
        span,
        message: joinSentences(
          `Nodes of ${before} and ${after} do not talk to each other: the first upgraded one finds no cluster.`,
          `Upgrade all nodes to ${intermediate} first.`,
        ),
        entities: [change.after],
        relatedEntities: nodes.map(pair => pair.after),
      }
    }
  },
})
