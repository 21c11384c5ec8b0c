/**
 * Semantic tokens entry point, for highlighting beyond the editor's grammar: dispatches to the provider for each kind
 * of file.
 */

import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCqlSemanticTokens } from './cql/semantic-tokens.ts'
import type { SemanticToken, SemanticTokenKind } from './editor-types.ts'
import { resolveCqlSeries } from './formatting.ts'
import type { NamedEntity } from './occurrences/named-entity.ts'
import { getNameOccurrences } from './occurrences/occurrences.ts'
import { getSavedOutputSemanticTokens } from './saved-output/annotations.ts'
import { getWireGuardSemanticTokens } from './wireguard/annotations.ts'

/** All token kinds, in the order of the LSP legend. */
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
  'downState',
]

/** Returns the semantic tokens of a file, in source order. */
export function getSemanticTokens(snapshot: Snapshot, path: string): readonly SemanticToken[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  if (parsed.kind === 'wireguard') return getWireGuardSemanticTokens(parsed)
  if (parsed.kind === 'saved-output') return getSavedOutputSemanticTokens(parsed)
  if (parsed.kind === 'cql') return getCqlSemanticTokens(parsed, resolveCqlSeries(snapshot, path))
  const names = getNameOccurrences(snapshot).filter(({ span }) => span.file === parsed.file)
  const tokens = [
    ...names.map(({ entity, span }) => ({ span, kind: classifyEntity(entity) })),
    ...listValueTokens(parsed),
  ]
  // A name is more specific than a value that starts with it, so names come first and win.
  let end = 0
  return tokens
    .sort((a, b) => a.span.start - b.span.start)
    .filter(({ span }) => {
      const isFree = span.start >= end && span.end > span.start
      if (isFree) end = span.end
      return isFree
    })
}

function classifyEntity(entity: NamedEntity): SemanticTokenKind {
  switch (entity.kind === 'missing' ? entity.expectedKind : entity.kind) {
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

/** Classifies quantities with units, and the name and value of options. Editor grammars treat both as plain text. */
function listValueTokens(parsed: ParsedFile): readonly SemanticToken[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
    case 'foretell-yaml':
      return parsed.root ? [...listQuantityTokens(parsed.root)] : []
    case 'rackdc':
    case 'topology':
      return parsed.entries.flatMap(({ keySpan, valueSpan }) => [
        createToken(keySpan, parsed.kind === 'topology' ? 'number' : 'property'),
        createToken(valueSpan, 'enumMember'),
      ])
    case 'jvm-options':
      return parsed.lines.flatMap(({ span }) => listOptionTokens(span))
    case 'cassandra-env':
      return [
        ...parsed.assignments.flatMap(({ name, span, valueSpan }) => [
          createToken(createSpan(span.file, span.start, span.start + name.length), 'variable'),
          createToken(valueSpan, classifyValue(getSpanText(valueSpan))),
        ]),
        ...parsed.flags.flatMap(({ span }) => listOptionTokens(span)),
      ]
    default:
      return []
  }
}

const createToken = (span: Span, kind: SemanticTokenKind): SemanticToken => ({ span, kind })

function classifyValue(text: string): SemanticTokenKind {
  return /^\d/.test(text) ? 'number' : 'string'
}

function* listQuantityTokens(node: YamlNode): Generator<SemanticToken> {
  if (node.kind === 'mapping') for (const { value } of node.entries) if (value) yield* listQuantityTokens(value)
  if (node.kind === 'sequence') for (const item of node.items) if (item) yield* listQuantityTokens(item)
  if (node.kind === 'scalar' && node.style === 'plain' && /^\d+ ?[A-Za-z/]{1,5}$/.test(node.text))
    yield createToken(node.span, 'number')
}

/** Splits an option such as `-XX:Name=value`, `-Xmx4G` or `-Dname=value` into name and value tokens. */
function listOptionTokens(span: Span): readonly SemanticToken[] {
  const text = getSpanText(span)
  const nameLength = /^-(?:X(?:m[sxn]|ss)|XX:[+-]?\w+|[^=\s]+)/.exec(text)?.[0].length ?? 0
  const valueStart = nameLength + (text[nameLength] === '=' ? 1 : 0)
  const { file, start, end } = span
  const option = createToken(createSpan(file, start, start + nameLength), 'property')
  return valueStart < text.length
    ? [option, createToken(createSpan(file, start + valueStart, end), classifyValue(text.slice(valueStart)))]
    : [option]
}
