/**
 * Tests reconstructions of real configuration mistakes. check-case.ts defines the format of a case. `CASE=word` runs
 * only the cases with that word in their name.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type CaseExpectations, checkCase } from './check-case.ts'

const casesFolder = import.meta.dirname
const caseNames = readdirSync(casesFolder).filter(name => existsSync(join(casesFolder, name, 'case.json')))

test.each(caseNames.filter(name => name.includes(process.env.CASE ?? '')))('%s', async name => {
  const expected: CaseExpectations = JSON.parse(readFileSync(join(casesFolder, name, 'case.json'), 'utf8'))
  const mismatches = await checkCase(join(casesFolder, name), expected)
  expect(mismatches, expected.what).toEqual([])
})
