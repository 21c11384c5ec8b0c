/**
 * Tests the three accessors for a setting: raw (as written), loaded, and effective (after startup).
 *
 * They work with the name and syntax of any version, fall back to the version's default if the file omits the setting,
 * and return unknown if the value cannot be determined.
 */

import { describe, expect, test } from 'vitest'
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { type Fact, knownValue } from '../../../../server/src/core/source/fact.ts'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import {
  getDefaultSetting,
  getEffectiveSetting,
} from '../../../../server/src/core/validation/cassandra-yaml/settings/effective-setting.ts'
import { getLoadedSetting } from '../../../../server/src/core/validation/cassandra-yaml/settings/loaded-setting.ts'
import {
  getRawClassName,
  getRawSetting,
} from '../../../../server/src/core/validation/cassandra-yaml/settings/raw-setting.ts'
import { getSettingLookup } from '../../../../server/src/core/validation/cassandra-yaml/settings/resolve-setting.ts'
import { getSettingDisplayName } from '../../../../server/src/core/validation/cassandra-yaml/settings/setting-entries.ts'

const parse = (text: string, path = 'cassandra.yaml') => parseCassandraYaml({ path, text })
const readEffective = (text: string, series: VersionSeries, name: string) =>
  getEffectiveSetting(parse(text), series, name)
const readLoaded = (yaml: ReturnType<typeof parse>, series: VersionSeries, name: string) =>
  getLoadedSetting(getSettingLookup(yaml, series), name)
const parseAsTemplate = (text: string) => parse(text, 'cassandra.yaml.j2')
const getReason = (fact: Fact<unknown>) => (fact.kind === 'unknown' ? fact.reason : fact)

describe('effective value, looked up by the newest name', () => {
  test.each<[string, VersionSeries, string, unknown]>([
    ['read_request_timeout_in_ms: 7000', '3.11', 'read_request_timeout', 7000],
    ['read_request_timeout_in_ms: 7000', '4.1', 'read_request_timeout', 7000],
    ['read_request_timeout: 7s', '5.0', 'read_request_timeout', 7000],
    ['max_hint_window_in_ms: 10800000', '4.0', 'max_hint_window', 10800000],
    ['commitlog_segment_size_in_mb: 32', '4.0', 'commitlog_segment_size', 33554432],
    ['commitlog_segment_size: 32MiB', '4.1', 'commitlog_segment_size', 33554432],
    ['compaction_throughput_mb_per_sec: 64', '4.0', 'compaction_throughput', 67108864],
    ['compaction_throughput: 64MiB/s', '5.0', 'compaction_throughput', 67108864],
    ['num_tokens: 16', '5.0', 'num_tokens', 16],
    ['num_tokens: 0x10', '5.0', 'num_tokens', 16],
    [
      'server_encryption_options: {internode_encryption: all}',
      '4.1',
      'server_encryption_options.internode_encryption',
      'all',
    ],
    [
      'server_encryption_options: {enable_legacy_ssl_storage_port: true}',
      '4.0',
      'server_encryption_options.legacy_ssl_storage_port_enabled',
      true,
    ],
    ['enable_materialized_views: true', '4.1', 'materialized_views_enabled', true],
    ['sstable.selected_format: bti', '5.0', 'sstable.selected_format', 'bti'],
    ['sstable: {selected_format: bti}', '5.0', 'sstable.selected_format', 'bti'],
    ['data_file_directories: [/a, /b]', '5.0', 'data_file_directories', ['/a', '/b']],
    ['authenticator: Foo', '5.0', 'authenticator', { class_name: 'Foo', parameters: {} }],
  ])('%s, %s', (text, series, name, expected) => {
    const fact = readEffective(`${text}\n`, series, name)
    expect(fact).toMatchObject({ kind: 'known', value: expected })
    expect(fact).toHaveProperty('span')
  })
  test('the last duplicate key wins', () => {
    expect(readEffective('num_tokens: 8\nnum_tokens: 16\n', '4.1', 'num_tokens')).toMatchObject({ value: 16 })
  })
  test('does not treat a legacy name as an alias in a version where it is a separate setting', () => {
    // 4.1 has both settings. In 5.0, one is the legacy name of the other.
    expect(readEffective('keyspace_count_warn_threshold: 5000\n', '4.1', 'keyspaces_warn_threshold')).toEqual({
      kind: 'known',
      value: -1,
    })
  })
})

describe('defaults, which have no span', () => {
  test.each<[VersionSeries, string, unknown]>([
    ['3.11', 'read_request_timeout', 5000],
    ['5.0', 'read_request_timeout', 5000],
    ['4.0', 'num_tokens', 1],
    ['5.0', 'storage_compatibility_mode', 'CASSANDRA_4'],
    ['6.0', 'storage_compatibility_mode', 'NONE'],
    ['4.1', 'server_encryption_options.internode_encryption', 'none'],
    ['4.1', 'authenticator', 'AllowAllAuthenticator'],
    ['3.11', 'commitlog_sync_batch_window_in_ms', Number.NaN],
  ])('%s %s', (series, name, expected) => {
    expect(readEffective('cluster_name: x\n', series, name)).toEqual({ kind: 'known', value: expected })
    expect(getDefaultSetting(series, name)).toEqual({ kind: 'known', value: expected })
  })
  test('a block that is set gets the defaults of its class', () => {
    const options = 'jmx_server_options: {remote: true}\n'
    expect(readEffective(options, '6.0', 'jmx_server_options.authenticate')).toEqual({ kind: 'known', value: false })
    expect(readEffective('cluster_name: x\n', '6.0', 'jmx_server_options.authenticate').kind).toBe('absent')
  })
  test('normalizes sizes inside a block to the base unit', () => {
    expect(knownValue(getDefaultSetting('5.0', 'sai_options'))).toMatchObject({ segment_write_buffer_size: 1073741824 })
  })
  test('a setting is absent if the version lacks it or computes it', () => {
    expect(readEffective('cluster_name: x\n', '3.11', 'storage_compatibility_mode').kind).toBe('absent')
    expect(readEffective('cluster_name: x\n', '4.1', 'concurrent_compactors').kind).toBe('absent')
  })
})

describe('unknown values', () => {
  test.each<[string, VersionSeries, string, string]>([
    ['num_tokens: many', '4.1', 'num_tokens', 'num_tokens has a value that Cassandra rejects'],
    [
      'read_request_timeout: 7s',
      '4.0',
      'read_request_timeout',
      'read_request_timeout is not a setting in Cassandra 4.0',
    ],
    ['default_keyspace_rf: 3', '3.11', 'default_keyspace_rf', 'default_keyspace_rf is not a setting in Cassandra 3.11'],
    [
      'server_encryption_options: {internode_encryption: everywhere}',
      '4.1',
      'server_encryption_options.internode_encryption',
      'Cassandra rejects another line in the section that contains server_encryption_options.internode_encryption',
    ],
  ])('is unknown if the version rejects it: %s, %s', (text, series, name, reason) => {
    expect(getReason(readEffective(`${text}\n`, series, name))).toBe(reason)
  })
  test('keeps the loaded values of a block that has a rejected key', () => {
    const text = 'server_encryption_options: {internode_encryption: all, kyestore: x}\n'
    expect(readEffective(text, '4.1', 'server_encryption_options.internode_encryption')).toMatchObject({ value: 'all' })
    expect(readEffective(text, '4.1', 'server_encryption_options.keystore').kind).toBe('unknown')
  })
  test('is unknown without a file', () =>
    expect(getReason(getEffectiveSetting(undefined, '4.1', 'num_tokens'))).toBe('no cassandra.yaml was found'))
  test('is unknown if it is a placeholder', () => {
    const yaml = parseAsTemplate('cluster_name: {{ name }}\ndata_file_directories: ["{{ a }}", /b]\n')
    expect(getReason(getEffectiveSetting(yaml, '4.1', 'cluster_name'))).toBe('the value of cluster_name is unknown')
    expect(getReason(getEffectiveSetting(yaml, '4.1', 'data_file_directories'))).toBe(
      'the value of data_file_directories is unknown',
    )
    expect(getReason(getRawSetting(yaml, '4.1', 'cluster_name'))).toBe('the value of cluster_name is unknown')
  })
  test('is unknown if several template branches set it', () => {
    const yaml = parseAsTemplate('{% if a %}\nnum_tokens: 8\n{% else %}\nnum_tokens: 16\n{% endif %}\n')
    const reason = 'num_tokens is set in several branches of the template'
    expect(getReason(getEffectiveSetting(yaml, '4.1', 'num_tokens'))).toBe(reason)
    expect(getReason(readLoaded(yaml, '4.1', 'num_tokens'))).toBe(reason)
    expect(getReason(getRawSetting(yaml, '4.1', 'num_tokens'))).toBe(reason)
  })
  test('is unknown if a template may set any key', () => {
    const yaml = parseAsTemplate('{% include "more" %}\nsstable: {format: {}}\n')
    expect(getReason(getEffectiveSetting(yaml, '5.0', 'num_tokens'))).toBe('num_tokens may be set elsewhere')
    expect(getReason(getEffectiveSetting(yaml, '5.0', 'sstable.selected_format'))).toBe(
      'sstable.selected_format may be set by the template',
    )
    expect(getReason(getRawSetting(yaml, '5.0', 'cluster_name'))).toBe('cluster_name may be set by the template')
  })
  test('is unknown in an unparsable file, but has its default in an empty one', () => {
    expect(getEffectiveSetting(parse('cluster_name: a: b\n'), '5.0', 'num_tokens').kind).toBe('unknown')
    expect(getEffectiveSetting(parse(''), '5.0', 'num_tokens')).toEqual({ kind: 'known', value: 1 })
  })
})

describe('loaded value', () => {
  test('does not include the values that startup fills in', () => {
    expect(readLoaded(parse('cluster_name: x\n'), '5.0', 'num_tokens')).toEqual({ kind: 'absent' })
    expect(readLoaded(parse('num_tokens:\n'), '5.0', 'num_tokens')).toEqual({ kind: 'absent' })
    expect(getEffectiveSetting(parse('num_tokens:\n'), '5.0', 'num_tokens')).toMatchObject({ value: 1 })
  })
  test('converts a legacy name', () => {
    expect(readLoaded(parse('read_request_timeout_in_ms: 7000\n'), '4.1', 'read_request_timeout')).toMatchObject({
      value: { kind: 'quantity', amount: 7000 },
    })
  })
})

describe('raw value', () => {
  test.each<[string, string, unknown]>([
    ['max_hint_window_in_ms: 10800000', 'max_hint_window', '10800000'],
    ['max_hint_window: 3h', 'max_hint_window', '3h'],
    ['max_hint_window: 3h\nmax_hint_window_in_ms: 1', 'max_hint_window', '1'],
    ['num_tokens: "0x10"', 'num_tokens', '0x10'],
  ])('%s', (text, name, expected) => {
    // The raw text is the same in every version.
    for (const series of ['3.11', '6.0'] as const)
      expect(getRawSetting(parse(`${text}\n`), series, name)).toMatchObject({ kind: 'known', value: expected })
  })
  test('falls back to the default in the syntax of the version', () => {
    expect(getRawSetting(parse('cluster_name:\n'), '5.0', 'cluster_name')).toEqual({
      kind: 'known',
      value: 'Test Cluster',
    })
    expect(getRawSetting(parse('cluster_name: x\n'), '5.0', 'max_hint_window')).toMatchObject({ value: '3h' })
    expect(getRawSetting(parse('cluster_name: x\n'), '5.0', 'listen_address')).toEqual({ kind: 'absent' })
  })
  test.each<[string, unknown]>([
    ['authenticator: org.apache.cassandra.auth.PasswordAuthenticator', 'PasswordAuthenticator'],
    ['authenticator: com.example.Own', 'com.example.Own'],
    ['authenticator: [{class_name: PasswordAuthenticator}]', 'PasswordAuthenticator'],
    ['authenticator: {class_name: PasswordAuthenticator, parameters: {a: b}}', 'PasswordAuthenticator'],
  ])('reads a class name: %s', (text, expected) => {
    expect(getRawClassName(parse(`${text}\n`), '5.0', 'authenticator')).toMatchObject({ value: expected })
  })
  test('a block has no raw text, and a block without class_name has no class', () => {
    const yaml = parse('authenticator: {parameters: {a: b}}\n')
    expect(getReason(getRawSetting(yaml, '5.0', 'authenticator'))).toBe('authenticator is not a single value')
    expect(getRawClassName(yaml, '5.0', 'authenticator')).toEqual({ kind: 'absent' })
  })
})

test.each<[string, VersionSeries, string, string]>([
  ['max_hint_window_in_ms: 1', '5.0', 'max_hint_window', 'max_hint_window_in_ms'],
  ['cluster_name: x', '4.0', 'max_hint_window', 'max_hint_window_in_ms'],
  ['cluster_name: x', '5.0', 'max_hint_window', 'max_hint_window'],
  ['sstable.selected_format: big', '5.0', 'sstable.selected_format', 'sstable.selected_format'],
  ['sstable: {}', '5.0', 'sstable.selected_format', 'sstable.selected_format'],
])('chooses the display name: %s, %s', (text, series, name, expected) => {
  expect(getSettingDisplayName(parse(`${text}\n`), series, name)).toBe(expected)
})
