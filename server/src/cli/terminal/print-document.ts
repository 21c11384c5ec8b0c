/** Renders a report for a terminal: aligned tables, wrapped text and colored statuses. */

import { escapeControlCharacters } from '../../core/format/escape.ts'
import { joinSentences } from '../../core/format/message-template.ts'
import type { ReportStep } from '../../core/reports/document.ts'
import {
  getCellText,
  type ReportBlock,
  type ReportStatus,
  type ReportStatusLine,
  type ReportTableCell,
} from '../../core/reports/document.ts'
import {
  getTextWidth,
  replaceControlCharacters,
  type TerminalLayout,
  type TerminalPainter,
  wordWrap,
} from './terminal-text.ts'

const indent = '  '
const columnGap = 2

/** The last column of a table wraps, unless that would leave it narrower than this. */
const minWrappedWidth = 24

export function renderTerminalDocument(blocks: readonly ReportBlock[], layout: TerminalLayout): string {
  return `${blocks.map(block => printBlock(block, layout).join('\n')).join('\n\n')}\n`
}

const sanitizeLine = (text: string): string => replaceControlCharacters(escapeControlCharacters(text))

/** Stands in for a space at which no line may break. Sanitized text cannot contain it. */
const nonBreakingSpace = '\u0001'

/** Includes the backticks. */
const maxUnbrokenLength = 42

/**
 * Wraps text. Keeps a number on the line of its unit, and a short command on one line so that it can be copied. A
 * command with `<(…)` always stays whole, because a line break in it makes bash run another command without failing.
 */
export function wrapText(text: string, width: number, maxUnbroken = maxUnbrokenLength): readonly string[] {
  const protectedText = sanitizeLine(text).replace(/`[^`]{1,2000}`|\d (?:%|[smhd]|ms|min)(?!\w)/g, match =>
    match.length > Math.min(width, maxUnbroken) && !match.includes('<(')
      ? match
      : match.replaceAll(' ', nonBreakingSpace),
  )
  return wordWrap(protectedText, width).map(line => line.replaceAll(nonBreakingSpace, ' '))
}

function printBlock(block: ReportBlock, layout: TerminalLayout): readonly string[] {
  const { paint, width } = layout
  const printHeading = (text: string) => wrapText(text, width).map(paint.bold)

  switch (block.kind) {
    case 'title':
      return [...printHeading(block.text), ...(block.note ? wrapText(block.note, width) : [])]
    case 'step':
      return printStep(block, width)
    case 'statuses':
      return [...printStatusLines(block.lines, layout), ...printItems(block.items ?? [], width)]
    case 'paragraph':
      return wrapText(block.text, width)
    case 'enumeration':
      return [
        ...wrapText(block.text, width),
        ...printItems(block.items, width),
        ...(block.closing ? wrapText(block.closing, width) : []),
      ]
    case 'list':
      return [...printHeading(block.heading), ...printItems(block.items, width)]
    case 'places': {
      const items = block.items.map(({ location, text }) => `${location}: ${text}`)
      return [...printHeading(block.heading), ...printItems(items, width)]
    }
    case 'yaml':
      // These lines are meant to be copied into foretell.yaml, so they are not wrapped.
      return [...wrapText(block.text, width), '', ...block.lines.map(line => `  ${line}`)]
    case 'footnote':
      return wrapText(block.text, width).map(paint.faint)
    case 'table':
      return [
        ...printHeading(block.heading),
        ...printTable(block.hideHeader ? undefined : block.columns, block.rows, layout),
        ...(block.legend ? printWithHangingIndent(indent, indent.length, block.legend, width).map(paint.faint) : []),
        ...printItems(block.notes ?? [], width),
      ]
  }
}

export function printWithHangingIndent(
  label: string,
  labelWidth: number,
  text: string,
  width: number,
): readonly string[] {
  const lines = wrapText(text, Math.max(minWrappedWidth, width - labelWidth))
  return lines.map((line, index) => `${index === 0 ? label : ' '.repeat(labelWidth)}${line}`)
}

/** A command stays on one line however long it is, so that it can be pasted. */
function printStep(
  { action, items = [], lead, commands = [], notes = [] }: ReportStep,
  width: number,
): readonly string[] {
  const numbered = items.flatMap((item, index) =>
    printWithHangingIndent(`${indent}${index + 1}. `, indent.length + 3, item, width),
  )
  const text =
    items.length > 0
      ? [...wrapText(action, width), ...numbered, ...(lead ? ['', ...wrapText(lead, width)] : [])]
      : wrapText(joinSentences(action, lead), width)
  return [...text, ...commands.map(command => indent + sanitizeLine(command)), ...printItems(notes, width)]
}

function printItems(items: readonly string[], width: number): readonly string[] {
  return items.flatMap(item => printWithHangingIndent(`${indent}- `, indent.length + 2, item, width))
}

function printStatusLines(lines: readonly ReportStatusLine[], { paint, width }: TerminalLayout): readonly string[] {
  const labelWidth = Math.max(4, ...lines.map(({ status }) => status.length)) + columnGap
  return lines.flatMap(({ status, label, text, details = [] }) => {
    const word = paint.bold(getStatusColor(status, paint)(status)) + ' '.repeat(labelWidth - status.length)
    const column = label === undefined ? '' : sanitizeLine(label) + ' '.repeat(columnGap)
    // A long name would leave the text no room beside it.
    const first =
      column.length > width / 3
        ? printWithHangingIndent(word, labelWidth, `${label!.trimEnd()}: ${text}`, width)
        : printWithHangingIndent(word + column, labelWidth + column.length, text, width)
    const margin = ' '.repeat(labelWidth)
    return [...first, ...details.flatMap(detail => printWithHangingIndent(margin, labelWidth, detail, width))]
  })
}

function getStatusColor(status: ReportStatus | 'muted', paint: TerminalPainter): (text: string) => string {
  const { red, yellow, blue, green, cyan, faint } = paint
  return { FAIL: red, WARN: yellow, UNKNOWN: blue, OK: green, NOTE: cyan, muted: faint }[status]
}

function printTable(
  header: readonly string[] | undefined,
  body: readonly (readonly ReportTableCell[])[],
  { paint, width, isAscii }: TerminalLayout,
): readonly string[] {
  const shown = isAscii
    ? body.map(row => row.map(cell => (typeof cell === 'string' ? cell : { ...cell, text: cell.ascii ?? cell.text })))
    : body
  const rows = header ? [header, ...shown] : shown

  const widths = (rows[0] ?? [])
    .slice(0, -1)
    .map((_, column) =>
      rows.reduce((max, row) => Math.max(max, getTextWidth(sanitizeLine(getCellText(row[column]!)))), 0),
    )
  const lastColumnStart = widths.reduce((sum, columnWidth) => sum + columnWidth + columnGap, indent.length)
  const lastWidth = width - lastColumnStart < minWrappedWidth ? Number.POSITIVE_INFINITY : width - lastColumnStart

  return rows.flatMap(row => {
    const colorCell = (cell: ReportTableCell, text: string) => {
      if (row === header) return paint.faint(text)
      return typeof cell === 'string' || !cell.status ? text : getStatusColor(cell.status, paint)(text)
    }
    const cells = widths.map((columnWidth, column) => {
      const text = sanitizeLine(getCellText(row[column]!))
      return colorCell(row[column]!, text) + ' '.repeat(columnWidth - getTextWidth(text) + columnGap)
    })

    const last = row.at(-1)!
    return wrapText(getCellText(last), lastWidth).map((line, index) =>
      `${index === 0 ? indent + cells.join('') : ' '.repeat(lastColumnStart)}${colorCell(last, line)}`.trimEnd(),
    )
  })
}
