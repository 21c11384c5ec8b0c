/** A quantity without its unit, or with one that Cassandra does not read. */

import { type QuantityProblem, quantityType } from '../../catalog/quantity.ts'
import { linesSince } from '../../catalog/release.ts'
import { sentences } from '../../format/say.ts'
import { loadRefusalsOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import type { LoadRefusal } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { meantAmount } from './meant-amount-words.ts'
import { quoted, wantedType } from './setting-words.ts'

export default rule({
  id: 'settings/wrong-unit',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: linesSince('4.1'),
  title: 'duration, size or rate in a unit that Cassandra does not read',
  why: 'From 4.1 on durations, sizes and rates carry their unit. Cassandra does not start with a bare number, a blank before the unit, KB for KiB, megabits, or a unit below the least one.',
  remedy: 'Write a whole number and one of the units, without a blank, in their exact case.',
  sources: [
    'Cassandra: DurationSpec, DataStorageSpec, DataRateSpec',
    'asked of the jars of 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  bad: `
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
  good: '#- cluster: 1x1',
  *check(node) {
    for (const refusal of loadRefusalsOf(node)) {
      if (refusal.kind !== 'wrong-unit') continue
      const { text = '', path, at, suffix, quantityProblem: problem = 'grammar' } = refusal
      const better = meantBy(refusal, problem)
      yield {
        at,
        message: sentences(
          `Cassandra refuses ${quoted(path, text)} for \`${path}\`: ${problemWords[problem]}.`,
          `Write ${better ?? wantedType(node.release.line, refusal.type)}.${suffix}`,
        ),
        about: [settingOf(node, path)],
        fixes: () =>
          better === undefined ? [] : [{ title: `Write ${better}`, safe: false, edits: [replace(at, better)] }],
      }
    }
  },
})

const problemWords: { readonly [P in QuantityProblem]: string } = {
  grammar: 'it is not a whole number with a unit that Cassandra reads',
  'unit-too-small': 'its unit is too small',
  'too-large': 'it is too large',
  negative: 'it is negative',
}

function meantBy({ text, type, path }: LoadRefusal, problem: QuantityProblem): string | undefined {
  const wanted = quantityType(type ?? '')
  return wanted && meantAmount(text ?? '', wanted, path, problem)
}
