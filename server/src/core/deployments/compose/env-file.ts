/**
 * Parser for `.env` and `env_file` files as Compose reads them: one variable per line, with quotes, comments and
 * interpolation of earlier variables.
 */
import { getFileEncoding } from '../../source/file-encoding.ts'
import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  mapWholeFile,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type ComposeInterpolationVariables, interpolateCompose } from './interpolation.ts'

export interface EnvFileEntry {
  readonly name: MappedText
  /** Undefined for a name without a value, which takes its value from the caller's environment. */
  readonly value: MappedText | undefined
}

const entryPattern =
  /(?:^\ufeff?|(?<=\n))[ \t]*(?:export[ \t]+)?(?<name>[A-Za-z_][\w.-]*)[ \t]*(?:(?<sign>[=:])[ \t]*|(?=\r?\n|$))/g

/** Returns why a file's variables are unknown, worded to follow its name, or undefined if Compose can read the file. */
export function explainUnreadEnvFile(file: SourceFile | undefined): string | undefined {
  if (!file) return 'was not found in the workspace'
  if (file.readError !== undefined) return 'could not be read'
  return getFileEncoding(file)?.startsWith('utf-16') ? 'is saved as UTF-16, which Compose rejects' : undefined
}

/**
 * Returns the variables in file order. The last definition of a name wins. With `isRaw`, each value is the rest of its
 * line.
 */
export function parseEnvFile(
  file: SourceFile,
  outer: ComposeInterpolationVariables,
  isRaw = false,
): readonly EnvFileEntry[] {
  const text = mapWholeFile(file)
  const variables: EnvFileEntry[] = []
  const scope = new Map(outer)
  entryPattern.lastIndex = 0
  let offset = 0
  for (const match of file.text.matchAll(entryPattern)) {
    if (match.index < offset) continue
    const { name = '', sign: separator } = match.groups!
    const start = match.index + match[0].length
    const nameStart = match.index + match[0].lastIndexOf(name)
    const parsed = separator === undefined ? undefined : (isRaw ? parseRawValue : parseValue)(text, start)
    const value = parsed?.isLiteral ? parsed.value : parsed && interpolateCompose(parsed.value, scope)
    variables.push({ name: sliceMappedText(text, nameStart, nameStart + name.length), value })
    if (value && !outer.has(name)) scope.set(name, value)
    offset = parsed?.end ?? start
  }
  return variables
}

interface ParsedValue {
  readonly value: MappedText
  readonly end: number
  readonly isLiteral: boolean
}

function parseRawValue(text: MappedText, start: number): ParsedValue {
  const lineEnd = text.text.indexOf('\n', start)
  const end = lineEnd < 0 ? text.text.length : lineEnd
  return { value: sliceMappedText(text, start, text.text[end - 1] === '\r' ? end - 1 : end), end, isLiteral: true }
}

function parseValue(text: MappedText, start: number): ParsedValue {
  const quote = text.text[start]
  if (quote === "'" || quote === '"') {
    const close = findClosingQuote(text.text, start + 1, quote)
    if (close !== undefined) {
      const inner = sliceMappedText(text, start + 1, close)
      const end = close + 1
      return quote === "'"
        ? { value: inner, end, isLiteral: true }
        : { value: unescapeValue(inner), end, isLiteral: false }
    }
  }
  const lineEnd = text.text.indexOf('\n', start)
  const end = lineEnd < 0 ? text.text.length : lineEnd
  const line = text.text.slice(start, end)
  const commentStart = line.search(/(?:^|\s)#/)
  const trimmed = (commentStart < 0 ? line : line.slice(0, commentStart)).trimEnd()
  return { value: sliceMappedText(text, start, start + trimmed.length), end, isLiteral: false }
}

function findClosingQuote(text: string, from: number, quote: string): number | undefined {
  for (let offset = from; offset < text.length; offset++) {
    if (text[offset] === '\\' && quote === '"') offset++
    else if (text[offset] === quote) return offset
  }
  return undefined
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

function unescapeValue(text: MappedText): MappedText {
  if (!text.text.includes('\\')) return text
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: match, 1: char, index } of text.text.matchAll(/\\([\s\S])/g)) {
    const sequence = sliceMappedText(text, index, index + match.length)
    parts.push(
      sliceMappedText(text, offset, index),
      createComputedMappedText(escapes[char!] ?? char!, findMappedSpan(sequence)!),
    )
    offset = index + match.length
  }
  return concatMappedText([...parts, sliceMappedText(text, offset)])
}
