/** Tests that .gitignore does not hide a file that git tracks. */
import { execFileSync } from 'node:child_process'
import { relative } from 'node:path'
import { expect, test } from 'vitest'
import { listFiles } from '../../server/src/entry/disk-files.ts'
import { createTempFolder } from './temp-folder.ts'

test('reads an ignored file only if it is tracked', () => {
  const { path } = createTempFolder({
    '.gitignore': 'hosts\n',
    'a.md': '',
    'prod/hosts': 'db1\n',
    'local/hosts': 'db1\n',
  })
  const git = (...args: string[]) => execFileSync('git', args, { cwd: path, stdio: 'ignore' })
  git('init')
  // Such an entry has extended flags, which move its path.
  git('add', '--intent-to-add', 'a.md')
  git('add', '--force', '.gitignore', 'prod/hosts')
  expect(listFiles(path).map(file => relative(path, file).replaceAll('\\', '/'))).toEqual(['prod/hosts'])
})
