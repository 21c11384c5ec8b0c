/** Support for YAML merge keys: `<<: *name` and `<<: [*a, *b]` insert the entries of other mappings. */
import type { YamlEntry } from './yaml-tree.ts'

export const isMergeEntry = (entry: YamlEntry): boolean => entry.key.text === '<<' && entry.key.style === 'plain'

/**
 * Resolves the merge keys of a mapping, and returns the merged entries followed by the explicit ones. An explicit key
 * overrides a merged one, and an earlier merge overrides a later one. Calls `report` for each merge source that is not
 * a mapping.
 */
export function resolveMergeKeys(
  entries: readonly YamlEntry[],
  report: (entry: YamlEntry) => void,
): readonly YamlEntry[] {
  if (!entries.some(isMergeEntry)) return entries
  const explicit = entries.filter(entry => !isMergeEntry(entry))
  const merged: YamlEntry[] = []
  const seenKeys = new Set(explicit.map(entry => entry.key.text))
  for (const entry of entries.filter(isMergeEntry)) {
    const sources = entry.value?.kind === 'sequence' ? entry.value.items : [entry.value]
    for (const source of sources) {
      if (source?.kind !== 'mapping') {
        // A placeholder may contain any key.
        if (source?.kind === 'scalar' && source.placeholder) merged.push({ ...entry, key: source, value: source })
        else report(entry)
        continue
      }
      for (const sourceEntry of source.entries) {
        if (seenKeys.has(sourceEntry.key.text)) continue
        seenKeys.add(sourceEntry.key.text)
        merged.push(sourceEntry)
      }
    }
  }
  return [...merged, ...explicit]
}
