/**
 * Limits the expansion of YAML aliases (the "billion laughs" attack).
 *
 * If each line has two aliases of the previous line, a few hundred bytes expand to millions of values. A parser
 * may accept such a document, but a traversal of its tree would not finish.
 */
import { memoize } from '../../cache/memoize.ts'
import { type InputLimit, inputLimits } from '../../source/limits.ts'
import type { YamlNode } from './yaml-tree.ts'

interface Expansion {
  /** The number of values with all aliases expanded. A long scalar counts as several values. */
  readonly size: number
  readonly depth: number
}

/** The total size of the aliases of a document so far. */
export interface AliasExpansion {
  size: number
}

/** Adds an alias of `target` to the total, and returns the limit that this exceeds, if any. */
export function findExceededAliasLimit(total: AliasExpansion, target: YamlNode): InputLimit | undefined {
  const { size, depth } = measureYamlAliasExpansion(target)
  total.size += size
  if (total.size > inputLimits.yamlAliasExpansion.max) return inputLimits.yamlAliasExpansion
  return depth > inputLimits.yamlDepth.max ? inputLimits.yamlDepth : undefined
}

/** Returns the size and depth of a node with all aliases expanded. */
const measureYamlAliasExpansion = memoize((node: YamlNode): Expansion => {
  if (node.kind === 'scalar') return { size: 1 + (node.text.length >> 6), depth: 0 }
  let [size, depth] = [1, 0]
  for (const child of node.kind === 'sequence' ? node.items : node.entries.flatMap(({ key, value }) => [key, value])) {
    size += child ? measureYamlAliasExpansion(child).size : 1
    depth = Math.max(depth, child ? measureYamlAliasExpansion(child).depth : 0)
  }
  return { size, depth: depth + 1 }
})
