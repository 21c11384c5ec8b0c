/** How messages name a node. */
import type { Node } from '../model/node/node.ts'

/**
 * The node's name; where several share its file or are made from it, words that are the same for all, so that the
 * finding is said once.
 */
export function describeNode({ name, yamlIsShared, role }: Pick<Node, 'name' | 'yamlIsShared' | 'role'>): string {
  return yamlIsShared || role === 'template' ? 'any node with this file' : name
}
