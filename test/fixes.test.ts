/**
 * A fix is a claim, too: applied alone it leaves nothing worse. Asked of each rule's own fixes in its example, and of
 * every fix in every sample and real tree. `FIXES=seeds npx vitest run test/fixes.test.ts` asks one rule or group
 * everywhere, `FIXES=all` every fix in every example.
 */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { allRules } from '../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../server/src/core/source/source-file.ts'
import { harmsInExample, harmsOfFixes } from './fix-checks.ts'
import { corpusFolders, readCorpus, readFolder } from './read-corpus.ts'

const asked = process.env.FIXES
const only = asked === 'all' ? '' : asked

const asWorkspace = (files: readonly SourceFile[]) => ({
  files,
  marks: [],
  cursor: undefined,
  release: undefined,
  today: undefined,
  isolated: false,
})

describe('fixes leave nothing worse', () => {
  test.each(allRules.map(rule => [rule.id, rule] as const))('%s', (id, { bad }) =>
    expect(harmsInExample(bad, only ?? id)).toEqual([]),
  )
  test.each(readdirSync('samples'))('samples/%s', name => {
    const files = readFolder(join('samples', name)).filter(({ path }) => path !== 'expected.txt')
    expect(harmsOfFixes(asWorkspace(files), only)).toEqual([])
  })
  test.each(corpusFolders('multi-node'))('multi-node/%s', name =>
    expect(harmsOfFixes(asWorkspace(readCorpus(`multi-node/${name}`)), only)).toEqual([]),
  )
})
