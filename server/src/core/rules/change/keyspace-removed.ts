/** Reports a keyspace that is removed from the files, which does not drop it from the cluster. */
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/keyspace-removed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'keyspace that no file makes any more',
  rationale:
    'Nothing happens in the cluster: the keyspace and its data stay, and nobody who reads the files knows of them.',
  remedy: 'Run `DROP KEYSPACE` where it is to go, or leave the statement where it is.',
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
          `${keyspace.name} is gone from the files, and stays in the cluster with its data.`,
          'DROP KEYSPACE removes it, if that is meant.',
        ),
        entities: [after],
        relatedEntities: [keyspace],
      }
    }
  },
})
