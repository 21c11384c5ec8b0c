/** Compares the nodes that files declare with the members of the running cluster. */
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'

/** Checks whether only saved output knows the node. */
export function isSnapshotNode({ observed, files, deployed }: Node): boolean {
  return observed !== undefined && files.length === 0 && !deployed
}

/** Lists the members of the running cluster that no file declares. */
export function listSnapshotNodes({ nodes }: Cluster): readonly Node[] {
  return nodes.filter(isSnapshotNode)
}

/** Lists the nodes that files declare and that are certainly not members of the running cluster. */
export function listNonMembers({ nodes, observed }: Cluster): readonly Node[] {
  if (!observed?.hasAllMembers) return []
  // A node can only be one of the members without files if its address, or theirs, is unknown.
  const hasAddress = ({ knownAddresses }: Node) => knownAddresses.length > 0
  const withoutFiles = nodes.filter(isSnapshotNode)
  const isComparable = (node: Node) => withoutFiles.length === 0 || (hasAddress(node) && withoutFiles.every(hasAddress))
  return nodes.filter(node => !node.observed?.isMember && isComparable(node))
}

/** Checks whether some nodes are known only from output that does not list all members. */
export function isPartialSnapshot({ nodes, observed }: Cluster): boolean {
  return observed !== undefined && !observed.hasMemberList && nodes.some(isSnapshotNode)
}
