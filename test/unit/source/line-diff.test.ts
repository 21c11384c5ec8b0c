/** Tests that the line diff reproduces the new text and leaves unchanged lines alone. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { computeLineEdits, findLineReplacements } from '../../../server/src/core/source/line-diff.ts'

test('applying the edits gives the new text', () => {
  const texts = fc.string({ unit: fc.constantFrom('a', 'b\n', 'c\r\n', '\n'), maxLength: 12 })
  fc.assert(
    fc.property(texts, texts, (before, after) => {
      const edited = computeLineEdits({ path: 'file', text: before }, after).reduceRight(
        (text, { span, newText }) => text.slice(0, span.start) + newText + text.slice(span.end),
        before,
      )
      expect(edited).toBe(after)
    }),
  )
})

test('a changed line is one replacement, separate from a later insertion', () => {
  expect(findLineReplacements(['a', 'b', 'c'], ['a', 'x', 'c', 'd'])).toEqual([
    { from: 1, to: 2, start: 1, end: 2 },
    { from: 3, to: 3, start: 3, end: 4 },
  ])
})
