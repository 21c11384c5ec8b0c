/** Tests reading files from disk: directory traversal, skipped files and .gitignore patterns. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listFiles, readFilesAtPaths } from '../../../server/src/entry/disk-files.ts'
import { isIgnored, parseIgnoreFile } from '../../../server/src/entry/ignore-file.ts'
import { findForetellFileAbove } from '../../../server/src/entry/workspace-boundary.ts'

let root = ''
const write = (path: string, text: string | Buffer) => {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

beforeAll(() => {
  root = realpathSync.native(mkdtempSync(join(tmpdir(), 'foretell-')))
  mkdirSync(join(root, '.git'))
  write('.gitignore', 'build/\n*.tmp.cql\n')
  write('foretell.yaml', '')
  write('db1/cassandra.yaml', 'a')
  write('db1/notes.txt', 'a')
  write('build/cassandra.yaml', 'a')
  write('node_modules/x/cassandra.yaml', 'a')
  write('sub/x.tmp.cql', 'a')
  write('sub/x.cql', Buffer.from([0xff, 0x00, 0x41]))
  write('sub/wg0.conf', '\ufeff[Interface]')
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

const listPaths = (requestedPaths: readonly string[], exclude: (path: string) => boolean = () => false) =>
  readFilesAtPaths(root, root, requestedPaths, { exclude }).files.map(file => file.path)

describe('reading a folder', () => {
  test('returns candidate files, and skips ignored files and excluded paths', () => {
    expect(listPaths(['.'])).toEqual(['db1/cassandra.yaml', 'foretell.yaml', 'sub/wg0.conf', 'sub/x.cql'])
    expect(listPaths(['.'], path => path === 'db1')).toEqual(['foretell.yaml', 'sub/wg0.conf', 'sub/x.cql'])
    expect(listPaths(['sub'])).toEqual(['sub/wg0.conf', 'sub/x.cql'])
    expect(listFiles(root).map(path => path.slice(root.length + 1).replaceAll('\\', '/'))).toEqual([
      'db1/cassandra.yaml',
      'foretell.yaml',
      'sub/wg0.conf',
      'sub/x.cql',
    ])
  })
  test('reports skipped files, and reads standard WireGuard and Cassandra file names even if Git ignores them', () => {
    write('secret/.gitignore', '*.conf\n*.yaml\n')
    write('secret/wg0.conf', 'a')
    write('secret/nginx.conf', 'a')
    write('secret/cassandra.yaml', 'a')
    const { files, skipped } = readFilesAtPaths(root, root, ['secret', 'sub'], {
      exclude: path => path === 'sub/x.cql',
    })
    expect(files.map(({ path }) => path)).toEqual(['secret/cassandra.yaml', 'secret/wg0.conf', 'sub/wg0.conf'])
    expect(skipped).toEqual([
      { path: 'secret/nginx.conf', reason: 'ignored by .gitignore' },
      { path: 'sub/x.cql', reason: 'excluded by foretell.yaml' },
      { path: 'sub/x.tmp.cql', reason: 'ignored by .gitignore' },
    ])
    rmSync(join(root, 'secret'), { recursive: true })
  })
  test('always reads an explicitly given path', () => {
    expect(listPaths(['db1/notes.txt', 'build/cassandra.yaml', 'sub/x.tmp.cql', 'build'])).toEqual([
      'db1/notes.txt',
      'build/cassandra.yaml',
      'sub/x.tmp.cql',
    ])
  })
  test('reports a path that does not exist', () => {
    expect(readFilesAtPaths(root, root, ['nowhere']).openErrors).toEqual([
      { path: 'nowhere', reason: 'no such file or folder' },
    ])
  })
  test('passes invalid bytes on to the parsers, and removes a byte order mark', () => {
    const readText = (path: string) => readFilesAtPaths(root, root, [path]).files[0]!.text
    expect(readText('sub/x.cql')).toBe('\ufffd\u0000A')
    expect(readText('sub/wg0.conf')).toBe('[Interface]')
  })
  test('returns paths relative to the given root', () => {
    expect(readFilesAtPaths(join(root, 'sub'), root, ['.']).files.map(file => file.path)).toEqual([
      'sub/wg0.conf',
      'sub/x.cql',
    ])
    expect(readFilesAtPaths(join(root, 'sub'), join(root, 'sub'), ['../db1']).files.map(file => file.path)).toEqual([
      '../db1/cassandra.yaml',
    ])
  })
  test('finds foretell.yaml in a parent directory within the repository', () => {
    expect(findForetellFileAbove(join(root, 'sub'), '.')).toBe(join(root, 'foretell.yaml'))
    expect(findForetellFileAbove(join(root, 'sub'), '../db1/cassandra.yaml')).toBe(join(root, 'foretell.yaml'))
  })
})

describe('.gitignore', () => {
  const matchesPatterns = (patterns: string, path: string, isFolder = false) =>
    isIgnored(path, isFolder, [parseIgnoreFile('', patterns)])
  test.each([
    ['*.log', 'a/b.log', true],
    ['/b.log', 'a/b.log', false],
    ['/b.log', 'b.log', true],
    ['a/*.log', 'a/b.log', true],
    ['a/*.log', 'a/c/b.log', false],
    ['a/**/b', 'a/b', true],
    ['a/**/b', 'a/x/y/b', true],
    ['**/b', 'x/b', true],
    ['a/**', 'a/x/y', true],
    ['a/**', 'a', false],
    ['b?[a-c].l', 'bxa.l', true],
    ['b[!a-c].l', 'ba.l', false],
    ['\\#x', '#x', true],
    ['# x', '# x', false],
    ['*.log\n!keep.log', 'keep.log', false],
    ['x ', 'x', true],
  ])('pattern %j against %s', (patterns, path, expected) => {
    expect(matchesPatterns(patterns, path)).toBe(expected)
  })
  test('a pattern with a trailing slash matches only folders', () => {
    expect(matchesPatterns('build/', 'build')).toBe(false)
    expect(matchesPatterns('build/', 'build', true)).toBe(true)
  })
  test('the nearest .gitignore takes precedence', () => {
    const files = [parseIgnoreFile('', '*.cql'), parseIgnoreFile('sub', '!a.cql')]
    expect(isIgnored('sub/a.cql', false, files)).toBe(false)
    expect(isIgnored('sub/b.cql', false, files)).toBe(true)
  })
})
