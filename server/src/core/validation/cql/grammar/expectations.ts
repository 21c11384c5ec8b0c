/** The smallest steps of the grammar: what must come next, or the statement is refused there. */
import { canBeName } from '../../../catalog/cql-words.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { type CqlCursor, isSymbol, peek, takeSymbol, takeWord } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'

export interface SyntaxProblemAt {
  readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
  readonly start: number
  readonly end: number
  readonly expected: string
}

/** A place in the tokens of a statement that a release judges. */
export interface GrammarCursor extends CqlCursor {
  readonly text: string
  readonly line: ReleaseLine
  /** Where the statement ends. */
  readonly end: number
  /** The first problem; nothing after it is looked at. */
  problem: SyntaxProblemAt | undefined
  /** How deep terms and types are nested at `at`. */
  depth: number
}

/** Deeper nesting is refused here, as it ends in a stack overflow there. */
const deepest = 400

/** One level further in. */
export function nested<T>(cursor: GrammarCursor, step: () => T, refused: T): T {
  if (cursor.depth >= deepest) {
    fail(cursor, 'less nesting')
    return refused
  }
  cursor.depth++
  const taken = step()
  cursor.depth--
  return taken
}

/** Refuses at the next token, or at `at` when given. Always false. */
export function fail(
  cursor: GrammarCursor,
  expected: string,
  at?: CqlToken,
  reason: SyntaxProblemAt['reason'] = 'grammar',
): false {
  const token = at ?? peek(cursor)
  cursor.problem ??= token
    ? { reason, start: token.start, end: token.end, expected }
    : { reason, start: cursor.end, end: cursor.end, expected }
  return false
}

/** As `fail`, where an answer would be more than yes or no. */
export function refuse(cursor: GrammarCursor, expected: string, at?: CqlToken): undefined {
  fail(cursor, expected, at)
  return undefined
}

/** Steps over the token that was looked at. Always true. */
export function consumed(cursor: GrammarCursor): true {
  cursor.at++
  return true
}

export function expectSymbol(cursor: GrammarCursor, symbol: string): boolean {
  return takeSymbol(cursor, symbol) || fail(cursor, `\`${symbol}\``)
}

export function expectWord(cursor: GrammarCursor, word: string): boolean {
  return takeWord(cursor, word) || fail(cursor, `\`${word.toUpperCase()}\``)
}

/** Whether a token can name a keyspace, table or column in this release. */
export function isName(cursor: GrammarCursor, token: CqlToken | undefined): boolean {
  return token?.kind === 'quoted-name' || (token?.kind === 'word' && canBeName(token.text, cursor.line))
}

/** A keyspace, table or column: a word that is not reserved, or a name in double quotes. */
export function expectName(cursor: GrammarCursor, expected: string): boolean {
  const token = peek(cursor)
  if (isName(cursor, token)) return consumed(cursor)
  if (isSymbol(token, '?')) return fail(cursor, `${expected}; a bind variable cannot stand for one`)
  if (token?.kind === 'string') return fail(cursor, `${expected} without quotes, or in double quotes`)
  if (token?.kind === 'word')
    return fail(cursor, `${expected}; \`${token.text}\` is a reserved word and needs double quotes`)
  return fail(cursor, expected)
}

export function expectColumn(cursor: GrammarCursor): boolean {
  return expectName(cursor, 'a column')
}

/** `table` or `keyspace.table`. */
export function expectTable(cursor: GrammarCursor): boolean {
  const expected = 'the name of a table'
  if (!expectName(cursor, expected)) return false
  return !takeSymbol(cursor, '.') || expectName(cursor, expected)
}

/** At least one part, commas between them, and the closing bracket. */
export function commaSeparated(
  cursor: GrammarCursor,
  close: string,
  part: (cursor: GrammarCursor) => boolean,
): boolean {
  for (;;) {
    if (!part(cursor)) return false
    if (!takeSymbol(cursor, ',')) return expectSymbol(cursor, close)
  }
}

/** At least one part, AND between them. */
export function andSeparated(cursor: GrammarCursor, part: (cursor: GrammarCursor) => boolean): boolean {
  do {
    if (!part(cursor)) return false
  } while (takeWord(cursor, 'and'))
  return true
}
