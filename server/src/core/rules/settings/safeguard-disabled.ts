import { bulletList, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'
import { checkRiskyValues, disabledSafeguards } from './risky-values.ts'

export default defineRule({
  id: 'settings/safeguard-disabled',
  scope: 'node',
  effects: ['informs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'safety limit that is disabled or set too high',
  description: joinParagraphs(
    'Reports a safety limit in cassandra.yaml that is too high to protect the node:',
    bulletList(
      'tombstone_failure_threshold of 1,000,000 or more',
      'batch_size_fail_threshold above 1 MiB',
      'a request timeout, such as read_request_timeout, above 1 minute',
      'compaction_throughput of 0 (unlimited)',
      'permissions_validity above 1 hour, if the node uses CassandraAuthorizer',
      'roles_validity or credentials_validity above 1 hour, if the node uses PasswordAuthenticator',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If a limit such as tombstone_failure_threshold is too high, one request or task can overload the node.',
      'If a cache time such as permissions_validity is too long, revoked access keeps working.',
    ),
    'Limits are often raised during an incident, and then forgotten.',
  ),
  remedy: joinParagraphs(
    'Lowering a limit too early can break requests that succeed today. Work in this order:',
    numberedList('Find out why the limit was raised.', 'Fix that cause.', 'Set the limit back to its default.'),
  ),
  sources: [
    'cassandra.yaml: tombstone_failure_threshold, batch_size_fail_threshold, read_request_timeout, compaction_throughput, permissions_validity',
    'DataStax Montecristo: CompactionSettings',
    'AxonOps cassandra-analyzer: extended_configuration.py',
  ],
  supersededBy: [supersededByOutOfRange, { rule: 'settings/implausible-unit', sharing: 'setting' }],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
tombstone_failure_threshold: 10000000
#                            ^^^^^^^^ info[settings/safeguard-disabled]: 10,000,000 tombstones
`,
  valid: { replace: 'tombstone_failure_threshold: 10000000', with: 'tombstone_failure_threshold: 200000' },
  check: node => checkRiskyValues(node, disabledSafeguards),
})
