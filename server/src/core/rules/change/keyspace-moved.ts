import { listReplicationFactorChanges } from '../../changes/changed-factors.ts'
import type { ClusterEdit } from '../../changes/comparison.ts'
import { listReplicationRisks } from '../../changes/replication-risks.ts'
import { joinParagraphs, msg, numberedList } from '../../format/message-template.ts'
import { formatRebuild, formatRepair } from '../../format/nodetool-phrases.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { createRevertFixes } from './change-advice.ts'
import { adviseOnEdit } from './edit-safety.ts'

export default defineEditRule({
  id: 'change/keyspace-moved',
  scope: 'change',
  effects: ['loses-data'],
  certainty: 'proven',
  title: 'replication change that keeps no existing replica of a keyspace',
  description:
    'Reports an edit that removes every datacenter with existing data from the replication of a keyspace. An example ' +
    "is replacing `'dc1': 3` with `'dc2': 3`.",
  rationale: joinParagraphs(
    'Reads will find none of the existing rows, because a replication change copies no data to the new replicas. A ' +
      'rebuild or repair cannot help, because both read only from the new, empty replicas.',
    'A cleanup or decommission of the old nodes then deletes the only copy of the data.',
  ),
  remedy: joinParagraphs(
    'If you have already applied the change, restore the old replication before any cleanup.',
    'To move a keyspace safely:',
    numberedList(
      'Add the new datacenter to the keyspace, and keep the old one.',
      `Run ${formatRebuild('each node of the new datacenter', [{ keyspace: 'KEYSPACE', source: 'OLD_DATACENTER' }])}.`,
      'Move the clients to the new datacenter.',
      `Run ${formatRepair({ keyspace: 'KEYSPACE' })}.`,
      'In a second edit, remove the old datacenter from the keyspace.',
    ),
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
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[change/keyspace-moved]: rebuild -ks shop -- dc1
`,
  valid: `
#- cluster: 2x3
#- 001_init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- 002_extend.cql
ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  fixed: { replace: "'dc2'", with: "'dc1'" },
  check: checkEdit,
})

function* checkEdit({ keyspaces, configs }: ClusterEdit): Iterable<Violation> {
  for (const pair of keyspaces.pairs) {
    const rfChanges = listReplicationFactorChanges(pair) ?? []
    const oldNames = rfChanges.flatMap(({ datacenter, after }) => (after === 0 ? datacenter : []))
    if (oldNames.length === 0 || !listReplicationRisks(pair).some(({ kind }) => kind === 'data-lost')) continue
    const newNames = rfChanges.flatMap(({ datacenter, before }) => (before === 0 ? datacenter : []))
    yield {
      span: pair.after.replication.span,
      headline: msg`Keyspace ${pair.after} will lose access to all its data, because this edit removes [datacenter|datacenters] ${oldNames}`,
      ...(newNames.length > 0
        ? {
            detail: 'The new replicas will be empty, and a rebuild will find no source.',
            help: msg`Remove ${oldNames} in a later edit. ${adviseOnEdit(pair, configs)}`,
          }
        : { help: 'Restore the old replication' }),
      entities: [pair.after],
      fixes: () => createRevertFixes('the replication', pair.after.replication.span, pair.before.replication.span),
    }
  }
}
