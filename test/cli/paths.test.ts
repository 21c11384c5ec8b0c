/**
 * A path is judged with its workspace: what is printed of a part is what the whole says of it, no more and no less. On
 * the real disk, as folders above the working directory count.
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import fc from 'fast-check'
import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { runCli } from '../cases/run-cli.ts'
import { healthyCluster } from '../fixture.ts'

interface Shown {
  readonly id: string
  readonly rule: string
  readonly file: string
  readonly message: string
  readonly places?: readonly { readonly file: string }[]
}

async function findingsOf(folder: string, ...words: readonly string[]): Promise<readonly Shown[]> {
  return JSON.parse((await runCli(folder, ['check', '--format', 'json', ...words])).output).findings
}

const samples = join(import.meta.dirname, '../../samples')
const isIn = (paths: readonly string[]) => (file: string) =>
  paths.some(path => file === path || file.startsWith(`${path}/`))

describe.each(readdirSync(samples))('samples/%s', name => {
  const folder = join(samples, name)
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
    .map(entry => join(entry.parentPath, entry.name).slice(folder.length + 1))

  test('the same is found from a folder beside it, wherever the two lie', async () => {
    const root = mkdtempSync(join(tmpdir(), 'foretell-'))
    onTestFinished(() => rmSync(root, { recursive: true }))
    cpSync(folder, join(root, '.checkouts/ops'), { recursive: true })
    mkdirSync(join(root, 'beside'))
    const rules = (findings: readonly Shown[]) => findings.map(({ rule }) => rule)
    expect(rules(await findingsOf(join(root, 'beside'), '../.checkouts/ops'))).toEqual(rules(await findingsOf(folder)))
  })

  test('any three files print exactly what the whole says of them', async () => {
    const whole = await findingsOf(folder)
    const three = fc.subarray(files, { minLength: Math.min(3, files.length), maxLength: Math.min(3, files.length) })
    await fc.assert(
      fc.asyncProperty(three, async paths => {
        const expected = whole.filter(({ file, places = [] }) =>
          [file, ...places.map(place => place.file)].some(isIn(paths)),
        )
        expect(await findingsOf(folder, ...paths)).toEqual(expected)
      }),
      { numRuns: 3 },
    )
  })
})

describe('the workspace of a path', () => {
  let root = ''
  afterEach(() => rmSync(root, { recursive: true, force: true }))
  const files = (texts: Readonly<Record<string, string>>) => {
    root = mkdtempSync(join(tmpdir(), 'foretell-'))
    for (const [path, text] of Object.entries(texts)) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    }
    return root
  }
  const cluster = Object.fromEntries(healthyCluster(1, 3))
  const first = Object.keys(cluster)[0]!

  test('is the nearest folder above it with a foretell.yaml', async () => {
    files({ ...cluster, 'foretell.yaml': 'cassandra: "5.0"\n' })
    const { output } = await runCli(join(root, dirname(first)), ['check'])
    expect(output).toMatch(/judged with 7 files, 3 nodes, 1 cluster/)
  })
  test('is else the working directory, and outside of it the path itself', async () => {
    files(cluster)
    expect((await runCli(root, ['check', first])).output).toMatch(/in 1 file, judged with 6 files, 3 nodes/)
    const elsewhere = join(root, 'elsewhere')
    mkdirSync(elsewhere)
    const [datacenter] = first.split('/')
    expect((await runCli(elsewhere, ['check', `../${datacenter}`])).output).toMatch(/in 6 files, 3 nodes/)
  })
  test('without anything to judge is status 2, unless that is allowed', async () => {
    files({ 'README.md': 'nothing' })
    const refused = await runCli(root, ['check', '--format', 'json'])
    expect(refused).toMatchObject({ status: 2, complaint: expect.stringContaining('nothing to judge here') })
    expect(JSON.parse(refused.output).findings).toEqual([])
    expect(await runCli(root, ['check', '--allow-empty'])).toMatchObject({ status: 0, complaint: '' })
  })
  test('what cannot be opened hides nothing of the rest', async () => {
    files({ 'foretell.yaml': 'longestOutage: soon\n' })
    const answer = await runCli(root, ['check', '--format', 'concise', 'nowhere', 'foretell.yaml'])
    expect(answer).toMatchObject({ status: 2, complaint: 'foretell: nowhere: no such file or folder\n' })
    expect(answer.output).toContain('foretell.yaml:1:16: error')
  })
  test('a baseline that leads out of the workspace is neither read nor written', async () => {
    const own = 'a precious file'
    files({ 'own.txt': own, 'work/foretell.yaml': 'baseline: ../own.txt\n' })
    const work = join(root, 'work')
    expect((await runCli(work, ['check'])).output).toContain('a path below the folder of this file')
    expect((await runCli(work, ['check', '--update-baseline'])).status).toBe(2)
    writeFileSync(join(work, 'foretell.yaml'), 'baseline: known.json\n')
    symlinkSync(join(root, 'own.txt'), join(work, 'known.json'))
    expect((await runCli(work, ['check'])).output).toContain('a symbolic link leads there')
    expect((await runCli(work, ['check', '--update-baseline'])).status).toBe(2)
    expect(readFileSync(join(root, 'own.txt'), 'utf8')).toBe(own)
  })
  test('--fix writes only into what is named, and through a link into the file itself', async () => {
    const needless = '# foretell: ignore seeds/too-few it was so\ndc=dc1\nrack=r1\n'
    files({ 'a/cassandra-rackdc.properties': needless, 'b/cassandra-rackdc.properties': needless })
    symlinkSync(join(root, 'a/cassandra-rackdc.properties'), join(root, 'link.properties'))
    await runCli(root, ['check', '--fix', 'a'])
    const { output } = await runCli(root, ['check', '--format', 'concise', '--ignore', 'identity'])
    expect(output).toMatch(/^b\/cassandra-rackdc\.properties:1:1: .*needless/)
    expect(readdirSync(join(root, 'a'))).toEqual(['cassandra-rackdc.properties'])
  })
})
