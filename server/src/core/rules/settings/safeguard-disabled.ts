/** Reports a limit that is so high that it no longer protects the node. */
import { joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared-supersessions.ts'
import { checkRiskyValues, disabledSafeguards } from './risky-values-table.ts'

export default defineRule({
  id: 'settings/safeguard-disabled',
  scope: 'node',
  effects: ['informs'],
  certainty: 'advice',
  versions: 'all',
  appliesTo: 'production',
  title: 'overload or security limit that is disabled or set too high',
  description: joinSentences(
    'Reports a safety limit that is too high to protect the node.',
    'Examples are a tombstone_failure_threshold of 1,000,000 or more and a batch_size_fail_threshold above 1 MiB.',
    'The rule also reports request timeouts above 1 minute and a compaction_throughput of 0 (unlimited).',
    'Authentication caches are reported if their entries stay valid for more than 1 hour.',
  ),
  rationale: joinSentences(
    'Limits are often raised during an incident to silence an error, and then forgotten.',
    'If an overload limit such as tombstone_failure_threshold is too high, one request or task can overload the node.',
    'If a security limit such as permissions_validity is too high, revoked access keeps working for too long.',
  ),
  remedy: joinSentences(
    'First find out why the limit was raised, and fix that cause.',
    'Then set the limit back to its default.',
    'If you restore the default before you fix the cause, requests that succeed today can fail.',
  ),
  sources: [
    'cassandra.yaml: tombstone_failure_threshold, batch_size_fail_threshold, read_request_timeout, compaction_throughput, permissions_validity',
    'DataStax Montecristo: CompactionSettings',
    'AxonOps cassandra-analyzer: extended_configuration.py',
  ],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
tombstone_failure_threshold: 10000000
#                            ^^^^^^^^ info[settings/safeguard-disabled]: 10,000,000 tombstones
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
tombstone_failure_threshold: 200000
`,
  check: node => checkRiskyValues(node, disabledSafeguards),
})
