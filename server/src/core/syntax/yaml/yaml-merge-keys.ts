/** Merge keys: `<<: *name` and `<<: [*a, *b]` put the keys of other blocks in the place of their own. */
import type { YamlEntry } from './yaml-tree.ts'

const isMerge = (entry: YamlEntry): boolean => entry.key.text === '<<' && entry.key.style === 'plain'

/**
 * Entries with the merged ones first: own keys stand over merged ones, an earlier merged one over a later. `report`
 * hears of each that merges no block.
 */
export function mergedEntries(entries: readonly YamlEntry[], report: (entry: YamlEntry) => void): readonly YamlEntry[] {
  if (!entries.some(isMerge)) return entries
  const own = entries.filter(entry => !isMerge(entry))
  const merged: YamlEntry[] = []
  const names = new Set(own.map(entry => entry.key.text))
  for (const entry of entries.filter(isMerge)) {
    const sources = entry.value?.kind === 'sequence' ? entry.value.items : [entry.value]
    for (const source of sources) {
      if (source?.kind !== 'mapping') {
        // What is not known may hold any key.
        if (source?.kind === 'scalar' && source.placeholder) merged.push({ ...entry, key: source, value: source })
        else report(entry)
        continue
      }
      for (const one of source.entries) {
        if (names.has(one.key.text)) continue
        names.add(one.key.text)
        merged.push(one)
      }
    }
  }
  return [...merged, ...own]
}
