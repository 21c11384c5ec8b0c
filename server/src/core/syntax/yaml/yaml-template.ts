/**
 * Placeholders in YAML: found, and masked so that what is literal can be read. A placeholder in a comment does not
 * count.
 */

import { isInOpenBranch } from '../../source/open-branches.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'

export interface MaskedYaml {
  /** Of the same length as the file's text. */
  readonly text: string
  readonly holdsPlaceholder: (start: number, end: number) => boolean
  /** Conditions, loops, includes. */
  readonly steered: boolean
  /** A loop, an include or an expression on a line of its own: any key may come from there. */
  readonly keysMayBeElsewhere: boolean
}

const suspicious = /ENC\[|\{\{|\{%|\{#|<%|\$[A-Za-z_{(]|@@|__[A-Za-z]|<[A-Za-z]|^[ \t]*%/m
/** Where a placeholder may begin: searched first, because it is quick. */
const candidate = /[{<$@%]|__|ENC\[/g
/** Where a placeholder begins; those of brackets end at their closing signs, which `closings` finds. */
const opening =
  /\{\{|\{%|\{#|<%|ENC\[|\$\{|\$\(|\$[A-Za-z_]\w*|@@\w+@@|(?<![A-Za-z0-9])__[A-Za-z]\w{0,200}?__(?![A-Za-z0-9])|(?<=[:-][ \t]{1,100}["']?)<[A-Za-z][\w .-]{0,200}>(?=["']?[ \t]*(?:#.*)?$)|^[ \t]{0,200}%[ \t]*(?:if|elif|else|for|while|end\w*|include)\b.*$/my
const closings: { readonly [opening: string]: string } = {
  '{{': '}}',
  '{%': '%}',
  '{#': '#}',
  '<%': '%>',
  '${': '}',
  '$(': ')',
  'ENC[': ']',
}
const control = /^(?:\{%|\{#|<%(?!=)|\{\{-?\s*(?:if|range|with|else|end|template|include|define|block)\b|[ \t]*%)/
/** Whether a tag may bring keys of its own. */
function generates(tag: string): boolean {
  const [line = ''] = tag.split('\n', 1)
  if (tag.startsWith('<%')) return /\.each|\bdo\b/.test(line) || /^<%-?\s*(?:for\b|include)/.test(tag)
  if (tag.startsWith('{%')) return /^\{%[-+]?\s*(?:for|include|import|extends|block|macro|set)\b/.test(tag)
  return /^\{\{-?\s*(?:range|template|include)\b/.test(tag) || /^[ \t]*%\s*for\b/.test(tag)
}

/** Placeholders further along a line do not stand alone on it. */
const farthestAlone = 4000

/** What the masking of a text carries along. */
interface Masking {
  readonly text: string
  /** The masked text up to `from`; empty while nothing needs a mask. */
  readonly parts: string[]
  from: number
  /** Where the placeholders stand that are part of a line. */
  readonly starts: number[]
  readonly ends: number[]
  steered: boolean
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
  const suffix = hasTemplateSuffix(file.path)
  if (!suspicious.test(text)) return { text, holdsPlaceholder: () => false, steered: suffix, keysMayBeElsewhere: false }
  const masking: Masking = {
    text,
    parts: [],
    from: 0,
    starts: [],
    ends: [],
    steered: suffix,
    keysMayBeElsewhere: false,
    line: { start: 0, end: -1 },
    comments: { text, lineStart: -1, at: 0, quote: '', isComment: false },
    nextClosing: {},
  }
  let next = 0
  for (let found = openingFrom(text, next); found; found = openingFrom(text, next)) next = takeOpening(masking, found)
  const { parts, from, starts, ends, steered, keysMayBeElsewhere } = masking
  const isOpen = isInOpenBranch(file)
  return {
    text: parts.length === 0 ? text : parts.join('') + text.slice(from),
    holdsPlaceholder: (start, end) => isTouched(starts, ends, start, end) || (isOpen(start) && !isKey(text, end)),
    steered,
    keysMayBeElsewhere,
  }
}

/** Keys of an open branch are known, their values are not. */
function isKey(text: string, end: number): boolean {
  return /^[ \t]*:(?:\s|$)/.test(text.slice(end, end + 20))
}

/** Masks what opens here; answers where the search goes on. */
function takeOpening(masking: Masking, { index: start, 0: sign }: RegExpExecArray): number {
  const { text } = masking
  const end = endOf(text, start, sign, masking.nextClosing)
  if (end === undefined) return start + sign.length
  if (start > masking.line.end)
    masking.line = { start: text.lastIndexOf('\n', start - 1) + 1, end: nextLineEnd(text, start) }
  if (isInComment(masking.comments, masking.line.start, start)) return Math.max(start + 1, masking.line.end)
  const whole = text.slice(start, end)
  const isControl = control.test(whole)
  const alone = standsAlone(masking, start, end)
  if (isControl && !whole.startsWith('{#')) masking.steered = true
  if ((alone && !isControl) || generates(whole)) masking.keysMayBeElsewhere = true
  const isName = /^[$_]/.test(whole) && !whole.includes('{')
  if (alone || !isName) {
    masking.parts.push(text.slice(masking.from, start), alone ? blanked(whole) : 'x'.repeat(whole.length))
    masking.from = end
  }
  if (!alone) {
    masking.starts.push(start)
    masking.ends.push(end)
  }
  return end
}

/** One placeholder at a time: a single expression for all of them would try every way to cut a line into them. */
function isBlankOrPlaceholders(text: string): boolean {
  const next = /\s+|\{%[^\n]*?%\}|<%[^\n]*?%>|\{\{[^\n]*?\}\}/y
  while (next.test(text)) if (next.lastIndex === text.length) return true
  return text === ''
}

/** Whether nothing else stands on the lines of a placeholder but others. */
function standsAlone({ text, parts, from, line }: Masking, start: number, end: number): boolean {
  const lineEnd = end <= line.end ? line.end : nextLineEnd(text, end)
  return (
    start - line.start < farthestAlone &&
    isBlankOrMasked(text.slice(line.start, start), parts, line.start, from) &&
    isBlankOrPlaceholders(text.slice(end, Math.min(lineEnd, end + 2000)))
  )
}

/** Whether one of the extents, which stand in their order, reaches into the offsets. */
function isTouched(starts: readonly number[], ends: readonly number[], start: number, end: number): boolean {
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
function openingFrom(text: string, from: number): RegExpExecArray | null {
  candidate.lastIndex = from
  for (let possible = candidate.exec(text); possible; possible = candidate.exec(text)) {
    const start = possible[0] === '%' ? lineStartBefore(text, possible.index) : possible.index
    opening.lastIndex = start
    const found = start >= from ? opening.exec(text) : null
    if (found) return found
    candidate.lastIndex = possible.index + 1
  }
  return null
}

/** The line's start when only some blanks stand between, else -1. */
function lineStartBefore(text: string, at: number): number {
  let start = at
  while (start > 0 && at - start < 200 && (text[start - 1] === ' ' || text[start - 1] === '\t')) start--
  return start === 0 || text[start - 1] === '\n' || text[start - 1] === '\r' ? start : -1
}

/**
 * The end of what opens at `start`: behind its closing sign for brackets. Undefined when it never closes. Each closing
 * sign is looked for once.
 */
function endOf(text: string, start: number, sign: string, next: { [sign: string]: number }): number | undefined {
  const closing = closings[sign]
  if (closing === undefined) return start + sign.length
  const place = (wanted: string): number => {
    const known = next[wanted] ?? -1
    if (known >= start + sign.length) return known
    const found = text.indexOf(wanted, start + sign.length)
    next[wanted] = found < 0 ? text.length : found
    return next[wanted]
  }
  const at = place(closing)
  if (at >= text.length) return undefined
  // Those of a shell stand on one line.
  return sign[0] === '$' && place('\n') < at ? undefined : at + closing.length
}

function nextLineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length : end
}

/** Blanks of the same length; line breaks stay. */
function blanked(text: string): string {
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
  at: number
  /** The quote that is open at `at`. */
  quote: string
  isComment: boolean
}

/**
 * Whether a comment begins on the line before an offset, outside of quotes. Asked in order, it looks at each character
 * once.
 */
function isInComment(search: CommentSearch, lineStart: number, offset: number): boolean {
  if (lineStart !== search.lineStart || offset < search.at) {
    search.lineStart = lineStart
    search.at = lineStart
    search.quote = ''
    search.isComment = false
  }
  for (; search.at < offset && !search.isComment; search.at++) lookAtNext(search)
  return search.isComment
}

function lookAtNext(search: CommentSearch): void {
  const character = search.text[search.at]!
  if (search.quote !== '') {
    if (character === search.quote) search.quote = ''
  } else if (character === '#') search.isComment = beginsComment(search)
  else if ((character === '"' || character === "'") && /[\s[{,:-]/.test(search.text[search.at - 1] ?? ' '))
    search.quote = character
}

/** Whether the `#` that comes next is the first on its line, or stands behind a blank. */
function beginsComment({ text, lineStart, at }: CommentSearch): boolean {
  const before = text[at - 1]
  return before !== '{' && (at === lineStart || /\s/.test(before!))
}
