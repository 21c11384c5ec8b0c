/** Tests that the sample output in the README is real, and that the index of the samples is complete. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readFolder } from '../../support/read-corpus.ts'
import { sampleNames } from '../../support/sample-names.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const root = join(import.meta.dirname, '../../..')
const readme = readFileSync(join(root, 'README.md'), 'utf8')

test('sample output matches the current transcripts', () => {
  const excerpts = [...readme.matchAll(/\]\((samples\/[^)]+)\).*\n\n```text\n([\s\S]*?)```/g)]
  expect(excerpts).toHaveLength(2)
  for (const [, path, block] of excerpts) expect(readFileSync(join(root, path!), 'utf8')).toContain(block)
})

test('the commands lead from an error to a healthy cluster, and print what is shown', async () => {
  const steps = [...readme.matchAll(/^\$ foretell (.+)\n([\s\S]*?)(?=^\$ |^```)/gm)]
  let files: ReadonlyMap<string, string> = new Map(
    readFolder('samples/site-gateways').map(({ path, text }) => [path, text]),
  )
  const statuses: number[] = []

  for (const [, command, shown] of steps) {
    const result = await runCommand(command!.split(' '), files)
    for (const excerpt of shown!.split('…\n')) expect(result.output + result.errorOutput).toContain(excerpt)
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
