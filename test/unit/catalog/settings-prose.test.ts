/**
 * Tests the descriptions of settings: they describe settings that exist, cover every setting in the default
 * configuration files, and suggest values that load.
 */

import { expect, test } from 'vitest'
import { parseCassandraVersion } from '../../../server/src/core/catalog/cassandra-version.ts'
import {
  getLatestSettingName,
  getSettingsCatalog,
  listSeriesWithSetting,
  listSettingAliases,
  rootConfigClass,
} from '../../../server/src/core/catalog/settings-catalog.ts'
import { findSettingDoc, settingDocs } from '../../../server/src/core/catalog/settings-prose.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { renderSettingDocs } from '../../../server/src/core/editor/cassandra-yaml/hover.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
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

test('every description is short', () => {
  const settingNames = new Set(
    allVersionSeries
      .flatMap(series => Object.keys(getSettingsCatalog(series).classes[rootConfigClass]!.properties))
      .map(getLatestSettingName),
  )
  for (const name of settingNames) {
    const prose = findSettingDoc(name)
    if (!prose) continue
    expect(prose.length, name).toBeLessThan(420)
    expect(prose, name).toMatch(/^[A-Z0-9].*[.]$/)
  }
})

test.each(allVersionSeries)('each value that a hover suggests loads in %s', series => {
  const suggestion =
    /\b(?:Use|(?<=, )use|With|Keep|set|change to|If it is|Set it to) (?:`([\w/]+)`|(-?\d[\w/]*)(?![\w/]*\.[\dx]))/g
  const version = parseCassandraVersion(series)!
  const names = documentedSettings
    .flatMap(listSettingAliases)
    .filter(name => listSeriesWithSetting(name).includes(series))
  const lines = names.flatMap(key =>
    [...(renderSettingDocs([{ key, siblingClassName: undefined }], version) ?? '').matchAll(suggestion)].map(
      ([, word, number]) => `${key}: ${word ?? number}`,
    ),
  )
  expect(lines.length).toBeGreaterThan(15)
  const rejections = ['settings/wrong-type', 'settings/wrong-unit', 'settings/out-of-range']
  const isRejected = (line: string) => {
    const workspace = createWorkspace({ isolated: true, versionOverride: version })
    workspace.apply({
      set: [{ path: 'cassandra.yaml', text: `cluster_name: a\nnum_tokens: 4\nlisten_address: 10.0.0.1\n${line}\n` }],
    })
    return workspace.snapshot().findings.some(({ rule }) => rejections.includes(rule))
  }
  expect([...lines, 'concurrent_reads: many'].filter(isRejected)).toEqual(['concurrent_reads: many'])
})
