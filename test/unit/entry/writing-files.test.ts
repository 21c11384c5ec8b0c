/** Tests that writing loses nothing: no output replaces an input, and `--fix` changes only the text of a file. */
import { chmodSync, chownSync, linkSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { createTempFolder } from './temp-folder.ts'

const yaml = 'cluster_name: prod\nnum_tokens: 16\nmax_hint_window_in_ms: 10800000\n'
const inputs = {
  'db1/cassandra.yaml': yaml,
  'old/db1/cassandra.yaml': yaml,
  'compose.yaml': 'services:\n  db:\n    image: cassandra:5.0\n',
  'schema.cql': "CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};\n",
  'foretell.yaml': 'cassandra: "5.0"\nexclude: [old]\n',
  'known.json': '{"version": 2, "findings": []}',
  'notes.md': 'Notes\n',
}

test.each([
  'check --output-file db1/../compose.yaml',
  'check --output-file alias.out',
  'check --output-file hard.out',
  'check --output-file old/db1/cassandra.yaml',
  'check --baseline known.json --output-file known.json',
  'check --update-baseline --baseline schema.cql',
  'check --update-baseline --baseline notes.md',
  'diff --base old --output-file foretell.yaml',
  'report -o compose.yaml',
])('%s overwrites nothing', async command => {
  const folder = createTempFolder({ ...inputs, 'alias.out': { to: 'compose.yaml' } })
  linkSync(join(folder.path, 'schema.cql'), join(folder.path, 'hard.out'))
  expect(await folder.foretell(...command.split(' '))).toMatchObject({
    status: 2,
    output: expect.stringContaining('Cannot write'),
  })
  for (const [path, text] of Object.entries(inputs)) expect(readFileSync(join(folder.path, path), 'utf8')).toBe(text)
})

test('an earlier report is replaced, even if it quotes CQL', async () => {
  const folder = createTempFolder({ ...inputs, 'report.txt': `warning\n  1 │ ${inputs['schema.cql']}` })
  expect((await folder.foretell('check', '--output-file', 'report.txt')).output).not.toContain('Cannot write')
})

function createFixable() {
  const folder = createTempFolder({ 'db1/cassandra.yaml': yaml })
  const fix = () => folder.foretell('check', '--fix', '--cassandra', '5.0')
  return { path: join(folder.path, 'db1/cassandra.yaml'), fix }
}

test('--fix keeps the owner and the mode', async () => {
  const { path, fix } = createFixable()
  chmodSync(path, 0o640)
  if (process.geteuid?.() === 0) chownSync(path, 1234, 1234)
  const { uid, gid, mode } = statSync(path)
  expect((await fix()).output).toContain('Applied 1 fix.')
  expect(statSync(path)).toMatchObject({ uid, gid, mode })
})

test.each([
  ['it is read-only', (path: string) => chmodSync(path, 0o444)],
  ['it has other hard links', (path: string) => linkSync(path, `${path}.kept`)],
])('--fix declines a file if %s, and still reports the finding', async (reason, prepare) => {
  const { path, fix } = createFixable()
  prepare(path)
  const { status, output } = await fix()
  expect(status).toBe(2)
  expect(output).toContain(`Cannot fix db1/cassandra.yaml: ${reason}`)
  expect(output).toContain('Nothing was changed.\nThe automatic fix for 1 finding could not be applied.')
  expect(readFileSync(path, 'utf8')).toBe(yaml)
})

test('--fix counts the fixes that need review', async () => {
  const folder = createTempFolder({ 'db1/cassandra-rackdc.properties': 'dc=dc1 # first\nrack=r1\n' })
  expect((await folder.foretell('check', '--fix')).output).toContain('1 finding has a fix that needs your review.')
})

test('inserted lines get the line endings of the file', () => {
  const file = { path: 'a', text: 'a\r\nb\r\n' }
  expect(applyEdits(file, [{ span: { file, start: 3, end: 3 }, newText: 'x\ny\r\n' }])).toBe('a\r\nx\r\ny\r\nb\r\n')
})
