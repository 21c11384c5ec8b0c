/**
 * Tests that no fix, applied alone, causes a new problem.
 *
 * Covers each rule's own fixes in its example, and every fix in every sample and configuration repository. `FIXES=seeds
 * npx vitest run test/properties/fixes.test.ts` tests one rule or group everywhere, and `FIXES=all` tests every fix in every
 * example.
 */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { describeFixturesAndCorpus } from '../support/corpus-suites.ts'
import { readFolder } from '../support/read-corpus.ts'
import { sampleNames } from '../support/sample-names.ts'
import { share } from '../support/test-size.ts'
import { findFixProblems, findFixProblemsInExample } from './fix-checks.ts'

const selection = process.env.FIXES
const ruleOrGroup = selection === 'all' ? '' : selection

const toFixture = (files: readonly SourceFile[]) => ({
  files,
  marks: [],
  cursor: undefined,
  version: undefined,
  today: undefined,
  isolated: false,
})

describe('fixes cause no new problems', () => {
  test.each(allRules.map(rule => [rule.id, rule] as const))('%s', (id, { invalid }) =>
    expect(findFixProblemsInExample(invalid, ruleOrGroup ?? id)).toEqual([]),
  )
  test.each(share(sampleNames))('samples/%s', name => {
    const files = readFolder(join('samples', name)).filter(({ path }) => path !== 'expected.txt')
    expect(findFixProblems(toFixture(files), ruleOrGroup)).toEqual([])
  })
  describeFixturesAndCorpus('repositories', collection => {
    test.each(share(collection.readRepositories()))('$name', ({ files }) =>
      expect(findFixProblems(toFixture(files), ruleOrGroup)).toEqual([]),
    )
  })
})
