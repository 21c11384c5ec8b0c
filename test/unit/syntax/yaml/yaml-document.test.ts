/** Tests that YAML is parsed as SnakeYAML parses it: trees, spans and errors, and recovery in a malformed file. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import {
  parseYamlBoolean,
  parseYamlFloat,
  parseYamlInteger,
  resolveImplicitType,
} from '../../../../server/src/core/syntax/yaml/snake-yaml.ts'
import { parseYamlDocument } from '../../../../server/src/core/syntax/yaml/yaml-document.ts'
import type { YamlNode } from '../../../../server/src/core/syntax/yaml/yaml-tree.ts'

type PlainValue = string | null | PlainValue[] | { [key: string]: PlainValue }

function toPlainValue(node: YamlNode | undefined): PlainValue {
  if (!node) return null
  if (node.kind === 'scalar') return node.text
  if (node.kind === 'sequence') return node.items.map(toPlainValue)
  return Object.fromEntries(node.entries.map(entry => [entry.key.text, toPlainValue(entry.value)]))
}
const parse = (text: string) => parseYamlDocument({ path: 'cassandra.yaml', text })

describe('syntax trees', () => {
  test.each<[string, PlainValue]>([
    ['a: 1\nb:\n- x\n-\n- - y\nc: {d: e, f}\n', { a: '1', b: ['x', null, ['y']], c: { d: 'e', f: null } }],
    [
      'a: |\n  one\n   two\n\nb: >-\n  one\n  two\n\n  three\nc: end\n',
      { a: 'one\n two\n', b: 'one two\nthree', c: 'end' },
    ],
    [
      "a: plain\n  text # comment\nb: \"q\\t\\u0041 \\\n  r\"\nc: 'it''s'\n",
      { a: 'plain text', b: 'q\tA r', c: "it's" },
    ],
    ['x: &n\n  p: 1\n  q: 2\ny:\n  <<: *n\n  q: 3\n', { x: { p: '1', q: '2' }, y: { p: '1', q: '3' } }],
    ['? a\n: b\n"c": d\n', { a: 'b', c: 'd' }],
    ['%YAML 1.1\n---\na: b\n...\n', { a: 'b' }],
    ['', null],
    ['# only\n', null],
  ])('%j', (text, expected) => {
    const { root, problems } = parse(text)
    expect(problems.map(problem => problem.kind)).toEqual([])
    expect(toPlainValue(root)).toEqual(expected)
  })

  test('records the span of every scalar', () => {
    const text = "a: 'x y'\nb:\n  - c: 12\n"
    const spanTexts: string[] = []
    const visit = (node: YamlNode | undefined): void => {
      if (node?.kind === 'scalar') spanTexts.push(text.slice(node.span.start, node.span.end))
      else if (node?.kind === 'sequence') node.items.forEach(visit)
      else
        for (const entry of node?.entries ?? []) {
          visit(entry.key)
          visit(entry.value)
        }
    }
    visit(parse(text).root)
    expect(spanTexts).toEqual(['a', "'x y'", 'b', 'c', '12'])
  })
})

describe('syntax errors', () => {
  test.each([
    ['a: b: c\n', 'second-colon'],
    ['a:\tb\n', 'tab-as-blank'],
    ['a: "x\n', 'quote-not-closed'],
    ['a: *x\n', 'undefined-alias'],
    ['a: @b\n', 'cannot-start-value'],
    ['a: !foo b\n', 'unknown-tag'],
    ['a: !!seq b\n', 'collection-tag-on-text'],
    ['a: 1\n---\nb: 2\n', 'several-documents'],
    ['a: \u0007\n', 'control-character'],
    ['a: [b\n', 'bracket-list-not-closed'],
    ['a: 1\n b: 2\n', 'bad-indentation'],
    ['foo\nbar: 1\n', 'second-colon'],
    ['[a]: b\n', 'key-not-scalar'],
    ['a: &x [*x]\n', 'recursive-alias'],
  ])('%j', (text, kind) => {
    expect(parse(text).problems.map(problem => problem.kind)).toContain(kind)
  })

  test('checks the tag of only the last value of a duplicate key', () => {
    expect(parse('a:\n  b: !foo c\n  b: d\na: 1\n').problems).toEqual([])
    expect(parse('a: b\na: !foo c\n').problems).toHaveLength(1)
  })

  test('recovers after a malformed line', () => {
    const { root, problems } = parse('a: 1\nb: {c: d\ne: 2\nf: "g\nh: 3\n')
    expect(problems).toHaveLength(2)
    expect(toPlainValue(root)).toMatchObject({ a: '1', e: '2', h: '3' })
  })
})

describe('SnakeYAML scalar types', () => {
  test.each([
    ['yes', 'bool'],
    ['y', 'str'],
    ['017', 'int'],
    ['1_000', 'int'],
    ['1:30', 'int'],
    ['0x1F', 'int'],
    ['1.5', 'float'],
    ['.inf', 'float'],
    ['~', 'null'],
    ['', 'null'],
    ['2001-01-01', 'timestamp'],
    ['10s', 'str'],
  ])('resolves %s as %s', (text, type) => {
    expect(resolveImplicitType(text, 'snake-1')).toBe(type)
    expect(resolveImplicitType(text, 'snake-2')).toBe(type)
  })
  test('both versions resolve 1e3 as a float, and SnakeYAML 2 resolves 0_ as a string', () => {
    expect([
      resolveImplicitType('1e3', 'snake-1'),
      resolveImplicitType('1e3', 'snake-2'),
      resolveImplicitType('0_', 'snake-2'),
    ]).toEqual(['float', 'float', 'str'])
  })
  test.each([
    ['017', 15n],
    ['1_000', 1000n],
    ['1:30', 90n],
    ['0x1F', 31n],
    ['-0b11', -3n],
    ['08', undefined],
    ['1.5', undefined],
    ['', undefined],
  ])('parses %s as an integer', (text, value) => {
    expect(parseYamlInteger(text)).toBe(value)
  })
  test.each([
    ['10d', 10],
    ['1e3', 1000],
    ['-.inf', Number.NEGATIVE_INFINITY],
    ['0x1p3', 8],
    ['1:30.5', 90.5],
    ['abc', undefined],
  ])('parses %s as a float', (text, value) => {
    expect(parseYamlFloat(text)).toBe(value)
  })
  test('parses booleans case-insensitively and returns null for anything else', () => {
    expect([parseYamlBoolean('YeS'), parseYamlBoolean('off'), parseYamlBoolean('1')]).toEqual([true, false, null])
  })
})

describe('templates', () => {
  test('placeholders make values unknown and cause no errors', () => {
    const text =
      'cluster_name: {{ name }}\nseeds: "{{ a }},{{ b }}"\n{% if x %}\nnum_tokens: 16\n{% endif %}\nlisten_address: $IP\nport: 7000\n'
    const yaml = parseCassandraYaml({ path: 'cassandra.yaml.j2', text })
    expect(yaml.problems).toEqual([])
    expect(yaml.template).toBe(true)
    const placeholderKeys = yaml.root?.entries
      .filter(entry => entry.value?.kind === 'scalar' && entry.value.placeholder)
      .map(entry => entry.key.text)
    expect(placeholderKeys).toEqual(['cluster_name', 'seeds', 'listen_address'])
  })
  test('an expression on its own line may set any key', () => {
    expect(
      parseCassandraYaml({ path: 'cassandra.yaml', text: 'num_tokens: 16\n{{ more | to_nice_yaml }}\n' })
        .keysMayBeElsewhere,
    ).toBe(true)
    expect(parseCassandraYaml({ path: 'cassandra.yaml', text: 'num_tokens: {{ n }}\n' }).keysMayBeElsewhere).toBe(false)
  })
  test('ignores a placeholder in a comment', () => {
    expect(parseCassandraYaml({ path: 'cassandra.yaml', text: 'num_tokens: 16 # ${N}\n# {{ x }}\n' })).toMatchObject({
      template: false,
      problems: [],
    })
  })
  test('a value that the following template lines generate is unknown', () => {
    const yaml = parseCassandraYaml({
      path: 'cassandra.yaml',
      text: 'data_file_directories:\n{% for d in dirs %}\n{% endfor %}\nnum_tokens: 16\n',
    })
    expect(yaml.root?.entries[0]?.value).toMatchObject({ placeholder: true })
  })
})

test('parses arbitrary text and keeps spans inside it', () => {
  const fragment = fc.constantFrom(
    'a',
    ': ',
    '\n',
    '  ',
    '- ',
    '[',
    ']',
    '{',
    '}',
    ',',
    '"',
    "'",
    '&x',
    '*x',
    '!t',
    '|',
    '>',
    '#',
    '%',
    '\t',
    '? ',
    '\u0000',
    '\u2028',
    '{{',
    '}}',
    '---\n',
    '<<: ',
  )
  fc.assert(
    fc.property(fc.array(fragment, { maxLength: 40 }), fragments => {
      const text = fragments.join('')
      for (const { problems } of [parse(text), parseCassandraYaml({ path: 'cassandra.yaml', text })])
        for (const { span } of problems)
          expect(span.start >= 0 && span.end >= span.start && span.end <= text.length).toBe(true)
    }),
    { numRuns: 2000 },
  )
})

test('parses pathological input in linear time', () => {
  for (const text of [
    '['.repeat(200_000),
    'a: '.repeat(50_000),
    '- '.repeat(50_000),
    `a: ${'"'.repeat(99_999)}`,
    '{{'.repeat(100_000),
    '&a '.repeat(50_000),
    'x\n'.repeat(50_000),
    `a: |\n${' \n'.repeat(50_000)}`,
  ])
    expect(parseCassandraYaml({ path: 'cassandra.yaml', text }).kind).toBe('cassandra-yaml')
})
