/**
 * How much an alias stands for. Two aliases of the line before, line after line, make millions of values of a few
 * hundred bytes: SnakeYAML takes that, and whoever walks the tree would not come back.
 */
import { memoize } from '../../cache/memo.ts'
import type { YamlNode } from './yaml-tree.ts'

interface Expansion {
  /** In values, with all aliases written out; a long text counts as several. */
  readonly size: number
  readonly depth: number
}

/** The size that all aliases of a document of so many characters may stand for together. */
export const computeAliasBudget = (characters: number): number => 50_000 + 3 * characters

export const measureExpansion = memoize((node: YamlNode): Expansion => {
  if (node.kind === 'scalar') return { size: 1 + (node.text.length >> 6), depth: 0 }
  let [size, depth] = [1, 0]
  for (const child of node.kind === 'sequence' ? node.items : node.entries.flatMap(({ key, value }) => [key, value])) {
    size += child ? measureExpansion(child).size : 1
    depth = Math.max(depth, child ? measureExpansion(child).depth : 0)
  }
  return { size, depth: depth + 1 }
})
