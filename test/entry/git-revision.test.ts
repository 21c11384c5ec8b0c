/**
 * Tests `foretell diff` against a revision of a real Git repository: which files it reads, and that it changes nothing.
 */
import { execFileSync } from 'node:child_process'
import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { healthyCluster } from '../fixture.ts'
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
  expect(output).toContain('Node db3 will not start because its rack changed from `r3` to `r9`.')
  expect(git('status', '--porcelain')).toBe(statusBefore)
})

test('compares a subdirectory with the same subdirectory of the revision', async () => {
  const { path, foretell } = createRepository()
  writeFileSync(join(path, rackdcPath), 'dc=dc1\nrack=r9\n')
  expect((await foretell('diff', '--base', 'HEAD', 'dc1/db1')).output).toBe('No changes to cluster configuration.\n')
  expect((await foretell('diff', '--base', 'HEAD', 'dc1/db3')).output).toContain('rack changed from `r3`')
})

test('does not count files that Git ignores as changes', async () => {
  const { path, foretell } = createRepository({ '.gitignore': 'wg0.conf\n' })
  writeFileSync(join(path, 'dc1/db1/wg0.conf'), '[Interface]\nAddress = 10.20.1.11/24\nListenPort = 51820\n')
  expect((await foretell('diff', '--base', 'HEAD')).output).toBe('No changes to cluster configuration.\n')
})

test('treats a file whose blob is missing as unknown on both sides', async () => {
  const { path, foretell, git } = createRepository()
  const blobId = git('rev-parse', `HEAD:${rackdcPath}`).trim()
  rmSync(join(path, '.git/objects', blobId.slice(0, 2), blobId.slice(2)))
  writeFileSync(join(path, rackdcPath), 'dc=dc1\nrack=r9\n')
  const { output } = await foretell('diff', '--base', 'HEAD', '--format', 'json')
  const { findings, unknown } = JSON.parse(output)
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
