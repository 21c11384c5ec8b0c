/**
 * What is being written at the cursor of a foretell.yaml. Read by lines and their indentation, for while somebody
 * writes, the file is no YAML most of the time.
 */
import { lineStarts, lineText, positionAt } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import { endingOf } from '../../strings/text-ends.ts'

export interface ForetellCursor {
  readonly writes: 'key' | 'value'
  /** Keys from the top, lists passed through; of a value its own is the last. */
  readonly keys: readonly string[]
  /** Other keys of the block. */
  readonly present: ReadonlySet<string>
  /** What stands before the cursor of the key or the value, without an opening quote. */
  readonly typed: string
  /** The word at the cursor, without quotes: what a key or a name replaces. */
  readonly word: Span
  readonly isQuoted: boolean
  /** A colon follows, or the value stands in braces or brackets. */
  readonly hasColon: boolean
  readonly inFlow: boolean
}

/** A line, as far as blocks go. */
interface BlockLine {
  /** Column of a dash; undefined without one. */
  readonly dash: number | undefined
  readonly column: number
  readonly key: string | undefined
}

/** A longer line was written by no person. */
const longestLine = 2000

/** Undefined in comments. */
export function foretellCursorAt(file: SourceFile, offset: number): ForetellCursor | undefined {
  const { line, column } = positionAt(file, offset)
  const text = lineText(file, line)
  const before = text.slice(0, column)
  if (text.length > longestLine || /(?:^|\s)#/.test(before)) return undefined
  const own = blockLine(before)
  const above = keysAbove(file, line, own)
  const flow = flowAt(before.slice(own.column))
  const start = offset - flow.typed.length
  const isQuoted = /^["']/.test(flow.typed)
  const typed = isQuoted ? flow.typed.slice(1) : flow.typed
  const rest = /^[\w./-]*/.exec(text.slice(column))![0]
  const begun = endingOf(typed, sign => /[\w./-]/.test(sign))
  return {
    writes: flow.writes,
    keys: [...above, ...flow.keys],
    present: new Set(flow.depth > 0 ? flow.present : keysBeside(file, line, own)),
    typed,
    word: spanOf(file, Math.max(start, offset - begun.length), offset + rest.length),
    isQuoted,
    hasColon: /^["']?[ \t]*:/.test(text.slice(column + rest.length)),
    inFlow: flow.depth > 0,
  }
}

function blockLine(text: string): BlockLine {
  const lead = /^[ \t]*/.exec(text)![0].length
  const dashes = /^(?:-[ \t]+)*/.exec(text.slice(lead))![0].length
  const key = /^([^:{[#]+):(?:[ \t]|$)/
    .exec(text.slice(lead + dashes))?.[1]
    ?.trim()
    .replace(/["']/g, '')
  return { dash: dashes > 0 ? lead : undefined, column: lead + dashes, key }
}

function lineAt(file: SourceFile, line: number): BlockLine | undefined {
  const text = lineText(file, line)
  return /^[ \t]*(?:#|$)/.test(text) ? undefined : blockLine(text.slice(0, longestLine))
}

/** Keys of the blocks around a line, from the top. */
function keysAbove(file: SourceFile, line: number, own: BlockLine): readonly string[] {
  const keys: string[] = []
  let { dash, column } = own
  for (let above = line - 1; above >= 0 && (column > 0 || dash !== undefined); above--) {
    const one = lineAt(file, above)
    if (!one?.key) continue
    // A list may stand as deep as the key that it belongs to.
    const isAround = dash === undefined ? one.column < column : one.column <= dash
    if (isAround) {
      keys.unshift(one.key)
      ;({ dash, column } = one)
    } else if (dash === undefined && one.column === column && one.dash !== undefined) dash = one.dash
  }
  return keys
}

/** Keys of the same block, before and behind the line. */
function keysBeside(file: SourceFile, line: number, { dash, column }: BlockLine): readonly string[] {
  const keys: string[] = []
  for (let above = line - 1; above >= 0 && dash === undefined; above--) {
    const one = lineAt(file, above)
    if (one && one.column < column) break
    if (one?.column === column && one.key) keys.push(one.key)
    if (one?.column === column && one.dash !== undefined) break
  }
  for (let below = line + 1; below < lineStarts(file).length; below++) {
    const one = lineAt(file, below)
    if (one && (one.column < column || (one.dash !== undefined && one.dash < column))) break
    if (one?.column === column && one.key) keys.push(one.key)
  }
  return keys
}

/** What is written on the line itself, in braces and brackets or not. */
interface Flow {
  readonly writes: 'key' | 'value'
  readonly keys: readonly string[]
  readonly present: readonly string[]
  readonly typed: string
  readonly depth: number
}

interface OpenBlock {
  readonly isMapping: boolean
  key: string | undefined
  readonly present: string[]
}

/** From the first word of the line to the cursor. */
function flowAt(text: string): Flow {
  const open: OpenBlock[] = [{ isMapping: true, key: undefined, present: [] }]
  let from = 0
  let quote = ''
  for (let at = 0; at < text.length; at++) {
    const sign = text[at]!
    const isFirst = text.slice(from, at).trim() === ''
    if (quote !== '') {
      if (sign === quote) quote = ''
    } else if (isFirst && (sign === '"' || sign === "'")) quote = sign
    else if (isFirst && (sign === '{' || sign === '[')) {
      open.push({ isMapping: sign === '{', key: undefined, present: [] })
      from = at + 1
    } else if (endsWord(open, text, from, at)) from = at + 1
  }
  const last = open.at(-1)!
  return {
    writes: last.isMapping && last.key === undefined ? 'key' : 'value',
    keys: open.flatMap(({ key }) => key ?? []),
    present: last.present,
    typed: text.slice(from).trimStart(),
    depth: open.length - 1,
  }
}

/** Whether a key or a value ends at a sign; then the blocks are those behind it. */
function endsWord(open: OpenBlock[], text: string, from: number, at: number): boolean {
  const here = open.at(-1)!
  const sign = text[at]!
  if (sign === ':' && here.isMapping && here.key === undefined && /^(?:[ \t]|$)/.test(text.slice(at + 1))) {
    here.key = text.slice(from, at).trim().replace(/["']/g, '')
    return true
  }
  if (open.length === 1 || !'}],'.includes(sign)) return false
  if (sign !== ',') open.pop()
  else {
    if (here.key !== undefined) here.present.push(here.key)
    here.key = undefined
  }
  return true
}
