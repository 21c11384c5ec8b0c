/** Tests that the sample output in the README is real, and that the index of the samples is complete. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { diffWords } from 'diff'
import { expect, test } from 'vitest'
import { sumBy } from '../../../server/src/core/collections/lists.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { sampleNames } from '../../support/sample-names.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const root = join(import.meta.dirname, '../../..')
const readmePath = join(root, 'README.md')
const readme = readFileSync(readmePath, 'utf8')

/** Splits output before each line that is not indented, such as the first of a finding or a verdict. */
const splitEntries = (text: string): readonly string[] => text.split(/^(?=\S)/m)

/** Returns the excerpt if the output has it. Otherwise, returns as many entries, where they differ least from it. */
function renewExcerpt(excerpt: string, output: string): string {
  if (output.includes(excerpt)) return excerpt

  const count = splitEntries(excerpt).length
  const candidates = splitEntries(output).map((_, start, entries) => entries.slice(start, start + count).join(''))
  const distances = candidates.map(text =>
    sumBy(diffWords(excerpt, text), ({ added, removed, count }) => (added || removed ? count : 0)),
  )
  return `${candidates[distances.indexOf(Math.min(...distances))]!.trimEnd()}\n`
}

function checkExcerpt(excerpt: string, output: string): void {
  if (process.env.UPDATE !== '1') expect(output).toContain(excerpt)
  else
    writeFileSync(
      readmePath,
      readFileSync(readmePath, 'utf8').replace(excerpt, () => renewExcerpt(excerpt, output)),
    )
}

test('an excerpt follows its entry when that is reworded and gains a line', () => {
  const output = 'OK    db2 is up.\nFAIL  With db1 down, shop\n      does not work.\n\nFAIL  Logins fail.\n'
  expect(renewExcerpt('FAIL  With db1 down, shop fails.\n', output)).toBe(
    'FAIL  With db1 down, shop\n      does not work.\n',
  )
})

test('sample output matches the current transcripts (npm run generate)', () => {
  const excerpts = [...readme.matchAll(/\]\((samples\/[^)]+)\).*\n\n```text\n([\s\S]*?)```/g)]
  expect(excerpts).toHaveLength(2)
  for (const [, path, block] of excerpts) checkExcerpt(block!, readFileSync(join(root, path!), 'utf8'))
})

test('the commands lead from an error to a healthy cluster, and print what is shown (npm run generate)', async () => {
  const steps = [...readme.matchAll(/^\$ foretell (.+)\n([\s\S]*?)(?=^\$ |^```)/gm)]
  let files: ReadonlyMap<string, string> = new Map(
    readFolder('samples/site-gateways').map(({ path, text }) => [path, text]),
  )
  const statuses: number[] = []

  for (const [, command, shown] of steps) {
    const result = await runCommand(command!.split(' '), files)
    for (const excerpt of shown!.split('…\n')) checkExcerpt(excerpt, result.output + result.errorOutput)
    statuses.push(result.status)
    files = result.files
  }

  expect(statuses).toEqual([1, 0, 0])
  expect(await runCommand(['check', '--fail-on', 'warning'], files)).toMatchObject({ status: 0 })
  expect((await runCommand(['resilience'], files)).output).not.toMatch(/^(?:FAIL|WARN|UNKNOWN)/m)
})

test('samples/README.md lists every sample', () => {
  const rows = readFileSync(join(root, 'samples/README.md'), 'utf8').matchAll(/^\| \[([\w-]+)\]/gm)
  expect([...rows].map(([, name]) => name).sort()).toEqual(sampleNames)
})

test('Getting started installs with the commands that `npm run test:machine -- ordinary-user` runs from the README', () => {
  const lines = readFileSync(join(root, 'docs/getting-started.md'), 'utf8').match(/^npm ci && .*/gm)!
  for (const command of lines.flatMap(line => line.split(' && '))) expect(readme).toContain(command)
})
