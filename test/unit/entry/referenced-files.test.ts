/**
 * Tests that a path in foretell.yaml must refer to a regular file below its folder, and is reported otherwise.
 *
 * Checking an untrusted repository must not read or write any file outside it.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { requirePosixTools } from '../../support/platform.ts'
import { createTempFolder } from './temp-folder.ts'

beforeEach(requirePosixTools)

const yaml = 'cluster_name: prod\nnum_tokens: 1\nlisten_address: 10.0.0.1\nnothing: 1\n'
const checkArgv = ['check', '--format', 'concise', '--select', 'syntax', '.']

test.each([
  ['a link', 'linked.txt', 'a symbolic link in its path leads outside the workspace'],
  ['a file behind a linked folder', 'out/tokens.txt', 'a symbolic link in its path leads outside the workspace'],
  ['a folder', 'folder', 'it is not a regular file'],
  ['nothing', 'nothing.txt', 'no such file or folder'],
])('reports a token path that refers to %s', async (_, tokens, reason) => {
  const outside = createTempFolder({ 'tokens.txt': '1\n' })
  const folder = createTempFolder({
    'db1/cassandra.yaml': yaml,
    'foretell.yaml': `nodes:\n  db1: { tokens: ${tokens} }\n`,
    'linked.txt': { to: '/dev/zero' },
    out: { to: outside.path },
  })
  mkdirSync(join(folder.path, 'folder'))
  const { output } = await folder.foretell(...checkArgv)
  expect(output).toContain(
    `foretell.yaml:2:18: error syntax/foretell-unreadable Cannot read the file ${tokens}: ${reason}\n`,
  )
})

test.each(['../x', '/dev/zero', String.raw`..\x`, String.raw`C:\x`, String.raw`\\server\x`, 'a/../../x'])(
  'rejects a path outside the workspace: %s',
  async path => {
    const folder = createTempFolder({
      'db1/cassandra.yaml': yaml,
      'foretell.yaml': `baseline: '${path}'\nnodes: { db1: { tokens: '${path}' } }\n`,
    })
    const { output } = await folder.foretell(...checkArgv)
    expect(output).toMatch(/:1:11: (?:error|warning) syntax\/foretell-unreadable .* baseline/)
    expect(output).toMatch(/:2:25: error syntax\/foretell-unreadable .* nodes\.db1\.tokens$/m)
    expect((await folder.foretell('check', '--select', 'syntax', '.')).output).toMatch(/use a relative path/i)
    // Except on Windows, this is an ordinary file name.
    if (path !== String.raw`..\x`)
      expect(await folder.foretell('check', '--update-baseline')).toMatchObject({ status: 2 })
  },
)

test('neither reads nor writes a baseline through a link out of the workspace', async () => {
  const outside = createTempFolder({ victim: 'precious' })
  const folder = createTempFolder({
    'db1/cassandra.yaml': yaml,
    'foretell.yaml': 'baseline: known.json\n',
    'known.json': { to: join(outside.path, 'victim') },
  })
  const { output } = await folder.foretell(...checkArgv)
  expect(output).toContain('foretell.yaml:1:11: error syntax/foretell-unreadable Cannot read the baseline known.json')
  expect(output).not.toContain('precious')
  expect(await folder.foretell('check', '--update-baseline')).toMatchObject({ status: 2 })
  expect(readFileSync(join(outside.path, 'victim'), 'utf8')).toBe('precious')
})

test('warns about a baseline that does not exist yet, and creates it', async () => {
  const folder = createTempFolder({ 'db1/cassandra.yaml': yaml, 'foretell.yaml': 'baseline: known.json\n' })
  expect(await folder.foretell(...checkArgv)).toMatchObject({
    status: 0,
    output: expect.stringContaining('warning syntax/foretell-unreadable Cannot read the baseline known.json'),
  })
  expect((await folder.foretell('check', '--update-baseline', '.')).status).toBe(0)
  expect(existsSync(join(folder.path, 'known.json'))).toBe(true)
})

test('skips and reports a foretell.yaml that links out of the workspace', async () => {
  const outside = createTempFolder({ secret: 'top secret words\n' })
  const folder = createTempFolder({
    'db1/cassandra.yaml': yaml,
    'foretell.yaml': { to: join(outside.path, 'secret') },
  })
  const { output } = await folder.foretell(...checkArgv)
  expect(output).toContain('error syntax/foretell-unreadable Cannot read this foretell.yaml: a symbolic link')
  expect(output).not.toContain('top secret')
})

test('stops reading an endless file', async () => {
  const folder = createTempFolder({ 'db1/cassandra.yaml': yaml })
  const { status, output } = await folder.foretell('check', '--config', '/dev/zero', '.')
  expect(status).toBe(2)
  expect(output).toContain('--config /dev/zero: it is too large')
})
