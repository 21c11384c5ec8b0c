import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'
import { checkRiskyValues, costlyValues } from './risky-values.ts'

export default defineRule({
  id: 'settings/costly-value',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'value that costs throughput, memory or disk space',
  description: joinParagraphs(
    'Reports a value in cassandra.yaml that makes a node slow or wastes its resources:',
    bulletList(
      'concurrent_reads or concurrent_writes below 8',
      'native_transport_max_threads below 16',
      '`snapshot_before_compaction: true`',
      'row_cache_size above 0',
      'permissions_validity set to 0, if the node uses CassandraAuthorizer',
      'roles_validity or credentials_validity set to 0, if the node uses PasswordAuthenticator',
    ),
  ),
  rationale: joinSentences(
    'The node starts and works, so the cost appears only under production load.',
    'Such values usually come from testing or debugging.',
  ),
  remedy:
    'Remove the setting to use its default. If your measurements show that the value works well, suppress the finding.',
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
  valid: { replace: 'concurrent_reads: 2', with: 'concurrent_reads: 32' },
  check: node => checkRiskyValues(node, costlyValues),
})
