/**
 * Limits the expansion of YAML aliases (the "billion laughs" attack).
 *
 * If each line has two aliases of the previous line, a few hundred bytes expand to millions of values. SnakeYAML
 * accepts such a document, but a traversal of its tree would not finish.
 */
import { memoize } from '../../cache/memoize.ts'
import type { YamlNode } from './yaml-tree.ts'

interface Expansion {
  /** The number of values with all aliases expanded. A long scalar counts as several values. */
  readonly size: number
  readonly depth: number
}

/** Returns the maximum total size that the aliases of a document with this many characters may expand to. */
export const computeAliasBudget = (characters: number): number => 50_000 + 3 * characters

/** Returns the size and depth of a node with all aliases expanded. */
export const measureYamlAliasExpansion = memoize((node: YamlNode): Expansion => {
  if (node.kind === 'scalar') return { size: 1 + (node.text.length >> 6), depth: 0 }
  let [size, depth] = [1, 0]
  for (const child of node.kind === 'sequence' ? node.items : node.entries.flatMap(({ key, value }) => [key, value])) {
    size += child ? measureYamlAliasExpansion(child).size : 1
    depth = Math.max(depth, child ? measureYamlAliasExpansion(child).depth : 0)
  }
  return { size, depth: depth + 1 }
})
