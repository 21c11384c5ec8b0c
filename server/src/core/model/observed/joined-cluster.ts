/** The nodes of one cluster, from files and from saved output. */
import type { Node } from '../node/node.ts'
import type { ObservedCluster, ObservedNode } from './observed.ts'

export interface JoinedCluster {
  readonly declared: readonly Node[]
  readonly observed: ObservedCluster | undefined
  readonly matches: ReadonlyMap<Node, ObservedNode>
  readonly withoutFiles: readonly ObservedNode[]
}
