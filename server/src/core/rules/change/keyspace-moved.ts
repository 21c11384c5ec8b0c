/** Reports a replication change that keeps none of the replicas that have the keyspace's data. */
import { listReplicationFactorChanges } from '../../changes/changed-factors.ts'
import type { ClusterEdit } from '../../changes/comparison.ts'
import { listReplicationRisks } from '../../changes/replication-risks.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule, type Violation } from '../rule.ts'
import { createRevertFixes, describeRebuild } from './change-messages.ts'

export default defineRule({
  id: 'change/keyspace-moved',
  scope: 'change',
  effects: ['loses-data'],
  certainty: 'proven',
  versions: 'all',
  title: 'replication change that drops every existing replica of a keyspace',
  description: 'Reports an edit that takes a keyspace out of every datacenter that has its data.',
  rationale: joinSentences(
    'When you change the replication of a keyspace, Cassandra does not copy any data to the new replicas.',
    'If the change drops every existing replica, reads find none of the existing rows.',
    'A rebuild or repair cannot help, because both copy data only from the new, empty replicas.',
    'A cleanup or decommission of the old nodes then deletes the only copy of the data.',
  ),
  remedy: joinSentences(
    'Use two edits.',
    'In the first edit, add the new datacenter to the keyspace and keep the old one.',
    'Then rebuild the new nodes from the old datacenter, move the clients and run a full repair.',
    'In the second edit, remove the old datacenter from the keyspace.',
    'If you have already moved the keyspace in one step, restore the old replication before any cleanup.',
  ),
  errorMessages: ['Unable to find sufficient sources for streaming range …'],
  sources: ['Cassandra: AlterKeyspaceStatement'],
  invalid: `
#- cluster: 2x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- 002_move.cql
ALTER KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc2': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[change/keyspace-moved]: rebuild -- dc1
`,
  valid: `
#- cluster: 2x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- 002_extend.cql
ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  check: checkEdit,
  checkOutsideClusters: checkEdit,
})

function* checkEdit({ keyspaces, after: cluster }: ClusterEdit): Iterable<Violation> {
  for (const pair of keyspaces.pairs) {
    const rfChanges = listReplicationFactorChanges(pair) ?? []
    const oldNames = rfChanges.flatMap(({ datacenter, after }) => (after === 0 ? datacenter : []))
    if (oldNames.length === 0 || !listReplicationRisks(pair).some(({ kind }) => kind === 'data-lost')) continue
    const newNames = rfChanges.flatMap(({ datacenter, before }) => (before === 0 ? datacenter : []))
    yield {
      span: pair.after.replication.span,
      message: joinSentences(
        `Keyspace ${code(pair.after)} will lose access to all its data,`,
        msg`because this edit removes [datacenter|datacenters] ${oldNames} from its replication.`,
        newNames.length > 0
          ? joinSentences(
              msg`The new replicas in ${newNames} will be empty, and a rebuild will find no source.`,
              msg`Instead, keep ${oldNames} in the replication when you add ${newNames}.`,
              `Then ${describeRebuild(cluster, oldNames[0]!)}.`,
              msg`Remove ${oldNames} in a later edit.`,
            )
          : 'Restore the old replication.',
      ),
      entities: [pair.after],
      fixes: () => createRevertFixes(pair.after.replication.span, pair.before.replication.span),
    }
  }
}
