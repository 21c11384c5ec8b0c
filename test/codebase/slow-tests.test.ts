/** Tests the list of the files that `npm test` leaves out. */
import { expect, test } from 'vitest'
import { listSourceFiles, readSource } from '../support/source-files.ts'

const slowNames = readSource('test/slow-tests.txt').match(/^[^#\s]\S*/gm)!
const testNames = listSourceFiles('test', /\.test\.ts$/).map(path => path.slice('test/'.length, -'.test.ts'.length))

test('names only files that exist, so that a renamed one does not return unnoticed', () => {
  expect(slowNames.filter(name => !testNames.includes(name))).toEqual([])
})

test('leaves every module some of its tests', () => {
  const getFolder = (name: string) => /^(?:(?:unit|scenarios|codebase)\/)?[^/]+(?=\/)/.exec(name)![0]
  const quickFolders = new Set(testNames.filter(name => !slowNames.includes(name)).map(getFolder))
  const slowFolders = new Set(slowNames.map(getFolder).filter(folder => !quickFolders.has(folder)))
  expect([...slowFolders]).toEqual(['codebase/package', 'fuzz', 'scenarios/cases', 'scenarios'])
})
