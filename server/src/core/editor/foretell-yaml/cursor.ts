/**
 * What is being written at the cursor of a foretell.yaml. Read by lines and their indentation, for while somebody
 * writes, the file is no YAML most of the time.
 */
import { getLineStarts, getLineText, offsetToPosition } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { takeSuffixWhile } from '../../strings/text-ends.ts'

export interface ConfigCompletionContext {
  readonly target: 'key' | 'value'
  /** Keys from the top, lists passed through; of a value its own is the last. */
  readonly keys: readonly string[]
  /** Other keys of the block. */
  readonly siblingKeys: ReadonlySet<string>
  /** What stands before the cursor of the key or the value, without an opening quote. */
  readonly prefix: string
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
const maxLineLength = 2000

/** Undefined in comments. */
export function findConfigCompletionContext(file: SourceFile, offset: number): ConfigCompletionContext | undefined {
  const { line, column } = offsetToPosition(file, offset)
  const text = getLineText(file, line)
  const before = text.slice(0, column)
  if (text.length > maxLineLength || /(?:^|\s)#/.test(before)) return undefined
  const current = parseBlockLine(before)
  const parentKeys = listParentKeys(file, line, current)
  const inline = scanInlineContext(before.slice(current.column))
  const start = offset - inline.prefix.length
  const isQuoted = /^["']/.test(inline.prefix)
  const prefix = isQuoted ? inline.prefix.slice(1) : inline.prefix
  const rest = /^[\w./-]*/.exec(text.slice(column))![0]
  const wordPrefix = takeSuffixWhile(prefix, char => /[\w./-]/.test(char))
  return {
    target: inline.target,
    keys: [...parentKeys, ...inline.keys],
    siblingKeys: new Set(inline.depth > 0 ? inline.siblingKeys : listSiblingKeys(file, line, current)),
    prefix,
    word: createSpan(file, Math.max(start, offset - wordPrefix.length), offset + rest.length),
    isQuoted,
    hasColon: /^["']?[ \t]*:/.test(text.slice(column + rest.length)),
    inFlow: inline.depth > 0,
  }
}

function parseBlockLine(text: string): BlockLine {
  const indent = /^[ \t]*/.exec(text)![0].length
  const dashes = /^(?:-[ \t]+)*/.exec(text.slice(indent))![0].length
  const key = /^([^:{[#]+):(?:[ \t]|$)/
    .exec(text.slice(indent + dashes))?.[1]
    ?.trim()
    .replace(/["']/g, '')
  return { dash: dashes > 0 ? indent : undefined, column: indent + dashes, key }
}

function readBlockLine(file: SourceFile, line: number): BlockLine | undefined {
  const text = getLineText(file, line)
  return /^[ \t]*(?:#|$)/.test(text) ? undefined : parseBlockLine(text.slice(0, maxLineLength))
}

/** Keys of the blocks around a line, from the top. */
function listParentKeys(file: SourceFile, line: number, current: BlockLine): readonly string[] {
  const keys: string[] = []
  let { dash, column } = current
  for (let above = line - 1; above >= 0 && (column > 0 || dash !== undefined); above--) {
    const candidate = readBlockLine(file, above)
    if (!candidate?.key) continue
    // A list may stand as deep as the key that it belongs to.
    const isParent = dash === undefined ? candidate.column < column : candidate.column <= dash
    if (isParent) {
      keys.unshift(candidate.key)
      ;({ dash, column } = candidate)
    } else if (dash === undefined && candidate.column === column && candidate.dash !== undefined) dash = candidate.dash
  }
  return keys
}

/** Keys of the same block, before and behind the line. */
function listSiblingKeys(file: SourceFile, line: number, { dash, column }: BlockLine): readonly string[] {
  const keys: string[] = []
  for (let above = line - 1; above >= 0 && dash === undefined; above--) {
    const candidate = readBlockLine(file, above)
    if (candidate && candidate.column < column) break
    if (candidate?.column === column && candidate.key) keys.push(candidate.key)
    if (candidate?.column === column && candidate.dash !== undefined) break
  }
  for (let below = line + 1; below < getLineStarts(file).length; below++) {
    const candidate = readBlockLine(file, below)
    if (candidate && (candidate.column < column || (candidate.dash !== undefined && candidate.dash < column))) break
    if (candidate?.column === column && candidate.key) keys.push(candidate.key)
  }
  return keys
}

/** What is written on the line itself, in braces and brackets or not. */
interface InlineContext {
  readonly target: 'key' | 'value'
  readonly keys: readonly string[]
  readonly siblingKeys: readonly string[]
  readonly prefix: string
  readonly depth: number
}

interface OpenBlock {
  readonly isMapping: boolean
  key: string | undefined
  readonly siblingKeys: string[]
}

/** From the first word of the line to the cursor. */
function scanInlineContext(text: string): InlineContext {
  const open: OpenBlock[] = [{ isMapping: true, key: undefined, siblingKeys: [] }]
  let wordStart = 0
  let quote = ''
  for (let index = 0; index < text.length; index++) {
    const char = text[index]!
    const isWordStart = text.slice(wordStart, index).trim() === ''
    if (quote !== '') {
      if (char === quote) quote = ''
    } else if (isWordStart && (char === '"' || char === "'")) quote = char
    else if (isWordStart && (char === '{' || char === '[')) {
      open.push({ isMapping: char === '{', key: undefined, siblingKeys: [] })
      wordStart = index + 1
    } else if (consumeDelimiter(open, text, wordStart, index)) wordStart = index + 1
  }
  const innermost = open.at(-1)!
  return {
    target: innermost.isMapping && innermost.key === undefined ? 'key' : 'value',
    keys: open.flatMap(({ key }) => key ?? []),
    siblingKeys: innermost.siblingKeys,
    prefix: text.slice(wordStart).trimStart(),
    depth: open.length - 1,
  }
}

/** Whether a key or a value ends at a sign; then the blocks are those behind it. */
function consumeDelimiter(open: OpenBlock[], text: string, wordStart: number, index: number): boolean {
  const innermost = open.at(-1)!
  const char = text[index]!
  if (
    char === ':' &&
    innermost.isMapping &&
    innermost.key === undefined &&
    /^(?:[ \t]|$)/.test(text.slice(index + 1))
  ) {
    innermost.key = text.slice(wordStart, index).trim().replace(/["']/g, '')
    return true
  }
  if (open.length === 1 || !'}],'.includes(char)) return false
  if (char !== ',') open.pop()
  else {
    if (innermost.key !== undefined) innermost.siblingKeys.push(innermost.key)
    innermost.key = undefined
  }
  return true
}
