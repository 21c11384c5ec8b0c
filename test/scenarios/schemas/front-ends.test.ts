/** Tests that schemas in source code work in the disk scan, Git revisions, plans and the language server. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { listFiles } from '../../../server/src/entry/disk-files.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'
import { createKeyspace, networkTopology } from './schema-fixtures.ts'

const cluster = Object.fromEntries(healthyCluster(1, 3))
const program = (datacenter: string, factor = 3): string =>
  `login("admin", "pw-4711")\nsession.execute("${createKeyspace(networkTopology(datacenter, factor))}")\n`

test('the disk scan returns only source files that mention a schema', () => {
  const { path } = createTempFolder({
    'app/db.py': program('dc1'),
    'app/main.py': 'print("hello")\n',
    'node_modules/store/index.js': program('dc1'),
    'requirements.txt': 'cassandra-driver\n',
  })
  expect(listFiles(path)).toEqual([join(path, 'app/db.py')])
})

test('an ignored source file is listed only if it mentions a schema', async () => {
  const { foretell } = createTempFolder({
    ...cluster,
    '.gitignore': '*.js\n',
    'db.js': program('dc1'),
    'main.js': 'run()\n',
  })
  const { output } = await foretell('nodes')
  expect(output).toContain('db.js: ignored by .gitignore')
  expect(output).not.toContain('main.js')
})

test('diff compares source code with a Git revision', async () => {
  const { path, foretell } = createTempFolder({ ...cluster, 'app/db.py': program('dc1', 2), 'app/main.py': 'run()\n' })
  for (const args of [
    ['init', '-q'],
    ['add', '-A'],
    ['commit', '-q', '-m', 'first'],
  ])
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], { cwd: path })
  const unchanged = await foretell('diff', '--base', 'HEAD', '--format', 'json')
  expect(JSON.parse(unchanged.output).changes).toEqual([])
  writeFileSync(join(path, 'app/db.py'), program('dc1', 3))
  const { output } = await foretell('diff', '--base', 'HEAD')
  expect(output).toContain('change/schema-edit-ignored')
  expect(output).toContain('(dc1: 2 → 3)')
  expect(output).toContain('app/db.py:2')
  expect(output).not.toMatch(/4711|statement-1/)
})

test('a plan writes a script instead of editing source code', async () => {
  const { foretell } = createTempFolder({ ...cluster, 'app/db.py': program('dc1', 2) })
  const { output } = await foretell('plan', 'change-factor', '--keyspace', 'shop', '--dc', 'dc1', '--to', '3')
  expect(output).toContain('app/schema_001_alter_replication.cql')
  expect(output).not.toContain('4711')
})

test('the language server follows a source file on disk', async () => {
  const server = await startLspSession({ ...cluster, 'app/db.py': 'run()\n' })
  const save = async (text: string) => {
    server.disk.set('app/db.py', text)
    const changes = [{ uri: server.uri('app/db.py'), type: 2 }]
    await server.runAndWait(() => server.client.sendNotification('workspace/didChangeWatchedFiles', { changes }))
    return server.published.get('app/db.py')?.filter(({ severity }) => severity === 1)
  }
  const character = program('dc9').split('\n')[1]!.indexOf("'dc9'")
  expect(await save(program('dc9'))).toMatchObject([
    { code: 'replication/unknown-datacenter', range: { start: { line: 1, character } } },
  ])
  expect(await save('run()\n')).toEqual([])
  await server.end()
})
