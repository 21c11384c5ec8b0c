/** Tests that the JSON Schema of each version accepts that version's default files and rejects unknown keys. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import Ajv from 'ajv/dist/2020.js'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { allVersionSeries, type VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { buildSettingsSchema } from '../../../server/src/core/editor/cassandra-yaml/json-schema.ts'

const stockFolder = join(import.meta.dirname, '../../corpus/stock')
const parseSeries = (folder: string): VersionSeries =>
  folder.startsWith('trunk') ? '6.0' : (/^\d+\.\d+/.exec(folder)![0] as VersionSeries)
const defaultFiles = readdirSync(stockFolder)
  .filter(folder => (allVersionSeries as readonly string[]).includes(parseSeries(folder)))
  .flatMap(folder => ['cassandra.yaml', 'cassandra_latest.yaml'].map(name => [folder, name] as const))
  .filter(([folder, name]) => existsSync(join(stockFolder, folder, name)))

describe.each(allVersionSeries)('%s', series => {
  const validate = new Ajv({ strict: false, allErrors: true }).compile(buildSettingsSchema(series))

  test.each(defaultFiles.filter(([folder]) => parseSeries(folder) === series))(
    'accepts the default file %s/%s',
    (folder, name) => {
      validate(parse(readFileSync(join(stockFolder, folder, name), 'utf8'), { version: '1.1' }))
      expect(validate.errors ?? []).toEqual([])
    },
  )
  test('rejects an unknown key and a wrong type', () => {
    expect(validate({ cluster_name: 'prod', num_tokens: 16 })).toBe(true)
    expect(validate({ cluster_nam: 'prod' })).toBe(false)
    expect(validate({ num_tokens: 'many' })).toBe(false)
  })
})

test('includes legacy names as deprecated properties', () => {
  const { properties } = buildSettingsSchema('4.1') as unknown as {
    properties: Record<string, { deprecated?: boolean; description?: string }>
  }
  expect(properties.max_hint_window_in_ms).toMatchObject({
    deprecated: true,
    description: 'Renamed to max_hint_window.',
  })
  expect(properties.max_hint_window?.deprecated).toBeUndefined()
})

test('the default files cover several versions', () => {
  expect(new Set(defaultFiles.map(([folder]) => parseSeries(folder))).size).toBeGreaterThan(3)
})
