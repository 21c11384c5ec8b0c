/**
 * Tests that no regular expression in Foretell is slow on any input, and that none is built from untrusted text.
 *
 * test/codebase/regular-expressions.md records the results. `UPDATE=1 npx vitest run test/codebase/regular-expressions.test.ts` checks
 * the expressions that have no result yet. Add `AGAIN=1` to check all of them.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { productFiles, repositoryRoot } from '../support/source-files.ts'
import { checkRegexComplexity, type RegexVerdict, removeLookarounds } from './regex-complexity.ts'
import { collectRegularExpressions, findRegExpCallsInFunctions } from './regular-expressions.ts'

const pagePath = join(repositoryRoot, 'test/codebase/regular-expressions.md')
const titles: Readonly<Record<RegexVerdict, string>> = {
  proven: 'Proven linear',
  searched: 'No slow text found',
  slow: 'Slow',
  unknown: 'Undecided',
}

function readPage(): Map<string, RegexVerdict> {
  const verdicts = new Map<string, RegexVerdict>()
  let verdict: RegexVerdict | undefined
  for (const line of readFileSync(pagePath, 'utf8').split('\n')) {
    if (line.startsWith('## '))
      verdict = (Object.keys(titles) as RegexVerdict[]).find(candidate => line.startsWith(`## ${titles[candidate]}`))
    else if (verdict && line.startsWith('    /')) verdicts.set(line.slice(4), verdict)
  }
  return verdicts
}

function writePage(verdicts: ReadonlyMap<string, RegexVerdict>): void {
  const sections = (Object.keys(titles) as RegexVerdict[]).flatMap(verdict => {
    const lines = [...verdicts]
      .filter(([, recorded]) => recorded === verdict)
      .map(([expression]) => `    ${expression}`)
    return lines.length === 0 ? [] : [`## ${titles[verdict]} (${lines.length})`, lines.sort().join('\n')]
  })
  const header = [
    '<!-- Made by `UPDATE=1 npx vitest run test/codebase/regular-expressions.test.ts`. Do not edit. -->',
    '# Regular expressions',
    'Every regular expression of the product, and whether its time grows with the length of the text only. *Proven*: by its automaton (`recheck`). *No slow text found*: its automaton cannot be built, and a search for a text that it is slow on found none.',
  ]
  writeFileSync(pagePath, `${[...header, ...sections].join('\n\n')}\n`)
}

async function checkExpressions(expressions: readonly string[]): Promise<ReadonlyMap<string, RegexVerdict>> {
  const recordedVerdicts = process.env.AGAIN === '1' ? new Map<string, RegexVerdict>() : readPage()
  const verdicts = new Map<string, RegexVerdict>()
  for (const expression of expressions) {
    const recorded = recordedVerdicts.get(expression)
    const isVerified = recorded === 'proven' || recorded === 'searched'
    verdicts.set(expression, isVerified ? recorded : await checkRegexComplexity(expression))
  }
  return verdicts
}

test('every regular expression runs in linear time', { timeout: 3_600_000 }, async () => {
  const expressions = await collectRegularExpressions()
  if (process.env.UPDATE === '1') writePage(await checkExpressions(expressions))
  const verdicts = readPage()
  const isUnverified = (expression: string) => !['proven', 'searched'].includes(verdicts.get(expression) ?? '')
  const hint = 'prove these by UPDATE=1 npx vitest run test/codebase/regular-expressions.test.ts, or write a loop'
  expect(expressions.filter(isUnverified), hint).toEqual([])
})

test('no function constructs a regular expression, which could include text from a file', () => {
  // These files build their patterns from constant setting names.
  const exemptFilePattern = /\/image\/(?:(?:bitnami|official)-entry-point|changed-lines)\.ts$/
  expect(productFiles.filter(path => !exemptFilePattern.test(path)).flatMap(findRegExpCallsInFunctions)).toEqual([])
})

test('removes bounded lookarounds from a pattern, and rejects unbounded ones and backreferences', () => {
  expect(removeLookarounds('a(?=b|[)])c(?!d)')).toBe('(?:ac)\uFFFF')
  expect(removeLookarounds('a(?=b*)')).toBeUndefined()
  expect(removeLookarounds(String.raw`("?)\w\1`)).toBeUndefined()
})
