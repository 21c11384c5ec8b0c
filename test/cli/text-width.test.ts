/** Terminal columns of text, which align tables and carets. */
import { expect, test } from 'vitest'
import { getTextWidth } from '../../server/src/cli/paint.ts'

test.each([
  ['db1', 3],
  ['│ … →', 5],
  ['日本', 4],
  ['✅', 2],
  ['😀', 2],
  ['e\u0301', 1],
  ['a\u200bb', 2],
])('%s takes %i columns', (text, columns) => {
  expect(getTextWidth(text)).toBe(columns)
})
