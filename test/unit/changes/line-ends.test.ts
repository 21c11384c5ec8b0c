/** Tests that CRLF against LF is no edit. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { isEmptyChangeReport } from '../../../server/src/core/change-review/change-groups.ts'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { buildSnapshot } from '../../support/check.ts'
import { statefulSetWithHook } from '../../support/checkouts.ts'
import { parseFixture } from '../../support/fixture.ts'
import { shareOfRuns } from '../../support/test-size.ts'

const manifest = `#- pods.yaml\n${statefulSetWithHook}`

/** The lines take their ends from `ends` in turn. */
function save(text: string, ends: readonly string[]) {
  const fixture = parseFixture(text)
  let line = 0
  const files = fixture.files.map(file => ({
    ...file,
    text: file.text.replace(/\r?\n/g, () => ends[line++ % ends.length]!),
  }))
  return buildSnapshot({ ...fixture, before: undefined, files })
}

test('changing line ends gives diff no change to list', () => {
  const workspaces = fc.oneof(
    { weight: 1, arbitrary: fc.constant(manifest) },
    { weight: 9, arbitrary: fc.constantFrom(...allRules.map(rule => rule.invalid)) },
  )
  const ends = fc.array(fc.constantFrom('\n', '\r\n'), { minLength: 1, maxLength: 3 })
  fc.assert(
    fc.property(workspaces, ends, ends, (text, before, after) => {
      const report = buildChangeReport(save(text, before), save(text, after), undefined)
      expect(report).toMatchObject({ changes: [], added: [], fixed: [], touched: { notAnalyzed: [] } })
    }),
    { numRuns: shareOfRuns(150), examples: [[manifest, ['\n'], ['\r\n']]] },
  )
})

test.each([
  ['a comment', `${manifest}# Reviewed\n`, true],
  ['a new file name', manifest.replace('pods.yaml', 'ring.yaml'), true],
  ['an edit of the hook', manifest.replace('sleep 5', 'sleep 9'), false],
])('%s counts as it does without CRLF', (_, edited, isEmpty) => {
  expect(isEmptyChangeReport(buildChangeReport(save(manifest, ['\n']), save(edited, ['\r\n']), undefined))).toBe(
    isEmpty,
  )
})
