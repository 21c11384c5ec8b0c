/** Tests that the documented size limits are the real ones. */
import { expect, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { readSource } from '../../support/source-files.ts'

const rows = Object.values(inputLimits).map(({ max, counted }) => `| ${max.toLocaleString('en-US')} | ${counted} |`)
const readRows = (path: string) =>
  readSource(path).split('| Limit | Of |\n|---|---|\n')[1]!.split('\n\n')[0]!.split('\n')

test('docs/limits.md shows real limits', () => {
  expect(rows).toEqual(expect.arrayContaining(readRows('docs/limits.md')))
})
