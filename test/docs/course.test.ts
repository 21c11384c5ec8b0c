/**
 * Each lesson of samples/course shows what the tool answers now (UPDATE=1 rewrites it), has one mistake, and loses it
 * by what the lesson says to try.
 */
import { readdirSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { runCommand, transcriptOf } from '../cli/run-command.ts'
import { readFolder } from '../read-corpus.ts'

const lessons = readdirSync('samples/course').filter(name => /^\d/.test(name))
const filesOf = (lesson: string) =>
  new Map(readFolder(`samples/course/${lesson}`).map(({ path, text }) => [path, text]))

test('there are twelve', () => expect(lessons).toHaveLength(12))

describe.each(lessons)('%s', lesson => {
  const files = filesOf(lesson)
  const page = files.get('README.md')!

  test('shows the answers of now', async () => {
    let now = page
    for (const [block, command] of page.matchAll(/^```console\n\$ foretell (.*)\n[\s\S]*?^```$/gm)) {
      const answer = await transcriptOf(command!, files)
      now = now.replace(block, () => `\`\`\`console\n${answer}\`\`\``)
    }
    if (process.env.UPDATE === '1') writeFileSync(`samples/course/${lesson}/README.md`, now)
    else expect(now).toBe(page)
  })

  test('names commands and rules that there are', async () => {
    for (const [, command] of page.matchAll(/`foretell ([^`]+)`/g))
      expect(await runCommand(command!.split(' '), files), command).toMatchObject({ status: 0, complaint: '' })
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
])('lesson %s is without a warning once it is mended', async (number, mend) => {
  const files = [...filesOf(lessons.find(name => name.startsWith(number))!)]
  const check = ['check', '--fail-on', 'warning']
  expect(await runCommand(check, files)).toMatchObject({ status: 1 })
  expect(
    await runCommand(
      check,
      files.map(([path, text]) => [path, mend(text, path)] as const),
    ),
  ).toMatchObject({ status: 0 })
})
