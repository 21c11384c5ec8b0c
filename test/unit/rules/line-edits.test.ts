/** Tests the removal of a YAML key by reading the result with an independent YAML parser. */
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { deleteYamlEntry } from '../../../server/src/core/rules/shared/line-edits.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { parseYamlDocument } from '../../../server/src/core/syntax/yaml/yaml-document.ts'
import type { YamlMapping } from '../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { readDefaultYamlFiles } from '../../support/read-corpus.ts'

describeFixturesAndCorpus('default files', collection => {
  const defaultFiles = readDefaultYamlFiles(collection).filter(({ path }) => path === 'cassandra.yaml')

  test.each(defaultFiles)('removes each block of the file of $version and keeps all other settings', file => {
    const { entries } = parseYamlDocument(file).root as YamlMapping
    const blocks = entries.filter(({ value }) => value && value.kind !== 'scalar')
    const before = parse(file.text)
    expect(blocks.length).toBeGreaterThan(2)
    for (const entry of blocks)
      expect(parse(applyEdits(file, [deleteYamlEntry(entry)]))).toEqual({ ...before, [entry.key.text]: undefined })
  })
})
