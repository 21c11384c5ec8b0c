/**
 * The tokens of a CQL statement, nested by their brackets. The tree is lossless: only whitespace and comments lie
 * between tokens.
 *
 * Tokens are stored in a flat list, and a separate array maps each opening bracket to the end of its group, so a
 * million nested brackets need no recursion and no extra objects. That array is built on demand, because most
 * statements have no nesting.
 */
import { memoize } from '../../cache/memoize.ts'
import { type CqlComment, type CqlToken, createCqlLexer, scanCqlToOffset } from './lexer.ts'

export interface CqlTokenTree {
  readonly tokens: readonly CqlToken[]
  readonly comments: readonly CqlComment[]
  /**
   * The index of the statement's first word. Any earlier token is either rejected by the server or a template control
   * structure.
   */
  readonly firstIndex: number
  /** The offset after the statement. */
  readonly end: number
}

/** The offsets of a statement. */
export interface CqlStatementOffsets {
  /** The end of the previous statement. */
  readonly from: number
  /** The start of the first word. */
  readonly start: number
  /** The offset after the `;`, or the end of the text. */
  readonly end: number
}

/**
 * Tokenizes a statement and the text that precedes it, since the server receives both. Runs in linear time and never
 * fails.
 */
export function buildCqlTokenTree(text: string, { from, start, end }: CqlStatementOffsets): CqlTokenTree {
  const lexer = createCqlLexer(text, from, end)
  scanCqlToOffset(lexer, start)
  const firstIndex = lexer.tokens.length
  lexer.offset = start
  scanCqlToOffset(lexer, end)
  return { tokens: lexer.tokens, comments: lexer.comments, firstIndex, end }
}

export function isCqlOpeningBracket(token: CqlToken): boolean {
  return token.kind === 'symbol' && (token.text === '{' || token.text === '(' || token.text === '[')
}

export function isCqlClosingBracket(token: CqlToken): boolean {
  return token.kind === 'symbol' && (token.text === '}' || token.text === ')' || token.text === ']')
}

/** Returns the index after the group that the opening bracket at `index` starts. */
export function getCqlBracketGroupEnd(tokens: readonly CqlToken[], index: number): number {
  return computeGroupEnds(tokens)[index]!
}

/**
 * Computes the end of each group, indexed by its opening bracket (0 for other tokens). A closing bracket of any kind
 * closes the innermost group. A `;` or the end of the statement closes all open groups.
 */
const computeGroupEnds = memoize((tokens: readonly CqlToken[]) => {
  const ends = new Array<number>(tokens.length).fill(0)
  const open: number[] = []
  for (const [index, token] of tokens.entries()) {
    if (isCqlOpeningBracket(token)) open.push(index)
    else if (isCqlClosingBracket(token)) {
      const opening = open.pop()
      if (opening !== undefined) ends[opening] = index + 1
    } else if (token.kind === 'symbol' && token.text === ';') {
      for (const opening of open.splice(0)) ends[opening] = index + 1
    }
  }
  for (const opening of open) ends[opening] = tokens.length
  return ends
})
