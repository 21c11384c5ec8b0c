/** Parser for a query result of cqlsh: a table, its pages, the rows of `EXPAND ON`, or those of `SELECT JSON`. */
import { createSpan, type Span } from '../../source/span.ts'
import { isEllipsis, type LineReader, sliceText, splitPair, splitText, type Text } from './line-reader.ts'
import { unquote } from './values.ts'

export interface CqlshRow {
  readonly span: Span
  readonly cells: ReadonlyMap<string, Text>
}

export interface CqlshTable {
  readonly header: Text
  readonly columns: ReadonlySet<string>
  readonly rows: readonly CqlshRow[]
  /** The table has as many rows as its closing `(N rows)` states. */
  readonly isWhole: boolean
}

const isRule = (line: Text | undefined) => line !== undefined && /^---[-+]*$/.test(line.text)
const isExpandedRow = ({ text }: Text) => /^@ Row \d{1,9}$/.test(text)

export function readCqlshTable(reader: LineReader): CqlshTable | undefined {
  const header = reader.line!
  if (!isRule(reader.peek(1)[0])) return undefined
  const rows: CqlshRow[] = []
  const columns = new Set<string>()
  do {
    const pageHeader = reader.line!
    reader.advance()
    reader.advance()
    const page = readPage(reader, pageHeader)
    for (const row of page) rows.push(row)
    for (const name of page[0]?.cells.keys() ?? splitText(pageHeader, '|').map(({ text }) => text)) columns.add(name)
  } while (skipToNextPage(reader))
  const count = /^\((\d{1,9}) rows?\)/.exec(reader.line?.text ?? '')?.[1]
  if (count !== undefined) reader.advance()
  return { header, columns, rows, isWhole: Number(count) === rows.length }
}

function skipToNextPage(reader: LineReader): boolean {
  const hasMore = reader.skipBlankLines()?.text.startsWith('---MORE---') ?? false
  if (hasMore && !isRule(reader.peek(1)[0])) reader.advance()
  const line = reader.skipBlankLines()
  if (!line || !isRule(reader.peek(1)[0])) return false
  return hasMore || (isExpandedRow(line) && line.text !== '@ Row 1')
}

function readPage(reader: LineReader, header: Text): readonly CqlshRow[] {
  const isJson = header.text === '[json]'
  const lines: Text[] = []
  for (; reader.line?.text.includes(isJson ? '{' : '|') || (reader.line && isEllipsis(reader.line)); reader.advance())
    lines.push(reader.line)
  if (isExpandedRow(header)) {
    const pairs = lines.map(line => splitPair(line, '|')).filter(pair => pair !== undefined)
    const cells = new Map(pairs.map(([name, value]) => [name.text, value]))
    return [{ span: createSpan(reader.file, header.start, reader.end), cells }]
  }
  const names = splitText(header, '|').map(({ text }) => text.replace('---MORE---', '').trim())
  return lines.flatMap(line => {
    const cells = isJson ? parseJsonRow(line) : parseRow(line, names)
    return cells ? { span: reader.toSpan(line), cells } : []
  })
}

/** The last cell takes the rest of the line, because a value can contain `|`. */
function parseRow(line: Text, names: readonly string[]): ReadonlyMap<string, Text> | undefined {
  const cells = splitText(line, '|')
  const last = cells[names.length - 1]
  if (!last) return undefined
  return new Map(
    names.map((name, i) => [name, cells[i] === last ? sliceText(line, last.start - line.start) : cells[i]!]),
  )
}

/** Splits a JSON object at its top-level commas. JSON.parse would lose the positions. */
function parseJsonRow(line: Text): ReadonlyMap<string, Text> | undefined {
  const cells = new Map<string, Text>()
  let depth = 0
  let isInString = false
  let from = 1
  for (const { 0: character, index } of line.text.matchAll(/\\.|["{}[\],]/g)) {
    if (character === '"') isInString = !isInString
    if (isInString) continue
    if ('{['.includes(character)) depth++
    else if ('}]'.includes(character)) depth--
    if (depth > 0 && (depth > 1 || character !== ',')) continue
    const pair = splitPair(sliceText(line, from, index), ':')
    if (pair) cells.set(unquote(pair[0]).text, unquote(pair[1]))
    if (depth <= 0) return cells
    from = index + 1
  }
  return undefined
}
