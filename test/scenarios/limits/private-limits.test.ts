/** Keeps limits that could drop input out of the readers. They belong in `source/limits.ts`, with a coverage entry. */
import { expect, test } from 'vitest'
import { productFiles, readSource } from '../../support/source-files.ts'
import { findPrivateLimits } from './find-private-limits.ts'
import { harmlessLimits } from './harmless-limits.ts'

const readerPattern =
  /^(?:source|syntax|deployments|project-config|model|workspace|change-review\/coverage|entry)\/|^(?:lsp\/files\/read-files|cli\/input\/load-workspace|client\/src\/(?:client-files|workspace-detection))$/

test('every limit in a reader is in source/limits.ts, or is known to be harmless', () => {
  const found = productFiles.flatMap(path => {
    const name = path.replace(/^server\/src\/(?:core\/)?|\.ts$/g, '')
    const isReader = readerPattern.test(name) && name !== 'source/limits'
    return isReader ? findPrivateLimits(readSource(path)).map(limit => `${name} ${limit}`) : []
  })
  const known = Object.values(harmlessLimits).flatMap(entries =>
    entries.flatMap(entry => {
      const [name, ...limits] = entry.split(' ')
      return limits.map(limit => `${name} ${limit}`)
    }),
  )
  expect(
    found.filter(limit => !known.includes(limit)),
    'remove these, move them to source/limits.ts, or say in test/scenarios/limits/harmless-limits.ts why they hide nothing',
  ).toEqual([])
  expect(
    known.filter(limit => !found.includes(limit)),
    'delete these from test/scenarios/limits/harmless-limits.ts',
  ).toEqual([])
})

test.each([
  ['const maxMigrationLength = 100_000', ['maxMigrationLength']],
  ['const limits = { size: 2 ** 20 }', ['limits']],
  ['text.slice(start, start + 200)', ['200']],
  ['text.slice(0, Math.min(end, 2 * 1024))', ['2048']],
  ['if (path.length > 8) skip()', ['8']],
  ['for (let round = 0; round < 50; round++);', ['50']],
  ['const defaultPort = 9042; port < 65_535; text.slice(0, -1); depth > inputLimits.yamlDepth.max', []],
])('finds the limits in %s', (source, limits) => {
  expect(findPrivateLimits(source)).toEqual(limits)
})
