/**
 * Tests the descriptions of settings: they describe settings that exist, cover every setting in the default
 * configuration files, and cite a source.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  getLatestSettingName,
  getSettingsCatalog,
  listSeriesWithSetting,
  rootConfigClass,
} from '../../server/src/core/catalog/settings-catalog.ts'
import { documentedSettings, findSettingDoc } from '../../server/src/core/catalog/settings-prose.ts'
import { allVersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'

test('describes only existing settings, under their newest names', () => {
  expect(
    documentedSettings.filter(name => getLatestSettingName(name) !== name || listSeriesWithSetting(name).length === 0),
  ).toEqual([])
  expect(documentedSettings.length).toBeGreaterThan(150)
})

test('covers every setting in the default files, including commented-out ones', () => {
  const stockFolder = join(import.meta.dirname, '../corpus/stock')
  const stockSettings = new Set<string>()
  for (const version of readdirSync(stockFolder))
    for (const name of readdirSync(join(stockFolder, version)).filter(file =>
      /^cassandra(?:_latest)?\.yaml$/.test(file),
    ))
      for (const [, key] of readFileSync(join(stockFolder, version, name), 'utf8').matchAll(
        /^(?:# ?)?([a-z][a-z0-9_]+):(?:\s|$)/gm,
      ))
        if (listSeriesWithSetting(key!).length > 0) stockSettings.add(getLatestSettingName(key!))
  expect(stockSettings.size).toBeGreaterThan(250)
  expect([...stockSettings].filter(name => !findSettingDoc(name)).sort()).toEqual([])
})

test('every description is short and cites a source', () => {
  const settingNames = new Set(
    allVersionSeries
      .flatMap(series => Object.keys(getSettingsCatalog(series).classes[rootConfigClass]!.properties))
      .map(getLatestSettingName),
  )
  for (const name of settingNames) {
    const prose = findSettingDoc(name)
    if (!prose) continue
    expect(prose.source).toMatch(/^Apache Cassandra/)
    expect(`${prose.description} ${prose.advice ?? ''}`.length, name).toBeLessThan(420)
    expect(prose.description, name).toMatch(/^[A-Z0-9].*[.]$/)
  }
})
