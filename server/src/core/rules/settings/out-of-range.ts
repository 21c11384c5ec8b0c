import { findConfigClassProperty } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { getNodeSettingLoadErrors, getNodeStartupErrors } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { findLegacyMaximum } from '../../validation/cassandra-yaml/load/legacy-converters.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { defineRule, type Violation } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { describeExpectedType, formatSettingValue } from '../shared/setting-values.ts'

export default defineRule({
  id: 'settings/out-of-range',
  scope: 'node',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  title: 'setting value out of range',
  description: joinSentences(
    'Reports a number in cassandra.yaml that is too small or too large for Cassandra.',
    'For example, phi_convict_threshold must be between 5 and 16.',
  ),
  rationale: 'Cassandra will not start if a value is outside the range that it accepts.',
  remedy: 'Set a value within the allowed range. The finding shows that range.',
  errorMessages: [
    'phi_convict_threshold must be between 5 and 16, but was …',
    'concurrent_reads must be at least 2, but was …',
    'concurrent_writes must be at least 2, but was …',
  ],
  sources: [
    'Cassandra: DatabaseDescriptor.applySimpleConfig, GuardrailsOptions',
    'Measured with the JAR files of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Measured: starts of 4.1.10 and 5.0.9 with a native_transport_port above 65535',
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
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
native_transport_port: 90422
#                      ^^^^^ error[settings/out-of-range]: 90422
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: { replace: 'phi_convict_threshold: 20', with: 'phi_convict_threshold: 16' },
  *check(node) {
    yield* checkClientPort(node)
    for (const error of getNodeSettingLoadErrors(node)) {
      if (error.kind !== 'too-large') continue
      yield {
        span: error.span,
        effect: 'refuses',
        headline: `Cassandra will not start because ${formatSettingValue(error.path, error.text ?? '')} is out of range for ${error.path}`,
        detail: error.versionNote,
        help: `Use ${describeLimit(node.version.series, error)}`,
        entities: [nodeSettingEntity(node, error.path)],
      }
    }
    for (const error of getNodeStartupErrors(node)) {
      if (error.kind !== 'out-of-range') continue
      const name = error.settings[0]!
      const actual = error.actual === undefined ? 'the value' : formatSettingValue(name, error.actual)
      const { nearest } = error
      yield {
        span: error.span,
        effect: 'refuses',
        headline: `Cassandra will not start because ${actual} is out of range for ${name}`,
        detail: error.versionNote,
        help: error.expected ? `Use a value that is ${describeExpectedSetting(error.expected)}` : 'Correct the value',
        entities: [nodeSettingEntity(node, name)],
        fixes: () =>
          nearest !== undefined && error.actual !== undefined
            ? [{ title: `Replace with ${nearest}`, safe: false, edits: [replaceSpan(error.span, nearest)] }]
            : [],
      }
    }
  },
})

/** Cassandra accepts the file, and fails only at the end of its start, when it opens the port. */
function checkClientPort(node: Node): readonly Violation[] {
  const name = 'native_transport_port'
  const port = getNumberSetting(node, name)
  const isOpened = knownValue(getBooleanSetting(node, 'start_native_transport')) === true
  if (!isOpened || port.kind !== 'known' || !port.span || (port.value >= 0 && port.value <= 65535)) return []

  return [
    {
      span: port.span,
      effect: 'never-works',
      preventsStart: true,
      headline: `Cassandra will not start because ${port.value} is out of range for ${name}`,
      help: 'Use a value that is between 1 and 65535',
      entities: [nodeSettingEntity(node, name)],
    },
  ]
}

/** Describes the limit of the Java type that a number violates. The startup checks can restrict a setting further. */
function describeLimit(series: VersionSeries, { type, owner, path, text, quantityProblem }: SettingLoadError): string {
  if (type === 'OptionaldPositiveInt') return 'a positive integer or -1'
  if (quantityProblem === 'grammar' || quantityProblem === 'unit-too-small') return describeExpectedType(series, type)
  const resolved = findConfigClassProperty(series, owner, path.slice(path.lastIndexOf('.') + 1))
  const legacyMax = resolved && findLegacyMaximum(resolved)
  const typeMax = type === 'int' || type === 'Integer' ? 2n ** 31n - 1n : 2n ** 63n - 1n
  if (text?.startsWith('-')) return `a value of at least ${legacyMax === undefined ? -typeMax - 1n : 0}`
  return `a value of at most ${legacyMax !== undefined && legacyMax < typeMax ? legacyMax : typeMax}`
}
