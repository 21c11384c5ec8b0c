/**
 * Tests the settings catalog: the data comes from the current generator and the listed versions, and lookups agree with
 * the Cassandra jars.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { listSeriesBefore, listSeriesSince } from '../../../server/src/core/catalog/cassandra-version.ts'
import { findQuantityType, formatQuantity, parseQuantity } from '../../../server/src/core/catalog/quantity.ts'
import {
  acceptsSetting,
  findSettingNameInSeries,
  findSettingSchemaPath,
  getLatestSettingName,
  getSettingsCatalog,
  listSeriesWithSetting,
  listSettingAliases,
  listTopLevelSettings,
} from '../../../server/src/core/catalog/settings-catalog.ts'
import { findSettingDoc, settingDocs } from '../../../server/src/core/catalog/settings-prose.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'

const documentedSettings = Object.keys(settingDocs)

const generatorFolder = join(import.meta.dirname, '../../../tasks/catalogue')

test('the data comes from the current generator and listed versions (npm run catalogue -- settings)', () => {
  const generatorHash = createHash('sha256')
    .update(readFileSync(join(generatorFolder, 'Catalogue.java')))
    .digest('hex')
    .slice(0, 16)
  const listedVersions = readFileSync(join(generatorFolder, 'releases.tsv'), 'utf8')
    .trim()
    .split('\n')
    .map(row => row.split('\t'))
  expect(
    allVersionSeries.map(series => [series, getSettingsCatalog(series).version, getSettingsCatalog(series).madeBy]),
  ).toEqual(listedVersions.map(([series, version]) => [series, version, generatorHash]))
})

describe('setting names', () => {
  test.each([
    ['read_request_timeout_in_ms', 'read_request_timeout', allVersionSeries],
    ['start_rpc', 'start_rpc', ['3.11']],
    ['storage_compatibility_mode', 'storage_compatibility_mode', listSeriesSince('5.0')],
    ['gossip_interval_ms', 'gossip_interval_ms', []],
    ['constructor', 'constructor', []],
    ['toString', 'toString', []],
  ] as const)('%s', (key, newest, acceptingSeries) => {
    expect(getLatestSettingName(key)).toBe(newest)
    expect(listSeriesWithSetting(key)).toEqual(acceptingSeries)
  })

  test('maps a renamed setting to its name in each version series', () => {
    expect(allVersionSeries.map(series => findSettingNameInSeries(series, 'stream_throughput_outbound'))).toEqual([
      ...listSeriesBefore('4.1').map(() => 'stream_throughput_outbound_megabits_per_sec'),
      ...listSeriesSince('4.1').map(() => 'stream_throughput_outbound'),
    ])
    expect(listSettingAliases('max_hint_window')).toEqual(['max_hint_window', 'max_hint_window_in_ms'])
  })

  test('accepts dotted keys from 4.1 on', () => {
    expect(allVersionSeries.filter(series => acceptsSetting(series, 'audit_logging_options.enabled'))).toEqual(
      listSeriesSince('4.1'),
    )
    expect(findSettingSchemaPath('4.1', 'audit_logging_options.enabeld')).toBeUndefined()
  })
})

describe('quantities', () => {
  const millis = findQuantityType('DurationSpec.LongMillisecondsBound')!
  const mebibytes = findQuantityType('DataStorageSpec.IntMebibytesBound')!
  test.each([
    ['10s', 10_000],
    ['500ms', 500],
    ['1d', 86_400_000],
    ['500us', 'unit-too-small'],
    ['10 s', 'grammar'],
    ['10S', 'grammar'],
    ['-1ms', 'grammar'],
    ['10', 'grammar'],
    ['9223372036854775807ms', 'too-large'],
    ['99999999999999999999d', 'too-large'],
  ])('%s', (text, expected) => {
    const parsed = parseQuantity(text, millis)
    expect(parsed.ok ? parsed.value.amount : parsed.error).toBe(expected)
  })
  test('checks bounds in the smallest allowed unit', () => {
    expect(parseQuantity('2147483646MiB', mebibytes)).toMatchObject({ value: { unit: 'MiB' } })
    expect(parseQuantity('2147483647MiB', mebibytes)).toEqual({ ok: false, error: 'too-large' })
    expect(parseQuantity('1024KiB', mebibytes)).toEqual({ ok: false, error: 'unit-too-small' })
  })
  test('formats an amount in the largest unit that gives an integer', () => {
    expect(formatQuantity(5000, millis)).toBe('5s')
    expect(formatQuantity(1500, millis)).toBe('1500ms')
    expect(formatQuantity(0, mebibytes)).toBe('0MiB')
  })
})

test('descriptions use the newest name of an existing setting and are sentences', () => {
  const knownKeys = new Set(allVersionSeries.flatMap(series => listTopLevelSettings(series)))
  expect(documentedSettings.filter(name => !knownKeys.has(name) || getLatestSettingName(name) !== name)).toEqual([])
  expect(documentedSettings.length).toBeGreaterThan(150)
  for (const name of documentedSettings) expect(findSettingDoc(name)).toMatch(/\.$/)
})
