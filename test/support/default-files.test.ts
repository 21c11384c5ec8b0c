/** Tests the generated default files, and compares the catalog's default settings with Cassandra's real files. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { getDefaultYamlFiles } from '../../server/src/core/catalog/default-config-files.ts'
import { allVersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import {
  defaultConfigsPath,
  generateDefaultConfigsJson,
  generateShippedCommentsJson,
  shippedCommentsPath,
} from '../../tasks/generators/generated-default-configs.ts'
import { isQuotationFound, isQuotedFromDefaultFile, proseEvidence } from '../../tasks/generators/prose-claims.ts'
import { describeCorpus } from './corpus-suites.ts'
import { generateDefaultFolders, generateDefaultYaml } from './default-files.ts'
import { corpus } from './read-corpus.ts'

// The default reporter counts skipped tests but does not say why they were skipped.
if (!corpus)
  console.warn('FORETELL_CORPUS is not set, so tests on real files are skipped. See test/support/fixtures/README.md.')

const measure = (text: string) => ({ lines: text.split('\n').length - 1, characters: text.length })

test.each(allVersionSeries)('the generated cassandra.yaml of %s has exactly the default settings', series => {
  expect(parse(generateDefaultYaml(series))).toEqual(parse(getDefaultYamlFiles(series).usual))
})

test('the file that the benchmarks use keeps its size', () => {
  expect(measure(generateDefaultYaml('5.0'))).toEqual({ lines: 2229, characters: 110_898 })
})

describeCorpus("Cassandra's own default files", collection => {
  test('have the same sizes as the generated files of 5.0', () => {
    const realFiles = collection.read('stock/5.0.1')
    for (const { path, text } of generateDefaultFolders().find(({ series }) => series === '5.0')!.files)
      expect(measure(text), path).toEqual(measure(realFiles.find(file => file.path === path)!.text))
  })

  test('have the settings that the catalog lists (npm run catalogue -- settings)', () => {
    expect(readFileSync(defaultConfigsPath, 'utf8')).toBe(generateDefaultConfigsJson(collection))
    expect(readFileSync(shippedCommentsPath, 'utf8')).toBe(generateShippedCommentsJson(collection))
  })

  test('contain the quotations that support the hover text', () => {
    const sources = proseEvidence.map(({ source }) => source).filter(isQuotedFromDefaultFile)
    const files = collection.read('stock')
    expect(sources.length).toBeGreaterThan(20)
    expect(sources.filter(source => !isQuotationFound(source, files))).toEqual([])
  })
})
