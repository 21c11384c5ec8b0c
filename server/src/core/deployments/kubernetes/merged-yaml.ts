/**
 * Blocks of settings laid over one another, as operators merge what is said for a cluster, a datacenter and a rack.
 * Every entry keeps the place that it comes from.
 */
import {
  parseYamlBoolean,
  parseYamlFloat,
  parseYamlInteger,
  resolveImplicitType,
} from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

/** Whether a value stands over the one below it, or leaves that as it is; `depth` is 0 for the outermost keys. */
export type OverridePredicate = (value: YamlNode | undefined, depth: number) => boolean

/** Blocks are merged key by key, all else is replaced. */
export function mergeMappings(
  base: YamlMapping,
  overlay: YamlMapping,
  overrides: OverridePredicate,
  depth = 0,
): YamlMapping {
  const mergeEntry = (entry: YamlEntry, overlayEntry: YamlEntry): YamlEntry => {
    if (entry.value?.kind === 'mapping' && overlayEntry.value?.kind === 'mapping')
      return { ...overlayEntry, value: mergeMappings(entry.value, overlayEntry.value, overrides, depth + 1) }
    return overrides(overlayEntry.value, depth) ? overlayEntry : entry
  }
  const entries = base.entries.flatMap((entry): YamlEntry[] => {
    const overlayEntry = findYamlEntry(overlay, entry.key.text)
    if (findYamlEntry(base, entry.key.text) !== entry) return []
    return [overlayEntry ? mergeEntry(entry, overlayEntry) : entry]
  })
  const added = overlay.entries.filter(
    entry => !findYamlEntry(base, entry.key.text) && findYamlEntry(overlay, entry.key.text) === entry,
  )
  return { ...overlay, flow: false, entries: [...entries, ...added] }
}

/** What Go takes for nothing said: `false`, 0, the empty text, null. */
export function isGoZeroValue(value: YamlNode | undefined): boolean {
  if (!value) return true
  if (value.kind !== 'scalar') return false
  if (value.style !== 'plain') return value.text === ''
  switch (resolveImplicitType(value.text, 'snake-2')) {
    case 'null':
      return true
    case 'bool':
      return parseYamlBoolean(value.text) === false
    case 'int':
      return parseYamlInteger(value.text) === 0n
    case 'float':
      return parseYamlFloat(value.text) === 0
  }
  return false
}
