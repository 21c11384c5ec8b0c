/**
 * Tests which versions accept commonly used keys. The expected results come from Cassandra's sources of February 2025
 * (`popular-keys.tsv`), corrected for changes in the newer jars.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isVersionSeries } from '../../../server/src/core/catalog/cassandra-version.ts'
import { findConfigClassProperty, rootConfigClass } from '../../../server/src/core/catalog/settings-catalog.ts'
import { findFirstPatchWithSetting } from '../../../server/src/core/catalog/settings-since-patch.ts'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'

const [header = '', ...rows] = readFileSync(join(import.meta.dirname, 'popular-keys.tsv'), 'utf8')
  .trim()
  .split('\n')
const tableSeries = header.split('\t').slice(1).filter(isVersionSeries)

/** Corrections for 5.0.9 and 6.0-alpha2, which are newer than the sources that the table is based on. */
const changedSince = new Map([
  ['auto_repair 5.0', 'accepted'],
  ['auto_repair 6.0', 'accepted'],
  ['accord 6.0', 'accepted'],
  ['password_policy 6.0', 'accepted'],
  ['password_validator 6.0', 'REFUSED'],
])

function classifyKey(series: VersionSeries, key: string): string {
  const property = findConfigClassProperty(series, rootConfigClass, key)
  if (!property) return 'REFUSED'
  return property.renamed && property.name !== key ? `alias->${property.name}` : 'accepted'
}

test.each(rows.map(row => [row.split('\t')[0]!, row.split('\t').slice(1)] as const))('%s', (key, cells) => {
  const expected = tableSeries.map(
    (series, i) => changedSince.get(`${key} ${series}`) ?? /^(?:REFUSED|accepted|alias->\w+)/.exec(cells[i]!)![0],
  )
  expect(tableSeries.map(series => classifyKey(series, key))).toEqual(expected)
  for (const [i, series] of tableSeries.entries()) {
    const since = /\(>=\d+\.\d+\.(\d+)\)/.exec(cells[i]!)?.[1]
    if (since !== undefined && series !== '6.0') expect(findFirstPatchWithSetting(series, key)).toBe(Number(since))
  }
})

test('the table has all 187 keys', () => {
  expect(rows.length).toBe(187)
})
