/**
 * Tests the npm package after packing it and installing it in an empty folder: its CLI, library, type declarations and
 * size. Also tests the pages in the extension's package.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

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
  const declaredEntries = files.filter(file => !file.startsWith('!')).map(file => file.split('/')[0]!)
  expect(topLevelEntries).toEqual([...new Set([...declaredEntries, 'LICENSE', 'README.md', 'package.json'])].sort())
})

describe("the extension's package", () => {
  const { readZip } = createRequire(import.meta.url)('@vscode/vsce/out/zip.js') as {
    readZip(path: string, filter: (name: string) => boolean): Promise<Map<string, Buffer>>
  }
  const packageWith = (...options: readonly string[]) =>
    run(root, process.execPath, 'tasks/package.mjs', join(folder, 'foretell.vsix'), ...options)

  async function readPages(...options: readonly string[]) {
    expect(packageWith(...options)).toMatchObject({ status: 0 })
    const pages = await readZip(join(folder, 'foretell.vsix'), name => name.endsWith('.md'))
    const read = (name: string) => pages.get(`extension/${name}`)!.toString()
    return { page: read('readme.md'), changelog: read('changelog.md') }
  }

  const source = readFileSync(join(root, 'client/README.md'), 'utf8')
  const listLinks = (text: string) => [...text.matchAll(/\]\(([^)#]+)/g)].map(([, link]) => link!)

  test('has no pictures and no dead links without a repository, and keeps every other line of its page', async () => {
    const { page, changelog } = await readPages()
    const listLines = (text: string) => text.split('\n').filter(Boolean)

    expect(listLines(page)).toEqual(listLines(source).filter(line => !line.startsWith('![')))
    expect(listLinks(changelog).filter(link => !link.startsWith('https://'))).toEqual([])
    expect(changelog).toContain('Check before you upgrade')
  })

  test('takes its pictures and links from the repository that the command is given', async () => {
    const { page, changelog } = await readPages('--repository', 'https://example.org/team/foretell.git')
    const pictures = listLinks(source).map(link => link.replace('..', 'https://example.org/team/foretell/raw/HEAD'))

    expect(pictures).toHaveLength(4)
    expect(listLinks(page)).toEqual(pictures)
    expect(listLinks(changelog)).toContain('https://example.org/team/foretell/blob/HEAD/docs/gate.md')
  })

  test('is refused for an address from which a marketplace shows no pictures', () => {
    const refusal = { status: 1, stderr: expect.stringContaining('https://') }
    expect(packageWith('--repository', 'foretell')).toMatchObject(refusal)
  })
})
