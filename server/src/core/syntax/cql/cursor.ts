/** A place in the tokens of a statement, and the steps that the forgiving reader and the grammar both take. */
import type { CqlToken } from './lexer.ts'
import { getGroupEnd } from './token-tree.ts'

export interface CqlCursor {
  readonly tokens: readonly CqlToken[]
  /** The index of the token that comes next. */
  index: number
}

export function peek(cursor: CqlCursor, ahead = 0): CqlToken | undefined {
  return cursor.tokens[cursor.index + ahead]
}

/** Whether a token is this word or one of two others. Written in lower case. */
export function isWord(token: CqlToken | undefined, word: string, second?: string, third?: string): boolean {
  return token?.kind === 'word' && (token.text === word || token.text === second || token.text === third)
}

export function isSymbol(token: CqlToken | undefined, symbol: string): boolean {
  return token?.kind === 'symbol' && token.text === symbol
}

/** Steps over this word or another one; false when neither comes next. */
export function consumeWord(cursor: CqlCursor, word: string, second?: string): boolean {
  if (!isWord(peek(cursor), word, second)) return false
  cursor.index++
  return true
}

/** Steps over two words that follow each other; false when they do not come next. */
export function consumeWordPair(cursor: CqlCursor, first: string, second: string): boolean {
  if (!isWord(peek(cursor), first) || !isWord(peek(cursor, 1), second)) return false
  cursor.index += 2
  return true
}

/** Steps over this symbol; false when it does not come next. */
export function consumeSymbol(cursor: CqlCursor, symbol: string): boolean {
  if (!isSymbol(peek(cursor), symbol)) return false
  cursor.index++
  return true
}

/** Steps over the group that the next token, a bracket, opens. */
export function skipGroup(cursor: CqlCursor): void {
  cursor.index = getGroupEnd(cursor.tokens, cursor.index)
}
