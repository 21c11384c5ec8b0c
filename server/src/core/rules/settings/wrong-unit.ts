/** Reports a duration, size or rate that has no unit, or a unit that Cassandra does not accept. */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findQuantityType, type QuantityError } from '../../catalog/quantity.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeLoadErrors } from '../../model/node/settings-validation.ts'
import type { LoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'
import { suggestQuantity } from './quantity-suggestions.ts'
import { describeExpectedType, quoteSettingValue } from './setting-messages.ts'

export default defineRule({
  id: 'settings/wrong-unit',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: listSeriesSince('4.1'),
  title: 'duration, size or rate in a unit that Cassandra does not read',
  rationale:
    'From 4.1 on durations, sizes and rates carry their unit. Cassandra does not start with a bare number, a blank before the unit, KB for KiB, megabits, or a unit below the least one.',
  remedy: 'Write a whole number and one of the units, without a blank, in their exact case.',
  sources: [
    'Cassandra: DurationSpec, DataStorageSpec, DataRateSpec',
    'asked of the jars of 4.1.10, 5.0.9 and 6.0-alpha2',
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
  *check(node) {
    for (const error of getNodeLoadErrors(node)) {
      if (error.kind !== 'wrong-unit') continue
      const { text = '', path, span, suffix, quantityProblem: problem = 'grammar' } = error
      const suggestion = suggestValue(error, problem)
      yield {
        span,
        message: joinSentences(
          `Cassandra refuses ${quoteSettingValue(path, text)} for \`${path}\`: ${quantityErrorMessages[problem]}.`,
          `Write ${suggestion ?? describeExpectedType(node.version.series, error.type)}.${suffix}`,
        ),
        entities: [nodeSettingEntity(node, path)],
        fixes: () =>
          suggestion === undefined
            ? []
            : [{ title: `Write ${suggestion}`, safe: false, edits: [replaceSpan(span, suggestion)] }],
      }
    }
  },
})

const quantityErrorMessages: { readonly [P in QuantityError]: string } = {
  grammar: 'it is not a whole number with a unit that Cassandra reads',
  'unit-too-small': 'its unit is too small',
  'too-large': 'it is too large',
  negative: 'it is negative',
}

function suggestValue({ text, type, path }: LoadError, problem: QuantityError): string | undefined {
  const expectedType = findQuantityType(type ?? '')
  return expectedType && suggestQuantity(text ?? '', expectedType, path, problem)
}
