/** Tests that the documented size limits are the real ones. */
import { expect, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { readSource } from '../../support/source-files.ts'

test('docs/limits.md lists every limit', () => {
  const rows = Object.values(inputLimits).map(({ max, counted }) => `| ${max.toLocaleString('en-US')} | ${counted} |`)
  expect(readSource('docs/limits.md')).toContain(`| Limit | Of |\n|---|---|\n${rows.join('\n')}\n\n`)
})
