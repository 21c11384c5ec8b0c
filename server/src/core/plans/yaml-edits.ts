/**
 * One value of a YAML text written, or taken away, with all around it left as it is: comments, order, quotes, line
 * breaks, blocks and braces.
 */
import { parseYamlDocument } from '../syntax/yaml/yaml-document.ts'
import { maskTemplate } from '../syntax/yaml/yaml-template.ts'
import { entryOf, type YamlEntry, type YamlMapping } from '../syntax/yaml/yaml-tree.ts'

/** `value` is YAML on one line; `keys` lead there from the top, and those that are missing are written, too. */
export function withYamlValue(text: string, keys: readonly string[], value: string): string {
  const block = blockOfKey(text, keys[0]!)
  if (!block) return withValueAnywhere(text, keys, value)
  const { start, end } = block
  return text.slice(0, start) + withValueAnywhere(text.slice(start, end), keys, value) + text.slice(end)
}

/**
 * The lines of a key at the left margin: of a long file nothing else has to be read, and thousands are edited at once.
 * Undefined where the key is not there just once, or where other lines may matter.
 */
function blockOfKey(text: string, key: string): { readonly start: number; readonly end: number } | undefined {
  const start = text.startsWith(`${key}:`) ? 0 : text.indexOf(`\n${key}:`) + 1
  const isThere = start > 0 || text.startsWith(`${key}:`)
  if (!isThere || text.includes(`\n${key}:`, start) || /[&*]\w|<<:|\{[{%]|<%/.test(text)) return undefined
  const following = /\n(?=[^\s#])/g
  following.lastIndex = start
  const next = following.exec(text)
  return { start, end: next ? next.index + 1 : text.length }
}

function withValueAnywhere(text: string, keys: readonly string[], value: string): string {
  let mapping = rootOf(text)
  if (!mapping) return `${text === '' || text.endsWith('\n') ? text : `${text}\n`}${blockOf(keys, value, '', '\n')}\n`
  for (let depth = 0; ; depth++) {
    const entry = entryOf(mapping, keys[depth]!)
    const rest = keys.slice(depth + 1)
    if (!entry) return inserted(text, mapping, keys.slice(depth), value)
    if (rest.length === 0 || entry.value?.kind !== 'mapping')
      return withValueOf(text, entry, rest.length === 0 ? value : `{ ${inBraces(rest, value)} }`)
    mapping = entry.value
  }
}

/** Of the mappings around it, too, what holds nothing else. */
export function withoutYamlKey(text: string, keys: readonly string[]): string {
  const path: { readonly mapping: YamlMapping; readonly entry: YamlEntry }[] = []
  let mapping = rootOf(text)
  for (const key of keys) {
    const entry = entryOf(mapping, key)
    if (!mapping || !entry) return text
    path.push({ mapping, entry })
    mapping = entry.value?.kind === 'mapping' ? entry.value : undefined
  }
  const outermost = path.findIndex((_, at) =>
    path.slice(at + 1).every(({ mapping: { entries } }) => entries.length === 1),
  )
  const gone = path[outermost]
  return gone ? withoutEntry(text, gone.mapping, gone.entry) : text
}

/** A text as a scalar that every reader of YAML takes for that text. */
export function yamlScalar(text: string): string {
  const isPlain = /^[A-Za-z_/][\w./-]*$/.test(text) && !/^(?:true|false|yes|no|on|off|null|y|n)$/i.test(text)
  return isPlain ? text : `"${text.replace(/[\\"]/g, '\\$&')}"`
}

function rootOf(text: string): YamlMapping | undefined {
  const file = { path: '', text }
  const { root } = parseYamlDocument(file, maskTemplate(file))
  return root?.kind === 'mapping' ? root : undefined
}

const breakOf = (text: string) => (text.includes('\r\n') ? '\r\n' : '\n')
const inBraces = (keys: readonly string[], value: string) =>
  `${keys.join(': { ')}: ${value}${' }'.repeat(keys.length - 1)}`

function blockOf(keys: readonly string[], value: string, indent: string, lineBreak: string): string {
  return keys
    .map((key, depth) => `${indent}${'  '.repeat(depth)}${key}:${depth === keys.length - 1 ? ` ${value}` : ''}`)
    .join(lineBreak)
}

function withValueOf(text: string, { key, value }: YamlEntry, newValue: string): string {
  if (value) return text.slice(0, value.span.start) + newValue + text.slice(endOf(text, value.span.end))
  const colon = text.indexOf(':', key.span.end) + 1
  return `${text.slice(0, colon)} ${newValue}${text.slice(colon)}`
}

/** The line breaks at the end of a text behind `|` or `>` stay. */
const endOf = (text: string, end: number) => text.slice(0, end).trimEnd().length

function inserted(text: string, { entries, flow, span }: YamlMapping, keys: readonly string[], value: string): string {
  const last = entries.at(-1)
  if (flow || !last) {
    const at = last ? endOf(text, last.span.end) : text.indexOf('{', span.start) + 1
    return `${text.slice(0, at)}${last ? ', ' : ' '}${inBraces(keys, value)}${last ? '' : ' '}${text.slice(at)}`
  }
  const line = text.lastIndexOf('\n', entries[0]!.key.span.start - 1) + 1
  const indent = ' '.repeat(entries[0]!.key.span.start - line)
  const after = text.indexOf('\n', endOf(text, last.span.end))
  const lineBreak = breakOf(text)
  const block = blockOf(keys, value, indent, lineBreak) + lineBreak
  return after < 0 ? `${text}${lineBreak}${block}` : text.slice(0, after + 1) + block + text.slice(after + 1)
}

function withoutEntry(text: string, { entries, flow }: YamlMapping, entry: YamlEntry): string {
  const at = entries.indexOf(entry)
  if (flow) {
    const [start, end] =
      at > 0
        ? [endOf(text, entries[at - 1]!.span.end), endOf(text, entry.span.end)]
        : [entry.span.start, entries[1]?.span.start ?? endOf(text, entry.span.end)]
    return text.slice(0, start) + text.slice(end)
  }
  const start = text.lastIndexOf('\n', entry.span.start - 1) + 1
  const after = text.indexOf('\n', endOf(text, entry.span.end))
  return text.slice(0, start) + (after < 0 ? '' : text.slice(after + 1))
}
