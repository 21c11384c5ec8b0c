/** Tests that the JSON Schema of each version accepts that version's default files and rejects unknown keys. */
import Ajv from 'ajv/dist/2020.js'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { allVersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { buildSettingsSchema } from '../../../../server/src/core/editor/cassandra-yaml/json-schema.ts'
import { describeFixturesAndCorpus } from '../../../support/corpus-suites.ts'
import { readDefaultYamlFiles } from '../../../support/read-corpus.ts'

const validators = new Map(
  allVersionSeries.map(series => [
    series,
    new Ajv({ strict: false, allErrors: true }).compile(buildSettingsSchema(series)),
  ]),
)

describeFixturesAndCorpus('default files', collection => {
  const defaultFiles = readDefaultYamlFiles(collection)

  test.each(defaultFiles)('accepts $path of $version', ({ series, text }) => {
    const validate = validators.get(series)!
    validate(parse(text, { version: '1.1' }))
    expect(validate.errors ?? []).toEqual([])
  })

  test('cover several versions', () => {
    expect(new Set(defaultFiles.map(({ series }) => series)).size).toBeGreaterThan(3)
  })
})

describe.each(allVersionSeries)('%s', series => {
  const validate = validators.get(series)!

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
