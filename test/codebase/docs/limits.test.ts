/** Tests that the documented size limits are the real ones. */
import { expect, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { readSource } from '../../support/source-files.ts'

test('docs/limits.md shows real limits, and links to the others', () => {
  const page = readSource('docs/limits.md')
  const rows = Object.values(inputLimits).map(({ max, counted }) => `| ${max.toLocaleString('en-US')} | ${counted} |`)
  const shown = page.split('| Limit | Of |\n|---|---|\n')[1]!.split('\n\n')[0]!.split('\n')

  expect(rows).toEqual(expect.arrayContaining(shown))
  expect(page).toContain('(../server/src/core/source/limits.ts)')
})
