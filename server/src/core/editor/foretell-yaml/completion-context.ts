/**
 * Determines the completion context in foretell.yaml: the key or value that is being typed. Works from lines and their
 * indentation, because the file is usually not valid YAML while it is being edited.
 */
import { getLineStarts, getLineText, offsetToPosition } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { takeSuffixWhile } from '../../strings/trim.ts'

export interface ProjectConfigCursorContext {
  readonly target: 'key' | 'value'
  /** The keys from the top level, passing through lists. For a value, the last one is the value's own key. */
  readonly keys: readonly string[]
  /** The other keys of the block. */
  readonly siblingKeys: ReadonlySet<string>
  /** The part of the key or value before the cursor, without an opening quote. */
  readonly prefix: string
  /** The word at the cursor, without quotes. A completed key or name replaces it. */
  readonly word: Span
  readonly isQuoted: boolean
  /** Whether a colon follows. `inFlow` says whether the cursor is inside braces or brackets. */
  readonly hasColon: boolean
  readonly inFlow: boolean
}

/** The block structure of a line. */
interface BlockLine {
  /** The column of the list dash, or undefined if there is none. */
  readonly dash: number | undefined
  readonly column: number
  readonly key: string | undefined
}

/** Longer lines are assumed to be generated. */
const maxLineLength = 2000

/** Finds the completion context at an offset. Returns undefined in comments. */
export function findProjectConfigCursorContext(
  file: SourceFile,
  offset: number,
): ProjectConfigCursorContext | undefined {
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

/** Lists the keys of the blocks that enclose a line, outermost first. */
function listParentKeys(file: SourceFile, line: number, current: BlockLine): readonly string[] {
  const keys: string[] = []
  let { dash, column } = current
  for (let above = line - 1; above >= 0 && (column > 0 || dash !== undefined); above--) {
    const candidate = readBlockLine(file, above)
    if (!candidate?.key) continue
    // A list may have the same indentation as its key.
    const isParent = dash === undefined ? candidate.column < column : candidate.column <= dash
    if (isParent) {
      keys.unshift(candidate.key)
      ;({ dash, column } = candidate)
    } else if (dash === undefined && candidate.column === column && candidate.dash !== undefined) dash = candidate.dash
  }
  return keys
}

/** Lists the keys of the same block, before and after the line. */
function listSiblingKeys(file: SourceFile, line: number, { dash, column }: BlockLine): readonly string[] {
  const keys: string[] = []

  // The block ends at a line with less indentation. A list item also starts at its dash, so from `- name: a` there is
  // nothing to find above, and the next dash below starts another item.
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

/** The context that the current line contributes, inside or outside flow collections (braces and brackets). */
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

/** Scans the text from the first word of the line to the cursor. */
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

/**
 * Checks whether the character at an index ends a key or a value. If so, updates `undecided` to the state after that
 * character.
 */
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
