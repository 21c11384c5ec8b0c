/** The smallest steps of the grammar: what must come next, or the statement is refused there. */
import { canBeCqlIdentifier } from '../../../catalog/cql-words.ts'
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import { type CqlCursor, consumeSymbol, consumeWord, isSymbol, peek } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'

export interface CqlSyntaxError {
  readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
  readonly start: number
  readonly end: number
  readonly expected: string
}

/** A place in the tokens of a statement that a release judges. */
export interface GrammarCursor extends CqlCursor {
  readonly text: string
  readonly series: VersionSeries
  /** Where the statement ends. */
  readonly end: number
  /** The first problem; nothing after it is looked at. */
  error: CqlSyntaxError | undefined
  /** How deep terms and types are nested at `at`. */
  depth: number
}

/** Deeper nesting is refused here, as it ends in a stack overflow there. */
const maxNestingDepth = 400

/** One level further in. */
export function parseNested<T>(cursor: GrammarCursor, parse: () => T, failureResult: T): T {
  if (cursor.depth >= maxNestingDepth) {
    failSyntax(cursor, 'less nesting')
    return failureResult
  }
  cursor.depth++
  const result = parse()
  cursor.depth--
  return result
}

/** Refuses at the next token, or at `at` when given. Always false. */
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

/** As `fail`, where an answer would be more than yes or no. */
export function failWithoutResult(cursor: GrammarCursor, expected: string, errorToken?: CqlToken): undefined {
  failSyntax(cursor, expected, errorToken)
  return undefined
}

/** Steps over the token that was looked at. Always true. */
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

/** Whether a token can name a keyspace, table or column in this release. */
export function isCqlName(cursor: GrammarCursor, token: CqlToken | undefined): boolean {
  return token?.kind === 'quoted-name' || (token?.kind === 'word' && canBeCqlIdentifier(token.text, cursor.series))
}

/** A keyspace, table or column: a word that is not reserved, or a name in double quotes. */
export function expectName(cursor: GrammarCursor, expected: string): boolean {
  const token = peek(cursor)
  if (isCqlName(cursor, token)) return consumeToken(cursor)
  if (isSymbol(token, '?')) return failSyntax(cursor, `${expected}; a bind variable cannot stand for one`)
  if (token?.kind === 'string') return failSyntax(cursor, `${expected} without quotes, or in double quotes`)
  if (token?.kind === 'word')
    return failSyntax(cursor, `${expected}; \`${token.text}\` is a reserved word and needs double quotes`)
  return failSyntax(cursor, expected)
}

export function expectColumn(cursor: GrammarCursor): boolean {
  return expectName(cursor, 'a column')
}

/** `table` or `keyspace.table`. */
export function expectTable(cursor: GrammarCursor): boolean {
  const expected = 'the name of a table'
  if (!expectName(cursor, expected)) return false
  return !consumeSymbol(cursor, '.') || expectName(cursor, expected)
}

/** At least one part, commas between them, and the closing bracket. */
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

/** At least one part, AND between them. */
export function parseAndList(cursor: GrammarCursor, parseItem: (cursor: GrammarCursor) => boolean): boolean {
  do {
    if (!parseItem(cursor)) return false
  } while (consumeWord(cursor, 'and'))
  return true
}
