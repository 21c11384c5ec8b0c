/** Tests source excerpts: they fit in the terminal, and carets never extend past the visible part of the line. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { printSourceExcerpt } from '../../../../server/src/cli/terminal/source-excerpt.ts'
import { createPainter, getTextWidth } from '../../../../server/src/cli/terminal/terminal-text.ts'

const fragments = fc.constantFrom('a', '\t', '日', 'é', 'word', 'x'.repeat(60), '😀', 'y'.repeat(25_000))

test('carets stay within the visible line', () => {
  fc.assert(
    fc.property(fc.array(fragments, { minLength: 1, maxLength: 8 }), fc.nat(), fc.nat(), (parts, offset, length) => {
      const text = `z${parts.join('')}z`
      const start = offset % text.length
      const end = Math.min(text.length, start + 1 + (length % text.length))
      const rows = printSourceExcerpt(
        { span: { file: { path: 'a', text }, start, end } },
        80,
        createPainter(false),
        marks => marks,
      )
      const [lineWidth, caretRowWidth] = [getTextWidth(rows.at(-2)!), getTextWidth(rows.at(-1)!)]
      expect(lineWidth).toBeLessThanOrEqual(80)
      expect(caretRowWidth).toBeLessThanOrEqual(lineWidth)
      expect(rows.at(-1)).toContain('^')
    }),
    { numRuns: 300 },
  )
})
