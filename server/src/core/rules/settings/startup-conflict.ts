import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { defineRule } from '../rule.ts'
import { explainStartupConflict } from '../shared/startup-conflict-messages.ts'
import { buildSettingConflictFixes } from './conflict-fixes.ts'

export default defineRule({
  id: 'settings/startup-conflict',
  scope: 'node',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'conflicting settings',
  description: joinSentences(
    'Reports settings in cassandra.yaml that Cassandra does not accept together, such as listen_address and',
    'listen_interface.',
    'Also reports a few single values that it rejects, such as `listen_address: 0.0.0.0`.',
  ),
  rationale: 'Cassandra will not start if two settings conflict, or if one needs another that is missing.',
  remedy: 'Change or remove one of the conflicting settings. If the finding names a missing setting, add it.',
  errorMessages: [
    'Batch sync specified, but commitlog_sync_period found.',
    'Missing value for commitlog_sync_period.',
    'Set listen_address OR listen_interface, not both',
    'listen_address cannot be a wildcard address (…)!',
    'If rpc_address is set to a wildcard address (…), then you must set broadcast_rpc_address to a value other than …',
    'initial_token was set but num_tokens is not!',
    'The number of initial tokens (by initial_token) specified (…) is different from num_tokens value (…)',
    'commitlog_directory must not be the same as any data_file_directories',
    "Selected sstable format '…' is not available when in storage compatibility mode '…'.",
  ],
  sources: [
    'Cassandra: DatabaseDescriptor, AuthConfig, EncryptionOptions, GuardrailsOptions',
    'Measured with the JAR files of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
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
#               ^^^^^^^ error[settings/startup-conflict]: connect to
authorizer: CassandraAuthorizer
#           ^^^^^^^^^^^^^^^^^^^ 💡 error[settings/startup-conflict]: requires authentication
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
#                  ^^^ 💡 error[settings/startup-conflict]: fail during startup
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: [
    { replace: 'commitlog_sync_period: 10s\n', with: '' },
    { replace: 'seeds: 10.0.0.1\n', with: 'seeds: 10.0.0.1\nauthenticator: PasswordAuthenticator\n' },
  ],
  *check(node) {
    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'conflict') continue
      const outcome = error.isLateCheck ? 'The node will fail during startup' : 'Cassandra will not start'
      const [reason, help, detail] = explainStartupConflict(error)
      yield {
        preventsStart: true,
        span: error.span,
        effect: error.isLateCheck ? 'never-works' : 'refuses',
        headline: text`${outcome} because ${reason}`,
        detail: joinSentences(detail, error.versionNote),
        help,
        related: (error.otherSettings ?? [])
          .filter(other => other.at.start !== error.span.start)
          .map(other => ({ span: other.at, message: `${other.name} is set here` })),
        entities: error.settings.map(name => nodeSettingEntity(node, name)),
        relatedEntities: [node],
        // An image copies the listen address to the broadcast addresses.
        cause: node.deployed?.container && error.check === 'wildcard-address' ? error.check : undefined,
        fixes: context => buildSettingConflictFixes(node, error, context),
      }
    }
  },
})
