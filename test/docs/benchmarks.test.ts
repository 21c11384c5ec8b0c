/** The page of benchmarks is written by the benchmarks, with a row for each of them. What they say is nobody's promise. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

interface BenchmarkRows {
  readonly page: string
  readonly mark: string
  readonly rows: { readonly [name: string]: readonly [label: string, peer: string] }
  readonly growth: { readonly [name: string]: string }
}

const rowsModulePath: string = '../../tasks/bench/rows.mjs'
const { growth, mark, page, rows } = (await import(rowsModulePath)) as BenchmarkRows

const text = readFileSync(page, 'utf8')

test('is written by `npm run bench`', () => {
  expect(text).toContain(mark)
  expect(text).toMatch(/^Node v\d+/m)
})

test.each([
  ...Object.values(rows).map(([label, peer]) => `| ${label} | ${peer} |`),
  ...Object.values(growth).map(label => `| ${label} |`),
])('has the row %s', rowPrefix => {
  expect(text.split('\n').filter(line => line.startsWith(rowPrefix))).toHaveLength(1)
})
