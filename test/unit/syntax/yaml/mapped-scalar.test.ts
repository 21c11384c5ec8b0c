/** Tests that every character of a YAML scalar maps back to its source, in every scalar style. */
import { expect, test } from 'vitest'
import { toMappedScalar } from '../../../../server/src/core/syntax/yaml/mapped-scalar.ts'
import { parseYamlDocument } from '../../../../server/src/core/syntax/yaml/yaml-document.ts'

/** Formats the segments of a scalar's text, with each verbatim segment in brackets. */
function formatSegments(source: string): string {
  const { root } = parseYamlDocument({ path: 'a.yaml', text: source })
  const value = root?.kind === 'mapping' ? root.entries[0]!.value : undefined
  if (value?.kind !== 'scalar') throw new Error('no scalar')
  const mapped = toMappedScalar(value)
  expect(mapped.text).toBe(value.text)
  let start = 0
  return mapped.segments
    .map(({ end, kind, origins }) => {
      const text = mapped.text.slice(start, end)
      start = end
      const { file, start: originStart, end: originEnd } = origins.at(-1)!
      if (kind === 'verbatim') expect(file.text.slice(originStart, originEnd)).toBe(text)
      return kind === 'verbatim' ? `[${text}]` : text.replaceAll('\n', '\\n')
    })
    .join('')
}

test.each([
  ['plain', 'k: one two # three', '[one two]'],
  ['plain over lines', 'k: one\n  two\n\n  three', '[one] [two]\\n[three]'],
  ['single quotes', "k: 'it''s one'", "[it]'[s one]"],
  ['double quotes', 'k: "a \\"b\\" \\u0041\\n c"', '[a ]"[b]"[ ]A\\n[ c]'],
  ['double quotes over lines', 'k: "a \\\n   b\n  c"', '[a ][b] [c]'],
  ['a block text', 'k: |\n  one\n    two\n\n  three\n', '[one]\\n[  two]\\n\\n[three]\\n'],
  ['a block text that begins with an empty line', 'k: |\n\n  one\n', '\\n[one]\\n'],
  [
    'a folded text',
    'k: >\n  one\n  two\n\n  three\n    four\n  five\n',
    '[one] [two]\\n[three]\\n[  four]\\n[five]\\n',
  ],
  ['a stripped one', 'k: >-\n  one\n  two\nnext: 1', '[one] [two]'],
])('%s', (_, source, expected) => {
  expect(formatSegments(source)).toBe(expected)
})
