/** The names of the test files, which are their paths in test/ without `.test.ts`. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

export const getTestPath = (name: string): string => `test/${name}.test.ts`

export const getTestName = (root: string, path: string): string =>
  relative(join(root, 'test'), path).replaceAll('\\', '/').replace('.test.ts', '')

/** Those of test/e2e have a configuration of their own. */
export function listTests(root: string): readonly string[] {
  return readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.test.ts'))
    .map(path => getTestName(root, join(root, 'test', path)))
    .filter(name => !name.startsWith('e2e/'))
    .sort()
}

/** Lists the files that `npm test` leaves out. */
export function listSlowTests(root: string): readonly string[] {
  return readFileSync(join(root, 'test/slow-tests.txt'), 'utf8')
    .split(/\r?\n/)
    .filter(line => line !== '' && !line.startsWith('#'))
}
