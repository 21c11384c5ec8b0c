/**
 * Finds template placeholders in YAML and masks them, so that the literal parts can be parsed. Placeholders in comments
 * are ignored.
 */

import { countLeading } from '../../collections/lists.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isInUnresolvedBranch } from '../../source/unresolved-branches.ts'
import { maskTemplateTags, templateTagEnds } from '../template-tags.ts'

export interface MaskedYaml {
  /** The masked text, which has the same length as the file's text. */
  readonly text: string
  readonly overlapsPlaceholder: (start: number, end: number) => boolean
  /** The file has a template suffix, or contains conditions, loops or includes. */
  readonly isTemplate: boolean
  /** The file has a loop, an include or a whole-line expression, which can generate any key. */
  readonly keysMayBeElsewhere: boolean
}

const templateHintPattern = /ENC\[|\{\{|\{%|\{#|<%|\$[A-Za-z_{(]|@@|__[A-Za-z]|<[A-Za-z]|^[ \t]*%/m
/** Matches characters that can start a placeholder. This pattern is fast, so it is searched first. */
const candidatePattern = /[{<$@]|__|ENC\[/g
/** Matches the start of a placeholder. A delimited placeholder ends at its entry in `closingDelimiters`. */
const openingPattern =
  /\{[{%]|<%|ENC\[|\$\{|\$\(|\$[A-Za-z_]\w*|@@\w+@@|(?<![A-Za-z0-9])__[A-Za-z]\w{0,200}?__(?![A-Za-z0-9])|(?<=[:-][ \t]{1,100}["']?)<[A-Za-z][\w .-]{0,200}>(?=["']?[ \t]*(?:#.*)?$)/my
const closingDelimiters: { readonly [opening: string]: string } = {
  '${': '}',
  '$(': ')',
  'ENC[': ']',
}
/** Returns whether a template tag can generate keys. */
function canGenerateKeys(tag: string): boolean {
  if (tag.startsWith('<%')) return /\.each|\bdo\b/.test(tag) || /^<%-?\s*(?:for\b|include)/.test(tag)
  if (tag.startsWith('{%')) return /^\{%[-+]?\s*(?:for|include|import|extends|block|macro|set)\b/.test(tag)
  return /^\{\{-?\s*(?:range|template|include)\b/.test(tag) || /^[ \t]*%\s*for\b/.test(tag)
}

/** A placeholder beyond this column is not considered to be alone on its line. */
const maxStandaloneColumn = 4000

/** The state of masking one text. */
interface MaskState {
  readonly file: SourceFile
  /** The text of the file after `maskTemplateTags`. */
  readonly text: string
  /** The masked text up to `from`. Empty until something needs masking. */
  readonly parts: string[]
  from: number
  /** The start and end offsets of the placeholders that are part of a line. */
  readonly starts: number[]
  readonly ends: number[]
  isTemplate: boolean
  keysMayBeElsewhere: boolean
  /** The line of the most recent placeholder. */
  line: { readonly start: number; readonly end: number }
  readonly comments: CommentSearch
  /** Caches the next offset of each closing delimiter. */
  readonly nextClosing: { [sign: string]: number }
}

/**
 * Masks a template: replaces inline placeholders with letters, and control structures on their own lines with spaces.
 */
export function maskYamlTemplate(file: SourceFile): MaskedYaml {
  const hasSuffix = hasTemplateSuffix(file.path)
  if (!templateHintPattern.test(file.text))
    return { text: file.text, overlapsPlaceholder: () => false, isTemplate: hasSuffix, keysMayBeElsewhere: false }

  const { text } = maskTemplateTags(file)
  const state: MaskState = {
    file,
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

/**
 * Returns whether the scalar that ends at an offset is a key. In an undecided branch, keys are known but their values
 * are not.
 */
function isKey(text: string, end: number): boolean {
  return /^[ \t]*:(?:\s|$)/.test(text.slice(end, end + 20))
}

/** Masks the placeholder at a match, and returns the offset where the search continues. */
function maskPlaceholder(state: MaskState, { index: start, 0: delimiter }: RegExpExecArray): number {
  const { file, text } = state
  const isTag = delimiter in templateTagEnds
  const tag = isTag ? maskTemplateTags(file).findTag(start) : undefined
  const end = isTag ? tag?.end : findPlaceholderEnd(text, start, delimiter, state.nextClosing)
  if (end === undefined) return start + delimiter.length

  if (start > state.line.end)
    state.line = { start: text.lastIndexOf('\n', start - 1) + 1, end: findLineEnd(text, start) }
  if (isInComment(state.comments, state.line.start, start)) return Math.max(start + 1, state.line.end)

  // A placeholder that has its line to itself, such as `{{ extra_settings }}`, may produce any keys.
  const placeholder = file.text.slice(start, end)
  const isControl = tag !== undefined && tag.kind !== 'expression'
  const standalone = isStandalone(state, start, end)
  if (tag?.kind === 'statement') state.isTemplate = true
  if ((standalone && !isControl) || canGenerateKeys(placeholder)) state.keysMayBeElsewhere = true

  // The mask has the same length, so offsets stay valid: `port: {{ p }}` becomes `port: xxxxxxx`. A bare name such as
  // `$PORT` is valid YAML already.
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

/**
 * Matches one placeholder at a time, because a single pattern for all of them would backtrack through every way to
 * split the line.
 */
function isBlankOrPlaceholders(text: string): boolean {
  const pattern = /\s+|\{%[^\n]*?%\}|<%[^\n]*?%>|\{\{[^\n]*?\}\}/y
  while (pattern.test(text)) if (pattern.lastIndex === text.length) return true
  return text === ''
}

/** Returns whether the lines of a placeholder contain nothing but placeholders and whitespace. */
function isStandalone({ text, parts, from, line }: MaskState, start: number, end: number): boolean {
  const lineEnd = end <= line.end ? line.end : findLineEnd(text, end)
  return (
    start - line.start < maxStandaloneColumn &&
    isBlankOrMasked(text.slice(line.start, start), parts, line.start, from) &&
    isBlankOrPlaceholders(text.slice(end, Math.min(lineEnd, end + 2000)))
  )
}

/** Returns whether any of the sorted ranges overlaps the range from `start` to `end`, using binary search. */
function overlapsAny(starts: readonly number[], ends: readonly number[], start: number, end: number): boolean {
  const next = starts[countLeading(ends, other => other <= start)]
  return next !== undefined && next < end
}

/** Finds the first start of a placeholder at or after an offset. */
function findOpening(text: string, from: number): RegExpExecArray | null {
  candidatePattern.lastIndex = from
  for (let candidate = candidatePattern.exec(text); candidate; candidate = candidatePattern.exec(text)) {
    openingPattern.lastIndex = candidate.index
    const match = openingPattern.exec(text)
    if (match) return match
    candidatePattern.lastIndex = candidate.index + 1
  }
  return null
}

/**
 * Returns the end of the placeholder at `start`, including any closing delimiter, or undefined if it is never closed.
 * The search for each delimiter is cached.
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
  // Shell substitutions must end on the same line.
  return delimiter[0] === '$' && findNext('\n') < closeOffset ? undefined : closeOffset + closing.length
}

function findLineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length : end
}

/** Replaces all characters except line breaks with spaces. */
function toSpaces(text: string): string {
  return text.replace(/[^\n\r]/g, ' ')
}

/**
 * Returns whether the preceding text on the line is whitespace, or a standalone placeholder that was masked with
 * spaces.
 */
function isBlankOrMasked(before: string, parts: readonly string[], lineStart: number, from: number): boolean {
  if (before.trim() === '') return true
  if (from <= lineStart) return false
  const masked = parts.at(-1) ?? ''
  return masked.trim() === '' && before.slice(from - lineStart).trim() === ''
}

/** The progress of the search for a comment on one line. */
interface CommentSearch {
  readonly text: string
  lineStart: number
  offset: number
  /** The quote that is open at `offset`. */
  quote: string
  isComment: boolean
}

/**
 * Returns whether a comment starts outside quotes on the line before an offset. When called with increasing offsets, it
 * examines each character once.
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

/** Returns whether the `#` at the current offset starts its line or follows whitespace. */
function beginsComment({ text, lineStart, offset }: CommentSearch): boolean {
  const previous = text[offset - 1]
  return previous !== '{' && (offset === lineStart || /\s/.test(previous!))
}
