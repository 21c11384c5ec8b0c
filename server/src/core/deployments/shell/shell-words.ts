/**
 * Words of a shell with the place of each of their characters: quotes and escapes are gone, expansions stay as they are
 * written, so that every reader takes them for unknown.
 */
import { cut, joined, made, type PlacedText, placeOf } from '../../source/placed-text.ts'

export interface ShellWord {
  readonly value: PlacedText
  /** Begins with a quote, so that it is no keyword. */
  readonly isQuoted: boolean
  /** Some part of it was quoted: as the end of a here-document it keeps that from being expanded. */
  readonly hasQuotes: boolean
}

/** Who reads the words: a shell, or Compose, for which `$` and backquotes are characters like all others. */
export type WordReader = 'shell' | 'compose'

const endOfWord = ' \t\r\n;&|()<>'
const plain = /[^\s;&|()<>'"`\\$]+/y

interface WordDraft {
  readonly script: PlacedText
  readonly parts: PlacedText[]
  hasQuotes: boolean
  at: number
}

/** The word at an offset, at which one begins, and where it ends. */
export function readWord(
  script: PlacedText,
  start: number,
  reader: WordReader = 'shell',
): { readonly word: ShellWord; readonly end: number } {
  const { text } = script
  const draft: WordDraft = { script, parts: [], hasQuotes: false, at: start }
  while (draft.at < text.length && (draft.at === start || !endOfWord.includes(text[draft.at]!))) takePart(draft, reader)
  const isQuoted = text[start] === '"' || text[start] === "'"
  return { word: { value: joined(draft.parts), isQuoted, hasQuotes: draft.hasQuotes }, end: draft.at }
}

function takePart(draft: WordDraft, reader: WordReader): void {
  const { script, parts, at } = draft
  const { text } = script
  const sign = text[at]!
  if (sign === "'") {
    const close = indexOrEnd(text, "'", at + 1)
    parts.push(cut(script, at + 1, close))
    draft.hasQuotes = true
    draft.at = close + 1
  } else if (sign === '"') {
    const close = closingQuote(text, at + 1, reader)
    parts.push(unescaped(cut(script, at + 1, close), reader === 'compose' ? anything : inQuotes))
    draft.hasQuotes = true
    draft.at = close + 1
  } else if (sign === '\\') {
    if (text[at + 1] !== '\n') parts.push(cut(script, at + 1, at + 2))
    draft.hasQuotes = true
    draft.at = at + 2
  } else if (reader === 'shell' && isExpansion(text, at)) {
    const end = endOfExpansion(text, at)
    parts.push(sign === '`' ? commandInBackquotes(script, at, end) : cut(script, at, end))
    draft.at = end
  } else {
    plain.lastIndex = at
    const length = plain.exec(text)?.[0].length ?? 1
    parts.push(cut(script, at, at + length))
    draft.at = at + length
  }
}

/** What a backslash takes its meaning from between double quotes, and in a here-document. */
const inQuotes = /\\(["\\$`]|\r?\n)/g
const inDocument = /\\([\\$`]|\r?\n)/g
const anything = /\\([\s\S])/g

/** The body of a here-document that is expanded. */
export function expandedDocument(body: PlacedText): PlacedText {
  return unescaped(body, inDocument)
}

function unescaped(quoted: PlacedText, escapes: RegExp): PlacedText {
  if (!/[\\`]/.test(quoted.text)) return quoted
  const parts: PlacedText[] = []
  let from = 0
  for (const { 0: whole, 1: escaped, index } of quoted.text.matchAll(escapes)) {
    parts.push(cut(quoted, from, index))
    if (!escaped!.endsWith('\n')) parts.push(cut(quoted, index + 1, index + 2))
    from = index + whole.length
  }
  return joined([...parts, cut(quoted, from)])
}

/** Written as `$(…)`, which is known for a placeholder everywhere. */
function commandInBackquotes(script: PlacedText, start: number, end: number): PlacedText {
  const whole = cut(script, start, end)
  return made('$(…)', placeOf(whole)!)
}

function isExpansion(text: string, at: number): boolean {
  return text[at] === '`' || (text[at] === '$' && (text[at + 1] === '(' || text[at + 1] === '{'))
}

function indexOrEnd(text: string, wanted: string, from: number): number {
  const found = text.indexOf(wanted, from)
  return found < 0 ? text.length : found
}

/** The end of a double quoted text; quotes inside of `$(…)` are those of a command of its own. */
function closingQuote(text: string, from: number, reader: WordReader): number {
  let at = from
  while (at < text.length && text[at] !== '"') {
    if (text[at] === '\\') at += 2
    else if (reader === 'shell' && text.startsWith('$(', at)) at = endOfExpansion(text, at)
    else at++
  }
  return Math.min(at, text.length)
}

/** Behind `$(…)`, `${…}` or a command in backquotes; at the end of the text when it is not closed. */
function endOfExpansion(text: string, from: number): number {
  if (text[from] === '`') return Math.min(indexOrEnd(text, '`', from + 1) + 1, text.length)
  const open = text[from + 1]!
  const close = open === '(' ? ')' : '}'
  let depth = 0
  for (let at = from + 1; at < text.length; at++) {
    if (text[at] === '\\') at++
    else if (text[at] === "'" && open === '(') at = indexOrEnd(text, "'", at + 1)
    else if (text[at] === open) depth++
    else if (text[at] === close && --depth === 0) return at + 1
  }
  return text.length
}
