/** Tests that the checklist links each practice to a check that exists. links.test.ts checks that the links resolve. */
import { expect, test } from 'vitest'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { readSource } from '../../support/source-files.ts'

const page = readSource('docs/checklist.md')
const rows = page.split('\n').filter(line => line.startsWith('| ') && !line.startsWith('| Topic'))

test('every row links to a check or to what replaces it', () => {
  expect(rows.length).toBeGreaterThan(0)
  expect(rows.filter(row => !row.split(' | ').at(-1)!.includes(']('))).toEqual([])
})

test('every link to a rule leads to the rule that it names', () => {
  const expected = new Map(allRules.map(({ id }) => [id, `rules/${id.split('/')[0]}.md#${id.replace('/', '')}`]))
  const links = [...page.matchAll(/\[`([^`]+)`\]\((rules\/[^)]+)\)/g)]
  expect(links.length).toBeGreaterThan(0)
  expect(links.filter(([, id, target]) => expected.get(id!) !== target).map(([link]) => link)).toEqual([])
})
