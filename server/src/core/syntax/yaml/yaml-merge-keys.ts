/** Merge keys: `<<: *name` and `<<: [*a, *b]` put the keys of other blocks in the place of their own. */
import type { YamlEntry } from './yaml-tree.ts'

const isMergeEntry = (entry: YamlEntry): boolean => entry.key.text === '<<' && entry.key.style === 'plain'

/**
 * Entries with the merged ones first: own keys stand over merged ones, an earlier merged one over a later. `report`
 * hears of each that merges no block.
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
        // What is not known may hold any key.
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
