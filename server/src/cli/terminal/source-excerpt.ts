/** Code frames for the terminal: a source line with carets under a span, cropped to fit and with secrets redacted. */

import { getLineStarts, getLineText, offsetToPosition } from '../../core/source/line-index.ts'
import { redactLine } from '../../core/source/redact-secrets.ts'
import type { Span } from '../../core/source/span.ts'
import {
  type LineRange,
  mayHoldUnrecognizedSecret,
  redactQuotedLine,
} from '../../core/workspace/quoting/quoted-lines.ts'
import { getTextWidth, replaceControlCharacters, type TerminalPainter } from './terminal-text.ts'

const maxLineLength = 20_000

interface ExcerptSubject {
  readonly span: Span
  /** After a syntax error, nothing is known about the values in the line, so more of them are hidden. */
  readonly isSyntaxError?: boolean
  /** Whether the previous line is shown too, if it may be quoted. The default is true. */
  readonly showsContext?: boolean
}

/** Prints the line of a span with carets under it. The returned lines have no line breaks. */
export function printSourceExcerpt(
  { span, isSyntaxError = false, showsContext = true }: ExcerptSubject,
  width: number,
  paint: TerminalPainter,
  highlight: (text: string) => string,
): string[] {
  const { line, column } = offsetToPosition(span.file, span.start)
  const text = getLineText(span.file, line)
  const gutterWidth = Math.max(4, String(line + 1).length + 2)
  const maxWidth = Math.max(20, width - gutterWidth - 3)

  const end = Math.max(column + 1, Math.min(span.end - getLineStarts(span.file)[line]!, text.length))
  const subject = isSyntaxError ? undefined : { start: column, end }
  const { visibleText, caretOffset, caretWidth } = cropLine(
    text,
    { start: column, end },
    maxWidth,
    text.length > maxLineLength ? undefined : redactQuotedLine(span.file, line, subject),
  )

  const lines: string[] = []
  const previousLine = showsContext && line > 0 ? getLineText(span.file, line - 1) : ''
  const isQuotable = previousLine.trim() !== '' && previousLine.length <= maxLineLength
  if (isQuotable && !mayHoldUnrecognizedSecret(span.file, line - 1)) {
    const redacted = redactQuotedLine(span.file, line - 1, { start: 0, end: previousLine.length })
    lines.push(
      addGutter(
        String(line),
        paint.faint(cropLine(previousLine, { start: 0, end: 0 }, maxWidth, redacted).visibleText),
      ),
    )
  }

  lines.push(addGutter(String(line + 1), visibleText))
  lines.push(addGutter('', ' '.repeat(caretOffset) + highlight('^'.repeat(Math.max(1, caretWidth)))))
  return lines

  function addGutter(number: string, content: string): string {
    return `${paint.faint(`${number.padStart(gutterWidth)} │`)} ${content}`.trimEnd()
  }
}

/**
 * Crops a line to the part around a range that fits in `maxWidth`. Returns the text, the number of columns before the
 * range, and the width of the range. `redactedLine` is the whole line with secrets redacted, or undefined if the line
 * is very long.
 */
function cropLine(
  text: string,
  { start, end }: LineRange,
  maxWidth: number,
  redactedLine: string | undefined,
): { visibleText: string; caretOffset: number; caretWidth: number } {
  const isVeryLong = text.length > maxLineLength
  const offset = isVeryLong ? Math.max(0, start - 40) : 0
  // In a very long line, only the part around the range is redacted, with enough text before it to include the name of
  // a secret.
  const scanStart = Math.max(0, offset - 4000)
  const redacted = redactedLine ?? redactLine(text.slice(scanStart, offset + 400)).slice(offset - scanStart)
  const expanded = expandTabs(redacted, start - offset, end - offset)
  const line = replaceControlCharacters(expanded.line)

  if (getTextWidth(line) <= maxWidth && !isVeryLong)
    return {
      visibleText: line,
      caretOffset: getTextWidth(line.slice(0, expanded.start)),
      caretWidth: getTextWidth(line.slice(expanded.start, expanded.end)),
    }

  const cropStart = expanded.start <= maxWidth / 2 ? 0 : Math.max(0, expanded.start - Math.floor(maxWidth / 3))
  const ellipsis = cropStart > 0 || offset > 0 ? '…' : ''
  let visibleText = ellipsis
  let index = cropStart
  while (index < line.length && getTextWidth(visibleText + line[index]!) < maxWidth) visibleText += line[index++]!
  if (index < line.length || isVeryLong) visibleText += '…'

  const indent = getTextWidth(ellipsis + line.slice(cropStart, expanded.start))
  // The carets extend only under the visible text, including the ellipsis.
  return {
    visibleText,
    caretOffset: indent,
    caretWidth: Math.min(
      getTextWidth(line.slice(expanded.start, expanded.end)),
      Math.max(1, getTextWidth(visibleText) - indent),
    ),
  }
}

function expandTabs(text: string, start: number, end: number): { line: string; start: number; end: number } {
  let line = ''
  let newStart = start
  let newEnd = end
  for (let i = 0; i < text.length; i++) {
    if (i === start) newStart = line.length
    if (i === end) newEnd = line.length
    line += text[i] === '\t' ? '    '.slice(0, 4 - (line.length % 4)) : text[i]!
  }
  if (start >= text.length) newStart = line.length + (start - text.length)
  if (end >= text.length) newEnd = line.length + (end - text.length)
  return { line, start: newStart, end: newEnd }
}
