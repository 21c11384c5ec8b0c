/**
 * Reports a lowered replication factor. Fault tolerance drops immediately, but disk space is only freed by a cleanup.
 */
import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { listChangedFactors } from '../../changes/changed-factors.ts'
import { joinSentences } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import { defineRule } from '../rule.ts'
import { createRevertFixes } from './change-messages.ts'

export default defineRule({
  id: 'change/replicas-dropped',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'fewer copies of a keyspace',
  rationale:
    'With a lower factor fewer lost nodes are survived from that moment on. The nodes that are no replicas any more keep the data until a cleanup.',
  remedy:
    'Lower it only where the fewer copies are enough, then run `nodetool cleanup` for the keyspace on each node of the datacenter.',
  sources: ['Cassandra: AlterKeyspaceStatement', 'Cassandra: NetworkTopologyStrategy'],
  invalid: `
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
  valid: `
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
      const lowered =
        listChangedFactors(pair)?.filter(({ before: oldRf, after: newRf }) => 0 < newRf && newRf < oldRf) ?? []
      for (const { datacenter, before: oldRf, after: newRf } of lowered) {
        const getTolerance = (rf: number) => rf - computeQuorum(rf)
        yield {
          span: pair.after.replication.span,
          message: joinSentences(
            `${pair.after.name} keeps ${pluralize(newRf, 'copy', 'copies')} in ${datacenter}, not ${oldRf}.`,
            getTolerance(newRf) < getTolerance(oldRf) &&
              `A quorum there survives ${pluralize(getTolerance(newRf), 'lost copy', 'lost copies')} instead of ${getTolerance(oldRf)}.`,
            `Run \`nodetool cleanup ${pair.after.name}\` on each node there to free the disks.`,
          ),
          entities: [pair.after],
          cause: `${pair.after.name} ${oldRf} ${newRf}`,
          fixes: () => createRevertFixes(pair.after.replication.span, pair.before.replication.span),
        }
      }
    }
  },
})
