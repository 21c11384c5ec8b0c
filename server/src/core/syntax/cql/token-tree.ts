/**
 * The tokens of a statement, nested by their brackets. Lossless: what stands between two tokens is blanks and comments.
 * The nesting is kept beside a flat list, an opening bracket knowing where its group ends, so that a million brackets
 * inside each other cost no stack and no objects; and it is made when somebody asks, as most statements nest nothing.
 */
import { memo } from '../../cache/memo.ts'
import { type CqlComment, type CqlToken, lexerAt, scanTo } from './lexer.ts'

export interface CqlTokenTree {
  readonly tokens: readonly CqlToken[]
  readonly comments: readonly CqlComment[]
  /** The index of the statement's first word: a token before it is refused by the server or steers a template. */
  readonly first: number
  /** The offset after the statement. */
  readonly end: number
}

/** Where a statement stands, as offsets. */
export interface StatementPlace {
  /** Where the statement before it ends. */
  readonly from: number
  /** Its first word. */
  readonly start: number
  /** After its `;`, or the end of the text. */
  readonly end: number
}

/** The tokens of a statement and of what stands before it, since the server is sent both. Total and linear. */
export function tokenTree(text: string, { from, start, end }: StatementPlace): CqlTokenTree {
  const lexer = lexerAt(text, from, end)
  scanTo(lexer, start)
  const first = lexer.tokens.length
  lexer.at = start
  scanTo(lexer, end)
  return { tokens: lexer.tokens, comments: lexer.comments, first, end }
}

export function isOpening(token: CqlToken): boolean {
  return token.kind === 'symbol' && (token.text === '{' || token.text === '(' || token.text === '[')
}

export function isClosing(token: CqlToken): boolean {
  return token.kind === 'symbol' && (token.text === '}' || token.text === ')' || token.text === ']')
}

/** The index after the group that the token at `index`, an opening bracket, opens. */
export function groupEnd(tokens: readonly CqlToken[], index: number): number {
  return groupEndsOf(tokens)[index]!
}

/**
 * By the index of an opening bracket; 0 for any other token. A closing bracket of any kind closes the innermost group,
 * a `;` all of them, the end of the statement what is left.
 */
const groupEndsOf = memo((tokens: readonly CqlToken[]) => {
  const ends = new Array<number>(tokens.length).fill(0)
  const open: number[] = []
  for (const [index, token] of tokens.entries()) {
    if (isOpening(token)) open.push(index)
    else if (isClosing(token)) {
      const opening = open.pop()
      if (opening !== undefined) ends[opening] = index + 1
    } else if (token.kind === 'symbol' && token.text === ';') {
      for (const opening of open.splice(0)) ends[opening] = index + 1
    }
  }
  for (const opening of open) ends[opening] = tokens.length
  return ends
})
