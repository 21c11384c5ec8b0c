/**
 * Primitives of the recursive descent parser that validates CQL syntax. Each one consumes the expected tokens or
 * records a syntax error.
 */
import { canBeCqlIdentifier } from '../../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { type CqlCursor, consumeSymbol, consumeWord, isSymbol, peek } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'

export interface CqlSyntaxError {
  readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
  readonly start: number
  readonly end: number
  readonly expected: string
}

/** A position in the tokens of a statement that is being validated for one version series. */
export interface GrammarCursor extends CqlCursor {
  readonly text: string
  readonly series: VersionSeries
  /** The end offset of the statement. */
  readonly end: number
  /** The first syntax error. Nothing after it is checked. */
  error: CqlSyntaxError | undefined
  /** The nesting depth of terms and types at the current token. */
  depth: number
}

/** Deeper nesting is rejected, because it causes a stack overflow in Cassandra. */
const maxNestingDepth = 400

/** Runs `parse` one nesting level deeper. If the nesting is too deep, records an error and returns `failureResult`. */
export function parseNested<T>(cursor: GrammarCursor, parse: () => T, failureResult: T): T {
  if (cursor.depth >= maxNestingDepth) {
    failSyntax(cursor, 'fewer levels of nesting')
    return failureResult
  }
  cursor.depth++
  const result = parse()
  cursor.depth--
  return result
}

/** Records a syntax error at `errorToken`, or else at the next token. Always returns false. */
export function failSyntax(
  cursor: GrammarCursor,
  expected: string,
  errorToken?: CqlToken,
  reason: CqlSyntaxError['reason'] = 'grammar',
): false {
  const token = errorToken ?? peek(cursor)
  cursor.error ??= token
    ? { reason, start: token.start, end: token.end, expected }
    : { reason, start: cursor.end, end: cursor.end, expected }
  return false
}

/** Like `failSyntax`, but returns undefined, for parse functions whose result is not a boolean. */
export function failWithoutResult(cursor: GrammarCursor, expected: string, errorToken?: CqlToken): undefined {
  failSyntax(cursor, expected, errorToken)
  return undefined
}

/** Advances past the current token. Always returns true. */
export function consumeToken(cursor: GrammarCursor): true {
  cursor.index++
  return true
}

export function expectSymbol(cursor: GrammarCursor, symbol: string): boolean {
  return consumeSymbol(cursor, symbol) || failSyntax(cursor, `\`${symbol}\``)
}

export function expectWord(cursor: GrammarCursor, word: string): boolean {
  return consumeWord(cursor, word) || failSyntax(cursor, `\`${word.toUpperCase()}\``)
}

/** Checks whether a token can be the name of a keyspace, table or column in this version. */
export function isCqlName(cursor: GrammarCursor, token: CqlToken | undefined): boolean {
  return token?.kind === 'quoted-name' || (token?.kind === 'word' && canBeCqlIdentifier(token.text, cursor.series))
}

/** Consumes the name of a keyspace, table or column: an unreserved word or a name in double quotes. */
export function expectName(cursor: GrammarCursor, expected: string): boolean {
  const token = peek(cursor)
  if (isCqlName(cursor, token)) return consumeToken(cursor)
  if (isSymbol(token, '?')) return failSyntax(cursor, `${expected}, not a bind variable`)
  if (token?.kind === 'string') return failSyntax(cursor, `${expected} without quotes, or in double quotes`)
  if (token?.kind === 'word')
    return failSyntax(cursor, `${expected}. \`${token.text}\` is a reserved word and needs double quotes`)
  return failSyntax(cursor, expected)
}

export function expectColumn(cursor: GrammarCursor): boolean {
  return expectName(cursor, 'a column')
}

/** Consumes `table` or `keyspace.table`. */
export function expectTable(cursor: GrammarCursor): boolean {
  const expected = 'a table name'
  if (!expectName(cursor, expected)) return false
  return !consumeSymbol(cursor, '.') || expectName(cursor, expected)
}

/** Parses one or more comma-separated items and the closing bracket. */
export function parseCommaList(
  cursor: GrammarCursor,
  close: string,
  parseItem: (cursor: GrammarCursor) => boolean,
): boolean {
  for (;;) {
    if (!parseItem(cursor)) return false
    if (!consumeSymbol(cursor, ',')) return expectSymbol(cursor, close)
  }
}

/** Parses one or more items separated by AND. */
export function parseAndList(cursor: GrammarCursor, parseItem: (cursor: GrammarCursor) => boolean): boolean {
  do {
    if (!parseItem(cursor)) return false
  } while (consumeWord(cursor, 'and'))
  return true
}
