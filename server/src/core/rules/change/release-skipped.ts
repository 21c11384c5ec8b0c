import { findIntermediateSeries } from '../../catalog/upgrade-path.ts'
import { listVersionChanges } from '../../changes/version-changes.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/release-skipped',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'Cassandra upgrade that skips a required version',
  description: 'Reports a multi-node cluster that is upgraded from Cassandra 3.x directly to 5.0 or later.',
  rationale:
    'The first upgraded node will not find the cluster. A rolling upgrade needs old and new nodes to communicate, ' +
    'and Cassandra 5.0 communicates only with 4.0 and later.',
  remedy: 'Upgrade all nodes to 4.1 first, and then to the target version.',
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
  valid: { replace: 'cassandra: "3.11"', with: 'cassandra: "4.1"' },
  *check(change) {
    if (change.before.nodes.length < 2) return
    for (const { before, after, nodes, span } of listVersionChanges(change)) {
      const intermediate = findIntermediateSeries(before, after)
      if (intermediate === undefined) continue
      yield {
        span,
        headline: `Cassandra ${before} and ${after} cannot communicate, so the first upgraded node will not find the cluster`,
        help: `Upgrade all nodes to ${intermediate} first`,
        entities: [change.after],
        relatedEntities: nodes.map(pair => pair.after),
      }
    }
  },
})
