/** Reports a keyspace that is removed from the files, which does not drop it from the cluster. */
import { code, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/keyspace-removed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'keyspace removed from the files',
  description: 'Reports a keyspace that the files defined before the edit and no longer define.',
  rationale:
    'Deleting a CREATE KEYSPACE statement from the files changes nothing in the cluster. The keyspace and its data ' +
    'remain, but readers of the files no longer know about them.',
  remedy:
    'Run `DROP KEYSPACE` if you want to delete the keyspace and its data. Otherwise, keep its definition in the ' +
    'files.',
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
  *check({ after, keyspaces }) {
    for (const keyspace of keyspaces.removed) {
      if (keyspace.isSystem) continue
      yield {
        span: keyspace.nameSpan,
        message: joinSentences(
          `Keyspace ${code(keyspace)} is no longer defined in the files.`,
          'If this edit adds `DROP KEYSPACE`, running that statement will delete the keyspace with all its data.',
          'Otherwise, the keyspace stays in the cluster.',
        ),
        entities: [after],
        relatedEntities: [keyspace],
      }
    }
  },
})
