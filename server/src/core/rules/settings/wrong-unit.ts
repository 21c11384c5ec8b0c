import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findQuantityType, type QuantityError } from '../../catalog/quantity.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeSettingLoadErrors } from '../../model/node/settings-validation.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { describeExpectedType, formatSettingValue } from '../shared/setting-values.ts'
import { suggestQuantityCorrections } from './quantity-suggestions.ts'

export default defineRule({
  id: 'settings/wrong-unit',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: listSeriesSince('4.1'),
  fixGround: 'repair',
  title: 'duration, size or rate with a missing or invalid unit',
  description: joinSentences(
    'Reports a duration, size or rate in cassandra.yaml that Cassandra 4.1 and later cannot parse.',
    'An example is `read_request_timeout: 5000`, which has no unit.',
  ),
  rationale: joinParagraphs(
    'Cassandra 4.1 and later will not start if a unit is missing or wrong. Common mistakes are:',
    bulletList(
      'a space before the unit',
      '`KB` instead of `KiB`',
      'a rate in megabits',
      'a unit that is too small for the setting, such as `us` for commitlog_sync_period',
    ),
  ),
  remedy: joinSentences(
    'Write an integer and a unit with no space between them, such as `10s` or `32MiB`.',
    'Match the upper and lower case of the unit exactly.',
  ),
  errorMessages: [
    'Invalid duration: … Accepted units:…',
    'Invalid data storage: … Accepted units:…',
    'Invalid data rate: … Accepted units: MiB/s, KiB/s, B/s',
  ],
  sources: [
    'Cassandra: DurationSpec, DataStorageSpec, DataRateSpec',
    'Measured with the JAR files of Cassandra 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10 s
#                      ^^^^ 💡 error[settings/wrong-unit]: 10s
read_request_timeout: 5000
#                     ^^^^ 💡 error[settings/wrong-unit]: 5s
commitlog_segment_size: 32MB
#                       ^^^^ 💡 error[settings/wrong-unit]: 32MiB
inter_dc_stream_throughput_outbound: 200Mb/s
#                                    ^^^^^^^ 💡 error[settings/wrong-unit]: 25000000B/s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  fixed: {
    replace:
      '10 s\nread_request_timeout: 5000\ncommitlog_segment_size: 32MB\ninter_dc_stream_throughput_outbound: 200Mb/s',
    with: '10s\nread_request_timeout: 5s\ncommitlog_segment_size: 32MiB\ninter_dc_stream_throughput_outbound: 25000000B/s',
  },
  *check(node) {
    for (const error of getNodeSettingLoadErrors(node)) {
      if (error.kind !== 'wrong-unit') continue
      const { text = '', path, span, versionNote, quantityProblem: problem = 'grammar' } = error
      const [{ series }, type] = [node.version, findQuantityType(error.type ?? '')]
      const suggestions = type ? suggestQuantityCorrections(text, { name: path, series, type }, problem) : []
      yield {
        span,
        headline: `Cassandra will not start because the value ${formatSettingValue(path, text)} of ${path} ${quantityErrorMessages[problem]}`,
        detail: versionNote,
        help: `Use ${suggestions.length > 0 ? suggestions.map(code).join(' or ') : describeExpectedType(series, error.type)}`,
        entities: [nodeSettingEntity(node, path)],
        fixes: () =>
          suggestions.map(value => ({
            title: `Replace with ${value}`,
            safe: false,
            edits: [replaceSpan(span, value)],
          })),
      }
    }
  },
})

const quantityErrorMessages: { readonly [P in QuantityError]: string } = {
  grammar: 'is not an integer with an accepted unit',
  'unit-too-small': 'has a unit that is too small',
  'too-large': 'is too large',
  negative: 'is negative',
}
