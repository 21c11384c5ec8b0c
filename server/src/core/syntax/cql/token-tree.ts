/**
 * The tokens of a statement, nested by their brackets. Lossless: what stands between two tokens is blanks and comments.
 * The nesting is kept beside a flat list, an opening bracket knowing where its group ends, so that a million brackets
 * inside each other cost no stack and no objects; and it is made when somebody asks, as most statements nest nothing.
 */
import { memoize } from '../../cache/memo.ts'
import { type CqlComment, type CqlToken, createCqlLexer, scanTo } from './lexer.ts'

export interface CqlTokenTree {
  readonly tokens: readonly CqlToken[]
  readonly comments: readonly CqlComment[]
  /** The index of the statement's first word: a token before it is refused by the server or steers a template. */
  readonly firstIndex: number
  /** The offset after the statement. */
  readonly end: number
}

/** Where a statement stands, as offsets. */
export interface StatementOffsets {
  /** Where the statement before it ends. */
  readonly from: number
  /** Its first word. */
  readonly start: number
  /** After its `;`, or the end of the text. */
  readonly end: number
}

/** The tokens of a statement and of what stands before it, since the server is sent both. Total and linear. */
export function buildTokenTree(text: string, { from, start, end }: StatementOffsets): CqlTokenTree {
  const lexer = createCqlLexer(text, from, end)
  scanTo(lexer, start)
  const firstIndex = lexer.tokens.length
  lexer.offset = start
  scanTo(lexer, end)
  return { tokens: lexer.tokens, comments: lexer.comments, firstIndex, end }
}

export function isOpeningBracket(token: CqlToken): boolean {
  return token.kind === 'symbol' && (token.text === '{' || token.text === '(' || token.text === '[')
}

export function isClosingBracket(token: CqlToken): boolean {
  return token.kind === 'symbol' && (token.text === '}' || token.text === ')' || token.text === ']')
}

/** The index after the group that the token at `index`, an opening bracket, opens. */
export function getGroupEnd(tokens: readonly CqlToken[], index: number): number {
  return computeGroupEnds(tokens)[index]!
}

/**
 * By the index of an opening bracket; 0 for any other token. A closing bracket of any kind closes the innermost group,
 * a `;` all of them, the end of the statement what is left.
 */
const computeGroupEnds = memoize((tokens: readonly CqlToken[]) => {
  const ends = new Array<number>(tokens.length).fill(0)
  const open: number[] = []
  for (const [index, token] of tokens.entries()) {
    if (isOpeningBracket(token)) open.push(index)
    else if (isClosingBracket(token)) {
      const opening = open.pop()
      if (opening !== undefined) ends[opening] = index + 1
    } else if (token.kind === 'symbol' && token.text === ';') {
      for (const opening of open.splice(0)) ends[opening] = index + 1
    }
  }
  for (const opening of open) ends[opening] = tokens.length
  return ends
})
