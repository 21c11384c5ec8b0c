/**
 * Reports a lowered replication factor. Fault tolerance drops immediately, but disk space is only freed by a cleanup.
 */
import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { listReplicationFactorChanges } from '../../changes/changed-factors.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import { defineRule } from '../rule.ts'
import { createRevertFixes } from './change-messages.ts'

export default defineRule({
  id: 'change/replicas-dropped',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'lowered replication factor',
  description: 'Reports a keyspace whose replication factor in a datacenter is lowered but stays above zero.',
  rationale:
    'With a lower replication factor, the keyspace immediately tolerates fewer node failures. Nodes that are no ' +
    'longer replicas keep the data on disk until a cleanup.',
  remedy:
    'Lower the replication factor only if the remaining replicas are enough. Run a full repair first, because some ' +
    'writes may exist only on the replicas that are dropped. After the change, run `nodetool cleanup` for the ' +
    'keyspace on each node of the datacenter.',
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
        listReplicationFactorChanges(pair)?.filter(({ before: oldRf, after: newRf }) => 0 < newRf && newRf < oldRf) ??
        []
      for (const { datacenter, before: oldRf, after: newRf } of lowered) {
        const getTolerance = (rf: number) => rf - computeQuorum(rf)
        yield {
          span: pair.after.replication.span,
          message: joinSentences(
            `Keyspace ${code(pair.after)} goes from RF ${oldRf} to RF ${newRf} in datacenter ${datacenter}.`,
            getTolerance(newRf) < getTolerance(oldRf) &&
              `A quorum there will tolerate ${pluralize(getTolerance(newRf), 'replica')} down ` +
                `instead of ${getTolerance(oldRf)}.`,
            'Run a full repair before this change, so that the remaining replicas have every write.',
            `Afterward, run ${code(`nodetool cleanup ${pair.after.name}`)} on each node there to free disk space.`,
          ),
          entities: [pair.after],
          cause: `${pair.after.name} ${oldRf} ${newRf}`,
          fixes: () => createRevertFixes(pair.after.replication.span, pair.before.replication.span),
        }
      }
    }
  },
})
