/**
 * Tests the npm package after packing it and installing it in an empty folder: its CLI, library, type declarations and
 * size.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../../..')
let folder = ''

function run(cwd: string, program: string, ...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, encoding: 'utf8', timeout: 240_000 })
  return { status, stdout, stderr }
}
const getTarballPath = () => join(folder, readdirSync(folder).find(name => name.endsWith('.tgz'))!)
const getInstallPath = () => join(folder, 'node_modules/foretell')

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'foretell-package-'))
  writeFileSync(join(folder, 'package.json'), '{"private":true,"type":"module"}')
  expect(run(root, process.execPath, 'tasks/declarations.mjs')).toMatchObject({ status: 0 })
  // Skip the build scripts, because the bundles already exist and other tests are running them.
  const pack = run(root, 'npm', 'pack', '--ignore-scripts', '--pack-destination', folder)
  expect(pack).toMatchObject({ status: 0 })
  const install = run(
    folder,
    'npm',
    'install',
    '--offline',
    '--no-audit',
    '--no-fund',
    '--ignore-scripts',
    getTarballPath(),
  )
  expect(install).toMatchObject({ status: 0 })
}, 300_000)
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('is smaller than 6.25 MB and has no dependencies', () => {
  expect(statSync(getTarballPath()).size).toBeLessThan(6_250_000)
  expect(readdirSync(join(folder, 'node_modules')).filter(name => !name.startsWith('.'))).toEqual(['foretell'])
})

test('the installed CLI checks a bundled sample', () => {
  const sample = join(getInstallPath(), 'samples/single-seed')
  const { status, stdout } = run(folder, 'npx', '--no', 'foretell', 'check', sample)
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringContaining('seeds/') })
})

test('contains the rule pages that JSON output refers to', () => {
  const { stdout } = run(folder, 'npx', '--no', 'foretell', 'rules', '--format', 'json')
  const { rules } = JSON.parse(stdout) as { rules: readonly { docs: string }[] }
  const pages = new Set(rules.map(({ docs }) => /docs\/rules\/[\w-]+\.md/.exec(docs)![0]))
  expect([...pages].filter(page => !existsSync(join(getInstallPath(), page)))).toEqual([])
})

test('the example in docs/library.md compiles in strict mode and prints the expected output', () => {
  const page = readFileSync(join(root, 'docs/library.md'), 'utf8')
  writeFileSync(join(folder, 'stranger.ts'), page.split('```ts\n')[1]!.split('```')[0]!)
  const options = ['--strict', '--noUncheckedIndexedAccess', '--target', 'es2023', '--module', 'nodenext']
  const compiler = join(root, 'node_modules/typescript/bin/tsc')
  expect(run(folder, process.execPath, compiler, ...options, 'stranger.ts')).toMatchObject({ status: 0, stdout: '' })
  const { status, stdout, stderr } = run(folder, process.execPath, 'stranger.js')
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  expect(stdout).toMatch(/^error settings\/unknown-key db1\/cassandra\.yaml:4 .*concurrent_reads/m)
  expect(stdout).toMatch(/^db1 east$/m)
  expect(stdout).toMatch(/^read LOCAL_QUORUM fails$/m)
})

test('contains only the files that package.json lists', () => {
  const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { files: readonly string[] }
  const topLevelEntries = readdirSync(getInstallPath()).sort()
  const declaredEntries = files.map(file => file.split('/')[0]!)
  expect(topLevelEntries).toEqual([...new Set([...declaredEntries, 'LICENSE', 'README.md', 'package.json'])].sort())
})
