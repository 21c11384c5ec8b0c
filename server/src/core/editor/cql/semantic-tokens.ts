/**
 * Semantic tokens for CQL keyspace, table and role statements: keywords, keyspaces, tables, properties, datacenters and
 * numbers.
 */
import { classifyCqlWord } from '../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { createSpan } from '../../source/span.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { CqlName, CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { SemanticToken, SemanticTokenKind } from '../editor-types.ts'
import { listDatacenterNames } from './datacenter-names.ts'

/** Returns the tokens in source order. Data statements are left to the editor's grammar. */
export function getCqlSemanticTokens(parsed: ParsedCql, series: VersionSeries): readonly SemanticToken[] {
  const nameKinds = classifyNames(parsed)
  const tokens: SemanticToken[] = []
  for (const statement of parsed.statements)
    if (statement.kind !== 'other' && statement.kind !== 'broken')
      for (const token of classifyStatement(statement, nameKinds, series)) tokens.push(token)
  return tokens
}

/**
 * Maps the start offset of each name in a file to its token kind. The offset may be before or after an opening quote.
 */
function classifyNames(parsed: ParsedCql): ReadonlyMap<number, SemanticTokenKind> {
  const kinds = new Map<number, SemanticTokenKind>()
  for (const { span } of listDatacenterNames(parsed)) kinds.set(span.start, 'enumMember')
  for (const { span } of parsed.statements.flatMap(findKeyspaceName)) kinds.set(span.start, 'namespace')
  for (const statement of parsed.statements) {
    if ('properties' in statement) for (const { name } of statement.properties) kinds.set(name.span.start, 'property')
    if (!('columns' in statement)) continue
    if (statement.name) kinds.set(statement.name.span.start, 'class')
    for (const { name } of statement.columns) kinds.set(name.span.start, 'variable')
  }
  return kinds
}

function findKeyspaceName(statement: CqlStatement): readonly CqlName[] {
  if (!('tree' in statement)) return []
  const name = 'keyspace' in statement ? statement.keyspace : statement.name
  return name && !name.placeholder ? [name] : []
}

function* classifyStatement(
  { span }: CqlStatement,
  nameKinds: ReadonlyMap<number, SemanticTokenKind>,
  series: VersionSeries,
): Generator<SemanticToken> {
  for (const { kind, text, start, end } of tokenizeCql(span.file.text, span.start, span.end)) {
    const isQuoted = kind === 'string' || kind === 'quoted-name'
    const nameKind = nameKinds.get(start) ?? (isQuoted ? nameKinds.get(start + 1) : undefined)
    const semanticKind = nameKind ?? classifyToken(kind, text, series)
    if (semanticKind) yield { kind: semanticKind, span: createSpan(span.file, start, end) }
  }
}

function classifyToken(kind: string, text: string, series: VersionSeries): SemanticTokenKind | undefined {
  if (kind === 'string') return 'string'
  if (kind === 'integer' || kind === 'float' || kind === 'duration') return 'number'
  if (kind !== 'word') return undefined
  const wordClass = classifyCqlWord(text, series)
  if (wordClass === 'native-type') return 'type'
  return wordClass === 'identifier' ? undefined : 'keyword'
}
