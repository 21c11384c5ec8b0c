/**
 * Merges YAML mappings as operators merge the settings of a cluster, a datacenter and a rack. Every entry keeps its
 * original span.
 */
import {
  parseYamlBoolean,
  parseYamlFloat,
  parseYamlInteger,
  resolveImplicitType,
} from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

/** Decides whether a value overrides the base value. `depth` is 0 for top-level keys. */
export type MergeOverridePredicate = (value: YamlNode | undefined, depth: number) => boolean

/** Merges mappings key by key. Any other value is replaced. */
export function mergeYamlMappings(
  base: YamlMapping,
  overlay: YamlMapping,
  overrides: MergeOverridePredicate,
  depth = 0,
): YamlMapping {
  const mergeEntry = (entry: YamlEntry, overlayEntry: YamlEntry): YamlEntry => {
    if (entry.value?.kind === 'mapping' && overlayEntry.value?.kind === 'mapping')
      return { ...overlayEntry, value: mergeYamlMappings(entry.value, overlayEntry.value, overrides, depth + 1) }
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

/** Checks for a Go zero value, which counts as unset: `false`, 0, the empty string or null. */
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
