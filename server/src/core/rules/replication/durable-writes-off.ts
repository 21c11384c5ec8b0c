/** Reports a keyspace with `durable_writes = false`, whose writes skip the commit log. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { isReplicationApplied } from '../../model/keyspace/keyspace-validation.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'replication/durable-writes-off',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'production',
  title: 'durable_writes switched off',
  rationale:
    'Without the commit log, a write is only in memory until its memtable is flushed. A crash of the process or the host loses it, on every replica that crashes.',
  remedy: 'Leave durable_writes at true.',
  sources: [
    'Cassandra: KeyspaceParams.durableWrites',
    'Apache Cassandra documentation: CREATE KEYSPACE, durable_writes',
  ],
  invalid: `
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
  *check(keyspace) {
    const { durableWrites, name } = keyspace
    if (durableWrites.kind !== 'known' || durableWrites.value || !durableWrites.span || keyspace.isSystem) return
    if (!keyspace.statements.some(({ applied }) => applied) && !isReplicationApplied(keyspace)) return
    const span = durableWrites.span
    yield {
      span,
      message: joinSentences(
        msg`Writes to ${name} skip the commit log: a node that crashes loses what it had not flushed to disk.`,
        'Write durable_writes = true.',
      ),
      entities: [keyspace],
      fixes: () => [{ title: 'Switch durable_writes on', safe: false, edits: [{ span, newText: 'true' }] }],
    }
  },
})
