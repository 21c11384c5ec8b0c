/** Reports a number outside the range that the node's Cassandra version accepts. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeLoadErrors, getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'
import { describeExpectedType, quoteSettingValue } from './setting-messages.ts'

export default defineRule({
  id: 'settings/out-of-range',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'number beyond the bounds of its setting',
  rationale: 'Cassandra checks the bounds before it opens a port, and does not start with a value outside of them.',
  remedy: 'Write a value inside of the bounds that the message names.',
  sources: [
    'Cassandra: DatabaseDescriptor.applySimpleConfig, GuardrailsOptions',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
phi_convict_threshold: 20
#                      ^^ 💡 error[settings/out-of-range]: between 5 and 16
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    for (const error of getNodeLoadErrors(node)) {
      if (error.kind !== 'too-large') continue
      yield {
        span: error.span,
        message: joinSentences(
          msg`\`${error.path}\` must be ${describeExpectedType(node.version.series, error.type)} within its bounds,`,
          msg`found ${quoteSettingValue(error.path, error.text ?? '')}. Cassandra refuses to start.${error.suffix}`,
        ),
        entities: [nodeSettingEntity(node, error.path)],
      }
    }
    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'out-of-range') continue
      const name = error.settings[0]!
      const actualText = error.actual === undefined ? '' : `, found ${quoteSettingValue(name, error.actual)}`
      const { nearest } = error
      yield {
        span: error.span,
        message: joinSentences(
          msg`\`${name}\` must be ${error.expected && describeExpectedSetting(error.expected)}${actualText}.`,
          msg`Cassandra refuses to start.${error.suffix}`,
        ),
        entities: [nodeSettingEntity(node, name)],
        fixes: () =>
          nearest !== undefined && error.actual !== undefined
            ? [{ title: `Write ${nearest}`, safe: false, edits: [replaceSpan(error.span, nearest)] }]
            : [],
      }
    }
  },
})
