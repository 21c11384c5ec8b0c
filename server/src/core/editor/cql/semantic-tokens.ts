/**
 * What the words of keyspace, table and role statements are: keywords, keyspaces, tables, properties, datacenters,
 * numbers.
 */
import { cqlWordClass } from '../../catalog/cql-words.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { spanOf } from '../../source/span.ts'
import type { CqlStatement, ParsedCql } from '../../syntax/cql/file.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { SemanticToken, SemanticTokenKind } from '../editor-types.ts'
import { cqlMentionsOf } from './mentions.ts'

/** In the order of the file; data statements are left to the grammar of the editor. */
export function cqlSemanticTokens(parsed: ParsedCql, line: ReleaseLine): readonly SemanticToken[] {
  const names = kindsOfNames(parsed)
  const tokens: SemanticToken[] = []
  for (const statement of parsed.statements)
    if (statement.kind !== 'other' && statement.kind !== 'broken')
      for (const token of tokensIn(statement, names, line)) tokens.push(token)
  return tokens
}

/** What the names of a file are, by the offset at which each begins, without its quotes or with them. */
function kindsOfNames(parsed: ParsedCql): ReadonlyMap<number, SemanticTokenKind> {
  const kinds = new Map<number, SemanticTokenKind>()
  for (const { kind, span } of cqlMentionsOf(parsed))
    kinds.set(span.start, kind === 'keyspace' ? 'namespace' : 'enumMember')
  for (const statement of parsed.statements) {
    if ('properties' in statement) for (const { name } of statement.properties) kinds.set(name.span.start, 'property')
    if (!('columns' in statement)) continue
    if (statement.name) kinds.set(statement.name.span.start, 'class')
    for (const { name } of statement.columns) kinds.set(name.span.start, 'variable')
  }
  return kinds
}

function* tokensIn(
  { span }: CqlStatement,
  names: ReadonlyMap<number, SemanticTokenKind>,
  line: ReleaseLine,
): Generator<SemanticToken> {
  for (const { kind, text, start, end } of tokenizeCql(span.file.text, span.start, span.end)) {
    const isQuoted = kind === 'string' || kind === 'quoted-name'
    const said = names.get(start) ?? (isQuoted ? names.get(start + 1) : undefined)
    const shown = said ?? kindOf(kind, text, line)
    if (shown) yield { kind: shown, span: spanOf(span.file, start, end) }
  }
}

function kindOf(kind: string, text: string, line: ReleaseLine): SemanticTokenKind | undefined {
  if (kind === 'string') return 'string'
  if (kind === 'integer' || kind === 'float' || kind === 'duration') return 'number'
  if (kind !== 'word') return undefined
  const wordClass = cqlWordClass(text, line)
  if (wordClass === 'native-type') return 'type'
  return wordClass === 'identifier' ? undefined : 'keyword'
}
