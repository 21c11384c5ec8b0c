/**
 * What the neighbours of a node have. A fix that inserts a value takes the one of most of them before any default, with
 * which the node would found a cluster of its own.
 */

import { memoByKey } from '../cache/memo.ts'
import type { Node } from '../model/node/node.ts'
import { textAt } from '../source/span.ts'
import { entryOf } from '../syntax/yaml/yaml-tree.ts'

/** The value that most have; of equally many the first. */
export function mostFrequent(values: readonly string[]): string | undefined {
  const counts = new Map<string, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  return [...counts].reduce<readonly [string, number] | undefined>(
    (most, one) => (most === undefined || one[1] > most[1] ? one : most),
    undefined,
  )?.[0]
}

/** The lines with which most nodes write a top-level setting; undefined where none does, or only by template. */
export const linesOfNeighbours = memoByKey((nodes: readonly Node[], key: string) =>
  mostFrequent(nodes.flatMap(node => linesIn(node, key) ?? [])),
)

const linesIn = memoByKey(({ yaml }: Node, key: string): string | undefined => {
  const entry = yaml?.template ? undefined : entryOf(yaml?.root, key)
  if (!entry?.value) return undefined
  const { file, start } = entry.span
  const isAtMargin = start === 0 || file.text[start - 1] === '\n'
  return isAtMargin ? textAt(entry.span).trimEnd() : undefined
})
