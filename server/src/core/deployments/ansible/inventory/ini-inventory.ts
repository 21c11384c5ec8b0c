/**
 * Parser for INI inventories. Each line is an excerpt, so editing one line preserves the object identity of the hosts
 * and variables on the other lines.
 */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { memoize } from '../../../cache/memoize.ts'
import { createExcerptFactory, getExcerptSpan } from '../../../source/excerpt.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import { iniSectionPattern } from '../../../syntax/inventory-detection.ts'
import { createJinjaInteger, type JinjaValue } from '../jinja/value.ts'
import { parseHostRange } from './host-range.ts'
import type { InventoryEntry, InventoryHostEntry } from './inventory-entries.ts'
import { parseAnsibleIniValue } from './python-literal.ts'

const groupNamePattern = /^([^:\]\s]+)\s*(?:#|$)/

export function parseIniInventory(file: SourceFile, cache: GenerationalCache): readonly InventoryEntry[] {
  const excerpt = createExcerptFactory(file, cache)
  const parts: InventoryEntry[] = []
  let [group, sectionKind] = ['ungrouped', 'hosts']
  for (const match of file.text.matchAll(/[^\r\n]+/g)) {
    const line = match[0].trim()
    if (line === '' || line[0] === '#' || line[0] === ';') continue
    const header = iniSectionPattern.exec(line)
    if (header) {
      ;[, group = '', sectionKind = 'hosts'] = header
      const nameStart = match.index + match[0].indexOf('[') + 1
      const span = getExcerptSpan(excerpt(nameStart, nameStart + group.length))
      parts.push({ kind: 'group', name: group, span, isVarsOnly: sectionKind === 'vars' })
      continue
    }
    const start = match.index + match[0].indexOf(line)
    const lineExcerpt = excerpt(start, start + line.length)
    if (sectionKind === 'hosts') {
      const host = parseHostLine(lineExcerpt, cache)
      if (host) parts.push({ kind: 'hosts', group, ...host })
    } else if (sectionKind === 'vars')
      parts.push({ kind: 'variables', group, variables: parseVariableLine(lineExcerpt) })
    else {
      const name = groupNamePattern.exec(line)?.[1]
      if (name) parts.push({ kind: 'child', group, name })
    }
  }
  return parts
}

const parseVariableLine = memoize((line: SourceFile): ReadonlyMap<string, JinjaValue> => {
  const equalsIndex = line.text.indexOf('=')
  if (equalsIndex < 0) return new Map()
  const value = line.text.slice(equalsIndex + 1).trim()
  const start = line.text.length - value.length
  return new Map([
    [line.text.slice(0, equalsIndex).trim(), parseAnsibleIniValue(value, createSpan(line, start, line.text.length))],
  ])
})

/**
 * Parses a host line. Each word is also an excerpt, so changing a host's rack preserves the identity of its address.
 */
function parseHostLine(line: SourceFile, cache: GenerationalCache): Omit<InventoryHostEntry, 'group'> | undefined {
  return cache.getOrCompute(`host of ${line.path}\n${line.text}`, [line], () => {
    const [first, ...assignments] = splitShellWords(line)
    if (!first) return undefined
    const excerpt = createExcerptFactory(line, cache, first.text)
    const span = getExcerptSpan(excerpt(first.start, first.end))
    const { names, port } = parseHostRange(first.text, span)
    const variables = new Map<string, JinjaValue>(
      port === undefined ? [] : [['ansible_port', createJinjaInteger(port, span)]],
    )
    for (const word of assignments) {
      const equalsIndex = word.text.indexOf('=')
      if (equalsIndex >= 0)
        variables.set(word.text.slice(0, equalsIndex), parseAssignedValue(excerpt(word.start, word.end)))
    }
    return { names, variables, span }
  }) as Omit<InventoryHostEntry, 'group'> | undefined
}

const parseAssignedValue = memoize((excerpt: SourceFile): JinjaValue => {
  const word = readShellWord(excerpt, 0)
  const valueStart = word.text.indexOf('=') + 1
  return parseAnsibleIniValue(word.text.slice(valueStart), word.getSpanFrom(valueStart))
})

interface ShellWord {
  readonly text: string
  readonly start: number
  readonly end: number
  /** Returns the span from an offset in `text` to the end of the word. The span is exact unless it contains quotes. */
  readonly getSpanFrom: (from: number) => Span
}

/**
 * Splits a line like Python's `shlex.split` with comments enabled: quotes and backslashes are removed, and `#` ends the
 * line.
 */
function splitShellWords(line: SourceFile): readonly ShellWord[] {
  const words: ShellWord[] = []
  const { text } = line
  let offset = 0
  while (offset < text.length) {
    while (/\s/.test(text[offset] ?? '')) offset++
    if (offset >= text.length || text[offset] === '#') break
    const word = readShellWord(line, offset)
    words.push(word)
    offset = word.end
    if (text[offset] === '#') break
  }
  return words
}

/** Reads one word with the quoting rules of a shell: `motd="a b"` gives the text `motd=a b`. */
function readShellWord(line: SourceFile, start: number): ShellWord {
  const { text } = line
  let unquoted = ''
  const offsets: number[] = []
  let quote = ''
  let offset = start

  for (; offset < text.length; offset++) {
    const character = text[offset]!
    if (quote === '' && /[\s#]/.test(character)) break
    if (character === quote) quote = ''
    else if (quote === '' && (character === '"' || character === "'")) quote = character
    else {
      // A backslash escapes any character outside quotes, only `"` and `\` in double quotes, and none in single quotes.
      if (character === '\\' && quote !== "'" && (quote === '' || /["\\]/.test(text[offset + 1] ?? ''))) offset++
      offsets.push(offset)
      unquoted += text[offset] ?? ''
    }
  }

  // `offsets` has the position in the line of each character of the text. If a quote or backslash interrupts them, the
  // span runs to the end of the word.
  const end = offset
  const getSpanFrom = (from: number): Span => {
    const first = offsets[from] ?? end
    const last = offsets.at(-1) ?? first
    const isExact = from < offsets.length && last - first === offsets.length - 1 - from
    return isExact ? createSpan(line, first, last + 1) : createSpan(line, Math.min(first, end), end)
  }

  return { text: unquoted, start, end, getSpanFrom }
}
