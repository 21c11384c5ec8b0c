/**
 * What the neighbours of a node have. A fix that inserts a value takes the one of most of them before any default, with
 * which the node would found a cluster of its own.
 */

import { memoizeByKey } from '../cache/memo.ts'
import type { Node } from '../model/node/node.ts'
import { getSpanText } from '../source/span.ts'
import { findYamlEntry } from '../syntax/yaml/yaml-tree.ts'

/** The value that most have; of equally many the first. */
export function findMostFrequent(values: readonly string[]): string | undefined {
  const counts = new Map<string, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  return [...counts].reduce<readonly [string, number] | undefined>(
    (best, entry) => (best === undefined || entry[1] > best[1] ? entry : best),
    undefined,
  )?.[0]
}

/** The lines with which most nodes write a top-level setting; undefined where none does, or only by template. */
export const findNeighborLines = memoizeByKey((nodes: readonly Node[], key: string) =>
  findMostFrequent(nodes.flatMap(node => findSettingLines(node, key) ?? [])),
)

const findSettingLines = memoizeByKey(({ yaml }: Node, key: string): string | undefined => {
  const entry = yaml?.template ? undefined : findYamlEntry(yaml?.root, key)
  if (!entry?.value) return undefined
  const { file, start } = entry.span
  const isUnindented = start === 0 || file.text[start - 1] === '\n'
  return isUnindented ? getSpanText(entry.span).trimEnd() : undefined
})
