/**
 * Parser for the INI dialect of systemd. Names are case-sensitive, a comment must have a line of its own, and a
 * backslash at the end of a line continues the value.
 */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { maskTemplateTags } from '../template-tags.ts'
import { extractPeerName } from '../wireguard/peer-name.ts'

export interface UnitEntry {
  readonly key: string
  readonly keySpan: Span
  /** Continued lines are joined with a space. */
  readonly value: string
  readonly valueSpan: Span
  /** The part of the value on each of its lines. */
  readonly parts: readonly Span[]
}

export interface UnitSection {
  readonly name: string
  readonly header: Span
  readonly entries: readonly UnitEntry[]
  /** The lines without `=`. */
  readonly invalidLines: readonly Span[]
  /** A host name in a comment directly above or below the header. */
  readonly label: string | undefined
}

export interface UnitFile {
  readonly file: SourceFile
  readonly sections: readonly UnitSection[]
  readonly comments: readonly Span[]
  /** A line that starts with `[` and does not end with `]`. systemd then rejects the file. */
  readonly invalidHeader: Span | undefined
  /** The file has lines that a template engine replaces, so any entry may be missing or conditional. */
  readonly hasTemplateLines: boolean
}

interface SectionDraft extends UnitSection {
  readonly entries: UnitEntry[]
  readonly invalidLines: Span[]
  label: string | undefined
}

export const parseUnitFile: (file: SourceFile) => UnitFile = memoize(file => {
  const sections: SectionDraft[] = []
  const comments: Span[] = []
  let [invalidHeader, pendingLabel]: [Span | undefined, string | undefined] = [undefined, undefined]
  let hasTemplateLines = false

  let parts: Span[] = []
  const addEntry = () => {
    if (parts.length > 0) addLine(sections.at(-1), parts)
    parts = []
  }

  const masked = maskTemplateTags(file)
  for (const { 0: line, index } of masked.text.matchAll(/[^\s][^\n]*|\n(?=[ \t\r]{0,99}\n)/g)) {
    const text = line.trimEnd()
    const span = createSpan(file, index, index + text.length)
    const section = sections.at(-1)

    if (text === '') addEntry()
    else if (text.startsWith('#') || text.startsWith(';')) {
      comments.push(span)
      const label = extractPeerName(text.slice(1, 200))
      if (section?.entries.length === 0) section.label ??= label
      else pendingLabel = label ?? pendingLabel
    } else if (masked.findTag(index) || text.startsWith('${')) hasTemplateLines ||= !text.includes('ansible_managed')
    else if (parts.length === 0 && text.startsWith('[')) {
      if (!text.endsWith(']')) invalidHeader ??= span
      const name = text.slice(1, Math.max(1, text.indexOf(']')))
      sections.push({ name, header: span, entries: [], invalidLines: [], label: pendingLabel })
      pendingLabel = undefined
    } else {
      parts.push(createSpan(file, index, index + text.replace(/\\$/, '').trimEnd().length))
      pendingLabel = undefined
      if (!text.endsWith('\\')) addEntry()
    }
  }

  addEntry()
  return { file, sections, comments, invalidHeader, hasTemplateLines }
})

function addLine(section: SectionDraft | undefined, [first, ...rest]: readonly Span[]): void {
  const { file, start, end } = first!
  const text = getSpanText(first!)
  const equals = text.indexOf('=')
  if (equals <= 0) {
    section?.invalidLines.push(first!)
    return
  }
  const key = text.slice(0, equals).trimEnd()
  const parts = [createSpan(file, end - text.slice(equals + 1).trimStart().length, end), ...rest]
  section?.entries.push({
    key,
    keySpan: createSpan(file, start, start + key.length),
    value: parts.map(getSpanText).join(' ').trim(),
    valueSpan: createSpan(file, parts[0]!.start, parts.at(-1)!.end),
    parts,
  })
}

/** Lists the entries of all sections with a name, in the order in which systemd applies them. */
export function listUnitEntries(units: readonly UnitFile[], sectionName: string): readonly UnitEntry[] {
  return units.flatMap(({ sections }) => sections.flatMap(({ name, entries }) => (name === sectionName ? entries : [])))
}

export const findUnitEntry = (entries: readonly UnitEntry[], key: string): UnitEntry | undefined =>
  entries.findLast(entry => entry.key === key)

export const isFalseInUnit = (value: string): boolean => /^(?:0|no|n|false|f|off)$/i.test(value)
