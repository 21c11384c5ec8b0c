import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

const maxTables = 200

const createTables = (count: number): string =>
  Array.from({ length: count }, (_, i) => `CREATE TABLE shop.tenant${i + 1} (id int PRIMARY KEY);`).join('\n')

export default defineRule({
  id: 'cql/too-many-tables',
  scope: 'cluster',
  effects: ['costs'],
  certainty: 'advice',
  title: 'cluster with more than 200 tables',
  description: 'Reports a cluster whose keyspaces have more than 200 tables in all, without the system tables.',
  rationale: joinSentences(
    'Each table takes heap on every node, even if it is empty.',
    'Memtables are flushed earlier, and repairs and schema changes take longer.',
  ),
  remedy:
    'Drop unused tables. Put tenants or periods in the partition key instead of a table for each, or split the cluster.',
  sources: ['cassandra.yaml: tables_warn_threshold'],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--              ^^^^ info[cql/too-many-tables]: 201
#- tenants.cql
${createTables(maxTables + 1)}
`,
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
${createTables(2)}
`,
  *check({ keyspaces }) {
    const own = keyspaces.filter(({ isSystem }) => !isSystem).sort((a, b) => b.tables.length - a.tables.length)
    const count = own.flatMap(({ tables }) => tables).length
    if (count <= maxTables) return
    yield {
      span: own[0]!.nameSpan,
      headline: `The cluster has ${count} tables, and each takes heap on every node`,
      detail: `Above ${maxTables} tables, flushes, repairs and schema changes get slow. Keyspace ${own[0]!.name} has the most.`,
      help: 'Drop unused tables, or put tenants and periods in the partition key of one table',
    }
  },
})
