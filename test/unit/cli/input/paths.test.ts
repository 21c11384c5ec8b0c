/**
 * Tests that a path is checked in the context of its workspace: the findings for a subset of the files are exactly
 * those that a full check reports for these files.
 *
 * Uses the real file system, because directories above the working directory affect the result.
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import fc from 'fast-check'
import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { runCli } from '../../../scenarios/cases/run-cli.ts'
import { healthyCluster } from '../../../support/fixture.ts'
import { createLink } from '../../../support/platform.ts'
import { sampleNames } from '../../../support/sample-names.ts'
import { share } from '../../../support/test-size.ts'

interface JsonFinding {
  readonly id: string
  readonly rule: string
  readonly file: string
  readonly message: string
  readonly places?: readonly { readonly file: string }[]
}

async function getFindings(folder: string, ...args: readonly string[]): Promise<readonly JsonFinding[]> {
  return JSON.parse((await runCli(folder, ['check', '--format', 'json', ...args])).output).findings
}

const samples = join(import.meta.dirname, '../../../../samples')
const createPathFilter = (paths: readonly string[]) => (file: string) =>
  paths.some(path => file === path || file.startsWith(`${path}/`))

describe.each(share(sampleNames))('samples/%s', name => {
  const folder = join(samples, name)
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
    .map(entry => join(entry.parentPath, entry.name).slice(folder.length + 1))

  test('gives the same findings when checked from another directory', async () => {
    const root = mkdtempSync(join(tmpdir(), 'foretell-'))
    onTestFinished(() => rmSync(root, { recursive: true }))
    cpSync(folder, join(root, '.checkouts/ops'), { recursive: true })
    mkdirSync(join(root, 'beside'))
    const getRuleIds = (findings: readonly JsonFinding[]) => findings.map(({ rule }) => rule)
    expect(getRuleIds(await getFindings(join(root, 'beside'), '../.checkouts/ops'))).toEqual(
      getRuleIds(await getFindings(folder)),
    )
  })

  test('reports exactly the findings of a full check for any three files', async () => {
    const allFindings = await getFindings(folder)
    const threeFiles = fc.subarray(files, {
      minLength: Math.min(3, files.length),
      maxLength: Math.min(3, files.length),
    })
    await fc.assert(
      fc.asyncProperty(threeFiles, async paths => {
        const expected = allFindings.filter(({ file, places = [] }) =>
          [file, ...places.map(location => location.file)].some(createPathFilter(paths)),
        )
        expect(await getFindings(folder, ...paths)).toEqual(expected)
      }),
      { numRuns: 3 },
    )
  })
})

describe('workspace of a path', () => {
  let root = ''
  afterEach(() => rmSync(root, { recursive: true, force: true }))
  const writeFiles = (texts: Readonly<Record<string, string>>) => {
    root = mkdtempSync(join(tmpdir(), 'foretell-'))
    for (const [path, text] of Object.entries(texts)) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    }
    return root
  }
  const cluster = Object.fromEntries(healthyCluster(1, 3))
  const firstPath = Object.keys(cluster)[0]!

  test('is the nearest parent directory with a foretell.yaml', async () => {
    writeFiles({ ...cluster, 'foretell.yaml': 'cassandra: "5.0"\n' })
    const { output } = await runCli(join(root, dirname(firstPath)), ['check'])
    expect(output).toMatch(/workspace: 7 files, 3 nodes, 1 cluster/)
  })
  test('defaults to the working directory, or to the path itself if it is outside that directory', async () => {
    writeFiles(cluster)
    expect((await runCli(root, ['check', firstPath])).output).toMatch(/Checked 1 file \(workspace: 6 files, 3 nodes/)
    const elsewhere = join(root, 'elsewhere')
    mkdirSync(elsewhere)
    const [datacenter] = firstPath.split('/')
    expect((await runCli(elsewhere, ['check', `../${datacenter}`])).output).toMatch(/Checked 3 nodes in 6 files/)
  })
  test('exits with 2 if there is nothing to check, unless --allow-empty is given', async () => {
    writeFiles({ 'README.md': 'nothing' })
    const emptyRun = await runCli(root, ['check', '--format', 'json'])
    expect(emptyRun).toMatchObject({
      status: 2,
      errorOutput: expect.stringContaining(
        'No Cassandra or WireGuard configuration was found in the working directory',
      ),
    })
    expect(JSON.parse(emptyRun.output).findings).toEqual([])
    expect(await runCli(root, ['check', '--allow-empty'])).toMatchObject({ status: 0, errorOutput: '' })
  })
  test.each(['pretty', 'markdown'])('%s gives no all-clear for a path that has nothing to check', async format => {
    writeFiles({ 'README.md': 'nothing', 'foretell.yaml': 'longestOutage: 2h\n' })
    const { status, output } = await runCli(root, ['check', '--format', format, 'README.md'])
    expect(status).toBe(2)
    expect(output).toContain('No Cassandra or WireGuard configuration was found.')
  })
  test('checks the other paths when one cannot be opened', async () => {
    writeFiles({ 'foretell.yaml': 'longestOutage: soon\n' })
    const result = await runCli(root, ['check', '--format', 'concise', 'nowhere', 'foretell.yaml'])
    expect(result.status).toBe(2)
    expect(result.errorOutput).toMatch(/^foretell: Cannot read nowhere: no such file or folder\n/)
    expect(result.output).toContain('foretell.yaml:1:16: error')
  })
  test('neither reads nor writes a baseline outside the workspace', async () => {
    const outsideText = 'a precious file'
    writeFiles({ 'own.txt': outsideText, 'work/foretell.yaml': 'baseline: ../own.txt\n' })
    const workspace = join(root, 'work')
    expect((await runCli(workspace, ['check'])).output).toContain('Cannot read the baseline ../own.txt')
    expect((await runCli(workspace, ['check', '--update-baseline'])).status).toBe(2)
    writeFileSync(join(workspace, 'foretell.yaml'), 'baseline: known.json\n')
    createLink(join(root, 'own.txt'), join(workspace, 'known.json'))
    expect((await runCli(workspace, ['check'])).output).toContain('Cannot read the baseline known.json')
    expect((await runCli(workspace, ['check', '--update-baseline'])).status).toBe(2)
    expect(readFileSync(join(root, 'own.txt'), 'utf8')).toBe(outsideText)
  })
  test('--fix changes only the given paths and leaves no extra files', async () => {
    const unusedSuppression = '# foretell: ignore seeds/too-few it was so\ndc=dc1\nrack=r1\n'
    writeFiles({
      'a/cassandra-rackdc.properties': unusedSuppression,
      'b/cassandra-rackdc.properties': unusedSuppression,
    })
    createLink(join(root, 'a/cassandra-rackdc.properties'), join(root, 'link.properties'))
    await runCli(root, ['check', '--fix', 'a'])
    const { output } = await runCli(root, ['check', '--format', 'concise', '--ignore', 'identity'])
    expect(output).toMatch(/^b\/cassandra-rackdc\.properties:1:1: .*needless/)
    expect(readdirSync(join(root, 'a'))).toEqual(['cassandra-rackdc.properties'])
  })
})
