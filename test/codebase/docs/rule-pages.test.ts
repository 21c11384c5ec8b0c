/** Tests that all that `npm run generate` writes is up to date, including the pages of the rules. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { generatedFolders, generateFiles } from '../../../tasks/generators/generated-files.ts'
import { readSource } from '../../support/source-files.ts'

const root = join(import.meta.dirname, '../../..')
const pages = generateFiles()

test.each([...pages])('%s is up to date (npm run generate)', (path, text) => expect(readSource(path)).toBe(text))

test.each(generatedFolders)('%s has no file that is no longer generated (npm run generate)', folder => {
  const paths = readdirSync(join(root, folder)).map(name => `${folder}/${name}`)
  expect(paths.filter(path => !pages.has(path))).toEqual([])
})
