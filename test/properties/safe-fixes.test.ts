/** Tests that `diff` accepts what `--fix` writes: every safe fix of every rule example and sample, applied alone. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { reviewRevisions } from '../../server/src/core/change-review/review-revisions.ts'
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { isErrorOrWarning, listFixes } from '../../server/src/core/findings/finding.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { buildSnapshot, describeFinding } from '../support/check.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { readFolder } from '../support/read-corpus.ts'
import { sampleNames } from '../support/sample-names.ts'

function listObjections(fixture: Fixture): readonly string[] {
  const before = buildSnapshot(fixture)
  const fixes = before.findings.flatMap(finding => listFixes(finding, 'safe').filter(({ safe }) => safe))
  return fixes.flatMap(({ title, edits }) => {
    const files = fixture.files.map(file => ({ ...file, text: applyEdits(file, edits) }))
    const after = buildSnapshot({ ...fixture, files })
    const { added } = runToCompletion(reviewRevisions(before, after, fixture.today))
    return added
      .filter(finding => isErrorOrWarning(finding) || finding.effect === 'loses-data')
      .map(finding => `${title}: ${describeFinding(finding)}`)
  })
}

test.each(allRules.map(rule => [rule.id, rule] as const))('%s', (_, { invalid, moreInvalid = [], valid }) => {
  expect([invalid, ...moreInvalid, valid].map(parseFixture).flatMap(listObjections)).toEqual([])
})

test.each(sampleNames)('samples/%s', name => {
  const files = readFolder(join('samples', name)).filter(({ path }) => path !== 'expected.txt')
  expect(listObjections({ ...parseFixture(''), files })).toEqual([])
})
