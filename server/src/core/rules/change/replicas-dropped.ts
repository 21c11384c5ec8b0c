/** Fewer copies: what they tolerate is less at once, their disk space is free after a cleanup. */
import { quorumOf } from '../../analysis/requests/consistency-level.ts'
import { changedFactors } from '../../changes/changed-factors.ts'
import { sentences } from '../../format/say.ts'
import { count } from '../../format/words.ts'
import { rule } from '../rule.ts'
import { restored } from './change-words.ts'

export default rule({
  id: 'change/replicas-dropped',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'fewer copies of a keyspace',
  why: 'With a lower factor fewer lost nodes are survived from that moment on. The nodes that are no replicas any more keep the data until a cleanup.',
  remedy:
    'Lower it only where the fewer copies are enough, then run `nodetool cleanup` for the keyspace on each node of the datacenter.',
  sources: ['Cassandra: AlterKeyspaceStatement', 'Cassandra: NetworkTopologyStrategy'],
  bad: `
#- cluster: 1x5
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 5};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[change/replicas-dropped]: cleanup
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check({ keyspaces }) {
    for (const pair of keyspaces.pairs) {
      const lowered = changedFactors(pair)?.filter(({ before, after }) => 0 < after && after < before) ?? []
      for (const { datacenter, before, after } of lowered) {
        const survived = (factor: number) => factor - quorumOf(factor)
        yield {
          at: pair.after.replication.span,
          message: sentences(
            `${pair.after.name} keeps ${count(after, 'copy', 'copies')} in ${datacenter}, not ${before}.`,
            survived(after) < survived(before) &&
              `A quorum there survives ${count(survived(after), 'lost copy', 'lost copies')} instead of ${survived(before)}.`,
            `Run \`nodetool cleanup ${pair.after.name}\` on each node there to free the disks.`,
          ),
          about: [pair.after],
          cause: `${pair.after.name} ${before} ${after}`,
          fixes: () => restored(pair.after.replication.span, pair.before.replication.span),
        }
      }
    }
  },
})
