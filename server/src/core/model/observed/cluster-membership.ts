/** Compares the nodes that files declare with the members of the running cluster. */
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'

/** Checks whether only saved output knows the node. */
export function isSnapshotNode({ observed, files, deployed }: Node): boolean {
  return observed !== undefined && files.length === 0 && !deployed
}

/** Lists the members of the running cluster that no file declares. In a workspace without files, that is all of them. */
export function listSnapshotNodes({ nodes }: Cluster): readonly Node[] {
  return nodes.filter(isSnapshotNode)
}

/** Lists the nodes that files declare and that are certainly not members of the running cluster. */
export function listNonMembers({ nodes, observed }: Cluster): readonly Node[] {
  return observed?.hasAllMembers ? nodes.filter(node => !node.observed?.isMember) : []
}
