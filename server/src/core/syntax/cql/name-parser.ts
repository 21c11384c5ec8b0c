/** The state of the error-tolerant CQL parser, and parsing of keyspace, table and column names. */
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { type CqlCursor, consumeCqlSymbol, isCqlWord, peekCqlToken } from './cursor.ts'
import type { CqlToken, CqlTokenKind } from './lexer.ts'
import type { CqlName } from './syntax-tree.ts'

export interface CqlParserState extends CqlCursor {
  readonly file: SourceFile
}

export function getCqlTokenSpan(parser: CqlParserState, token: CqlToken): Span {
  return createSpan(parser.file, token.start, token.end)
}

const nameKinds: ReadonlySet<CqlTokenKind> = new Set([
  'word',
  'quoted-name',
  'placeholder',
  'string',
  'integer',
  'refused',
  'duration',
])

/** Parses a name. Adjacent tokens (`my-ks`, `$KEYSPACE$_x`, `1ks`) form a single name. */
export function parseCqlName(parser: CqlParserState): CqlName | undefined {
  const first = peekCqlToken(parser)
  if (!first || !nameKinds.has(first.kind)) return undefined
  const quoted = first.kind === 'quoted-name' || first.kind === 'string'
  const startIndex = parser.index++
  let last = first
  for (let next = peekCqlToken(parser); !quoted && next && continuesName(last, next); next = peekCqlToken(parser)) {
    last = next
    parser.index++
  }
  const raw = parser.file.text.slice(first.start, last.end)
  const placeholder =
    parser.tokens.slice(startIndex, parser.index).some(token => token.kind === 'placeholder') ||
    containsPlaceholder(raw)
  return {
    text: quoted ? first.text : raw.toLowerCase(),
    quoted,
    placeholder,
    span: createSpan(parser.file, first.start, last.end),
  }
}

/** Returns whether `next` continues the name that ends with `last`. */
function continuesName(last: CqlToken, next: CqlToken): boolean {
  if (next.start !== last.end || next.kind === 'string') return false
  return next.kind !== 'symbol' || next.text === '-'
}

/** Parses `table` or `keyspace.table`. */
export function parseCqlQualifiedName(parser: CqlParserState): {
  readonly keyspace: CqlName | undefined
  readonly name: CqlName | undefined
} {
  const first = parseCqlName(parser)
  if (first && consumeCqlSymbol(parser, '.')) return { keyspace: first, name: parseCqlName(parser) }
  return { keyspace: undefined, name: first }
}

/** Consumes IF EXISTS or IF NOT EXISTS, also when misspelled with EXIST, and returns whether it did. */
export function consumeIfExists(parser: CqlParserState): boolean {
  if (!isCqlWord(peekCqlToken(parser), 'if')) return false
  const negated = isCqlWord(peekCqlToken(parser, 1), 'not')
  if (!isCqlWord(peekCqlToken(parser, negated ? 2 : 1), 'exists', 'exist')) return false
  parser.index += negated ? 3 : 2
  return true
}

/** Returns a name as Cassandra stores it: in lowercase, unless it is in double quotes. */
export const toStoredName = (name: string): string =>
  /^".+"$/.test(name) ? name.slice(1, -1).replaceAll('""', '"') : name.toLowerCase()
