/** Lexer for Jinja expressions. */
import type { Span } from '../../../source/span.ts'

/** Text that contains Jinja syntax: a template or the value of a variable. */
export interface JinjaSource {
  readonly text: string
  /** Maps a range of `text` to its span in a file. */
  readonly getSpan: (start: number, end: number) => Span
}

export interface JinjaToken {
  readonly kind: 'name' | 'text' | 'whole' | 'fraction' | 'operator' | 'end'
  /** The source text of the token. */
  readonly text: string
  readonly start: number
  readonly end: number
}

const tokenPatterns = [
  ['fraction', /(?:\d+_)*\d+(?:(?:\.(?:\d+_)*\d+)?[eE][-+]?(?:\d+_)*\d+|\.(?:\d+_)*\d+)/y],
  ['whole', /0[bB](?:_?[01])+|0[oO](?:_?[0-7])+|0[xX](?:_?[0-9a-fA-F])+|[1-9](?:_?\d)*|0(?:_?0)*/y],
  ['name', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['text', /'(?:[^'\\]|\\[\s\S])*'|"(?:[^"\\]|\\[\s\S])*"/y],
  ['operator', /\/\/|\*\*|==|!=|<=|>=|[-+*/%~[\](){}<>=.:|,;]/y],
] as const

const whitespacePattern = /\s*/y

/**
 * Tokenizes a range of the text. The last token has the kind `end`. Returns undefined if the range contains an invalid
 * token.
 */
export function tokenizeJinjaExpression(text: string, from: number, to: number): readonly JinjaToken[] | undefined {
  const tokens: JinjaToken[] = []
  let offset = from
  for (;;) {
    whitespacePattern.lastIndex = offset
    offset += whitespacePattern.exec(text)![0].length
    if (offset >= to) break
    const token = readToken(text, offset)
    if (!token || token.end > to) return undefined
    tokens.push(token)
    offset = token.end
  }
  tokens.push({ kind: 'end', text: '', start: to, end: to })
  return tokens
}

function readToken(text: string, offset: number): JinjaToken | undefined {
  for (const [kind, pattern] of tokenPatterns) {
    pattern.lastIndex = offset
    const match = pattern.exec(text)
    if (match) return { kind, text: match[0], start: offset, end: offset + match[0].length }
  }
  return undefined
}
