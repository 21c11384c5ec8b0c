/** Formats the name of a node for use in rule messages. */
import { type Text, text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'

/**
 * Returns a noun phrase such as `node db1`. If several nodes share the node's file or are rendered from it, returns the
 * same phrase for all of them, so that their findings are merged.
 */
export function nameNode({ name, yamlIsShared, role }: Pick<Node, 'name' | 'yamlIsShared' | 'role'>): Text {
  return yamlIsShared || role === 'template' ? text`any node with this file` : text`node ${name}`
}

/** Returns the subject of a sentence such as `Node db1 will not start`. A file without a node has no name to give. */
export const nameVictim = (node: Node): Text => (node.counted ? text`Node ${node}` : text`Cassandra`)
