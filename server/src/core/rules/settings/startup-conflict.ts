/** Reports a combination of settings that Cassandra rejects at startup. */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { defineRule } from '../rule.ts'
import { buildConflictFixes } from './conflict-fixes-table.ts'
import { describeStartupConflict } from './conflict-messages.ts'

export default defineRule({
  id: 'settings/startup-conflict',
  scope: 'node',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'settings that cannot stand together',
  rationale: 'Each value is accepted by itself. At the start Cassandra compares them, and does not start.',
  remedy: 'Add what the message misses, or take one of the settings out.',
  sources: [
    'Cassandra: DatabaseDescriptor, AuthConfig, EncryptionOptions, GuardrailsOptions',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  // With a read-only mount, the container fails before Cassandra validates its settings.
  supersededBy: [{ rule: 'deploy/read-only-mount', sharing: 'node' }],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: batch
commitlog_sync_period: 10s
#                      ^^^ 💡 error[settings/startup-conflict]: periodic mode
listen_address: 0.0.0.0
#               ^^^^^^^ error[settings/startup-conflict]: dial
authorizer: CassandraAuthorizer
#           ^^^^^^^^^^^^^^^^^^^ 💡 error[settings/startup-conflict]: login
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
sstable:
  selected_format: bti
#                  ^^^ 💡 error[settings/startup-conflict]: does not come up
`,
  ],
  valid: '#- cluster: 1x1',
  *check(node) {
    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'conflict') continue
      const outcome = error.isLateCheck ? 'The node does not come up.' : 'Cassandra refuses to start.'
      yield {
        span: error.span,
        effect: error.isLateCheck ? 'never-works' : 'refuses',
        message: joinSentences(describeStartupConflict(error), outcome + error.suffix),
        related: (error.otherSettings ?? [])
          .filter(other => other.at.start !== error.span.start)
          .map(other => ({ span: other.at, message: other.name })),
        entities: error.settings.map(name => nodeSettingEntity(node, name)),
        relatedEntities: [node],
        fixes: context => buildConflictFixes(node, error, context),
      }
    }
  },
})
