/** Tests the adapter for the `yaml` package, and compares it with the parser for cassandra.yaml. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { stringify } from 'yaml'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import {
  parseAnsibleYaml,
  parseComposeYaml,
  parseKubernetesYaml,
  splitYamlDocuments,
} from '../../../../server/src/core/syntax/yaml/tool-yaml.ts'
import { parseYamlDocument } from '../../../../server/src/core/syntax/yaml/yaml-document.ts'
import type { YamlNode } from '../../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { mutateYaml, variedYaml } from '../../../conformance/deployments/yaml/mutations.ts'

function toValue(node: YamlNode | undefined): unknown {
  if (!node) return null
  if (node.kind === 'scalar') return node.tag ? `${node.tag} ${node.text}` : node.text
  if (node.kind === 'sequence') return node.items.map(toValue)
  return Object.fromEntries(node.entries.map(({ key, value }) => [key.text, toValue(value)]))
}

const toFile = (text: string) => ({ path: 'a.yaml', text })
const parsers = [parseComposeYaml, parseKubernetesYaml, parseAnsibleYaml]

test.each<[string, unknown]>([
  ['a:\n  b: [\n  x,\ny\n]\n  c: {\n  d: e\n  }\n  f: g\n', { a: { b: ['x', 'y'], c: { d: 'e' }, f: 'g' } }],
  ['- a: "x\ny"\n  b: \'z\n\'\n- c\n', [{ a: 'x y', b: 'z ' }, 'c']],
  ['a:\tb\t# c\nd:\t\n  e: [\n\tf]\n', { a: 'b', d: { e: ['f'] } }],
  ['a: [cat, -, b, -]\n', { a: ['cat', '-', 'b', '-'] }],
  ['a: "b"# c\n', { a: 'b' }],
  ['\ufeffa: b\rc: d\r', { a: 'b', c: 'd' }],
  ['a: !vault |\n  x\nb: !unsafe "{{ y }}"\nc: !!str 1\n', { a: '!vault x\n', b: '!unsafe {{ y }}', c: '!!str 1' }],
  ['\ufeff- a: b\n  c: d\n', [{ a: 'b', c: 'd' }]],
  ['a: 5\u00a0km\n', { a: '5\u00a0km' }],
])('every tool accepts %j', (text, expected) => {
  for (const parse of parsers) {
    const { root, problem } = parse(toFile(text))
    expect([problem?.kind, toValue(root)]).toEqual([undefined, expected])
  }
})

test.each<[string, ...(string | undefined)[]]>([
  ['a: 1\na: 2\n', 'duplicate-key', undefined, undefined],
  ['a: !reset []\nb: !override {}\n', undefined, undefined, 'unknown-tag'],
  ['a: 1\n---\nb: 2\n', undefined, undefined, 'several-documents'],
  ['a: "it\\\'s"\n', undefined, undefined, 'unknown-escape'],
  ['# a\n\t# b\nc: d\n', undefined, 'tab-as-blank', 'tab-as-blank'],
  ['-\ta\n', 'tab-as-blank', 'tab-as-blank', 'tab-as-blank'],
  ['a: &b [*b]\n', 'recursive-alias', 'recursive-alias', 'recursive-alias'],
  ['[a]: b\n', 'key-not-scalar', 'key-not-scalar', 'key-not-scalar'],
])('%j in Compose, Kubernetes and Ansible', (text, ...expected) => {
  expect(parsers.map(parse => parse(toFile(text)).problem?.kind)).toEqual(expected)
})

test('a merge key overrides earlier keys only in Kubernetes', () => {
  const file = toFile('a: 1\n<<: { a: 2 }\n')
  expect(parsers.map(parse => toValue(parse(file).root))).toEqual([{ a: '1' }, { a: '2' }, { a: '1' }])
})

test('the documents of a manifest are parsed separately, with spans in the whole file', () => {
  const file = toFile('a: |\n  ---\n--- # second\n\tno\n---\nc: d\n')
  const documents = splitYamlDocuments(file.text).map(range => parseKubernetesYaml(file, range))
  expect(documents.map(({ problem }) => problem?.kind)).toEqual([undefined, 'tab-as-blank', undefined])
  expect(getSpanText(documents[2]!.root!.span)).toBe('c: d')
})

test('never throws, and keeps the span of a problem inside the text', () => {
  const pieces = fc.constantFrom(...'a:- \n\t"\'[]{},&*!|>?#%\\', ': ', '\n  ', '---\n', '<<: ')
  fc.assert(
    fc.property(fc.string({ unit: pieces, maxLength: 30, size: 'max' }), text => {
      const { start = 0, end = 0 } = parseComposeYaml(toFile(text)).problem?.span ?? {}
      expect(0 <= start && start <= end && end <= text.length).toBe(true)
    }),
    { numRuns: 400 },
  )
})

describe('the parser for cassandra.yaml agrees with the yaml package', () => {
  test('on generated documents in every style', () => {
    const text = fc.string({ unit: fc.constantFrom(...'ab1 #\'",[{é', ': ', 'a:b', 'a-', 'a\nb'), maxLength: 30 })
    const value = fc.oneof(text, fc.array(text), fc.array(fc.dictionary(fc.stringMatching(/^[a-z]{1,5}$/), text)))
    const documents = fc.dictionary(fc.stringMatching(/^[a-z]{1,8}$/), value, { minKeys: 1, maxKeys: 4 })
    const styles = fc.record({
      collectionStyle: fc.constantFrom('block' as const, 'flow' as const),
      defaultStringType: fc.constantFrom('PLAIN' as const, 'QUOTE_SINGLE' as const, 'QUOTE_DOUBLE' as const),
      lineWidth: fc.constantFrom(0, 25),
    })
    fc.assert(
      fc.property(documents, styles, (document, style) => {
        const file = toFile(stringify(document, { ...style, defaultKeyType: 'PLAIN', blockQuote: false }))
        const [own, library] = [parseYamlDocument(file), parseAnsibleYaml(file)]
        expect([own.problems, library.problem]).toEqual([[], undefined])
        expect(toValue(own.root)).toEqual(toValue(library.root))
      }),
      { numRuns: 100 },
    )
  })

  test('on the values of every mutated document that both accept', () => {
    const results = fc
      .sample(mutateYaml(variedYaml), { numRuns: 400, seed: 1 })
      .map(text => ({ text, own: parseYamlDocument(toFile(text)), library: parseAnsibleYaml(toFile(text)) }))
      .filter(({ own, library }) => own.problems.length === 0 && !library.problem)
    expect(results.length).toBeGreaterThan(100)
    for (const { text, own, library } of results) expect(toValue(own.root), text).toEqual(toValue(library.root))
  })
})
