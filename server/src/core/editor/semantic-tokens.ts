/** What words are, for colours beyond the grammar: which feature answers for which kind of file. */

import { type Span, spanOf, textAt } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { cqlSemanticTokens } from './cql/semantic-tokens.ts'
import type { SemanticToken, SemanticTokenKind } from './editor-types.ts'
import { releaseOf } from './formatting.ts'
import type { MentionedThing } from './names/mentioned-thing.ts'
import { mentionsOf } from './names/mentions.ts'
import { wireguardSemanticTokens } from './wireguard/annotations.ts'

/** Every kind, in the order that the protocol's legend has. */
export const semanticTokenKinds: readonly SemanticTokenKind[] = [
  'keyword',
  'namespace',
  'class',
  'property',
  'variable',
  'enumMember',
  'type',
  'string',
  'number',
]

/** In the order of the file. */
export function semanticTokensOf(snapshot: Snapshot, path: string): readonly SemanticToken[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  if (parsed.kind === 'wireguard') return wireguardSemanticTokens(parsed)
  if (parsed.kind === 'cql') return cqlSemanticTokens(parsed, releaseOf(snapshot, path))
  const names = mentionsOf(snapshot).filter(({ span }) => span.file === parsed.file)
  const tokens = [...names.map(({ thing, span }) => ({ span, kind: kindOfThing(thing) })), ...valuesOf(parsed)]
  // A name says more than the value that begins with it, and comes first here.
  let end = 0
  return tokens
    .sort((a, b) => a.span.start - b.span.start)
    .filter(({ span }) => {
      const isFree = span.start >= end && span.end > span.start
      if (isFree) end = span.end
      return isFree
    })
}

function kindOfThing(thing: MentionedThing): SemanticTokenKind {
  switch (thing.kind === 'missing' ? thing.of : thing.kind) {
    case 'datacenter':
    case 'rack':
      return 'enumMember'
    case 'keyspace':
      return 'namespace'
    case 'address':
      return 'number'
    default:
      return 'variable'
  }
}

/** What is written with a unit, and the two sides of an option: grammars take both for plain text. */
function valuesOf(parsed: ParsedFile): readonly SemanticToken[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
    case 'foretell-yaml':
      return parsed.root ? [...quantitiesIn(parsed.root)] : []
    case 'rackdc':
    case 'topology':
      return parsed.entries.flatMap(({ keySpan, valueSpan }) => [
        token(keySpan, parsed.kind === 'topology' ? 'number' : 'property'),
        token(valueSpan, 'enumMember'),
      ])
    case 'jvm-options':
      return parsed.lines.flatMap(({ span }) => optionTokens(span))
    case 'cassandra-env':
      return [
        ...parsed.assignments.flatMap(({ name, span, valueSpan }) => [
          token(spanOf(span.file, span.start, span.start + name.length), 'variable'),
          token(valueSpan, kindOfValue(textAt(valueSpan))),
        ]),
        ...parsed.flags.flatMap(({ span }) => optionTokens(span)),
      ]
    default:
      return []
  }
}

const token = (span: Span, kind: SemanticTokenKind): SemanticToken => ({ span, kind })

function kindOfValue(text: string): SemanticTokenKind {
  return /^\d/.test(text) ? 'number' : 'string'
}

function* quantitiesIn(node: YamlNode): Generator<SemanticToken> {
  if (node.kind === 'mapping') for (const { value } of node.entries) if (value) yield* quantitiesIn(value)
  if (node.kind === 'sequence') for (const item of node.items) if (item) yield* quantitiesIn(item)
  if (node.kind === 'scalar' && node.style === 'plain' && /^\d+ ?[A-Za-z/]{1,5}$/.test(node.text))
    yield token(node.span, 'number')
}

/** `-XX:Name=value`, `-Xmx4G`, `-Dname=value`. */
function optionTokens(span: Span): readonly SemanticToken[] {
  const text = textAt(span)
  const name = /^-(?:X(?:m[sxn]|ss)|XX:[+-]?\w+|[^=\s]+)/.exec(text)?.[0].length ?? 0
  const value = name + (text[name] === '=' ? 1 : 0)
  const { file, start, end } = span
  const option = token(spanOf(file, start, start + name), 'property')
  return value < text.length
    ? [option, token(spanOf(file, start + value, end), kindOfValue(text.slice(value)))]
    : [option]
}
