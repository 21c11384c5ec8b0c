/**
 * Reconstructions of real configuration mistakes. judge-case.ts defines what a case is. `CASE=word` runs only the cases
 * with that word in their name.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Case, shortcomings } from './judge-case.ts'

const here = import.meta.dirname
const all = readdirSync(here).filter(name => existsSync(join(here, name, 'case.json')))

test.each(all.filter(name => name.includes(process.env.CASE ?? '')))('%s', async name => {
  const expected: Case = JSON.parse(readFileSync(join(here, name, 'case.json'), 'utf8'))
  const wrong = await shortcomings(join(here, name), expected)
  expect(wrong, expected.what).toEqual([])
})
