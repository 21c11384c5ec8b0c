/**
 * The syntax tree of a YAML document, with a span for every node, and key lookups in its mappings.
 *
 * Scalars are stored as text. The code that reads a plain scalar decides its type.
 */
import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import type { Span } from '../../source/span.ts'

export type YamlNode = YamlMapping | YamlSequence | YamlScalar

export interface YamlEntry {
  readonly key: YamlScalar
  /** Undefined if nothing follows the colon. */
  readonly value: YamlNode | undefined
  /** Covers the key and the value. */
  readonly span: Span
}

export interface YamlMapping {
  readonly kind: 'mapping'
  readonly entries: readonly YamlEntry[]
  readonly flow: boolean
  /** An explicit tag, as written. */
  readonly tag?: string
  readonly span: Span
  /** Set where the mapping consists of blocks that other files share (block-cache.ts). */
  readonly blockTable?: YamlEntryTable
}

export interface YamlSequence {
  readonly kind: 'sequence'
  readonly items: readonly (YamlNode | undefined)[]
  readonly flow: boolean
  /** An explicit tag, as written. */
  readonly tag?: string
  readonly span: Span
}

export type YamlScalarStyle = 'plain' | 'single-quoted' | 'double-quoted' | 'literal' | 'folded'

export interface YamlScalar {
  readonly kind: 'scalar'
  /** The scalar's text after unquoting and unescaping; for a plain scalar as written. */
  readonly text: string
  readonly style: YamlScalarStyle
  /** An explicit tag, as written (`!!str`). */
  readonly tag?: string
  /** The scalar contains a template placeholder, so its value is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

/** An index of a mapping's keys, without values or spans. */
export interface YamlKeyIndex {
  readonly texts: readonly string[]
  /** The index of the last entry with each key. */
  readonly lastIndexByKey: ReadonlyMap<string, number>
  /** The indexes of the keys that contain a placeholder. */
  readonly placeholderIndexes: readonly number[]
}

/** With fewer keys, a linear search is faster than building an index. */
const minKeysToIndex = 16
const memoizedIndex = memoize(indexKeys)

export function getYamlKeyIndex(entries: readonly YamlEntry[]): YamlKeyIndex {
  return entries.length < minKeysToIndex ? indexKeys(entries) : memoizedIndex(entries)
}

/**
 * A view of a mapping's entries for callers that need the spans of only a few.
 *
 * The files of many hosts have the same keys and nearly the same entries, so results computed from the shared entries
 * apply to all of them.
 */
export interface YamlEntryTable {
  readonly keys: YamlKeyIndex
  /**
   * Entries whose spans need not refer to this file. If two files share an entry object, they have the same text for
   * that entry.
   */
  readonly sharedEntries: readonly YamlEntry[]
  /** Returns the entry at an index, with spans that refer to this file. */
  getEntry(index: number): YamlEntry
}

const emptyTable = createEntryTable([])

function createEntryTable(entries: readonly YamlEntry[]): YamlEntryTable {
  return { keys: getYamlKeyIndex(entries), sharedEntries: entries, getEntry: index => entries[index]! }
}

const createTable = memoize((mapping: YamlMapping) => createEntryTable(mapping.entries))

export function getYamlEntryTable(mapping: YamlMapping | undefined): YamlEntryTable {
  return mapping ? (mapping.blockTable ?? createTable(mapping)) : emptyTable
}

function indexKeys(entries: readonly YamlEntry[]): YamlKeyIndex {
  const texts = entries.map(({ key }) => key.text)
  const lastIndexByKey = new Map<string, number>()
  const placeholderIndexes: number[] = []
  for (let index = 0; index < texts.length; index++) {
    lastIndexByKey.set(texts[index]!, index)
    if (entries[index]!.key.placeholder) placeholderIndexes.push(index)
  }
  return { texts, lastIndexByKey, placeholderIndexes }
}

/** Returns the last entry with a key, which is the one that SnakeYAML uses. */
export function findYamlEntry(mapping: YamlMapping | undefined, key: string): YamlEntry | undefined {
  const table = mapping?.blockTable
  if (table) {
    const index = table.keys.lastIndexByKey.get(key)
    return index === undefined ? undefined : table.getEntry(index)
  }
  const entries = mapping?.entries ?? []
  if (entries.length < minKeysToIndex) return entries.findLast(entry => entry.key.text === key)
  const index = getYamlKeyIndex(entries).lastIndexByKey.get(key)
  return index === undefined ? undefined : entries[index]
}

/** More than any Cassandra version has settings. A larger file does not share its blocks. */
export const maxCachedYamlEntries = 1000

/**
 * Creates a filter for the entries of a mapping that locates only the matching ones. `predicate` must not depend on
 * spans, because its result for a shared block is memoized. `variant` is one of a few strings, such as a version.
 */
export function createYamlEntrySearch<Variant extends [] | [string] = []>(
  predicate: (entry: YamlEntry, ...variant: Variant) => boolean,
): (mapping: YamlMapping | undefined, ...variant: Variant) => readonly YamlEntry[] {
  const getBlockFilter = memoizeByText(10_000, variant =>
    memoize((block: YamlEntry) => predicate(block, ...([variant] as Variant))),
  )
  return (mapping, ...variant) => {
    const table = mapping?.blockTable
    if (!table) return mapping?.entries.filter(entry => predicate(entry, ...variant)) ?? []
    const isWantedBlock = getBlockFilter(variant[0] ?? '')
    const matches: YamlEntry[] = []
    table.sharedEntries.forEach((block, index) => {
      if (isWantedBlock(block)) matches.push(table.getEntry(index))
    })
    return matches
  }
}
