/** Tests that the committed pages of the rules are up to date. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readSource } from '../support/source-files.ts'
import { generatedFolders } from './generated-files.ts'
import { generateRulePages } from './generated-rule-pages.ts'

const root = join(import.meta.dirname, '../..')
const pages = generateRulePages()

test.each([...pages])('%s is up to date (npm run generate)', (path, text) => expect(readSource(path)).toBe(text))

test.each(generatedFolders)('%s has no file that is no longer generated (npm run generate)', folder => {
  const paths = readdirSync(join(root, folder)).map(name => `${folder}/${name}`)
  expect(paths.filter(path => !pages.has(path))).toEqual([])
})
