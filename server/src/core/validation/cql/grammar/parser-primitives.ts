/**
 * Primitives of the recursive descent parser that validates CQL syntax. Each one consumes the expected tokens or
 * records a syntax error.
 */

import { canBeCqlIdentifier } from '../../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { inputLimits } from '../../../source/limits.ts'
import {
  type CqlCursor,
  consumeCqlSymbol,
  consumeCqlWord,
  isCqlSymbol,
  peekCqlToken,
} from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'

/** What the grammar allows in place of a rejected token. */
export interface CqlExpectation {
  readonly expected: string
  /** A clause that explains the error, if its cause is known. */
  readonly note?: string | undefined
  /** Identifies a common mistake that has a fix. */
  readonly mistake?: 'unquoted' | 'trailing-comma' | 'reserved-word' | 'missing-colon' | 'missing-semicolon'
  /** The token follows a whole column, or a whole statement. */
  readonly followsColumn?: true
  /** In a query, the keywords that could follow, in uppercase. */
  readonly keywords?: readonly string[]
}

export interface CqlSyntaxError extends CqlExpectation {
  readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
  readonly start: number
  readonly end: number
}

/** A position in the tokens of a statement that is being validated for one version series. */
export interface CqlGrammarCursor extends CqlCursor {
  readonly text: string
  readonly series: VersionSeries
  /** The end offset of the statement. */
  readonly end: number
  /** The first syntax error. Nothing after it is checked. */
  error: CqlSyntaxError | undefined
  /** The nesting depth of terms and types at the current token. */
  depth: number
  /** Set while a selector is parsed, which is a term that can name columns. */
  onColumn?: ((name: CqlToken) => void) | undefined
}

/** Deeper nesting is rejected, because it causes a stack overflow in Cassandra. */
const maxNestingDepth = inputLimits.cqlDepth.max

/** Runs `parse` one nesting level deeper. If the nesting is too deep, records an error and returns `failureResult`. */
export function parseNestedCql<T>(cursor: CqlGrammarCursor, parse: () => T, failureResult: T): T {
  if (cursor.depth >= maxNestingDepth) {
    failCqlSyntax(cursor, `at most ${maxNestingDepth} levels of nesting`)
    return failureResult
  }
  cursor.depth++
  const result = parse()
  cursor.depth--
  return result
}

/** Records a syntax error at `errorToken`, or else at the next token. Always returns false. */
export function failCqlSyntax(
  cursor: CqlGrammarCursor,
  expected: string | CqlExpectation,
  errorToken?: CqlToken,
  reason: CqlSyntaxError['reason'] = 'grammar',
): false {
  const token = errorToken ?? peekCqlToken(cursor)
  const expectation = typeof expected === 'string' ? { expected } : expected
  cursor.error ??= { reason, start: token?.start ?? cursor.end, end: token?.end ?? cursor.end, ...expectation }
  return false
}

/** Like `failCqlSyntax`, but returns undefined, for parse functions whose result is not a boolean. */
export function failCqlSyntaxWithoutResult(
  cursor: CqlGrammarCursor,
  expected: string | CqlExpectation,
  errorToken?: CqlToken,
): undefined {
  failCqlSyntax(cursor, expected, errorToken)
  return undefined
}

/** Advances past the current token. Always returns true. */
export function consumeCqlToken(cursor: CqlGrammarCursor): true {
  cursor.index++
  return true
}

export const getConsumedCqlToken = ({ tokens, index }: CqlCursor): CqlToken => tokens[index - 1]!

export function expectCqlSymbol(cursor: CqlGrammarCursor, symbol: string): boolean {
  return consumeCqlSymbol(cursor, symbol) || failCqlSyntax(cursor, `\`${symbol}\``)
}

export function expectCqlWord(cursor: CqlGrammarCursor, word: string): boolean {
  return consumeCqlWord(cursor, word) || failCqlSyntax(cursor, `\`${word.toUpperCase()}\``)
}

/** Checks whether a token can be the name of a keyspace, table or column in this version. */
export function isCqlName(cursor: CqlGrammarCursor, token: CqlToken | undefined): boolean {
  return token?.kind === 'quoted-name' || (token?.kind === 'word' && canBeCqlIdentifier(token.text, cursor.series))
}

/** Consumes the name of a keyspace, table or column: an unreserved word or a name in double quotes. */
export function expectCqlName(cursor: CqlGrammarCursor, expected: string): boolean {
  const token = peekCqlToken(cursor)
  if (isCqlName(cursor, token)) return consumeCqlToken(cursor)
  if (isCqlSymbol(token, '?')) return failCqlSyntax(cursor, `${expected}, not a bind variable`)
  if (token?.kind === 'string') return failCqlSyntax(cursor, `${expected} without quotes, or in double quotes`)
  if (token?.kind === 'word')
    return failCqlSyntax(cursor, {
      expected,
      note: `\`${token.text}\` is a reserved word and needs double quotes`,
      mistake: 'reserved-word',
    })
  return failCqlSyntax(cursor, expected)
}

export function expectCqlColumnName(cursor: CqlGrammarCursor): boolean {
  return expectCqlName(cursor, 'a column')
}

/** Consumes `table` or `keyspace.table`. */
export function expectCqlTableName(cursor: CqlGrammarCursor): boolean {
  const expected = 'a table name'
  if (!expectCqlName(cursor, expected)) return false
  return !consumeCqlSymbol(cursor, '.') || expectCqlName(cursor, expected)
}

/** Parses one or more comma-separated items and the closing bracket. */
export function parseCqlCommaList(
  cursor: CqlGrammarCursor,
  close: string,
  parseItem: (cursor: CqlGrammarCursor) => boolean,
): boolean {
  for (;;) {
    if (!parseItem(cursor)) return false
    if (!consumeCqlSymbol(cursor, ',')) return expectCqlSymbol(cursor, close)
  }
}

/** Parses one or more items separated by AND. */
export function parseCqlAndList(cursor: CqlGrammarCursor, parseItem: (cursor: CqlGrammarCursor) => boolean): boolean {
  do {
    if (!parseItem(cursor)) return false
  } while (consumeCqlWord(cursor, 'and'))
  return true
}
