/** What the README shows of a sample is what the sample's transcript has. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')
const readme = readFileSync(join(root, 'README.md'), 'utf8')

test('outputs of samples are as the tool prints them now', () => {
  const excerpts = [...readme.matchAll(/\]\((samples\/[^)]+)\).*\n\n```text\n([\s\S]*?)```/g)]
  expect(excerpts).toHaveLength(3)
  for (const [, path, block] of excerpts) expect(readFileSync(join(root, path!), 'utf8')).toContain(block)
})

test('every link leads to a file', () => {
  const paths = [...readme.matchAll(/\]\((?!https:)([^)#]+)/g)].map(([, path]) => path!)
  expect(paths.filter(path => !existsSync(join(root, path)))).toEqual([])
})
