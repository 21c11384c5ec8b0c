/** A cursor over the tokens of a CQL statement, shared by the error-tolerant parser and the grammar validator. */
import type { CqlToken } from './lexer.ts'
import { getCqlBracketGroupEnd } from './token-tree.ts'

export interface CqlCursor {
  readonly tokens: readonly CqlToken[]
  /** The index of the next token. */
  index: number
}

export function peekCqlToken(cursor: CqlCursor, ahead = 0): CqlToken | undefined {
  return cursor.tokens[cursor.index + ahead]
}

/** Returns whether a token is one of up to three words, which must be given in lowercase. */
export function isCqlWord(token: CqlToken | undefined, word: string, second?: string, third?: string): boolean {
  return token?.kind === 'word' && (token.text === word || token.text === second || token.text === third)
}

export function isCqlSymbol(token: CqlToken | undefined, symbol: string): boolean {
  return token?.kind === 'symbol' && token.text === symbol
}

/** Consumes the next token if it is one of up to two words, and returns whether it did. */
export function consumeCqlWord(cursor: CqlCursor, word: string, second?: string): boolean {
  if (!isCqlWord(peekCqlToken(cursor), word, second)) return false
  cursor.index++
  return true
}

/** Consumes the next two tokens if they are the given words, and returns whether it did. */
export function consumeCqlWordPair(cursor: CqlCursor, first: string, second: string): boolean {
  if (!isCqlWord(peekCqlToken(cursor), first) || !isCqlWord(peekCqlToken(cursor, 1), second)) return false
  cursor.index += 2
  return true
}

/** Consumes the next token if it is the given symbol, and returns whether it did. */
export function consumeCqlSymbol(cursor: CqlCursor, symbol: string): boolean {
  if (!isCqlSymbol(peekCqlToken(cursor), symbol)) return false
  cursor.index++
  return true
}

/** Skips the bracketed group that the next token opens. */
export function skipCqlBracketGroup(cursor: CqlCursor): void {
  cursor.index = getCqlBracketGroupEnd(cursor.tokens, cursor.index)
}
