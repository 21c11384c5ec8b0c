import type { ClusterEdit } from '../../changes/comparison.ts'
import { listUndefinedKeyspaces } from '../../changes/schema/list-schema-changes.ts'
import { defineEditRule, type Violation } from '../rule.ts'

export default defineEditRule({
  id: 'change/keyspace-removed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'keyspace definition deleted without DROP KEYSPACE',
  description:
    'Reports a `CREATE KEYSPACE` statement that is deleted from your files, without a `DROP KEYSPACE` statement.',
  rationale:
    'The keyspace and its data stay in the cluster, but your files no longer show them. Deleting a `CREATE KEYSPACE` ' +
    'statement from a file changes nothing in the cluster.',
  remedy:
    'To delete the keyspace and its data, run `DROP KEYSPACE`. Otherwise, restore its `CREATE KEYSPACE` statement.',
  sources: ['Cassandra: DropKeyspaceStatement'],
  invalid: `
#- cluster: 1x3
#- shop.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- audit.cql
CREATE KEYSPACE audit WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--              ^^^^^ info[change/keyspace-removed]: audit
#- edit
#- removed: audit.cql
`,
  valid: `
#- cluster: 1x3
#- shop.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- removed: shop.cql
#- schema/all.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  check: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  for (const keyspace of listUndefinedKeyspaces(edit)) {
    if (keyspace.isSystem) continue
    yield {
      span: keyspace.nameSpan,
      headline: `Keyspace ${keyspace.name} is no longer defined in your files, but stays in the cluster with its data`,
      help: 'Restore its definition, or add `DROP KEYSPACE` if you want to delete all its data',
      entities: [edit.after ?? keyspace],
      relatedEntities: [keyspace],
    }
  }
}
