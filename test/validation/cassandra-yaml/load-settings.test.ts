/**
 * What the loader makes of a value, beyond taking or refusing it (test/conformance/cassandra-yaml has those answers):
 * the value itself, and what a template's placeholder leaves unknown.
 */
import { describe, expect, test } from 'vitest'
import type { ReleaseLine } from '../../../server/src/core/catalog/releases/release-lines.ts'
import { parseCassandraYaml } from '../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import {
  loadEntries,
  refusalsOfLoading,
} from '../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import {
  isBean,
  type LoadedValue,
  unknownValue,
} from '../../../server/src/core/validation/cassandra-yaml/load/loaded-value.ts'

function load(text: string, line: ReleaseLine, path = 'cassandra.yaml') {
  const yaml = parseCassandraYaml({ path, text: `${text}\n` })
  return { ...loadEntries(yaml.root?.entries ?? [], line), refusals: refusalsOfLoading(yaml, line) }
}
/** What a key became; its refusals where it was refused. */
function loaded(text: string, line: ReleaseLine, path?: string): LoadedValue | undefined {
  const { fields, refusals } = load(text, line, path)
  expect(refusals).toEqual([])
  return [...fields.values()][0]?.value
}
const fieldsOf = (value: LoadedValue | undefined) =>
  isBean(value) ? Object.fromEntries([...value.fields].map(([name, field]) => [name, field.value])) : value
const refusalsOf = (text: string, line: ReleaseLine) =>
  load(text, line).refusals.map(({ kind, path }) => `${kind} ${path}`)

describe('a list where a class is wanted is the arguments of a constructor', () => {
  test.each<[string, unknown]>([
    ['paxos_purge_grace_period: [10, SECONDS]', 10000],
    ['paxos_purge_grace_period: ["10m"]', 600000],
    ['internode_application_receive_queue_capacity: [4, MEBIBYTES]', 4194304],
    ['compaction_throughput: [24, MEBIBYTES_PER_SECOND]', 25165824],
  ])('%s', (text, amount) => expect(loaded(text, '5.0')).toMatchObject({ kind: 'quantity', amount }))
  test('a unit of another kind is none', () => {
    expect(refusalsOf('paxos_purge_grace_period: [10, MEBIBYTES]', '5.0')).toEqual([
      'wrong-type paxos_purge_grace_period',
    ])
  })
  test.each<[string, ReleaseLine, unknown]>([
    ['authenticator: [Own, {a: b}]', '5.0', { class_name: 'Own' }],
    ['authenticator: [Own]', '5.0', { class_name: 'Own' }],
    ['authenticator: [{class_name: Own, parameters: [{a: b}]}]', '5.0', { class_name: 'Own' }],
    ['seed_provider: [{parameters: [{seeds: "1.1.1.1"}]}]', '3.11', { class_name: null }],
  ])('%s, %s', (text, line, fields) => expect(fieldsOf(loaded(text, line))).toMatchObject(fields as object))
  test.each<[string, string, unknown]>([
    ['concurrent_compactors', '[5]', 5],
    ['concurrent_compactors', '["5"]', 5],
    ['file_cache_round_up', '["TRUE"]', true],
    ['allocate_tokens_for_keyspace', '[]', ''],
  ])("Java's own classes: %s: %s", (key, value, wanted) => {
    expect(loaded(`${key}: ${value}`, '4.0')).toBe(wanted)
  })
  test.each<[string, 'accepted' | 'refused']>([
    ['[{class_name: SkipListMemtable}]', 'refused'],
    ['{class_name: SkipListMemtable}', 'accepted'],
    ['[{inherits: b, class_name: SkipListMemtable}]', 'accepted'],
    ['[x, y, {c: d}]', 'accepted'],
    ['[{class_name: [x], inherits: b}]', 'refused'],
    ['[{class_name: x, inherits: b, parameters: z}]', 'refused'],
    ['[{class_name: x, inherits: [q], parameters: [{r: s}]}]', 'accepted'],
    ['[]', 'accepted'],
    ['[b]', 'refused'],
  ])('a class that inherits, as the jars of 4.1.10, 5.0.9 and 6.0-alpha2 answered: %s', (value, answer) => {
    for (const line of ['4.1', '5.0', '6.0'] as const)
      expect(refusalsOf(`memtable: {configurations: {a: ${value}}}`, line)).toHaveLength(answer === 'accepted' ? 0 : 1)
  })
})

describe('a placeholder satisfies every type', () => {
  test.each([
    ['paxos_purge_grace_period: ["{{ amount }}", SECONDS]'],
    ['authenticator: ["{{ name }}", {a: b}]'],
    ['num_tokens: {{ tokens }}'],
  ])('%s', text => expect(loaded(text, '5.0', 'cassandra.yaml.j2')).toBe(unknownValue))
  test('its parameters alone are unknown', () => {
    const text = 'seed_provider: [{class_name: Own, parameters: "{{ parameters }}"}]'
    expect(fieldsOf(loaded(text, '5.0', 'cassandra.yaml.j2'))).toEqual({ class_name: 'Own', parameters: unknownValue })
  })
})

describe('old names are converted', () => {
  test.each<[string, ReleaseLine, unknown]>([
    ['cache_load_timeout_seconds: -1', '4.1', { kind: 'quantity', amount: 0 }],
    ['sstable_preemptive_open_interval_in_mb: -1', '4.1', null],
    ['commitlog_sync_group_window_in_ms: .nan', '4.1', { kind: 'quantity', amount: 0 }],
    ['stream_throughput_outbound_megabits_per_sec: 200', '5.0', { kind: 'quantity', amount: 25000000 }],
  ])('%s, %s', (text, line, wanted) => {
    const value = loaded(text, line)
    if (wanted === null) expect(value).toBeNull()
    else expect(value).toMatchObject(wanted as object)
  })
  test.each(['.inf', '-.inf'])('what Java rounds beyond every bound is refused: %s', value => {
    expect(refusalsOf(`commitlog_sync_group_window_in_ms: ${value}`, '5.0')).toEqual([
      'too-large commitlog_sync_group_window_in_ms',
    ])
  })
})
