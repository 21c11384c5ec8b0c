/** Tests that .gitignore hides the files that git ignores, and none that it tracks. */
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { createIgnoreMatcher, listFiles, relativePath } from '../../../server/src/entry/disk-files.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createTempFolder } from './temp-folder.ts'

test('reads an ignored file only if it is tracked', () => {
  const { path, git } = createTempFolder({
    '.gitignore': 'hosts\n',
    'a.md': '',
    'prod/hosts': 'db1\n',
    'local/hosts': 'db1\n',
  })
  git('init')
  // Such an entry has extended flags, which move its path.
  git('add', '--intent-to-add', 'a.md')
  git('add', '--force', '.gitignore', 'prod/hosts')
  expect(listFiles(path).map(file => relative(path, file).replaceAll('\\', '/'))).toEqual(['prod/hosts'])
})

test.each([
  ['a deeper file includes a folder again', { '.gitignore': 'build/\n', 'app/.gitignore': '!build/\n' }],
  ['other patterns still hold in it', { '.gitignore': 'build\nb.cql\n', 'app/.gitignore': '!/build\n' }],
  ['so do those about its content', { '.gitignore': '**/build/**\nbuild/\n', 'app/.gitignore': '!build/\n!a.cql\n' }],
  ['no file returns from an ignored folder', { '.gitignore': 'build/\n', 'app/.gitignore': '!a.cql\n' }],
  ['everything is ignored first', { '.gitignore': '*\n!*/\n!a.cql\n', 'app/build/.gitignore': 'deep/\n' }],
  ['only the content is ignored', { '.gitignore': 'app/build/*\n!app/build/deep\n' }],
  ['a pattern has a class or capitals', { '.gitignore': '[[:digit:]].cql\nA.cql\n' }],
])('reads the same untracked files as git if %s', (_, ignoreFiles) => {
  const folders = ['', 'build/', 'app/', 'app/build/', 'app/build/deep/', 'app/build/deep/build/']
  const names = folders.flatMap(folder => ['a.cql', 'b.cql', '1.cql'].map(name => folder + name))
  const { path, git } = createTempFolder({ ...ignoreFiles, ...Object.fromEntries(names.map(name => [name, ''])) })
  git('init')
  const listing = git('-c', 'core.ignoreCase=false', 'ls-files', '--others', '--exclude-per-directory=.gitignore')
  const expected = listing.split('\n').filter(name => name.endsWith('.cql'))

  const walked = listFiles(path).map(file => relativePath(path, file))
  expect(walked.toSorted()).toEqual(expected.toSorted())
  const findIgnoredPart = createIgnoreMatcher(path)
  expect(names.filter(name => !findIgnoredPart(name)).toSorted()).toEqual(expected.toSorted())
})

test.each(['2', '4'])('reads only the tracked files of an ignored folder, with version %s of the index', version => {
  const tracked = ['app/data/deep/trips.cql', 'app/data/fleet.cql']
  const longName = `app/data/${'a'.repeat(140)}.png`
  const names = [...tracked, longName, 'app/data/cassandra.yaml', 'app/data/deep/dump.cql', 'data/dump.cql']
  const { path, git } = createTempFolder({
    '.gitignore': 'data/\n',
    ...Object.fromEntries(names.map(name => [name, ''])),
  })
  git('init')
  git('add', '--force', '.gitignore', longName, ...tracked)
  git('update-index', '--index-version', version)
  git('commit', '--message', 'Start')
  const worktree = join(createTempFolder({}).path, 'copy')
  git('worktree', 'add', worktree)
  for (const folder of [path, worktree])
    expect(listFiles(folder).map(file => relativePath(folder, file))).toEqual(tracked)
})

test('diff sees the tracked files of an ignored folder in both revisions', async () => {
  const { git, foretell } = createTempFolder({ '.gitignore': 'dc1/\n', ...Object.fromEntries(healthyCluster(1, 4)) })
  const listChanges = async () =>
    JSON.parse((await foretell('diff', '--base', 'HEAD', '--format', 'json')).output).changes
  git('init')
  git('add', '--force', '.')
  git('commit', '--message', 'Start')
  expect(await listChanges()).toEqual([])
  git('rm', '-r', 'dc1/db4')
  expect(await listChanges()).toMatchObject([{ kind: 'node-removed' }])
})
