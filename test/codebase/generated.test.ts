/** Tests that the committed generated files are up to date. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { toolVersion } from '../../server/src/cli/tool-version.ts'
import { generateSingleFiles } from '../../tasks/generators/generated-files.ts'

const root = join(import.meta.dirname, '../..')
const generatedFiles = generateSingleFiles()

test.each([...generatedFiles])('%s is up to date (npm run generate)', (path, text) => {
  expect(existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : 'missing').toBe(text)
})

test('the tool reports the version in package.json', () => {
  expect(toolVersion).toBe(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version)
})
