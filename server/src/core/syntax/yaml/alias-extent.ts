/**
 * How much an alias stands for. Two aliases of the line before, line after line, make millions of values of a few
 * hundred bytes: SnakeYAML takes that, and whoever walks the tree would not come back.
 */
import { memo } from '../../cache/memo.ts'
import type { YamlNode } from './yaml-tree.ts'

interface Extent {
  /** In values, with all aliases written out; a long text counts as several. */
  readonly size: number
  readonly depth: number
}

/** The size that all aliases of a document of so many characters may stand for together. */
export const roomForAliases = (characters: number): number => 50_000 + 3 * characters

export const extentOf = memo((node: YamlNode): Extent => {
  if (node.kind === 'scalar') return { size: 1 + (node.text.length >> 6), depth: 0 }
  let [size, depth] = [1, 0]
  for (const inner of node.kind === 'sequence' ? node.items : node.entries.flatMap(({ key, value }) => [key, value])) {
    size += inner ? extentOf(inner).size : 1
    depth = Math.max(depth, inner ? extentOf(inner).depth : 0)
  }
  return { size, depth: depth + 1 }
})
