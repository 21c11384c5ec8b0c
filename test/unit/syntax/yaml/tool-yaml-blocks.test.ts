/** Tests that parsing a large document block by block gives the same result as parsing it whole. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseToolYaml } from '../../../../server/src/core/syntax/yaml/tool-yaml.ts'
import { composeBlocks } from '../../../../server/src/core/syntax/yaml/tool-yaml-blocks.ts'
import { yamlDialects } from '../../../../server/src/core/syntax/yaml/tool-yaml-dialects.ts'
import { shareOfRuns } from '../../../support/test-size.ts'

const service = (index: number) => `  db${index}: # a node
    image: "cassandra:4.1"
    environment: { <<: *env, RACK: r${index} }
    command: |+
      run
      # it

    ports:
    - 9042
    empty:
# between
`
const lines =
  `---\nx-env: &env\n  A: 1\nservices:\n${Array.from({ length: 16 }, (_, i) => service(i)).join('')}name: x\n`.split(
    '\n',
  )

const snippets = [
  ...[
    'a: "open',
    'b: close"',
    "c: 'x",
    'a: [',
    'b: ]',
    '}',
    'a: |',
    'a: >-',
    'a: &x',
    'a: *x',
    '<<: *env',
    '? k',
    ': v',
  ],
  ...[
    '- item',
    'text',
    '"q": 1',
    'db3:',
    'a:',
    'a: !reset',
    '---',
    '...',
    '# c',
    '',
    'a: b: c',
    '&y',
    '!!map',
    'a: 1\r',
  ],
]
const edit = fc.record({
  line: fc.nat(lines.length - 1),
  replaces: fc.nat(2),
  indent: fc.constantFrom(0, 1, 2, 2, 4, 4, 6),
  snippet: fc.constantFrom(...snippets),
})

test('the result equals that of a whole parse', () => {
  let splitCount = 0
  const property = fc.property(
    fc.array(edit, { maxLength: 2 }),
    fc.constantFrom(yamlDialects.compose, yamlDialects.kubernetes, yamlDialects.ansible),
    (edits, dialect) => {
      const edited = edits.reduce(
        (result, { line, replaces, indent, snippet }) => result.toSpliced(line, replaces, ' '.repeat(indent) + snippet),
        lines,
      )
      const parse = (firstLine: string) => {
        const text = [firstLine, ...edited].join('\n')
        if (composeBlocks(text)) splitCount++
        return JSON.stringify(parseToolYaml({ path: 'a.yaml', text }, dialect), (key, value) =>
          key === 'file' ? undefined : value,
        )
      }
      // A tab anywhere turns the splitting off.
      expect(parse('# x')).toBe(parse('#\tx'))
    },
  )
  fc.assert(property, { numRuns: shareOfRuns(400) })
  expect(splitCount).toBeGreaterThan(shareOfRuns(150))
}, 60_000)
