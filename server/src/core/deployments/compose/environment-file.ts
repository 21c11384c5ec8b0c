/**
 * `.env` and `env_file`: variables by lines, with quotes, comments and earlier variables in them, as Compose reads
 * them.
 */
import { cut, joined, made, type PlacedText, placeOf, wholeFile } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Environment, interpolated } from './interpolation.ts'

export interface FileVariable {
  readonly name: PlacedText
  /** Undefined for a name alone: the caller's value. */
  readonly value: PlacedText | undefined
}

const key = /(?:^|(?<=\n))[ \t]*(?:export[ \t]+)?(?<name>[A-Za-z_][\w.-]*)[ \t]*(?:(?<sign>[=:])[ \t]*|(?=\r?\n|$))/g

/** In their order; a later one of the same name counts. */
export function environmentFile(file: SourceFile, outside: Environment): readonly FileVariable[] {
  const text = wholeFile(file)
  const variables: FileVariable[] = []
  const known = new Map(outside)
  key.lastIndex = 0
  let from = 0
  for (const match of file.text.matchAll(key)) {
    if (match.index < from) continue
    const { name = '', sign } = match.groups!
    const start = match.index + match[0].length
    const nameAt = match.index + match[0].lastIndexOf(name)
    const read = sign === undefined ? undefined : readValue(text, start)
    const value = read?.isLiteral ? read.value : read && interpolated(read.value, known)
    variables.push({ name: cut(text, nameAt, nameAt + name.length), value })
    if (value && !outside.has(name)) known.set(name, value)
    from = read?.end ?? start
  }
  return variables
}

interface ReadValue {
  readonly value: PlacedText
  readonly end: number
  readonly isLiteral: boolean
}

function readValue(text: PlacedText, start: number): ReadValue {
  const quote = text.text[start]
  if (quote === "'" || quote === '"') {
    const close = closingQuote(text.text, start + 1, quote)
    if (close !== undefined) {
      const inner = cut(text, start + 1, close)
      const end = close + 1
      return quote === "'" ? { value: inner, end, isLiteral: true } : { value: unescaped(inner), end, isLiteral: false }
    }
  }
  const lineEnd = text.text.indexOf('\n', start)
  const end = lineEnd < 0 ? text.text.length : lineEnd
  const line = text.text.slice(start, end)
  const comment = line.search(/(?:^|\s)#/)
  const written = (comment < 0 ? line : line.slice(0, comment)).trimEnd()
  return { value: cut(text, start, start + written.length), end, isLiteral: false }
}

function closingQuote(text: string, from: number, quote: string): number | undefined {
  for (let at = from; at < text.length; at++) {
    if (text[at] === '\\' && quote === '"') at++
    else if (text[at] === quote) return at
  }
  return undefined
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

function unescaped(text: PlacedText): PlacedText {
  if (!text.text.includes('\\')) return text
  const parts: PlacedText[] = []
  let from = 0
  for (const { 0: whole, 1: sign, index } of text.text.matchAll(/\\([\s\S])/g)) {
    const written = cut(text, index, index + whole.length)
    parts.push(cut(text, from, index), made(escapes[sign!] ?? sign!, placeOf(written)!))
    from = index + whole.length
  }
  return joined([...parts, cut(text, from)])
}
