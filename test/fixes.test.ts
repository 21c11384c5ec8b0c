/**
 * A fix is a claim, too: applied alone it leaves nothing worse. Asked of each rule's own fixes in its example, and of
 * every fix in every sample and real tree. `FIXES=seeds npx vitest run test/fixes.test.ts` asks one rule or group
 * everywhere, `FIXES=all` every fix in every example.
 *
 * What does harm today stands in fixes-that-harm.json, and that list only shrinks (`UPDATE=1`).
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { allRules } from '../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../server/src/core/source/source-file.ts'
import { harmsInExample, harmsOfFixes } from './fix-checks.ts'
import { corpusFolders, readCorpus, readFolder } from './read-corpus.ts'

const asked = process.env.FIXES
const only = asked === 'all' ? '' : asked
const listPath = join(import.meta.dirname, 'fixes-that-harm.json')
/** By workspace: rules whose fixes do harm there. */
const listed = JSON.parse(readFileSync(listPath, 'utf8')) as Record<string, readonly string[]>
const left: Record<string, readonly string[]> = {}

function expectNoHarm(name: string, harms: readonly string[]): void {
  const ruleOf = (harm: string) => harm.slice(0, harm.indexOf(' '))
  const known = asked ? [] : (listed[name] ?? [])
  const still = known.filter(rule => harms.some(harm => ruleOf(harm) === rule))
  if (still.length > 0) left[name] = still
  expect(harms.filter(harm => !known.includes(ruleOf(harm)))).toEqual([])
  if (!process.env.UPDATE) expect(still, 'UPDATE=1 takes what is harmless now off the list').toEqual(known)
}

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
    expectNoHarm(id, harmsInExample(bad, only ?? id)),
  )
  test.each(readdirSync('samples'))('samples/%s', name => {
    const files = readFolder(join('samples', name)).filter(({ path }) => path !== 'expected.txt')
    expectNoHarm(`samples/${name}`, harmsOfFixes(asWorkspace(files), only))
  })
  test.each(corpusFolders('multi-node'))('multi-node/%s', name =>
    expectNoHarm(`multi-node/${name}`, harmsOfFixes(asWorkspace(readCorpus(`multi-node/${name}`)), only)),
  )
})

afterAll(() => {
  if (process.env.UPDATE && !asked) writeFileSync(listPath, `${JSON.stringify(left, undefined, 2)}\n`)
})
