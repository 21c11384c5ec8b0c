import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { formatTimeOfDay } from '../../format/duration.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { findSimultaneousRepairs, listStartDatacenters } from '../../model/repair/simultaneous-repairs.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/incremental-at-same-time',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  versions: listSeriesSince('4.0'),
  appliesTo: 'multi-node',
  warnsInLabs: true,
  title: 'incremental repairs that start at the same time',
  description: joinParagraphs(
    'Reports nodes whose schedules start `nodetool repair` for the same data in the same minute, without `-full` or `-pr`.',
    'It reports nothing if a job may wait first, as with `sleep` or `flock`, or if the files do not show which node runs it.',
  ),
  rationale: joinSentences(
    'A repair is incremental by default, and reserves the unrepaired SSTables on every replica.',
    'A second repair that needs the same SSTables fails, and its data stays unrepaired.',
  ),
  remedy: 'Give each node its own time, so that one repair ends before the next starts. Reaper does that for you.',
  errorMessages: ['… encountered intersecting sstables … belonging to another incremental repair session'],
  sources: [
    'Cassandra: PendingAntiCompaction',
    'Measured with two nodes of 5.0.9: one of two simultaneous repairs failed, and both passed in turn',
  ],
  invalid: `
#- cluster: 1x2
#- dc1/db1/crontab
0 2 * * * nodetool repair
#                  ^^^^^^ warning[repair/incremental-at-same-time]: 02:00
#- dc1/db2/crontab
0 2 * * * nodetool repair
`,
  valid: `
#- cluster: 1x2
#- dc1/db1/crontab
0 2 * * * nodetool repair
#- dc1/db2/crontab
0 4 * * * nodetool repair
`,
  *check(cluster) {
    const found = findSimultaneousRepairs(cluster, ({ isFull, isPrimaryRange }) => !isFull && !isPrimaryRange)
    if (!found) return
    const { minuteOfDay, starts } = found
    const { span } = starts[0]!
    yield {
      span,
      headline: `${starts.length} nodes start an incremental repair of the same data at ${formatTimeOfDay(minuteOfDay)}, so some will fail`,
      detail: joinSentences(
        msg`The repairs of nodes ${starts.map(({ node }) => node)} need the same SSTables, and only one can have them.`,
        listStartDatacenters(starts).length > 1 && 'This assumes that the hosts use one time zone.',
      ),
      help: 'Give each node its own time, so that one repair ends before the next starts',
      related: starts
        .filter(other => other.span.file !== span.file || other.span.start !== span.start)
        .map(other => ({ span: other.span, message: `the repair of node ${other.node.name}` })),
    }
  },
})
