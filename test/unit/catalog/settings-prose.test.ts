/**
 * Tests the descriptions of settings: they describe settings that exist, cover every setting in the default
 * configuration files, and cite a source.
 */
import { expect, test } from 'vitest'
import {
  getLatestSettingName,
  getSettingsCatalog,
  listSeriesWithSetting,
  rootConfigClass,
} from '../../../server/src/core/catalog/settings-catalog.ts'
import { findSettingDoc, settingDocs } from '../../../server/src/core/catalog/settings-prose.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { describeCorpus } from '../../support/corpus-suites.ts'
import { fixtures, readDefaultYamlFiles } from '../../support/read-corpus.ts'

const documentedSettings = Object.keys(settingDocs)

test('describes only existing settings, under their newest names', () => {
  expect(
    documentedSettings.filter(name => getLatestSettingName(name) !== name || listSeriesWithSetting(name).length === 0),
  ).toEqual([])
  expect(documentedSettings.length).toBeGreaterThan(150)
})

/** Returns the latest names of the settings that match `keyPattern` in any of the files. */
function collectSettings(files: readonly { readonly text: string }[], keyPattern: RegExp): readonly string[] {
  const keys = files.flatMap(({ text }) => [...text.matchAll(keyPattern)].map(([, key]) => key!))
  return [...new Set(keys.filter(key => listSeriesWithSetting(key).length > 0).map(getLatestSettingName))].sort()
}

test('covers every active setting in the default files', () => {
  const settings = collectSettings(readDefaultYamlFiles(fixtures), /^([a-z][a-z0-9_]+):(?:\s|$)/gm)
  expect(settings.length).toBeGreaterThan(100)
  expect(settings.filter(name => !findSettingDoc(name))).toEqual([])
})

describeCorpus("Cassandra's own default files", corpus => {
  test('have a description for every setting, including commented-out ones', () => {
    const settings = collectSettings(readDefaultYamlFiles(corpus), /^(?:# ?)?([a-z][a-z0-9_]+):(?:\s|$)/gm)
    expect(settings.length).toBeGreaterThan(250)
    expect(settings.filter(name => !findSettingDoc(name))).toEqual([])
  })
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
