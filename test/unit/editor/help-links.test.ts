/** Tests that the extension's hovers name neither a rule id nor a command of the command line. */
import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { analyzeFixture, buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { share } from '../../support/test-size.ts'

/** Renders the hover of each finding beside the next one. A link shows only the name of its command. */
function renderHovers(example: string, mode: 'extension' | 'page' | 'other editor'): string {
  const fixture = parseFixture(example)
  const snapshot = buildSnapshot(fixture)
  const { findings } = fixture.before ? analyzeFixture(fixture) : snapshot

  const hovers = findings.map(({ span }, index) =>
    getHover(snapshot, span.file.path, span.start, {
      findings: findings.slice(index, index + 2),
      toUri: mode === 'extension' ? ({ name }) => name : undefined,
      isWhole: mode === 'page',
    }),
  )
  return hovers.map(hover => hover!.markdown).join('\n')
}

// The subject of a suppression is a rule id.
test.each(share(allRules.filter(({ id }) => !id.startsWith('suppressions/'))))('$id', ({ invalid }) => {
  const markdown = renderHovers(invalid, 'extension')
  expect(markdown.match(/.{0,80}`foretell [a-z].{0,80}/g)).toBeNull()
  expect(allRules.map(({ id }) => id).filter(id => markdown.includes(id))).toEqual([])
})

test.each([
  ['security/open-login', 'extension', '[the login plan](<foretell.openPlan>)'],
  ['security/open-login', 'page', 'the login plan (*Plan a Change…*)'],
  ['security/open-login', 'other editor', '`foretell plan login`'],
  ['live/separate-rings', 'extension', "[the rule's page](<foretell.explainRule>)"],
] as const)('the help of %s leads to its steps in the %s', (rule, mode, expected) => {
  expect(renderHovers(allRules.find(({ id }) => id === rule)!.invalid, mode)).toContain(expected)
})
