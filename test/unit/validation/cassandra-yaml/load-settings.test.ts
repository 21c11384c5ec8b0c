/**
 * Tests the values that the settings loader produces, and which parts a template placeholder leaves unknown.
 *
 * test/conformance/cassandra-yaml covers whether a value is accepted or rejected.
 */
import { describe, expect, test } from 'vitest'
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import {
  findSettingLoadErrors,
  loadSettingEntries,
} from '../../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import {
  isLoadedYamlBean,
  type LoadedSettingValue,
  unknownLoadedValue,
} from '../../../../server/src/core/validation/cassandra-yaml/load/loaded-value.ts'

function load(text: string, series: VersionSeries, path = 'cassandra.yaml') {
  const yaml = parseCassandraYaml({ path, text: `${text}\n` })
  return { ...loadSettingEntries(yaml.root?.entries ?? [], series), errors: findSettingLoadErrors(yaml, series) }
}
/** Returns the loaded value of the first key, and asserts that loading reported no errors. */
function loadFirstValue(text: string, series: VersionSeries, path?: string): LoadedSettingValue | undefined {
  const { fields, errors } = load(text, series, path)
  expect(errors).toEqual([])
  return [...fields.values()][0]?.value
}
const getFieldValues = (value: LoadedSettingValue | undefined) =>
  isLoadedYamlBean(value) ? Object.fromEntries([...value.fields].map(([name, field]) => [name, field.value])) : value
const listErrors = (text: string, series: VersionSeries) =>
  load(text, series).errors.map(({ kind, path }) => `${kind} ${path}`)

describe('a list in place of an object is treated as constructor arguments', () => {
  test.each<[string, unknown]>([
    ['paxos_purge_grace_period: [10, SECONDS]', 10000],
    ['paxos_purge_grace_period: ["10m"]', 600000],
    ['internode_application_receive_queue_capacity: [4, MEBIBYTES]', 4194304],
    ['compaction_throughput: [24, MEBIBYTES_PER_SECOND]', 25165824],
  ])('%s', (text, amount) => expect(loadFirstValue(text, '5.0')).toMatchObject({ kind: 'quantity', amount }))
  test('rejects a unit of the wrong kind', () => {
    expect(listErrors('paxos_purge_grace_period: [10, MEBIBYTES]', '5.0')).toEqual([
      'wrong-type paxos_purge_grace_period',
    ])
  })
  test.each<[string, VersionSeries, unknown]>([
    ['authenticator: [Own, {a: b}]', '5.0', { class_name: 'Own' }],
    ['authenticator: [Own]', '5.0', { class_name: 'Own' }],
    ['authenticator: [{class_name: Own, parameters: [{a: b}]}]', '5.0', { class_name: 'Own' }],
    ['seed_provider: [{parameters: [{seeds: "1.1.1.1"}]}]', '3.11', { class_name: null }],
  ])('%s, %s', (text, series, fields) =>
    expect(getFieldValues(loadFirstValue(text, series))).toMatchObject(fields as object),
  )
  test.each<[string, string, unknown]>([
    ['concurrent_compactors', '[5]', 5],
    ['concurrent_compactors', '["5"]', 5],
    ['file_cache_round_up', '["TRUE"]', true],
    ['allocate_tokens_for_keyspace', '[]', ''],
  ])('built-in Java classes: %s: %s', (key, value, expected) => {
    expect(loadFirstValue(`${key}: ${value}`, '4.0')).toBe(expected)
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
  ])('an inheriting class matches the jars of 4.1.10, 5.0.9 and 6.0-alpha2: %s', (value, expected) => {
    for (const series of ['4.1', '5.0', '6.0'] as const)
      expect(listErrors(`memtable: {configurations: {a: ${value}}}`, series)).toHaveLength(
        expected === 'accepted' ? 0 : 1,
      )
  })
})

describe('a placeholder satisfies every type', () => {
  test.each([
    ['paxos_purge_grace_period: ["{{ amount }}", SECONDS]'],
    ['authenticator: ["{{ name }}", {a: b}]'],
    ['num_tokens: {{ tokens }}'],
  ])('%s', text => expect(loadFirstValue(text, '5.0', 'cassandra.yaml.j2')).toBe(unknownLoadedValue))
  test('a placeholder for the parameters leaves the class name known', () => {
    const text = 'seed_provider: [{class_name: Own, parameters: "{{ parameters }}"}]'
    expect(getFieldValues(loadFirstValue(text, '5.0', 'cassandra.yaml.j2'))).toEqual({
      class_name: 'Own',
      parameters: unknownLoadedValue,
    })
  })
})

describe('conversion of legacy names', () => {
  test.each<[string, VersionSeries, unknown]>([
    ['cache_load_timeout_seconds: -1', '4.1', { kind: 'quantity', amount: 0 }],
    ['sstable_preemptive_open_interval_in_mb: -1', '4.1', null],
    ['commitlog_sync_group_window_in_ms: .nan', '4.1', { kind: 'quantity', amount: 0 }],
    ['stream_throughput_outbound_megabits_per_sec: 200', '5.0', { kind: 'quantity', amount: 25000000 }],
  ])('%s, %s', (text, series, expected) => {
    const value = loadFirstValue(text, series)
    if (expected === null) expect(value).toBeNull()
    else expect(value).toMatchObject(expected as object)
  })
  test.each(['.inf', '-.inf'])('rejects a value that Java rounds out of range: %s', value => {
    expect(listErrors(`commitlog_sync_group_window_in_ms: ${value}`, '5.0')).toEqual([
      'too-large commitlog_sync_group_window_in_ms',
    ])
  })
})
