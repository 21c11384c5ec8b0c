/**
 * Finds keys without a colon in braces. YAML ends a value at a comma there, so `{ writesPerSecond: 5,000 }` is the
 * number 5 followed by the key `000`.
 */
import { createSpan, getSpanText } from '../source/span.ts'
import type { YamlEntry, YamlMapping } from '../syntax/yaml/yaml-tree.ts'

export const isStrayKey = ({ key, value, span }: YamlEntry): boolean => !value && span.end === key.span.end

/** Returns the entries of a mapping, with each number that a comma has split joined into one value again. */
export function rejoinSplitNumbers({ entries, flow }: YamlMapping): readonly YamlEntry[] {
  if (!flow) return entries
  const joined: YamlEntry[] = []
  for (const entry of entries) {
    const previous = joined.at(-1)
    const { file, start, end } = entry.span
    const isSplit = isStrayKey(entry) && /^\d,\d/.test(file.text.slice(start - 2, start + 1))
    if (!isSplit || previous?.value?.kind !== 'scalar') {
      joined.push(entry)
      continue
    }
    const span = createSpan(file, previous.value.span.start, end)
    const value = { ...previous.value, text: getSpanText(span), span }
    joined[joined.length - 1] = { key: previous.key, value, span: createSpan(file, previous.span.start, end) }
  }
  return joined
}
