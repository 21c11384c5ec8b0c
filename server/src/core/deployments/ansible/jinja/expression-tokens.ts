/** Words of a Jinja expression, with their places. */
import type { Span } from '../../../source/span.ts'

/** A text with Jinja in it: a template, or a variable's value. */
export interface JinjaSource {
  readonly text: string
  /** Where offsets of the text are written. */
  readonly spanOf: (start: number, end: number) => Span
}

export interface JinjaToken {
  readonly kind: 'name' | 'text' | 'whole' | 'fraction' | 'operator' | 'end'
  /** As written. */
  readonly text: string
  readonly start: number
  readonly end: number
}

const patterns = [
  ['fraction', /(?:\d+_)*\d+(?:(?:\.(?:\d+_)*\d+)?[eE][-+]?(?:\d+_)*\d+|\.(?:\d+_)*\d+)/y],
  ['whole', /0[bB](?:_?[01])+|0[oO](?:_?[0-7])+|0[xX](?:_?[0-9a-fA-F])+|[1-9](?:_?\d)*|0(?:_?0)*/y],
  ['name', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['text', /'(?:[^'\\]|\\[\s\S])*'|"(?:[^"\\]|\\[\s\S])*"/y],
  ['operator', /\/\/|\*\*|==|!=|<=|>=|[-+*/%~[\](){}<>=.:|,;]/y],
] as const

const blank = /\s*/y

/** Undefined where something stands that no expression holds. The last token is the end. */
export function expressionTokens(text: string, from: number, to: number): readonly JinjaToken[] | undefined {
  const tokens: JinjaToken[] = []
  let at = from
  for (;;) {
    blank.lastIndex = at
    at += blank.exec(text)![0].length
    if (at >= to) break
    const token = tokenAt(text, at)
    if (!token || token.end > to) return undefined
    tokens.push(token)
    at = token.end
  }
  tokens.push({ kind: 'end', text: '', start: to, end: to })
  return tokens
}

function tokenAt(text: string, at: number): JinjaToken | undefined {
  for (const [kind, pattern] of patterns) {
    pattern.lastIndex = at
    const found = pattern.exec(text)
    if (found) return { kind, text: found[0], start: at, end: at + found[0].length }
  }
  return undefined
}
