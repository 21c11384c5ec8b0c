/**
 * Variables in compose files, as Compose fills them in: `$NAME`, `${NAME:-default}` and their kin. A name that
 * neither a `.env` file nor a default gives stays as `${NAME}`: the caller's environment may have it.
 */
import { cut, joined, made, noText, type PlacedText, placeOf, roomIn } from '../../source/placed-text.ts'
import type { Span } from '../../source/span.ts'

/** Known variables by their names. */
export type Environment = ReadonlyMap<string, PlacedText>

const start = /\$(?:\$|(?<name>[A-Za-z_]\w*)|\{(?<braced>[A-Za-z_]\w*)(?<sign>:?[-?+])?)/g
const deepest = 10

export function interpolated(text: PlacedText, environment: Environment): PlacedText {
  return filledIn(text, { environment, hasRoom: roomIn(text) }, 0)
}

interface Filling {
  readonly environment: Environment
  readonly hasRoom: (value: PlacedText) => boolean
}

function filledIn(text: PlacedText, filling: Filling, depth: number): PlacedText {
  if (!text.text.includes('$') || depth > deepest) return text
  const parts: PlacedText[] = []
  let from = 0
  start.lastIndex = 0
  for (const match of text.text.matchAll(start)) {
    const { index, groups = {} } = match
    if (index < from) continue
    const found = variableAt(text, match[0], index, groups)
    // A default that is never closed takes the rest of the text.
    if (!found && groups.sign) break
    if (!found) continue
    parts.push(cut(text, from, index), valueOfVariable(text, found, filling, depth))
    from = found.end
  }
  return joined([...parts, cut(text, from)])
}

interface Variable {
  /** Undefined for `$$`. */
  readonly name: string | undefined
  readonly sign: string
  /** What stands behind the sign. */
  readonly word: PlacedText
  readonly start: number
  readonly end: number
}

function variableAt(
  text: PlacedText,
  whole: string,
  index: number,
  { name, braced, sign = '' }: { readonly [group: string]: string | undefined },
): Variable | undefined {
  const end = index + whole.length
  if (braced === undefined) return { name, sign: '', word: noText, start: index, end }
  if (sign === '' && text.text[end] !== '}') return undefined
  const close = closingBrace(text.text, end)
  if (close === undefined) return undefined
  return { name: braced, sign, word: cut(text, end, close), start: index, end: close + 1 }
}

function closingBrace(text: string, from: number): number | undefined {
  let depth = 1
  for (let at = from; at < text.length; at++) {
    if (text.startsWith('${', at)) depth++
    else if (text[at] === '}' && --depth === 0) return at
  }
  return undefined
}

function valueOfVariable(text: PlacedText, variable: Variable, filling: Filling, depth: number): PlacedText {
  const { name, sign, word, start: from, end } = variable
  const written = cut(text, from, end)
  const at = placeOf(written)!
  if (name === undefined) return made('$', at)
  const value = filling.environment.get(name)
  const counts = value !== undefined && !(sign.startsWith(':') && value.text === '')
  const instead = () => filledIn(word, filling, depth + 1)
  if (sign.endsWith('+') && value !== undefined) return counts ? instead() : noText
  if (sign.endsWith('+')) return unknown(name, written, at)
  if (counts) return filling.hasRoom(value) ? through(value, at) : unknown(name, written, at)
  if (sign.endsWith('-')) return instead()
  return value ?? unknown(name, written, at)
}

function unknown(name: string, written: PlacedText, at: Span): PlacedText {
  const placeholder = `\${${name}}`
  return written.text === placeholder ? written : made(placeholder, at)
}

/** A value that another place leads to. */
export function through(value: PlacedText, at: Span): PlacedText {
  return { text: value.text, pieces: value.pieces.map(piece => ({ ...piece, from: [at, ...piece.from] })) }
}
