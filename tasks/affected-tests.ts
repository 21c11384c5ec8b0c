/**
 * Chooses the files of `npm run test:changed`. Nearly every test imports nearly all sources, so the imports do not
 * show which tests matter. `test/support/record-files.ts` records what each one really executes.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { getTestPath, listSlowTests } from './test-files.ts'

/** The files that each test executed when it last ran, if it has a record. */
export type ExecutedFiles = ReadonlyMap<string, readonly string[] | undefined>

export const getRecordPath = (root: string, test: string): string => join(root, '.cache/executed', `${test}.txt`)

export function selectAffectedTests(executed: ExecutedFiles, changed: readonly string[]): readonly string[] {
  const tests = [...executed.keys()]
  const listUsers = (path: string) =>
    tests.filter(test => path === getTestPath(test) || executed.get(test)?.includes(path))

  // A table or a sample is only read, so no record shows which tests depend on it.
  const isData = (path: string): boolean =>
    /^(?:server|client|samples|test)\//.test(path) && !path.endsWith('.test.ts') && listUsers(path).length === 0
  if (changed.some(isData)) return tests

  // The tests of the repository itself read its files as text.
  const users = new Set(changed.flatMap(listUsers))
  return tests.filter(
    test => users.has(test) || !executed.get(test) || (changed.length > 0 && test.startsWith('codebase/')),
  )
}

/** Returns the slow tests for the files that differ from a revision, or that Git does not know yet. */
export function findAffectedTests(root: string, revision: string): readonly string[] {
  const listFiles = (...words: readonly string[]): readonly string[] =>
    execFileSync('git', words, { cwd: root, encoding: 'utf8' }).split('\0').filter(Boolean)
  const changed = [
    ...listFiles('diff', '-z', '--name-only', '--diff-filter=d', revision, '--'),
    ...listFiles('ls-files', '-z', '--others', '--exclude-standard'),
  ]

  const readRecord = (path: string) => (existsSync(path) ? readFileSync(path, 'utf8').split('\n') : undefined)
  const executed = new Map(listSlowTests(root).map(test => [test, readRecord(getRecordPath(root, test))]))
  const tests = selectAffectedTests(executed, changed)
  console.log(`Running ${tests.length} of ${executed.size} slow test files, for what has changed since ${revision}.`)
  if ([...executed.values()].includes(undefined)) console.log('Those that have not run here before are among them.')
  return tests
}
