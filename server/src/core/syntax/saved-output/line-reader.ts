/**
 * Reads the lines of one output. A logger, `docker compose` or a comment marker may have put a prefix before every
 * line. The text before the output's first word is taken as that prefix, and is removed from the lines that repeat it.
 */
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Located, located, type Span } from '../../source/span.ts'
import type { SkippedOutput } from './saved-output.ts'

/** A part of a line, without the whitespace around it. */
export interface Text {
  readonly text: string
  readonly start: number
}

const maxPrefixLength = 300
/** A comment that someone added to the output: a suppression, or carets that point at the line above. */
const annotationPattern = /^# {0,300}(?:\^|foretell)/

export class LineReader {
  readonly file: SourceFile
  readonly skipped: SkippedOutput[] = []
  /** The current line, or undefined at the end of the file. */
  line: Text | undefined
  /** The end of the last consumed line that is not blank. */
  end: number
  private readonly text: string
  private readonly start: number
  private readonly prefix: string
  private nextLineStart = 0

  /** `text` has the same offsets as the file's text. The output's first word is at `start`. */
  constructor(file: SourceFile, text: string, start: number) {
    this.file = file
    this.text = text
    this.start = start
    this.end = start
    const before = text.slice(Math.max(0, start - maxPrefixLength), start)
    this.prefix = before.slice(before.lastIndexOf('\n') + 1).trim()
    this.load(start, false)
  }

  /** Consumes the current line. */
  advance(): void {
    if (this.line?.text) this.end = this.line.start + this.line.text.length
    this.load(this.nextLineStart, true)
  }

  /** Consumes blank lines, and returns the first other line without consuming it. */
  skipBlankLines(): Text | undefined {
    while (this.line?.text === '') this.advance()
    return this.line
  }

  /** Returns the lines after the current one. */
  peek(count: number): readonly Text[] {
    const { line, nextLineStart } = this
    const lines: Text[] = []
    while (lines.length < count) {
      this.load(this.nextLineStart, true)
      if (!this.line) break
      lines.push(this.line)
    }
    this.line = line
    this.nextLineStart = nextLineStart
    return lines
  }

  /** Returns the span from the output's first word to its last consumed line. */
  getSpan(): Span {
    return createSpan(this.file, this.start, this.end)
  }

  hasPrefix(): boolean {
    return this.prefix !== ''
  }

  toSpan({ text, start }: Text): Span {
    return createSpan(this.file, start, start + text.length)
  }

  locate(part: Text): Located<string> {
    return located(part.text, this.toSpan(part))
  }

  /** Records text that was not read. */
  skip(part: Text, reason: string): void {
    this.skipped.push({ span: this.toSpan(part), reason })
  }

  private load(start: number, hasPrefix: boolean): void {
    this.nextLineStart = start
    do this.line = this.readLine(hasPrefix)
    while (this.line && annotationPattern.test(this.line.text))
  }

  private readLine(hasPrefix: boolean): Text | undefined {
    const start = this.nextLineStart
    if (start >= this.text.length) return undefined
    this.nextLineStart = this.text.indexOf('\n', start) + 1 || this.text.length
    const line = { text: this.text.slice(start, this.nextLineStart), start }
    return sliceText(line, hasPrefix ? matchPrefix(this.prefix, line.text) : 0)
  }
}

/** Returns the length of a line's prefix, or 0. Numbers and spacing may differ, as they do in timestamps. */
function matchPrefix(prefix: string, line: string): number {
  let offset = 0
  for (let index = 0; index < prefix.length; ) {
    while (line[offset] === ' ' || line[offset] === '\t') offset++
    if (prefix[index] === ' ' || prefix[index] === '\t') index++
    else if (isDigit(prefix[index]) && isDigit(line[offset])) {
      while (isDigit(prefix[index])) index++
      while (isDigit(line[offset])) offset++
    } else if (prefix[index++] !== line[offset++]) return 0
  }
  return offset
}

const isDigit = (character: string | undefined) => character !== undefined && character >= '0' && character <= '9'

/** Returns a part of a text, without the whitespace around it. */
export function sliceText({ text, start }: Text, from: number, to = text.length): Text {
  const part = text.slice(from, to)
  const trimmed = part.trimStart()
  return { text: trimmed.trimEnd(), start: start + from + part.length - trimmed.length }
}

export function splitWords({ text, start }: Text): readonly Text[] {
  return Array.from(text.matchAll(/\S+/g), match => ({ text: match[0], start: start + match.index }))
}

export function splitText(whole: Text, separator: string): readonly Text[] {
  let from = 0
  return whole.text.split(separator).map(({ length }) => {
    const part = sliceText(whole, from, from + length)
    from += length + separator.length
    return part
  })
}

/** Splits a text at the first separator. Returns undefined if there is none. */
export function splitPair(whole: Text, separator: string): readonly [Text, Text] | undefined {
  const index = whole.text.indexOf(separator)
  return index < 0 ? undefined : [sliceText(whole, 0, index), sliceText(whole, index + separator.length)]
}

/** Checks for a line that stands for omitted lines, such as `...` or `[snip]`. */
export function isEllipsis({ text }: Text): boolean {
  return /^[[(<]? ?(?:\.{2,20}|…|\. \. \.|snip\b|truncated\b)/i.test(text)
}
