/**
 * Tests the tutorials: docs/getting-started.md and the lessons in samples/course. Each shows the CLI's current output
 * (`UPDATE=1` rewrites it), and the change that it suggests fixes its mistake.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { readFolder } from '../../support/read-corpus.ts'
import { captureTranscript, runCommand } from '../../unit/cli/run-command.ts'

const lessons = readdirSync('samples/course').filter(name => /^\d/.test(name))
const readFiles = (folder: string) => new Map(readFolder(folder).map(({ path, text }) => [path, text]))

/**
 * Follows a page as a reader would, and returns it with the current output. A `cd` changes the folder, and a block
 * that starts with a file name in a comment is appended to that file. The commands in its prose must succeed.
 */
async function followPage(page: string, startFolder?: string): Promise<string> {
  let folder = startFolder ?? '.'
  let files = startFolder === undefined ? new Map<string, string>() : readFiles(folder)
  let updatedPage = ''
  for (const part of page.split(/(^```\w+\n[\s\S]*?^```$)/m)) {
    const [, command] = /^```console\n\$ foretell (.*)/.exec(part) ?? []
    const [, nextFolder] = /^```sh\ncd (.*)/.exec(part) ?? []
    const [, path, text] = /^```\w+\n(?:#|--) (\S+\.\w+)\n([\s\S]*)```$/.exec(part) ?? []
    if (nextFolder) {
      folder = posix.join(folder, nextFolder)
      files = readFiles(folder)
    }
    if (path) files.set(path, `${files.get(path) ?? ''}${text}`)
    updatedPage += command ? `\`\`\`console\n${await captureTranscript(command, files)}\`\`\`` : part
    // Quoted output wraps its commands and has placeholders in them.
    for (const [, mentioned] of command ? [] : part.matchAll(/`foretell ([^`]+)`/g))
      expect(await runCommand(mentioned!.split(' '), files), mentioned).toMatchObject({ status: 0, errorOutput: '' })
  }
  return updatedPage
}

test('the course has thirteen lessons', () => expect(lessons).toHaveLength(13))

test.each<[string, string?]>([
  ['docs/getting-started.md'],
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
