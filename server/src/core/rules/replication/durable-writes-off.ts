import { joinSentences } from '../../format/message-template.ts'
import { isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'replication/durable-writes-off',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'production',
  title: 'keyspace with durable_writes disabled',
  description: 'Reports a keyspace with `durable_writes = false`, whose writes skip the commit log.',
  rationale: joinSentences(
    'A replica loses its recent writes if Cassandra or its host crashes.',
    'Without the commit log, a write exists only in memory until its memtable is flushed.',
  ),
  remedy: 'Set `durable_writes = true`, which is the default.',
  sources: [
    'Cassandra: KeyspaceParams.durableWrites',
    'Apache Cassandra documentation: CREATE KEYSPACE, durable_writes',
  ],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}
  AND durable_writes = false;
--                     ^^^^^ 💡 warning[replication/durable-writes-off]: shop
`,
  valid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}
  AND durable_writes = true;
`,
  fixed: { replace: 'false', with: 'true' },
  *check(keyspace) {
    const { durableWrites, name } = keyspace
    if (durableWrites.kind !== 'known' || durableWrites.value || !durableWrites.span || keyspace.isSystem) return
    if (!keyspace.statements.some(({ applied }) => applied) && !isReplicationStatementAccepted(keyspace)) return
    const span = durableWrites.span
    yield {
      span,
      headline: `Writes to keyspace ${name} skip the commit log, so a crash can lose them`,
      detail: 'A node that crashes will lose all writes that it has not flushed to disk.',
      help: 'Set `durable_writes = true`',
      entities: [keyspace],
      fixes: () => [{ title: 'Set durable_writes to true', safe: false, edits: [{ span, newText: 'true' }] }],
    }
  },
})
