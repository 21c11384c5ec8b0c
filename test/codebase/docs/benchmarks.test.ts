/** Tests that the benchmarks page has a row for each benchmark to update. The measured values are not checked. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

interface BenchmarkRows {
  readonly page: string
  readonly rows: { readonly [name: string]: readonly [label: string, peer: string] }
  readonly growth: { readonly [name: string]: string }
}

const rowsModulePath: string = '../../../tasks/bench/rows.mjs'
const { growth, page, rows } = (await import(rowsModulePath)) as BenchmarkRows

const text = readFileSync(page, 'utf8')

test('no two rows have the same first cell, by which `npm run bench` finds them', () => {
  const labels = Array.from(text.matchAll(/^\| ([^|\n]+) \|.*\n(?!\|-)/gm), ([, label]) => label)
  expect(labels).toEqual([...new Set(labels)])
})

test.each([
  ...Object.values(rows).map(([label, peer]) => `| ${label} | ${peer} |`),
  ...Object.values(growth).map(label => `| ${label} |`),
])('has the row %s', rowPrefix => {
  expect(text.split('\n').filter(line => line.startsWith(rowPrefix))).toHaveLength(1)
})
