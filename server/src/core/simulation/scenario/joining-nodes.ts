/**
 * Finds the nodes that are new or joining, according to foretell.yaml or saved output.
 *
 * The nodes of a joining datacenter are up and accept writes, but have no existing data until `nodetool rebuild` has
 * finished. A new node in an established datacenter has not joined yet and has no data.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isMarkedDatacenter, isMarkedNode } from '../../model/cluster/marked-new.ts'
import type { Node } from '../../model/node/node.ts'

export interface JoiningNodes {
  /** Datacenters whose replicas are still empty. */
  readonly datacenters: ReadonlySet<string>
  /** Nodes that are neither coordinators nor replicas yet. */
  readonly nodes: ReadonlySet<Node>
}

export const findJoiningNodes = memoize(({ datacenters }: Cluster): JoiningNodes => {
  const established = datacenters.filter(datacenter => !isMarkedDatacenter(datacenter))
  // If no datacenter has data yet, the whole cluster is new and no data is missing.
  if (established.length === 0) return { datacenters: new Set(), nodes: new Set() }
  return {
    datacenters: new Set(datacenters.filter(isMarkedDatacenter).map(({ name }) => name as string)),
    nodes: new Set(established.flatMap(({ nodes }) => nodes.filter(isNewNode))),
  }
})

/** A replacement is not new to the ring, because it has the tokens of the dead node. */
function isNewNode(node: Node): boolean {
  const { observed } = node
  if (!observed?.isMember) return isMarkedNode(node)
  return observed.mode === 'joining' && !observed.isReplacement
}
