/** Renders a report for a terminal: aligned tables, wrapped text and colored statuses. */

import { nameOnOneLine } from '../core/format/names-as-data.ts'
import { type Block, type Cell, cellText, type Status, type StatusLine } from '../core/reports/document.ts'
import { harmless, type Layout, type Paint, textWidth, wrap } from './paint.ts'

const indent = '  '
const columnGap = 2

/** The last column of a table wraps, unless that would leave it narrower than this. */
const minWrappedWidth = 24

export function printDocument(blocks: readonly Block[], layout: Layout): string {
  return `${blocks.map(block => printBlock(block, layout).join('\n')).join('\n\n')}\n`
}

const sanitize = (text: string): string => harmless(nameOnOneLine(text))

/** Stands in for a space at which no line may break. Sanitized text cannot contain it. */
const glue = '\u0001'

/** Keeps a number on the line of its unit, and a short command on one line so that it can be copied. */
function wrapText(text: string, width: number): readonly string[] {
  const glued = sanitize(text).replace(/`[^`]{1,40}`|\d (?:%|[smhd]|ms|min)(?!\w)/g, match =>
    match.length > width ? match : match.replaceAll(' ', glue),
  )
  return wrap(glued, width).map(line => line.replaceAll(glue, ' '))
}

function printBlock(block: Block, layout: Layout): readonly string[] {
  const { paint, width } = layout
  const heading = (text: string) => wrapText(text, width).map(paint.bold)
  switch (block.kind) {
    case 'title':
      return heading(block.text)
    case 'statuses':
      return printStatusLines(block.lines, layout)
    case 'list':
      return [...heading(block.heading), ...printItems(block.items, width)]
    case 'footnote':
      return wrapText(block.text, width).map(paint.faint)
    case 'table':
      return [
        ...heading(block.heading),
        ...printTable(block.hideHeader ? undefined : block.columns, block.rows, layout),
        ...printItems(block.notes ?? [], width),
      ]
  }
}

function hangingIndent(label: string, labelWidth: number, text: string, width: number): readonly string[] {
  const lines = wrapText(text, Math.max(minWrappedWidth, width - labelWidth))
  return lines.map((line, index) => `${index === 0 ? label : ' '.repeat(labelWidth)}${line}`)
}

function printItems(items: readonly string[], width: number): readonly string[] {
  return items.flatMap(item => hangingIndent(`${indent}- `, indent.length + 2, item, width))
}

function printStatusLines(lines: readonly StatusLine[], { paint, width }: Layout): readonly string[] {
  const labelWidth = Math.max(4, ...lines.map(({ status }) => status.length)) + columnGap
  return lines.flatMap(({ status, text }) => {
    const label = paint.bold(colorOf(status, paint)(status)) + ' '.repeat(labelWidth - status.length)
    return hangingIndent(label, labelWidth, text, width)
  })
}

function colorOf(status: Status, paint: Paint): (text: string) => string {
  return { FAIL: paint.red, WARN: paint.yellow, UNKNOWN: paint.blue, OK: paint.green, NOTE: paint.cyan }[status]
}

function printTable(
  header: readonly string[] | undefined,
  body: readonly (readonly Cell[])[],
  { paint, width }: Layout,
): readonly string[] {
  const rows = header ? [header, ...body] : body
  const widths = (rows[0] ?? [])
    .slice(0, -1)
    .map((_, column) => rows.reduce((max, row) => Math.max(max, textWidth(sanitize(cellText(row[column]!)))), 0))
  const lastColumn = widths.reduce((sum, each) => sum + each + columnGap, indent.length)
  const lastWidth = width - lastColumn < minWrappedWidth ? Number.POSITIVE_INFINITY : width - lastColumn
  return rows.flatMap(row => {
    const color = (cell: Cell, text: string) => {
      if (row === header) return paint.faint(text)
      return typeof cell === 'string' ? text : colorOf(cell.status, paint)(text)
    }
    const cells = widths.map((columnWidth, column) => {
      const text = sanitize(cellText(row[column]!))
      return color(row[column]!, text) + ' '.repeat(columnWidth - textWidth(text) + columnGap)
    })
    const last = row.at(-1)!
    return wrapText(cellText(last), lastWidth).map((line, index) =>
      `${index === 0 ? indent + cells.join('') : ' '.repeat(lastColumn)}${color(last, line)}`.trimEnd(),
    )
  })
}
