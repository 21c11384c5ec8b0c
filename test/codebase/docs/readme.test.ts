/** Tests that the sample output in the README matches the samples' transcripts. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../../..')
const readme = readFileSync(join(root, 'README.md'), 'utf8')

test('sample output matches the current transcripts', () => {
  const excerpts = [...readme.matchAll(/\]\((samples\/[^)]+)\).*\n\n```text\n([\s\S]*?)```/g)]
  expect(excerpts).toHaveLength(3)
  for (const [, path, block] of excerpts) expect(readFileSync(join(root, path!), 'utf8')).toContain(block)
})

test('Getting started installs with the commands that `npm run test:machine -- ordinary-user` runs from the README', () => {
  const lines = readFileSync(join(root, 'docs/getting-started.md'), 'utf8').match(/^npm ci && .*/gm)!
  for (const command of lines.flatMap(line => line.split(' && '))) expect(readme).toContain(command)
})
