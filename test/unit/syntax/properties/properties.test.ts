/** Tests that properties files are parsed as java.util.Properties parses them, with a span for every part. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { findPropertyEntry, parseSnitchProperties } from '../../../../server/src/core/syntax/properties/properties.ts'

const parse = (text: string, path = 'db1/cassandra-rackdc.properties') =>
  parseSnitchProperties({ path, text }, 'rackdc')
const parsePairs = (text: string) => parse(text).entries.map(entry => [entry.key, entry.value])

test.each<[string, [string, string][]]>([
  [
    'dc=dc1\nrack=rack1\n',
    [
      ['dc', 'dc1'],
      ['rack', 'rack1'],
    ],
  ],
  ['dc : dc1', [['dc', 'dc1']]],
  ['dc dc1', [['dc', 'dc1']]],
  ['dc\tdc1', [['dc', 'dc1']]],
  ['  dc = dc1  ', [['dc', 'dc1  ']]],
  ['dc = = dc1', [['dc', '= dc1']]],
  ['dc', [['dc', '']]],
  ['dc=', [['dc', '']]],
  ['# dc=a\n! dc=b\ndc=c # not a comment', [['dc', 'c # not a comment']]],
  ['dc=one\\\n   two', [['dc', 'onetwo']]],
  [
    'dc=one\\\\\nrack=r',
    [
      ['dc', 'one\\'],
      ['rack', 'r'],
    ],
  ],
  ['d\\\n  c=x', [['dc', 'x']]],
  ['\\\n# comment\ndc=x', [['dc', 'x']]],
  [
    'dc=a\\\n\nrack=r',
    [
      ['dc', 'a'],
      ['rack', 'r'],
    ],
  ],
  ['a\\ b\\:c=v', [['a b:c', 'v']]],
  ['dc=\\u0041\\t\\n\\x', [['dc', 'A\t\nx']]],
  [
    'dc=a\r\nrack=b\rprefer_local=true',
    [
      ['dc', 'a'],
      ['rack', 'b'],
      ['prefer_local', 'true'],
    ],
  ],
  ['dc=München', [['dc', 'MÃ¼nchen']]],
  ['10.0.0.1=DC1:RAC1', [['10.0.0.1', 'DC1:RAC1']]],
  ['fe80\\:\\:1=DC1:RAC1', [['fe80::1', 'DC1:RAC1']]],
  ['fe80::1=DC1:RAC1', [['fe80', ':1=DC1:RAC1']]],
])('%j', (text, expected) => {
  expect(parsePairs(text)).toEqual(expected)
})

test('the last duplicate key wins, and keys are case-sensitive', () => {
  expect(findPropertyEntry(parse('dc=a\nDC=b\ndc=c'), 'dc')?.value).toBe('c')
})

test('stops at a malformed escape, as Java does, and reports its span', () => {
  const parsed = parse('dc=a\nrack=\\u12\nprefer_local=true')
  expect(parsed.entries.map(entry => entry.key)).toEqual(['dc'])
  expect(parsed.problems.map(problem => [problem.kind, getSpanText(problem.span)])).toEqual([
    ['properties-escape', 'rack=\\u12'],
  ])
})

test('records the spans of the key, the value and the entry', () => {
  const [dc, rack] = parse('# places\n dc =  dc1 \nrack=ra\\\n  ck').entries
  expect([getSpanText(dc!.keySpan), getSpanText(dc!.valueSpan), getSpanText(dc!.span)]).toEqual([
    'dc',
    'dc1 ',
    'dc =  dc1 ',
  ])
  expect([getSpanText(rack!.keySpan), getSpanText(rack!.valueSpan)]).toEqual(['rack', 'ra\\\n  ck'])
})

test('treats placeholders as unknown, and a whole-line expression as possibly setting any key', () => {
  expect(parse('dc={{ dc }}\nrack=r1').entries.map(entry => entry.placeholder)).toEqual([true, false])
  expect(parse('dc={{ dc }}\nrack=r1')).toMatchObject({ template: false, keysMayBeElsewhere: false })
  expect(parse('# {{ managed }}\ndc=dc1')).toMatchObject({ template: false, keysMayBeElsewhere: false })
  expect(parse('{{ rackdc }}')).toMatchObject({ keysMayBeElsewhere: true })
  expect(parse('{% if x %}\ndc=a\n{% endif %}')).toMatchObject({ template: true, keysMayBeElsewhere: true })
  expect(parse('dc=a', 'cassandra-rackdc.properties.j2').template).toBe(true)
})

test('reports only the merge conflict in a conflicted file', () => {
  const parsed = parse('dc=a\n<<<<<<< HEAD\nrack=b\n=======\nrack=c\n>>>>>>> other\n')
  expect(parsed.entries).toEqual([])
  expect(parsed.problems.map(problem => problem.kind)).toEqual(['merge-conflict'])
})

const anyText = fc.string({
  unit: fc.oneof(
    fc.constantFrom(
      '=',
      ':',
      ' ',
      '\\',
      '\n',
      '\r',
      '#',
      '!',
      'dc',
      'rack',
      '\\u',
      '{{',
      '}}',
      '{%',
      '\f',
      'ü',
      '\ud800',
    ),
    fc.string({ unit: 'binary', maxLength: 3 }),
  ),
  maxLength: 60,
})

test('parses arbitrary text and keeps spans inside it', () => {
  fc.assert(
    fc.property(anyText, text => {
      const parsed = parse(text)
      for (const entry of parsed.entries)
        for (const span of [entry.span, entry.keySpan, entry.valueSpan]) {
          expect(span.start).toBeGreaterThanOrEqual(0)
          expect(span.end).toBeGreaterThanOrEqual(span.start)
          expect(span.end).toBeLessThanOrEqual(text.length)
        }
    }),
    { numRuns: 500 },
  )
})
