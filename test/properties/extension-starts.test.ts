/** Tests that the extension starts wherever `check` warns, at the latest when the file with the warning is opened. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isErrorOrWarning } from '../../server/src/core/findings/finding.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import {
  isEvidenceOfClusterOrMesh,
  isEvidenceWhenOpened,
  selectEvidenceCandidates,
} from '../../server/src/core/syntax/workspace-evidence.ts'
import { buildSnapshot, describeFinding } from '../support/check.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { readFolder } from '../support/read-corpus.ts'
import { sampleNames } from '../support/sample-names.ts'

function listUnseenWarnings(fixture: Fixture): readonly string[] {
  const { files } = fixture
  const searched = selectEvidenceCandidates(files.map(({ path }) => path))
  if (files.some(file => searched.includes(file.path) && isEvidenceOfClusterOrMesh(file))) return []
  return buildSnapshot(fixture)
    .findings.filter(isErrorOrWarning)
    .filter(({ span }) => !files.some(file => file.path === span.file.path && isEvidenceWhenOpened(file)))
    .map(describeFinding)
}

test('the examples of every rule', () => {
  const examples = allRules.flatMap(({ invalid, moreInvalid = [], valid }) => [invalid, ...moreInvalid, valid])
  expect(examples.map(parseFixture).flatMap(listUnseenWarnings)).toEqual([])
})

test.each(sampleNames)('samples/%s, and each of its files alone', name => {
  const all = readFolder(join('samples', name)).filter(({ path }) => !path.endsWith('expected.txt'))
  const workspaces = [all, ...all.map(file => [file])]
  expect(workspaces.flatMap(files => listUnseenWarnings({ ...parseFixture(''), files }))).toEqual([])
})
