/** Reports a setting that limits a node's throughput or wastes its memory or disk. */
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared-supersessions.ts'
import { checkRiskyValues, costlyValues } from './risky-values-table.ts'

export default defineRule({
  id: 'settings/costly-value',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  versions: 'all',
  appliesTo: 'production',
  title: 'value that costs throughput, memory or disk space',
  description: joinSentences(
    'Reports values that make a node slow or waste its resources.',
    'The rule reports concurrent_reads or concurrent_writes below 8, and native_transport_max_threads below 16.',
    'It also reports `snapshot_before_compaction: true` and an enabled row cache.',
    'A disabled cache for authentication or permissions is reported only if the node would otherwise use that cache.',
  ),
  rationale: joinSentences(
    'These values usually come from a test setup or a debugging session.',
    'The node starts and works, and the cost shows only under production load.',
  ),
  remedy: 'Remove the setting to use its default. If you have measured that the value suits you, suppress the finding.',
  sources: [
    'cassandra.yaml: concurrent_reads, concurrent_writes, native_transport_max_threads, snapshot_before_compaction, permissions_validity, row_cache_size',
    'DataStax Montecristo: Caches, Authentication',
    'AxonOps cassandra-analyzer: extended_configuration.py',
  ],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
concurrent_reads: 2
#                 ^ info[settings/costly-value]: only 2 reads at a time
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
concurrent_reads: 32
`,
  check: node => checkRiskyValues(node, costlyValues),
})
