/** Tests the width of text in terminal columns, which is used to align tables and carets. */
import { expect, test } from 'vitest'
import { getTextWidth } from '../../../../server/src/cli/terminal/terminal-text.ts'

test.each([
  ['db1', 3],
  ['│ … →', 5],
  ['日本', 4],
  ['✅', 2],
  ['😀', 2],
  ['e\u0301', 1],
  ['a\u200bb', 2],
])('%s is %i columns wide', (text, columns) => {
  expect(getTextWidth(text)).toBe(columns)
})
