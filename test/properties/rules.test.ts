/**
 * Tests every rule: it is documented and registered, its id is well formed, its examples are accurate, its fixes work,
 * and its severity follows from its effect.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { share } from '../support/test-size.ts'
import { checkFixedExample } from './fixed-example.ts'
import { listOverlappingRules, ruleChecks } from './rule-checks.ts'

const rulesFolder = join(import.meta.dirname, '../../server/src/core/rules')

test('every rule file is registered, in sorted order', () => {
  const files = readdirSync(rulesFolder, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && entry.name.endsWith('.ts') && entry.parentPath !== rulesFolder)
    .map(entry => `${entry.parentPath.slice(rulesFolder.length + 1)}/${entry.name.slice(0, -3)}`)
    .filter(id => readFileSync(`${rulesFolder}/${id}.ts`, 'utf8').includes('export default '))
    .sort()
  expect(allRules.map(({ id }) => id)).toEqual(files)
})

test('rule ids are unique', () => {
  const ids = allRules.map(({ id }) => id)
  expect(new Set(ids).size).toBe(ids.length)
})

test('names the other rules that report the span of an example', () => {
  const rule = allRules.find(({ id }) => id === 'repair/ranges-left-out')!
  expect(listOverlappingRules(rule)).toEqual([])
  expect(allRules.some(other => listOverlappingRules(other).length > 0)).toBe(true)
})

// Comparing what a fix writes analyzes the examples a second time.
const comparedRules = new Set(share(allRules))

describe.each(allRules.map(rule => [rule.id, rule] as const))('%s', (_, rule) => {
  const checks = ruleChecks.filter(({ problems }) => problems !== checkFixedExample || comparedRules.has(rule))
  test.each(checks)('$name', ({ problems }) => {
    expect(problems(rule)).toEqual([])
  })
})
