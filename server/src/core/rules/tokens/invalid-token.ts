import { bulletList, joinParagraphs, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

export default defineRule({
  id: 'tokens/invalid-token',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'initial_token that is invalid for the partitioner',
  description: 'Reports a value in initial_token that is not a valid token for the configured partitioner.',
  rationale: joinParagraphs(
    'Cassandra will not start with an invalid token. The valid tokens are:',
    bulletList('Murmur3Partitioner: signed 64-bit integers', 'RandomPartitioner: integers from 0 to 2^127'),
  ),
  remedy: 'Use a valid token for the partitioner, or remove initial_token so that the node chooses its own tokens.',
  errorMessages: [
    'Invalid token for Murmur3Partitioner. Got … but expected a long value',
    'Token must be >= 0 and <= 2**127',
  ],
  sources: ['Cassandra: Murmur3Partitioner.validate, RandomPartitioner.validate'],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
num_tokens: 2
initial_token: 0, 9223372036854775808
#              ^^^^^^^^^^^^^^^^^^^^^^ error[tokens/invalid-token]: 9223372036854775808
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'bad-token') continue
      yield {
        span: error.span,
        headline: msg`Cassandra will not start because "${error.actual}" is not a valid token for ${error.expected && describeExpectedSetting(error.expected)}`,
        detail: error.versionNote,
        help: 'Use a valid token, or remove initial_token so that a new node chooses its own tokens',
        entities: [nodeSettingEntity(node, 'initial_token')],
      }
    }
  },
})
