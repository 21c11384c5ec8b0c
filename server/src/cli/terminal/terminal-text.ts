/** Terminal text formatting: colors, sanitizing, display width and word wrapping. It is independent of the content. */

import { eastAsianWidth } from 'get-east-asian-width'
import type { CliHost } from '../host.ts'

export interface TerminalPainter {
  bold(text: string): string
  faint(text: string): string
  red(text: string): string
  yellow(text: string): string
  blue(text: string): string
  cyan(text: string): string
  green(text: string): string
}

const ansiStyle = (on: number, off: number) => (text: string) =>
  text === '' ? '' : `\u001b[${on}m${text}\u001b[${off}m`
const plain = (text: string) => text

export function createPainter(colors: boolean): TerminalPainter {
  return colors
    ? {
        bold: ansiStyle(1, 22),
        faint: ansiStyle(2, 22),
        red: ansiStyle(31, 39),
        yellow: ansiStyle(33, 39),
        blue: ansiStyle(34, 39),
        cyan: ansiStyle(36, 39),
        green: ansiStyle(32, 39),
      }
    : { bold: plain, faint: plain, red: plain, yellow: plain, blue: plain, cyan: plain, green: plain }
}

/**
 * Replaces control characters with a visible symbol, because a file could use them to move the cursor and deceive the
 * reader.
 */
export function replaceControlCharacters(text: string): string {
  return text.replace(
    /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g,
    '\ufffd',
  )
}

const firstCombiningMark = 0x300
const zeroWidthCharacter = /[\p{Mn}\p{Me}\p{Cf}]/u

/**
 * Returns the width of text in terminal columns: two for East Asian wide characters and emoji, none for combining marks
 * and format characters.
 *
 * This uses the Unicode table behind `string-width`, and counts an emoji sequence as the sum of its parts.
 * `string-width` itself sets up a grapheme segmenter and an emoji regex on import, which cost every command about 60 ms
 * of CPU time (version 8.3, Node 20).
 */
export function getTextWidth(text: string): number {
  let width = 0
  for (const character of text) {
    const codePoint = character.codePointAt(0)!
    if (codePoint < firstCombiningMark) width++
    else if (!zeroWidthCharacter.test(character)) width += eastAsianWidth(codePoint)
  }
  return width
}

/**
 * Wraps text at spaces into lines of at most `width` columns. A longer word is split, unless it is a path, which users
 * need to copy. A line break can only come from a name, so it is shown as `\n`.
 */
export function wordWrap(text: string, width: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.replaceAll('\n', '\\n').split(/\s+/)) {
    if (word === '') continue
    const chunks = splitLongWord(word, width)
    const last = chunks.pop()!
    if (chunks.length > 0) {
      if (line !== '') lines.push(line)
      for (const chunk of chunks) lines.push(chunk)
      line = last
    } else if (line === '') line = last
    else if (getTextWidth(line) + 1 + getTextWidth(last) <= width) line += ` ${last}`
    else {
      lines.push(line)
      line = last
    }
  }
  lines.push(line)
  return lines
}

const maxPathLength = 1000

/** Splits a word that is too long for a line into chunks. Shorter words, paths and commands stay whole. */
function splitLongWord(word: string, width: number): string[] {
  if (word.length <= maxPathLength && /[\w.-][/\\][\w.-]|:\d+:\d+$|<\(/.test(word)) return [word]
  const chunks: string[] = []
  let rest = word
  while (rest.length > width && getTextWidth(rest) > width) {
    chunks.push(rest.slice(0, width))
    rest = rest.slice(width)
  }
  return [...chunks, rest]
}

/** The layout of a column of labels with text beside it. */
export interface LabelColumn {
  /** The width of the whole page, in columns. */
  readonly width: number
  /** The width of the label column, including the spaces after the labels. */
  readonly labelWidth: number
  readonly paint: (label: string) => string
}

/** The left margin, in columns. */
const indent = 2

/** Formats a label in its own column, with the text wrapped beside it. */
export function formatLabeledLines(label: string, text: string, column: LabelColumn): string[] {
  return formatLabeledBlock(label, width => wordWrap(text, width), column)
}

/** Formats a label in its own column, beside the lines that `print` returns for the remaining width. */
export function formatLabeledBlock(
  label: string,
  print: (width: number) => readonly string[],
  { width, labelWidth, paint }: LabelColumn,
): string[] {
  const paddedLabel = paint(label) + ' '.repeat(Math.max(1, labelWidth - getTextWidth(label)))
  const padding = ' '.repeat(labelWidth)
  return print(Math.max(20, width - indent - labelWidth)).map((line, i) =>
    `${' '.repeat(indent)}${i === 0 ? paddedLabel : padding}${line}`.trimEnd(),
  )
}

/** The colors and the width of terminal output. */
export interface TerminalLayout {
  readonly paint: TerminalPainter
  readonly width: number
  /** The terminal cannot show symbols such as ●. */
  readonly isAscii?: boolean
}

/** Longer lines are hard to read, however wide the terminal is. */
const maxLineWidth = 100

export function createTerminalLayout({ colors, columns, isAscii = false }: CliHost['terminal']): TerminalLayout {
  return { paint: createPainter(colors), width: Math.min(columns, maxLineWidth), isAscii }
}
