/**
 * Points to the addresses and numbers that come from a vault or a Secret, in place of showing them. Unlike other hidden
 * values they pass through the model, so a sentence may have one without the span that `mayShow` needs.
 */

import { memoize } from '../../cache/memoize.ts'
import { formatIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { findLineAt, offsetToPosition } from '../../source/line-index.ts'
import {
  getOriginChain,
  getRenderedFileHost,
  isRendered,
  listOriginFiles,
  resolveOrigin,
} from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from './node.ts'
import { comesFromVault, mayHoldVaultValue } from './secret-origins.ts'

/** A file, a node, a host of a mesh, or a cluster or snapshot. */
export type VaultReader =
  | SourceFile
  | Node
  | { readonly interfaces: readonly { readonly file: ParsedWireGuard }[] }
  | { readonly nodes: readonly Node[]; readonly renderedFiles?: readonly { readonly file: SourceFile }[] }

/** The place of each value in the user's files. */
type VaultValues = ReadonlyMap<string, Span>

const wordPattern = /(?<![\w:])[\da-f]{0,4}(?::[\da-f]{0,4}){2,7}|\w(?:[\w.-]{0,252}\w)?/gi

/** An address, a host name or a number. One up to 100 could not be told from the counts and shares in a sentence. */
const valuePattern =
  /^(?:(?!100$)\d{3,20}|\d{1,3}(?:\.\d{1,3}){3}|[\w.-]{1,250}\.[a-z]{2,63}|[\da-f]{0,4}:[\da-f:]{1,38})$/

function normalize(word: string): string {
  const address = word.includes(':') && parseIpAddress(word)
  return address ? formatIpAddress(address) : word.toLowerCase()
}

function listInFile(file: SourceFile): readonly (readonly [string, Span])[] {
  if (!isRendered(file) || !listOriginFiles(file).some(mayHoldVaultValue)) return []
  return file.segments.flatMap(({ end }, index) => {
    const segment = createSpan(file, file.segments[index - 1]?.end ?? 0, end)
    if (!comesFromVault(segment)) return []

    const whole = widenToWords(segment)
    return [...getSpanText(whole).matchAll(wordPattern)].flatMap(({ 0: word, index: offset }) => {
      const start = whole.start + offset
      if (!valuePattern.test(normalize(word))) return []

      // The words of a comment or a path, such as `cassandra.yaml`, are in Foretell's own sentences too.
      const lead = file.text.slice(Math.max(findLineAt(file, start).start, start - 200), start)
      if (lead.includes('#') || lead.endsWith('/')) return []

      // A word that is only partly from the vault is found whole in its template.
      const span = createSpan(file, start, start + word.length)
      const isWhole = segment.start <= span.start && span.end <= segment.end
      return [[normalize(word), isWhole ? narrowToWord(resolveOrigin(span), word) : locateInTemplate(span)]]
    })
  })
}

/** A vault may have only a part of a name, as in `{{ vault_relay }}.example.net`. */
function widenToWords({ file, start, end }: Span): Span {
  const isInWord = (offset: number) => /[\w.-]/.test(file.text.charAt(offset))
  let [from, to] = [start, end]
  while (start - from < 253 && isInWord(from) && isInWord(from - 1)) from--
  while (to - end < 253 && isInWord(to - 1) && isInWord(to)) to++
  return createSpan(file, from, to)
}

const locateInTemplate = (span: Span): Span => getOriginChain(span)[0]

/** A computed value maps to the whole of its variable. */
const narrowToWord = (origin: Span, word: string): Span => findWhole(origin, word) ?? origin

/** Finds the first place of a value. `10.0.0.1` is not found in `10.0.0.11`. */
export function findWhole(within: Span, value: string): Span | undefined {
  const text = getSpanText(within)
  for (let start = text.indexOf(value); start >= 0 && value !== ''; start = text.indexOf(value, start + 1)) {
    const end = start + value.length
    const isWhole = !/[\w.]/.test(text.charAt(start - 1) + text.charAt(end))
    if (isWhole) return createSpan(within.file, within.start + start, within.start + end)
  }
  return undefined
}

export const listNodeSources = (node: Node): readonly SourceFile[] =>
  [node.yaml, node.environmentScript, ...node.wireguard, ...node.jvmOptions].flatMap(parsed => parsed?.file ?? [])

const noValues: VaultValues = new Map()

const findValues: (reader: VaultReader) => VaultValues = memoize(reader => {
  if ('path' in reader) return isRendered(reader) ? new Map(listInFile(reader)) : noValues
  if ('interfaces' in reader) return new Map(reader.interfaces.flatMap(({ file }) => [...findValues(file.file)]))

  const nodes = 'nodes' in reader ? reader.nodes : [reader]
  const others = 'renderedFiles' in reader ? (reader.renderedFiles ?? []).map(({ file }) => file) : []
  const files = [...nodes.flatMap(listNodeSources), ...others].filter(readsVault)
  return files.length > 0 ? mergeValues(files, nodes) : noValues
})

function mergeValues(files: readonly SourceFile[], nodes: readonly Node[]): VaultValues {
  // A node's own address is a better place to point to than a list of seeds that has it too.
  const values = new Map<string, Span>()
  for (const address of nodes.map(({ addresses }) => addresses.effectiveBroadcast))
    if (address.kind === 'known' && address.span && comesFromVault(address.span))
      values.set(address.value, narrowToWord(resolveOrigin(address.span), address.value))
  for (const file of files) for (const [word, span] of findValues(file)) if (!values.has(word)) values.set(word, span)

  // Every answer is about these names.
  for (const file of files) values.delete(normalize(getRenderedFileHost(file)?.name ?? ''))
  for (const { name, clusterName, location } of nodes)
    for (const each of [name, ...[clusterName, location.datacenter, location.rack].map(knownValue<string>)])
      values.delete(normalize(each ?? ''))
  return values
}

export const readsVault = (reader: VaultReader): boolean => findValues(reader).size > 0

/** Returns what stands for a hidden value. A shell rejects it, so a command that still has it does not run. */
export function formatPointer(span: Span, noun = 'value', prefix = `${resolveOrigin(span).file.path}:`): string {
  const { file, start } = resolveOrigin(span)
  const { line, column } = offsetToPosition(file, start)
  return `<${noun} at ${prefix}${line + 1}:${column + 1}>`
}

/** Replaces the values from a vault in a text, or in all texts of plain data. */
export function hideVaultValues<T>(
  data: T,
  readers: readonly VaultReader[],
  replace: (place: Span) => string = formatPointer,
): T {
  const lists = readers.filter(readsVault).map(findValues)
  if (lists.length === 0) return data

  const hideWord = (word: string): string => {
    const place = lists.find(values => values.has(normalize(word)))?.get(normalize(word))
    return place ? replace(place) : word
  }
  const hide = (part: unknown): unknown => {
    if (typeof part === 'string') return part.replace(wordPattern, hideWord)
    if (typeof part !== 'object' || part === null) return part
    if (Array.isArray(part)) return part.map(hide)
    return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, hide(value)]))
  }
  return hide(data) as T
}

/** For a label or a headline, which has no room for a place. */
export const maskVaultValues = (text: string, readers: readonly VaultReader[]): string =>
  hideVaultValues(text, readers, () => '•••')

/** A value that only the base has is marked as old. */
export const hideComparedValues = <T>(data: T, before: VaultReader, after: VaultReader): T =>
  hideVaultValues(hideVaultValues(data, [after]), [before], place => formatPointer(place, 'old value'))
