/**
 * Tests the tutorials: docs/getting-started.md, docs/first-start.md and the lessons in samples/course. Each shows the
 * CLI's current output (`npm run generate` renews it), and the change that it suggests fixes its mistake.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createCluster, type NewFile } from '../../../server/src/core/new-cluster/create-cluster.ts'
import { createHosts } from '../../support/copied-hosts.ts'
import { editFiles, selectParagraphs, splitPage } from '../../support/page-steps.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const lessons = readdirSync('samples/course').filter(name => /^\d/.test(name))
const readFiles = (folder: string) => new Map(readFolder(folder).map(({ path, text }) => [path, text]))

/**
 * Follows a page as a reader would, and returns it with the current output. A `cd` changes the folder, and each step
 * works on the files that the earlier ones left. A comment such as `<!-- paragraphs 1 4 -->` shortens the output below it.
 * The commands in its prose must succeed.
 */
async function followPage(page: string, startFolder?: string): Promise<string> {
  let folder = startFolder ?? '.'
  let files = startFolder === undefined ? new Map<string, string>() : readFiles(folder)
  let updatedPage = ''
  for (const part of splitPage(page)) {
    const [, command] = /^```console\n\$ foretell (.*)/.exec(part) ?? []
    const [, nextFolder] = /^```sh\ncd (.*)/.exec(part) ?? []
    if (nextFolder) {
      folder = posix.join(folder, nextFolder)
      files = readFiles(folder)
    }
    editFiles(part, files)

    if (command) {
      const { output, errorOutput, status, files: edited } = await runCommand(command.split(' '), files)
      const ranges = /<!-- paragraphs (.+) -->\n$/.exec(updatedPage)?.[1]
      const shown = ranges ? selectParagraphs(output + errorOutput, ranges) : output + errorOutput
      updatedPage += `\`\`\`console\n$ foretell ${command}\n${shown}${status ? `(exit status ${status})\n` : ''}\`\`\``
      files = new Map(edited)
      continue
    }

    updatedPage += part
    for (const [, mentioned] of part.matchAll(/`foretell ([^`]+)`/g))
      expect(await runCommand(mentioned!.split(' '), files), mentioned).toMatchObject({ status: 0, errorOutput: '' })
  }
  return updatedPage
}

test('the course has thirteen lessons', () => expect(lessons).toHaveLength(13))

test.each<[string, string?]>([
  ['docs/getting-started.md'],
  ['docs/first-start.md'],
  ...lessons.map((lesson): [string, string] => [`samples/course/${lesson}/README.md`, `samples/course/${lesson}`]),
])('%s shows the current output, and mentions only commands that succeed', async (path, folder) => {
  const page = readFileSync(path, 'utf8')
  const updatedPage = await followPage(page, folder)
  if (process.env.UPDATE === '1') writeFileSync(path, updatedPage)
  else expect(updatedPage).toBe(page)
})

test('in docs/getting-started.md, the assertion fails, and the cluster ends without a warning', () => {
  const page = readFileSync('docs/getting-started.md', 'utf8')
  const checks = [...page.matchAll(/^\$ foretell check --(?:select assertions|fail-on warning)[\s\S]*?^```$/gm)]
  expect(checks.map(([transcript]) => transcript.includes('(exit status 1)'))).toEqual([true, false])
})

describe('docs/first-start.md', () => {
  const page = readFileSync('docs/first-start.md', 'utf8')

  test('shows the copy, the error of the first start and its fix', () => {
    const transcripts = splitPage(page).filter(part => part.startsWith('```console'))
    expect(transcripts).toEqual([
      expect.stringMatching(/^error identity\/unfinished-copy[\s\S]*exit status 1/m),
      expect.stringMatching(/^error replication\/system-keyspace[\s\S]*exit status 1/m),
      expect.stringMatching(/Finish the files of db6[\s\S]*^1 warning remains\.\n\n…\n```/m),
    ])
  })

  test('generates the hosts of its table, which need no fix before their first start', async () => {
    const [, datacenters] = /^foretell new \. --datacenters (\S+)$/m.exec(page)!
    const keys = [...createHosts([...'abcdef'])]
    const files = new Map<string, string>()
    const writeFolder = (_: string, written: readonly NewFile[]) => {
      // The command line does not read the keys, which Git ignores.
      for (const { path, text, isSecret } of written) if (!isSecret) files.set(path, text)
      return undefined
    }
    const report = createCluster(
      { datacenters: datacenters!, network: 'mesh' },
      '.',
      { createKeyPair: () => keys.pop()!, writeFolder },
      '2026-06-01',
    )

    expect(JSON.stringify(report)).toContain('files to this folder.')

    const edited = new Map(files)
    editFiles(page.slice(page.indexOf('## 3.')), edited)
    expect(edited).toEqual(files)

    const result = await runCommand(['check', '--not-deployed', '--fix', '--fail-on', 'warning'], files)
    expect(result).toMatchObject({ status: 0, files })
    expect(result.output + result.errorOutput).toContain(page.match(/in this order: .*/)![0])
  })
})

test.each<[string, (text: string, path: string) => string]>([
  ['01', text => text.replace('"10.101.1.1"', '"10.101.1.1,10.101.1.2"')],
  ['02', (text, path) => (/^east[56]/.test(path) ? text.replace(/rack=r./, 'rack=r3') : text)],
  ['03', text => text.replaceAll(': QUORUM', ': LOCAL_QUORUM')],
  ['06', text => text.replace('MTU = 1420', 'MTU = 1390')],
  ['07', text => text.replace('1.0/24', '1.2/32').replace('1.0/24', '1.3/32')],
  ['10', text => text.replace('86400', '864000')],
  ['11', text => text.replace(/'SimpleStrategy'[^}]*/, "'NetworkTopologyStrategy', 'east': 3, 'west': 3")],
  ['12', text => text.replace('serial: SERIAL', 'serial: LOCAL_SERIAL')],
  ['13', text => text.replace('sku = ?', 'sku = ? AND region = ?')],
])('lesson %s has no warnings after the suggested fix', async (number, applyFix) => {
  const files = [...readFiles(`samples/course/${lessons.find(name => name.startsWith(number))}`)]
  const argv = ['check', '--fail-on', 'warning']
  expect(await runCommand(argv, files)).toMatchObject({ status: 1 })
  expect(
    await runCommand(
      argv,
      files.map(([path, text]) => [path, applyFix(text, path)] as const),
    ),
  ).toMatchObject({ status: 0 })
})
