/** A cursor over the tokens of a CQL statement, shared by the error-tolerant parser and the grammar validator. */
import type { CqlToken } from './lexer.ts'
import { getGroupEnd } from './token-tree.ts'

export interface CqlCursor {
  readonly tokens: readonly CqlToken[]
  /** The index of the next token. */
  index: number
}

export function peek(cursor: CqlCursor, ahead = 0): CqlToken | undefined {
  return cursor.tokens[cursor.index + ahead]
}

/** Returns whether a token is one of up to three words, which must be given in lowercase. */
export function isWord(token: CqlToken | undefined, word: string, second?: string, third?: string): boolean {
  return token?.kind === 'word' && (token.text === word || token.text === second || token.text === third)
}

export function isSymbol(token: CqlToken | undefined, symbol: string): boolean {
  return token?.kind === 'symbol' && token.text === symbol
}

/** Consumes the next token if it is one of up to two words, and returns whether it did. */
export function consumeWord(cursor: CqlCursor, word: string, second?: string): boolean {
  if (!isWord(peek(cursor), word, second)) return false
  cursor.index++
  return true
}

/** Consumes the next two tokens if they are the given words, and returns whether it did. */
export function consumeWordPair(cursor: CqlCursor, first: string, second: string): boolean {
  if (!isWord(peek(cursor), first) || !isWord(peek(cursor, 1), second)) return false
  cursor.index += 2
  return true
}

/** Consumes the next token if it is the given symbol, and returns whether it did. */
export function consumeSymbol(cursor: CqlCursor, symbol: string): boolean {
  if (!isSymbol(peek(cursor), symbol)) return false
  cursor.index++
  return true
}

/** Skips the bracketed group that the next token opens. */
export function skipGroup(cursor: CqlCursor): void {
  cursor.index = getGroupEnd(cursor.tokens, cursor.index)
}
