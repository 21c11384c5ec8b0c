/** Reports an initial token that is not valid for the partitioner. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { defineRule } from '../rule.ts'
import { outOfRangeRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'tokens/invalid-token',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'initial token that its partitioner does not have',
  rationale:
    'A token of Murmur3Partitioner is a whole number of 64 bits; one of RandomPartitioner lies between 0 and 2 to the power of 127. With anything else Cassandra does not start.',
  remedy: 'Write a token of the partitioner, or take initial_token out and let the node choose.',
  sources: ['Cassandra: Murmur3Partitioner.validate, RandomPartitioner.validate'],
  supersededBy: [outOfRangeRule],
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
        message: joinSentences(
          msg`\`${error.actual}\` is no token of ${error.expected && describeExpectedSetting(error.expected)}.`,
          msg`Cassandra refuses to start.${error.suffix}`,
        ),
        entities: [nodeSettingEntity(node, 'initial_token')],
      }
    }
  },
})
