/** Tests that no rule words the condition of a fix itself. */

import { expect, test } from 'vitest'
import { listSourceFiles, readSource } from '../../../support/source-files.ts'

/** Matches the title of a fix or a help up to the next property. The title of a rule is indented by two spaces. */
const wordingPattern =
  /(?:^ {3,}|[{(] |const )(title|help)(?::| =)(.*(?:\n(?! *(?:\w+[:,]|[\])}]|const |return |\.\.\.)).*)*)/gm

const stateConditionPattern =
  /only if.*\b(?:started|data|deployed|applied|joined|ran|run)\b|never (?:been )?started|no data yet|if [^;]*(?:has|have) data|(?:once|unless|if) [^;]*joined/i

function listOwnConditions(source: string): readonly string[] {
  return [...source.matchAll(wordingPattern)].flatMap(([, field, wording]) =>
    stateConditionPattern.test(wording!) || (field === 'title' && /\b(?:only if|unless)\b/i.test(wording!))
      ? wording!.trim()
      : [],
  )
}

test('no rule with fixes says when they are right for a deployed cluster', () => {
  const sources = listSourceFiles('server/src/core/rules', /\.ts$/).map(path => [path, readSource(path)] as const)
  const withFixes = sources.filter(([, source]) => /\bedits\b|\bfixes\b/.test(source))
  expect(withFixes.length).toBeGreaterThan(100)
  expect(withFixes.flatMap(([path, source]) => listOwnConditions(source).map(text => `${path}: ${text}`))).toEqual([])
})

test.each([
  "    title: 'Rename the rack (only if it is new)',",
  "  const title =\n    'Rename the rack, unless it is in use'\n",
  "      help: isNew\n        ? 'Rename it'\n        : 'Rename it if the node has no data yet',\n      entities,",
])('the search finds %j', source => expect(listOwnConditions(source)).toHaveLength(1))
