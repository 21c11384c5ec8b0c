/** Parser for Dockerfile instructions and for their arguments in exec form and shell form. Spans are preserved. */
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import {
  concatMappedText,
  emptyMappedText,
  type MappedText,
  mapWholeFile,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'

export interface DockerInstruction {
  /** The keyword in upper case, such as `FROM`. */
  readonly name: string
  readonly span: Span
  /** The text after the keyword, with continuation lines joined, followed by the lines of its here-documents. */
  readonly args: MappedText
}

export function parseDockerfile(file: SourceFile): readonly DockerInstruction[] {
  const text = mapWholeFile(file)
  const instructions: DockerInstruction[] = []
  let parts: MappedText[] = []
  let start = 0
  let heredocEnds: string[] = []

  const flush = () => {
    const instruction = concatMappedText(parts)
    parts = []
    const keyword = /^\s*([A-Za-z]+)\s+(?=\S)/.exec(instruction.text)
    if (!keyword) return
    const span = createSpan(file, start, start + keyword[0].trimEnd().length)
    instructions.push({ name: keyword[1]!.toUpperCase(), span, args: sliceMappedText(instruction, keyword[0].length) })
    throwIfOverLimit(inputLimits.dockerfileInstructions, instructions.length, span)
  }

  for (const { 0: line, index } of text.text.matchAll(/[^\n]+/g)) {
    if (heredocEnds.length > 0) {
      parts.push(sliceMappedText(text, index - 1, index + line.trimEnd().length))
      if (line.trim() === heredocEnds[0]) heredocEnds.shift()
      if (heredocEnds.length === 0) flush()
      continue
    }

    if (/^\s*(?:#|$)/.test(line)) continue
    if (parts.length === 0) start = index
    const continuation = /\\[ \t\r]*$/.exec(line)
    parts.push(sliceMappedText(text, index, index + (continuation?.index ?? line.trimEnd().length)))
    if (continuation) continue

    // The here-documents start after the last line of the instruction.
    const words = parts.map(part => part.text).join('')
    heredocEnds = [...words.matchAll(/(?<!<)<<-?["']?([A-Za-z_][\w.-]*)/g)].map(match => match[1]!)
    if (heredocEnds.length === 0) flush()
  }

  flush()
  return instructions
}

/** Parses the exec form, `["a", "b"]`. Returns undefined for the shell form. */
export function parseExecForm(args: MappedText): readonly MappedText[] | undefined {
  const list = /^\s*\[([\s\S]*)\]\s*$/.exec(args.text)
  if (!list) return undefined
  const start = args.text.indexOf('[') + 1
  return [...list[1]!.matchAll(/"((?:[^"\\]|\\[\s\S]?)*)"?/g)].map(({ 1: word, index }) =>
    sliceMappedText(args, start + index + 1, start + index + 1 + word!.length),
  )
}

/** Splits arguments at the whitespace outside quotes, and unquotes each word as `unquoteDockerValue` does. */
export const splitDockerWords = (args: MappedText): readonly MappedText[] => scanWords(args, true)

/**
 * Removes quotes and escapes as BuildKit's lexer does, which knows no operators such as `<`. A `$` that starts no
 * variable is doubled, so the result is ready for `interpolateCompose`.
 */
export const unquoteDockerValue = (value: MappedText): MappedText => scanWords(value, false)[0] ?? emptyMappedText

/** A backslash escapes nothing in single quotes, and only three characters in double quotes. */
const canEscape = (char = '', quote?: string): boolean => !quote || (quote === '"' && '"$\\'.includes(char))

function scanWords(args: MappedText, splitsAtSpace: boolean): readonly MappedText[] {
  const { text } = args
  const words: MappedText[] = []
  let parts: MappedText[] = []
  let start = 0
  let quote: string | undefined

  /** Keeps the text before an offset, and continues at another. */
  const cut = (end: number, next: number): void => {
    parts.push(sliceMappedText(args, start, end))
    start = next
  }

  for (let offset = 0; offset < text.length; offset++) {
    const char = text[offset]!
    const isEscape = char === '\\' && canEscape(text[offset + 1], quote)
    if (isEscape) cut(offset, ++offset)

    if (text[offset] === '$' && (isEscape || quote === "'")) cut(offset + 1, offset)
    else if (char === quote || (!quote && (char === '"' || char === "'"))) {
      cut(offset, offset + 1)
      quote = quote ? undefined : char
    } else if (splitsAtSpace && !quote && /\s/.test(char)) {
      cut(offset, offset + 1)
      words.push(concatMappedText(parts))
      parts = []
    }
  }

  cut(text.length, text.length)
  return [...words, concatMappedText(parts)].filter(word => word.text !== '')
}
