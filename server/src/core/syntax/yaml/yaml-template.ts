/**
 * Placeholders in YAML: found, and masked so that what is literal can be read. A placeholder in a comment does not
 * count.
 */

import { isInUnresolvedBranch } from '../../source/open-branches.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'

export interface MaskedYaml {
  /** Of the same length as the file's text. */
  readonly text: string
  readonly overlapsPlaceholder: (start: number, end: number) => boolean
  /** Conditions, loops, includes. */
  readonly isTemplate: boolean
  /** A loop, an include or an expression on a line of its own: any key may come from there. */
  readonly keysMayBeElsewhere: boolean
}

const templateHintPattern = /ENC\[|\{\{|\{%|\{#|<%|\$[A-Za-z_{(]|@@|__[A-Za-z]|<[A-Za-z]|^[ \t]*%/m
/** Where a placeholder may begin: searched first, because it is quick. */
const candidatePattern = /[{<$@%]|__|ENC\[/g
/** Where a placeholder begins; those of brackets end at their closing signs, which `closings` finds. */
const openingPattern =
  /\{\{|\{%|\{#|<%|ENC\[|\$\{|\$\(|\$[A-Za-z_]\w*|@@\w+@@|(?<![A-Za-z0-9])__[A-Za-z]\w{0,200}?__(?![A-Za-z0-9])|(?<=[:-][ \t]{1,100}["']?)<[A-Za-z][\w .-]{0,200}>(?=["']?[ \t]*(?:#.*)?$)|^[ \t]{0,200}%[ \t]*(?:if|elif|else|for|while|end\w*|include)\b.*$/my
const closingDelimiters: { readonly [opening: string]: string } = {
  '{{': '}}',
  '{%': '%}',
  '{#': '#}',
  '<%': '%>',
  '${': '}',
  '$(': ')',
  'ENC[': ']',
}
const controlPattern =
  /^(?:\{%|\{#|<%(?!=)|\{\{-?\s*(?:if|range|with|else|end|template|include|define|block)\b|[ \t]*%)/
/** Whether a tag may bring keys of its own. */
function canGenerateKeys(tag: string): boolean {
  const [line = ''] = tag.split('\n', 1)
  if (tag.startsWith('<%')) return /\.each|\bdo\b/.test(line) || /^<%-?\s*(?:for\b|include)/.test(tag)
  if (tag.startsWith('{%')) return /^\{%[-+]?\s*(?:for|include|import|extends|block|macro|set)\b/.test(tag)
  return /^\{\{-?\s*(?:range|template|include)\b/.test(tag) || /^[ \t]*%\s*for\b/.test(tag)
}

/** Placeholders further along a line do not stand alone on it. */
const maxStandaloneColumn = 4000

/** What the masking of a text carries along. */
interface MaskState {
  readonly text: string
  /** The masked text up to `from`; empty while nothing needs a mask. */
  readonly parts: string[]
  from: number
  /** Where the placeholders stand that are part of a line. */
  readonly starts: number[]
  readonly ends: number[]
  isTemplate: boolean
  keysMayBeElsewhere: boolean
  /** The line of the last opening. */
  line: { readonly start: number; readonly end: number }
  readonly comments: CommentSearch
  /** By closing sign, where it stands next. */
  readonly nextClosing: { [sign: string]: number }
}

/** The text with placeholders replaced by letters, and control structures on their own lines by blanks. */
export function maskTemplate(file: SourceFile): MaskedYaml {
  const { text } = file
  const hasSuffix = hasTemplateSuffix(file.path)
  if (!templateHintPattern.test(text))
    return { text, overlapsPlaceholder: () => false, isTemplate: hasSuffix, keysMayBeElsewhere: false }
  const state: MaskState = {
    text,
    parts: [],
    from: 0,
    starts: [],
    ends: [],
    isTemplate: hasSuffix,
    keysMayBeElsewhere: false,
    line: { start: 0, end: -1 },
    comments: { text, lineStart: -1, offset: 0, quote: '', isComment: false },
    nextClosing: {},
  }
  let next = 0
  for (let match = findOpening(text, next); match; match = findOpening(text, next)) next = maskPlaceholder(state, match)
  const { parts, from, starts, ends, isTemplate, keysMayBeElsewhere } = state
  const isUndecided = isInUnresolvedBranch(file)
  return {
    text: parts.length === 0 ? text : parts.join('') + text.slice(from),
    overlapsPlaceholder: (start, end) =>
      overlapsAny(starts, ends, start, end) || (isUndecided(start) && !isKey(text, end)),
    isTemplate,
    keysMayBeElsewhere,
  }
}

/** Keys of an open branch are known, their values are not. */
function isKey(text: string, end: number): boolean {
  return /^[ \t]*:(?:\s|$)/.test(text.slice(end, end + 20))
}

/** Masks what opens here; answers where the search goes on. */
function maskPlaceholder(state: MaskState, { index: start, 0: delimiter }: RegExpExecArray): number {
  const { text } = state
  const end = findPlaceholderEnd(text, start, delimiter, state.nextClosing)
  if (end === undefined) return start + delimiter.length
  if (start > state.line.end)
    state.line = { start: text.lastIndexOf('\n', start - 1) + 1, end: findLineEnd(text, start) }
  if (isInComment(state.comments, state.line.start, start)) return Math.max(start + 1, state.line.end)
  const placeholder = text.slice(start, end)
  const isControl = controlPattern.test(placeholder)
  const standalone = isStandalone(state, start, end)
  if (isControl && !placeholder.startsWith('{#')) state.isTemplate = true
  if ((standalone && !isControl) || canGenerateKeys(placeholder)) state.keysMayBeElsewhere = true
  const isBareName = /^[$_]/.test(placeholder) && !placeholder.includes('{')
  if (standalone || !isBareName) {
    state.parts.push(text.slice(state.from, start), standalone ? toSpaces(placeholder) : 'x'.repeat(placeholder.length))
    state.from = end
  }
  if (!standalone) {
    state.starts.push(start)
    state.ends.push(end)
  }
  return end
}

/** One placeholder at a time: a single expression for all of them would try every way to cut a line into them. */
function isBlankOrPlaceholders(text: string): boolean {
  const pattern = /\s+|\{%[^\n]*?%\}|<%[^\n]*?%>|\{\{[^\n]*?\}\}/y
  while (pattern.test(text)) if (pattern.lastIndex === text.length) return true
  return text === ''
}

/** Whether nothing else stands on the lines of a placeholder but others. */
function isStandalone({ text, parts, from, line }: MaskState, start: number, end: number): boolean {
  const lineEnd = end <= line.end ? line.end : findLineEnd(text, end)
  return (
    start - line.start < maxStandaloneColumn &&
    isBlankOrMasked(text.slice(line.start, start), parts, line.start, from) &&
    isBlankOrPlaceholders(text.slice(end, Math.min(lineEnd, end + 2000)))
  )
}

/** Whether one of the extents, which stand in their order, reaches into the offsets. */
function overlapsAny(starts: readonly number[], ends: readonly number[], start: number, end: number): boolean {
  let low = 0
  let high = starts.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (ends[middle]! <= start) low = middle + 1
    else high = middle
  }
  return low < starts.length && starts[low]! < end
}

/** The first opening at or after an offset. */
function findOpening(text: string, from: number): RegExpExecArray | null {
  candidatePattern.lastIndex = from
  for (let candidate = candidatePattern.exec(text); candidate; candidate = candidatePattern.exec(text)) {
    const start = candidate[0] === '%' ? findIndentStart(text, candidate.index) : candidate.index
    openingPattern.lastIndex = start
    const match = start >= from ? openingPattern.exec(text) : null
    if (match) return match
    candidatePattern.lastIndex = candidate.index + 1
  }
  return null
}

/** The line's start when only some blanks stand between, else -1. */
function findIndentStart(text: string, offset: number): number {
  let start = offset
  while (start > 0 && offset - start < 200 && (text[start - 1] === ' ' || text[start - 1] === '\t')) start--
  return start === 0 || text[start - 1] === '\n' || text[start - 1] === '\r' ? start : -1
}

/**
 * The end of what opens at `start`: behind its closing sign for brackets. Undefined when it never closes. Each closing
 * sign is looked for once.
 */
function findPlaceholderEnd(
  text: string,
  start: number,
  delimiter: string,
  cache: { [delimiter: string]: number },
): number | undefined {
  const closing = closingDelimiters[delimiter]
  if (closing === undefined) return start + delimiter.length
  const findNext = (search: string): number => {
    const cached = cache[search] ?? -1
    if (cached >= start + delimiter.length) return cached
    const index = text.indexOf(search, start + delimiter.length)
    cache[search] = index < 0 ? text.length : index
    return cache[search]
  }
  const closeOffset = findNext(closing)
  if (closeOffset >= text.length) return undefined
  // Those of a shell stand on one line.
  return delimiter[0] === '$' && findNext('\n') < closeOffset ? undefined : closeOffset + closing.length
}

function findLineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length : end
}

/** Blanks of the same length; line breaks stay. */
function toSpaces(text: string): string {
  return text.replace(/[^\n\r]/g, ' ')
}

/** What stands before on the line is blank, or was masked as standing alone. */
function isBlankOrMasked(before: string, parts: readonly string[], lineStart: number, from: number): boolean {
  if (before.trim() === '') return true
  if (from <= lineStart) return false
  const masked = parts.at(-1) ?? ''
  return masked.trim() === '' && before.slice(from - lineStart).trim() === ''
}

/** How far a line has been searched for a comment. */
interface CommentSearch {
  readonly text: string
  lineStart: number
  offset: number
  /** The quote that is open at `at`. */
  quote: string
  isComment: boolean
}

/**
 * Whether a comment begins on the line before an offset, outside of quotes. Asked in order, it looks at each character
 * once.
 */
function isInComment(search: CommentSearch, lineStart: number, offset: number): boolean {
  if (lineStart !== search.lineStart || offset < search.offset) {
    search.lineStart = lineStart
    search.offset = lineStart
    search.quote = ''
    search.isComment = false
  }
  for (; search.offset < offset && !search.isComment; search.offset++) scanCharacter(search)
  return search.isComment
}

function scanCharacter(search: CommentSearch): void {
  const character = search.text[search.offset]!
  if (search.quote !== '') {
    if (character === search.quote) search.quote = ''
  } else if (character === '#') search.isComment = beginsComment(search)
  else if ((character === '"' || character === "'") && /[\s[{,:-]/.test(search.text[search.offset - 1] ?? ' '))
    search.quote = character
}

/** Whether the `#` that comes next is the first on its line, or stands behind a blank. */
function beginsComment({ text, lineStart, offset }: CommentSearch): boolean {
  const previous = text[offset - 1]
  return previous !== '{' && (offset === lineStart || /\s/.test(previous!))
}
