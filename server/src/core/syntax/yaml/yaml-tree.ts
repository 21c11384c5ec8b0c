/**
 * The shape of a parsed YAML document: nodes with their places, scalars as written. What a plain scalar means is
 * decided by its reader, not here.
 */
import type { Span } from '../../text/span.ts'

export type YamlNode = YamlMapping | YamlSequence | YamlScalar

export interface YamlEntry {
  readonly key: YamlScalar
  /** Missing when nothing is written after the colon. */
  readonly value: YamlNode | undefined
  /** Key and value. */
  readonly span: Span
}

export interface YamlMapping {
  readonly kind: 'mapping'
  readonly entries: readonly YamlEntry[]
  readonly flow: boolean
  /** An explicit tag, as written. */
  readonly tag?: string
  readonly span: Span
}

export interface YamlSequence {
  readonly kind: 'sequence'
  readonly items: readonly (YamlNode | undefined)[]
  readonly flow: boolean
  /** An explicit tag, as written. */
  readonly tag?: string
  readonly span: Span
}

export type ScalarStyle = 'plain' | 'single-quoted' | 'double-quoted' | 'literal' | 'folded'

export interface YamlScalar {
  readonly kind: 'scalar'
  /** The scalar's text after unquoting and unescaping; for a plain scalar as written. */
  readonly text: string
  readonly style: ScalarStyle
  /** An explicit tag, as written (`!!str`). */
  readonly tag?: string
  /** Holds a template's placeholder: its value is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

/** The keys of a mapping without its values and places. */
export interface MappingKeys {
  readonly texts: readonly string[]
  /** The index of the last entry with each key. */
  readonly last: ReadonlyMap<string, number>
}

/** Fewer are searched sooner than they are indexed. */
const manyKeys = 16
const knownKeys = new WeakMap<readonly YamlEntry[], MappingKeys>()

export function keysOf(entries: readonly YamlEntry[]): MappingKeys {
  const keys = knownKeys.get(entries) ?? indexed(entries)
  if (entries.length >= manyKeys) knownKeys.set(entries, keys)
  return keys
}

/**
 * The same entries, whose keys are those of others. Files of many hosts have the same: what is worked out from them
 * is then known for all.
 */
export function withKeys(entries: readonly YamlEntry[], keys: MappingKeys): readonly YamlEntry[] {
  knownKeys.set(entries, keys)
  return entries
}

function indexed(entries: readonly YamlEntry[]): MappingKeys {
  const texts = entries.map(({ key }) => key.text)
  const last = new Map<string, number>()
  for (let at = 0; at < texts.length; at++) last.set(texts[at]!, at)
  return { texts, last }
}

/** The last entry with this key, as SnakeYAML counts. */
export function entryOf(mapping: YamlMapping | undefined, key: string): YamlEntry | undefined {
  const entries = mapping?.entries ?? []
  if (entries.length < manyKeys) return entries.findLast(entry => entry.key.text === key)
  const at = keysOf(entries).last.get(key)
  return at === undefined ? undefined : entries[at]
}
