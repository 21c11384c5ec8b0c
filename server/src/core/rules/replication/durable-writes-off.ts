/** Writes that skip the commit log. */

import { say, sentences } from '../../format/say.ts'
import { stands } from '../../model/keyspace/keyspace-situation.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'replication/durable-writes-off',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'production',
  title: 'durable_writes switched off',
  why: 'Without the commit log, a write is only in memory until its memtable is flushed. A crash of the process or the host loses it, on every replica that crashes.',
  remedy: 'Leave durable_writes at true.',
  sources: [
    'Cassandra: KeyspaceParams.durableWrites',
    'Apache Cassandra documentation: CREATE KEYSPACE, durable_writes',
  ],
  bad: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}
  AND durable_writes = false;
--                     ^^^^^ 💡 warning[replication/durable-writes-off]: shop
`,
  good: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}
  AND durable_writes = true;
`,
  *check(keyspace) {
    const { durableWrites, name } = keyspace
    if (durableWrites.kind !== 'known' || durableWrites.value || !durableWrites.span || keyspace.isSystem) return
    if (!keyspace.statements.some(({ applied }) => applied) && !stands(keyspace)) return
    const at = durableWrites.span
    yield {
      at,
      message: sentences(
        say`Writes to ${name} skip the commit log: a node that crashes loses what it had not flushed to disk.`,
        'Write durable_writes = true.',
      ),
      about: [keyspace],
      fixes: () => [{ title: 'Switch durable_writes on', safe: false, edits: [{ at, newText: 'true' }] }],
    }
  },
})
