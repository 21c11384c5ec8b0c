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
  isCqlWord,
  peekCqlToken,
} from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import type { CqlClauseName } from '../../../syntax/cql/query-tree.ts'

/** What the grammar allows in place of a rejected token. */
export interface CqlExpectation {
  readonly expected: string
  /** A clause that explains the error, if its cause is known. */
  readonly note?: string | undefined
  /** Identifies a common mistake that has a fix. */
  readonly mistake?:
    | 'unquoted'
    | 'trailing-comma'
    | 'reserved-word'
    | 'missing-semicolon'
    | 'and-between-assignments'
    | 'repeated-column'
    | 'second-primary-key'
  /** What must stand there, if it is no keyword or symbol. */
  readonly wanted?: 'name' | 'type' | 'value' | 'integer'
  /** The token starts a clause of a query, which must come before this one. */
  readonly belongsBefore?: CqlClauseName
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

/** What a name or a value stands for at its place in a schema statement. */
export type CqlSlot =
  | 'new-name'
  | 'added-column'
  | 'keyspace'
  | 'table'
  | 'view'
  | 'user-type'
  | 'index'
  | 'role'
  | 'type'
  | 'column'
  | 'key-column'
  | 'ordered-column'
  | 'dropped-column'
  | 'renamed-column'
  | 'indexed-column'
  | 'field'
  | 'option'
  | 'option-value'
  | 'boolean'
  | 'index-class'
  | 'datacenter'
  | 'cidr-group'
  | 'function'
  | 'language'
  | 'trigger'

/** What the grammar notes for completion and formatting while it reads a schema statement. */
export interface CqlTrace {
  /** The indexes of the tokens that were read as keywords. A column named `key` is none. */
  readonly keywords: Set<number>
  /** By the index of their first token. The index after the last token tells what may come next. */
  readonly slots: Map<number, CqlSlot>
  /** The phrases that may follow the last token, in lowercase. */
  readonly nextPhrases: Set<string>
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
  readonly trace?: CqlTrace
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

export function expectCqlString(cursor: CqlGrammarCursor): boolean {
  return peekCqlToken(cursor)?.kind === 'string' ? consumeCqlToken(cursor) : failCqlSyntax(cursor, 'a string')
}

/** Notes what the next token stands for. Always returns true. */
export function markCqlSlot(cursor: CqlGrammarCursor, slot: CqlSlot): true {
  cursor.trace?.slots.set(cursor.index, slot)
  return true
}

/** Counts the words of a phrase that come next. If the statement ends first, the others are what may follow it. */
function matchPhrase(cursor: CqlGrammarCursor, words: readonly string[]): number {
  let count = 0
  while (count < words.length && isCqlWord(peekCqlToken(cursor, count), words[count]!)) count++

  const isCutOff = count < words.length && cursor.index + count === cursor.tokens.length
  if (isCutOff) cursor.trace?.nextPhrases.add(words.slice(count).join(' '))
  return count
}

/** Checks whether the first word of a phrase comes next. */
export const startsCqlPhrase = (cursor: CqlGrammarCursor, ...words: readonly string[]): boolean =>
  matchPhrase(cursor, words) > 0

/** Consumes a phrase of keywords if all of it comes next, and returns whether it did. */
export function consumeCqlPhrase(cursor: CqlGrammarCursor, ...words: readonly string[]): boolean {
  if (matchPhrase(cursor, words) < words.length) return false

  for (let i = 0; i < words.length; i++) cursor.trace?.keywords.add(cursor.index + i)
  cursor.index += words.length
  return true
}

/** Consumes a phrase, or records an error at its first missing word. */
export function expectCqlPhrase(cursor: CqlGrammarCursor, ...words: readonly string[]): boolean {
  return consumeCqlPhrase(cursor, ...words) || words.every(word => expectCqlWord(cursor, word))
}

/** Parses a phrase that may be left out, but must be whole once it has begun. */
export function parseOptionalCqlPhrase(cursor: CqlGrammarCursor, ...words: readonly string[]): boolean {
  return !startsCqlPhrase(cursor, ...words) || expectCqlPhrase(cursor, ...words)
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
  if (token?.kind === 'string')
    return failCqlSyntax(cursor, { expected: `${expected} without quotes, or in double quotes`, wanted: 'name' })
  if (token?.kind === 'word')
    return failCqlSyntax(cursor, {
      expected,
      note: `\`${token.text}\` is a reserved word and needs double quotes`,
      mistake: 'reserved-word',
      wanted: 'name',
    })
  return failCqlSyntax(cursor, { expected, wanted: 'name' })
}

export function expectCqlColumnName(cursor: CqlGrammarCursor): boolean {
  return expectCqlName(cursor, 'a column')
}

/** Returns a parser for the name of a column that stands for `slot`. */
export const expectCqlColumnAs =
  (slot: CqlSlot) =>
  (cursor: CqlGrammarCursor): boolean =>
    markCqlSlot(cursor, slot) && expectCqlColumnName(cursor)

/** Consumes `name` or `keyspace.name`, which is the form of tables, views, types, indexes and functions. */
export function expectCqlQualifiedName(cursor: CqlGrammarCursor, slot: CqlSlot): boolean {
  const expected = 'a table name'
  markCqlSlot(cursor, slot)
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
  } while (consumeCqlPhrase(cursor, 'and'))
  return true
}

/**
 * Parses a column or an option. With a trace, a mistake in it is recorded and skipped, so that completion still works
 * in the items after it.
 */
export function parseCqlListItem(cursor: CqlGrammarCursor, separator: ',' | 'and', parse: () => boolean): boolean {
  const end = cursor.trace && findItemEnd(cursor, separator)
  const isValid = parse()
  if (end === undefined || (isValid && cursor.index >= end)) return isValid

  failCqlSyntax(cursor, 'the end of the item')
  cursor.index = end
  return true
}

/** Finds the next separator outside brackets, or the parenthesis that closes the list. */
function findItemEnd({ tokens, index }: CqlCursor, separator: string): number | undefined {
  let depth = 0
  for (let i = index; i < tokens.length; i++) {
    const { kind, text } = tokens[i]!
    if (kind !== 'symbol' && kind !== 'word') continue

    if (depth === 0 && (text === separator || text === ')')) return i
    if ('({<'.includes(text)) depth++
    else if (')}>'.includes(text) && depth > 0) depth--
  }
  return undefined
}
