/** What the README shows of a sample is what the sample's transcript has. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')
const page = readFileSync(join(root, 'README.md'), 'utf8')

test('outputs of samples are as the tool prints them now', () => {
  const shown = [...page.matchAll(/\]\((samples\/[^)]+)\).*\n\n```text\n([\s\S]*?)```/g)]
  expect(shown).toHaveLength(3)
  for (const [, path, block] of shown) expect(readFileSync(join(root, path!), 'utf8')).toContain(block)
})

test('every link leads to a file', () => {
  const paths = [...page.matchAll(/\]\((?!https:)([^)#]+)/g)].map(([, path]) => path!)
  expect(paths.filter(path => !existsSync(join(root, path)))).toEqual([])
})
