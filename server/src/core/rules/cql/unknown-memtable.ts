/** Reports a table whose `memtable` option names a configuration that no node defines. */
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
  versions: listSeriesBetween('4.1', '6.0'),
  title: "table's memtable that no node has configured",
  rationale:
    'A table names its memtable by a configuration of cassandra.yaml. Without one of that name the statement is refused, and the table is missing. 6.0 takes the statement, and the table gets the default memtable.',
  remedy: 'Add the configuration to memtable.configurations of every node, or leave the option out.',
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
        message: joinSentences(
          `Cassandra refuses this statement: no node has a memtable named ${memtable.value}.`,
          'Add it to memtable.configurations of every node, or leave the option out.',
        ),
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
