/**
 * Inventories in INI form. Each line is an excerpt: an edit of one leaves hosts and variables of the others the same
 * objects.
 */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { memo } from '../../../cache/memo.ts'
import { excerptsOf, wholeExcerpt } from '../../../source/excerpt.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { type Span, spanOf } from '../../../source/span.ts'
import { type Value, whole } from '../jinja/value.ts'
import { readHostPattern } from './host-range.ts'
import type { HostLine, InventoryPart } from './inventory-parts.ts'
import { iniValue } from './python-literal.ts'

const section = /^\[([^:\]\s]+)(?::(\w+))?\]\s*(?:#.*)?$/
const groupName = /^([^:\]\s]+)\s*(?:#|$)/

const isFitting: { readonly [state: string]: (line: string) => boolean } = {
  hosts: line => /^[\w.:[\]-]+(?:\s+(?:[\w.]+=|#)|$)/.test(line) && !/^-{3}|:$/.test(line),
  children: () => true,
  vars: line => line.includes('='),
}

/** Whether a text is an inventory of this form: hosts or groups, and no line of another kind of file. */
export function looksLikeIniInventory(text: string): boolean {
  let state = 'hosts'
  let hosts = 0
  for (const line of text
    .slice(0, 100_000)
    .split('\n')
    .map(line => line.trim())) {
    if (line === '' || /^[#;]/.test(line)) continue
    const header = section.exec(line)
    if (header) state = header[2] ?? 'hosts'
    else if (/^\[.*\]$/.test(line) || !isFitting[state]?.(line)) return false
    else if (state === 'hosts') hosts++
  }
  return hosts > 0 && Object.hasOwn(isFitting, state)
}

export function readIniInventory(file: SourceFile, cache: GenerationalCache): readonly InventoryPart[] {
  const excerpt = excerptsOf(file, cache)
  const parts: InventoryPart[] = []
  let [group, state] = ['ungrouped', 'hosts']
  for (const found of file.text.matchAll(/[^\r\n]+/g)) {
    const line = found[0].trim()
    if (line === '' || line[0] === '#' || line[0] === ';') continue
    const header = section.exec(line)
    if (header) {
      ;[, group = '', state = 'hosts'] = header
      const name = found.index + found[0].indexOf('[') + 1
      const span = wholeExcerpt(excerpt(name, name + group.length))
      parts.push({ kind: 'group', name: group, span, isOnlyNamed: state === 'vars' })
      continue
    }
    const start = found.index + found[0].indexOf(line)
    const part = excerpt(start, start + line.length)
    if (state === 'hosts') {
      const host = hostLine(part, cache)
      if (host) parts.push({ kind: 'hosts', group, ...host })
    } else if (state === 'vars') parts.push({ kind: 'variables', group, variables: variableLine(part) })
    else {
      const name = groupName.exec(line)?.[1]
      if (name) parts.push({ kind: 'child', group, name })
    }
  }
  return parts
}

const variableLine = memo((line: SourceFile): ReadonlyMap<string, Value> => {
  const at = line.text.indexOf('=')
  if (at < 0) return new Map()
  const value = line.text.slice(at + 1).trim()
  const start = line.text.length - value.length
  return new Map([[line.text.slice(0, at).trim(), iniValue(value, spanOf(line, start, line.text.length))]])
})

/** Each word is an excerpt, too: another rack leaves the address as it was. */
function hostLine(line: SourceFile, cache: GenerationalCache): Omit<HostLine, 'group'> | undefined {
  return cache.getOrCompute(`host of ${line.path}\n${line.text}`, [line], () => {
    const [first, ...others] = shellWords(line)
    if (!first) return undefined
    const excerpt = excerptsOf(line, cache, first.text)
    const { names, port } = readHostPattern(first.text)
    const span = wholeExcerpt(excerpt(first.start, first.end))
    const variables = new Map<string, Value>(port === undefined ? [] : [['ansible_port', whole(port, span)]])
    for (const word of others) {
      const at = word.text.indexOf('=')
      if (at >= 0) variables.set(word.text.slice(0, at), valueOfWord(excerpt(word.start, word.end)))
    }
    return { names, variables, span }
  }) as Omit<HostLine, 'group'> | undefined
}

const valueOfWord = memo((part: SourceFile): Value => {
  const word = shellWord(part, 0)
  const at = word.text.indexOf('=') + 1
  return iniValue(word.text.slice(at), word.spanOf(at))
})

interface ShellWord {
  readonly text: string
  readonly start: number
  readonly end: number
  /** The rest of the word from an offset of its text; exact where no quotes stand in between. */
  readonly spanOf: (from: number) => Span
}

/** As Python's `shlex.split` with comments: quotes and backslashes taken out, `#` ends the line. */
function shellWords(line: SourceFile): readonly ShellWord[] {
  const words: ShellWord[] = []
  const { text } = line
  let at = 0
  while (at < text.length) {
    while (/\s/.test(text[at] ?? '')) at++
    if (at >= text.length || text[at] === '#') break
    const word = shellWord(line, at)
    words.push(word)
    at = word.end
    if (text[at] === '#') break
  }
  return words
}

function shellWord(line: SourceFile, start: number): ShellWord {
  const { text } = line
  let written = ''
  const offsets: number[] = []
  let quote = ''
  let at = start
  for (; at < text.length; at++) {
    const character = text[at]!
    if (quote === '' && /[\s#]/.test(character)) break
    if (character === quote) quote = ''
    else if (quote === '' && (character === '"' || character === "'")) quote = character
    else {
      if (character === '\\' && quote !== "'" && (quote === '' || /["\\]/.test(text[at + 1] ?? ''))) at++
      offsets.push(at)
      written += text[at] ?? ''
    }
  }
  const end = at
  const exactOrAll = (from: number): Span => {
    const first = offsets[from] ?? end
    const last = offsets.at(-1) ?? first
    const isExact = from < offsets.length && last - first === offsets.length - 1 - from
    return isExact ? spanOf(line, first, last + 1) : spanOf(line, Math.min(first, end), end)
  }
  return { text: written, start, end, spanOf: exactOrAll }
}
