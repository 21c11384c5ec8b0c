import { listSeriesBetween } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'cql/unknown-memtable',
  scope: 'keyspace',
  effects: ['refuses'],
  certainty: 'proven',
  affects: 'nothing',
  versions: listSeriesBetween('4.1', '6.0'),
  title: 'memtable configuration that no node defines',
  description: joinSentences(
    "Reports a table option such as `memtable = 'trie'` if no node defines that memtable configuration",
    'in cassandra.yaml.',
  ),
  rationale: joinSentences(
    'Cassandra 4.1 and 5.0 reject a statement that names an unknown memtable configuration,',
    'so the table is not created.',
    'Cassandra 6.0 accepts the statement and uses the default memtable.',
  ),
  remedy: joinSentences(
    'On every node, add the memtable configuration under `memtable.configurations` in cassandra.yaml.',
    'Alternatively, remove the `memtable` option from the table.',
  ),
  errorMessages: ['Memtable configuration "…" not found.'],
  sources: ['Cassandra: MemtableParams.parseConfiguration (not found.)'],
  invalid: `
#- cluster: 1x3
#- cassandra: 5.0
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY) WITH memtable = 'trie';
--                                                             ^^^^^^ error[cql/unknown-memtable]: configurations
`,
  valid: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
memtable: {configurations: {trie: {class_name: TrieMemtable}}}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY) WITH memtable = 'trie';
`,
  *check({ cluster, tables }) {
    const nodes = cluster?.nodes ?? []
    if (nodes.length === 0) return
    for (const table of tables) {
      const memtable = table.options.get('memtable')
      if (!memtable || memtable.value === 'default' || containsPlaceholder(memtable.value)) continue
      if (nodes.some(node => mayDefineMemtable(node, memtable.value))) continue
      yield {
        span: memtable.span,
        headline: `Cassandra 4.1 and 5.0 will reject this statement because no node has the memtable configuration "${memtable.value}"`,
        help: 'Add it under memtable.configurations in every cassandra.yaml, or remove the memtable option',
      }
    }
  },
})

/** Returns true if the node defines the memtable configuration, or if its configurations are unknown. */
function mayDefineMemtable({ yaml }: Node, name: string): boolean {
  if (yaml?.root?.kind !== 'mapping') return true
  const memtable = findYamlEntry(yaml.root, 'memtable')?.value
  if (!memtable) return false
  const configurations = memtable.kind === 'mapping' ? findYamlEntry(memtable, 'configurations')?.value : memtable
  return configurations?.kind !== 'mapping' || findYamlEntry(configurations, name) !== undefined
}
