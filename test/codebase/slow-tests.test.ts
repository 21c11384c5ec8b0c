/** Tests the list of the files that `npm test` leaves out. */
import { expect, test } from 'vitest'
import { describeSlowFiles } from '../../tasks/slow-file-reporter.ts'
import { listSlowTests } from '../../tasks/test-files.ts'
import { listSourceFiles, repositoryRoot } from '../support/source-files.ts'

const slowNames = listSlowTests(repositoryRoot)
const testNames = listSourceFiles('test', /\.test\.ts$/).map(path => path.slice('test/'.length, -'.test.ts'.length))

test('names only files that exist, so that a renamed one does not return unnoticed', () => {
  expect(slowNames.filter(name => !testNames.includes(name))).toEqual([])
})

test('leaves every module some of its tests', () => {
  const getFolder = (name: string) => /^(?:(?:unit|scenarios|codebase)\/)?[^/]+(?=\/)/.exec(name)![0]
  const quickFolders = new Set(testNames.filter(name => !slowNames.includes(name)).map(getFolder))
  const slowFolders = new Set(slowNames.map(getFolder).filter(folder => !quickFolders.has(folder)))
  expect([...slowFolders]).toEqual(['codebase/package', 'scenarios/cases'])
})

test('names the files that take a large share of a whole run, apart from the essential ones', () => {
  const ordinary = Array.from({ length: 200 }, (_, index) => [`unit/cli/fast-${index}`, 100] as const)
  const slow = [['unit/cli/commands/report', 2500] as const, ['properties/rules', 9000] as const]

  expect(
    describeSlowFiles(new Map([...ordinary, ...slow]))
      ?.split('\n')
      .slice(1),
  ).toEqual(['  unit/cli/commands/report (2.5 s)'])
  expect(describeSlowFiles(new Map(ordinary))).toBeUndefined()
  expect(describeSlowFiles(new Map(slow))).toBeUndefined()
})
