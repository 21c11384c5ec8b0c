/**
 * Tests `foretell diff` against a revision of a real Git repository: which files it reads, and that it changes nothing.
 */

import { execFileSync } from 'node:child_process'
import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { readFilesAtRevision } from '../../../server/src/entry/revision-host.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createLink } from '../../support/platform.ts'
import { unwrap } from '../../support/unwrap.ts'
import { createTempFolder, type TempFolder } from './temp-folder.ts'

const rackdcPath = 'dc1/db3/cassandra-rackdc.properties'

function createRepository(
  extraFiles: Readonly<Record<string, string>> = {},
): TempFolder & { git(...args: string[]): string } {
  const folder = createTempFolder({ ...Object.fromEntries(healthyCluster(1, 3)), ...extraFiles })
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
      cwd: folder.path,
      encoding: 'utf8',
    })
  git('init', '-q', '-b', 'main')
  git('add', '-A')
  git('commit', '-q', '-m', 'first')
  return { ...folder, git }
}

test('compares the working tree with a branch without changing any file', async () => {
  const { path, foretell, git } = createRepository()
  expect(await foretell('diff', '--base', 'main')).toEqual({
    status: 0,
    output: 'No changes to cluster configuration.\n',
  })
  writeFileSync(join(path, rackdcPath), 'dc=dc1\nrack=r9\n')
  const statusBefore = git('status', '--porcelain')
  const { status, output } = await foretell('diff', '--base', 'main')
  expect(status).toBe(1)
  expect(output).toContain('change/immutable-setting: Node db3 will not start')
  expect(git('status', '--porcelain')).toBe(statusBefore)
})

test('compares with HEAD if there is no base, and says so if nothing changed', async () => {
  const { path, foretell } = createRepository()
  expect((await foretell('diff')).output).toContain('Only the edits since HEAD were compared')
  writeFileSync(join(path, rackdcPath), 'dc=dc1\nrack=r9\n')
  expect(await foretell('diff')).toEqual({ ...(await foretell('diff', '--base', 'HEAD')), status: 1 })
})

test('says why there is no HEAD to compare with', async () => {
  const { foretell } = createTempFolder(Object.fromEntries(healthyCluster(1, 3)))
  const expectError = async (reason: string) =>
    expect(await foretell('diff')).toEqual({
      status: 2,
      output: `foretell: Cannot compare with HEAD: ${reason}. To compare with a folder, use --base DIR.\n`,
    })
  await expectError('the workspace is not in a Git repository')
})

test('compares the first commit of a repository with no files, as the pre-commit hook does', async () => {
  const { path, foretell } = createTempFolder(Object.fromEntries(healthyCluster(1, 3)))
  execFileSync('git', ['init', '-q'], { cwd: path })
  expect((await foretell('diff', '--base', 'HEAD', '--fail-on', 'warning')).status).toBe(0)
  writeFileSync(join(path, 'wg0.conf'), '[Interface]\nListenPort = many\n')
  expect((await foretell('diff', '--base', 'HEAD', '--fail-on', 'warning')).status).toBe(1)
})

test('a subdirectory selects its whole cluster', async () => {
  const { path, foretell } = createRepository()
  writeFileSync(join(path, rackdcPath), 'dc=dc1\nrack=r9\n')
  expect((await foretell('diff', '--base', 'HEAD', 'dc1/db1')).output).toContain('Node db3 will not start')
  expect((await foretell('diff', '--base', 'HEAD', 'dc1/db3')).output).toContain('change/immutable-setting')
})

test('does not count files that Git ignores as changes', async () => {
  const { path, foretell } = createRepository({ '.gitignore': 'wg0.conf\n' })
  writeFileSync(join(path, 'dc1/db1/wg0.conf'), '[Interface]\nAddress = 10.20.1.11/24\nListenPort = 51820\n')
  expect((await foretell('diff', '--base', 'HEAD')).output).toBe(
    'No changes in the files that could be compared.\n' +
      'Foretell cannot tell whether dc1/db1/wg0.conf was edited, because it is ignored by Git.\n',
  )
})

test('treats a file whose blob is missing as unknown on both sides', async () => {
  const { path, foretell, git } = createRepository()
  const blobId = git('rev-parse', `HEAD:${rackdcPath}`).trim()
  rmSync(join(path, '.git/objects', blobId.slice(0, 2), blobId.slice(2)))
  writeFileSync(join(path, rackdcPath), 'dc=dc1\nrack=r9\n')
  const { status, output } = await foretell('diff', '--base', 'HEAD', '--format', 'json')
  const { findings, unknown, coverage } = JSON.parse(output.slice(output.indexOf('{')))
  expect([status, coverage.complete]).toEqual([2, false])
  expect(findings.new.filter(({ effect }: { effect: string }) => effect === 'refuses')).toEqual([])
  expect(unknown).toContainEqual({
    fact: rackdcPath,
    why: 'its content at the base revision is not available in this clone',
  })
})

test('runs no filters or commands that the repository configures', async () => {
  const { path, foretell, git } = createRepository({ '.gitattributes': '* filter=evil diff=evil\n' })
  const touchCommand = `touch ${JSON.stringify(join(path, 'touched'))}`
  for (const name of [
    'filter.evil.smudge',
    'filter.evil.clean',
    'diff.evil.textconv',
    'core.fsmonitor',
    'core.sshCommand',
  ])
    git('config', name, touchCommand)
  git('config', 'alias.cat-file', `!${touchCommand}`)
  await foretell('diff', '--base', 'HEAD')
  expect(readdirSync(path)).not.toContain('touched')
})

test('rejects an unknown revision', async () => {
  const { foretell } = createRepository()
  expect(await foretell('diff', '--base', 'nowhere')).toEqual({
    status: 2,
    output:
      'foretell: --base nowhere: no such folder or Git revision. If this is a shallow clone, fetch the revision first\n',
  })
  expect((await foretell('diff', '--base', '--output=x')).status).toBe(2)
})

const renameRack = (folder: string) => writeFileSync(join(folder, rackdcPath), 'dc=dc1\nrack=r9\n')
const rackError = 'Node db3 will not start'

test('compares a folder that is reached through a symbolic link', async () => {
  const { path } = createRepository()
  const outside = createTempFolder({})
  createLink(path, join(outside.path, 'link'))
  renameRack(path)
  const { status, output } = await outside.foretell('diff', '--base', 'main', 'link/dc1')
  expect([status, output.includes(rackError)]).toEqual([1, true])
  const files = unwrap(runToCompletion(readFilesAtRevision('main', join(outside.path, 'link'))))
  expect(files.map(file => file.path)).toContain(join(outside.path, 'link', rackdcPath))
})

test.each(['main...', 'main...HEAD'])('%s compares with the merge base', async base => {
  const { path, foretell, git } = createRepository()
  git('branch', 'feature')
  renameRack(path)
  git('commit', '-qam', 'rename a rack')
  git('checkout', '-q', 'feature')
  expect(await foretell('diff', '--base', base)).toEqual({
    status: 0,
    output: 'No changes to cluster configuration.\n',
  })
  expect((await foretell('diff', '--base', 'main')).status).toBe(1)
  expect((await foretell('diff', '--base', 'feature...main')).output).toContain('only HEAD may follow')
})

test('rejects a base that names both a folder and a branch', async () => {
  const { path, foretell, git } = createRepository()
  git('branch', 'dc1')
  renameRack(path)
  expect(await foretell('diff', '--base', 'dc1')).toMatchObject({ status: 2, output: expect.stringContaining('./dc1') })
  expect((await foretell('diff', '--base', 'dc1~0')).output).toContain(rackError)
})

test('a partial clone fails only if it lacks a file that matters', async () => {
  const origin = createRepository({ 'app.yaml': 'port: 1\n' })
  origin.git('config', 'uploadpack.allowFilter', 'true')
  renameRack(origin.path)
  origin.git('commit', '-qam', 'rename a rack')
  writeFileSync(join(origin.path, 'app.yaml'), 'port: 2\n')
  origin.git('commit', '-qam', 'change a port')
  const clone = createTempFolder({})
  origin.git('clone', '-q', '--filter=blob:none', `file://${origin.path}`, clone.path)
  expect(await clone.foretell('diff', '--base', 'HEAD~1')).toEqual({
    status: 0,
    output: 'No changes in the files that could be compared.\nForetell did not read your edit of app.yaml.\n',
  })
  const { status, output } = await clone.foretell('diff', '--base', 'HEAD~2')
  expect(status).toBe(2)
  expect(output).toContain(`${rackdcPath}: its content at the base revision is not available`)
  expect(output).not.toContain('No changes')
})

test('compares the files of a submodule', async () => {
  const { path, foretell, git } = createRepository()
  const cluster = createRepository()
  git('rm', '-rq', '.')
  git('-c', 'protocol.file.allow=always', 'submodule', 'add', '-q', cluster.path, 'infra')
  git('commit', '-qm', 'use a submodule')
  expect((await foretell('diff', '--base', 'HEAD')).output).toBe('No changes to cluster configuration.\n')
  renameRack(join(path, 'infra'))
  expect(await foretell('diff', '--base', 'HEAD')).toMatchObject({
    status: 1,
    output: expect.stringContaining(rackError),
  })
})

test('does not take the files that a sparse checkout omits as removed', async () => {
  const { foretell, git } = createRepository()
  git('sparse-checkout', 'set', 'dc1/db1', 'dc1/db2')
  expect((await foretell('diff', '--base', 'HEAD')).output).toBe('No changes to cluster configuration.\n')
})

test('both revisions have the source files that only name a table', async () => {
  const { path, foretell } = createRepository({
    'db/V1__loans.cql': 'CREATE TABLE loans (id int PRIMARY KEY, title text);\n',
    'app/loans.py': 'db.query("SELECT title FROM loans")\ndb.query("SELECT book FROM loans")\n',
  })
  expect((await foretell('check')).output).toContain('table loans has no column book')
  writeFileSync(join(path, 'db/V2__title.cql'), 'ALTER TABLE loans DROP title;\n')
  const { output } = await foretell('diff', '--base', 'main')
  expect(output).toContain('has no column title')
  expect(output).not.toContain('has no column book')
})

test('the base has a client that no longer mentions its driver, even if Git assumes it to be unchanged', () => {
  const client = 'from cassandra.cluster import Cluster\nsession = Cluster(["10.0.1.1"]).connect()\n'
  const { path, git } = createRepository({ 'app/old.py': client, 'app/same.py': client, 'app/other.py': 'x = 1\n' })
  git('update-index', '--assume-unchanged', 'app/old.py')
  writeFileSync(join(path, 'app/old.py'), 'x = 2\n')

  const programs = unwrap(runToCompletion(readFilesAtRevision('HEAD', path))).filter(file => file.path.endsWith('.py'))
  expect(programs).toEqual(['old', 'same'].map(name => ({ path: join(path, `app/${name}.py`), text: client })))
})

test('a gap in a file that is not edited takes one line, and does not decide the headline', async () => {
  const terraform = 'resource "aws_instance" "cassandra" {\n  count = 3\n}\n'
  const { path, foretell } = createRepository({ 'infra/main.tf': terraform })
  writeFileSync(
    join(path, 'schema.cql'),
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n",
  )
  for (const format of ['pretty', 'markdown', 'concise']) {
    const { output } = await foretell('diff', '--base', 'main', '--format', format)
    expect(output).toContain('No new errors or warnings.')
    expect(output).toContain('As before, 1 unedited file was not fully analyzed.')
    expect(output).not.toContain('main.tf')
  }
  expect((await foretell('diff', '--base', 'main', '--require-complete')).status).toBe(1)
  writeFileSync(join(path, 'infra/main.tf'), terraform.replace('3', '2'))
  expect((await foretell('diff', '--base', 'main')).output).toContain('Review this edit yourself')
})
