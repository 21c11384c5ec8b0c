/**
 * Nodes that foretell.yaml declares as new or joining. The nodes of a joining datacenter are up, take writes, and hold
 * nothing until `nodetool rebuild` has ended; a new node of a datacenter with data has yet to join and holds nothing.
 */
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'

export interface JoiningNodes {
  /** Datacenters whose copies hold nothing yet. */
  readonly datacenters: ReadonlySet<string>
  /** Nodes that are neither coordinators nor replicas yet. */
  readonly nodes: ReadonlySet<Node>
}

export function findJoiningNodes({ datacenters }: Cluster): JoiningNodes {
  const isJoining = ({ config, nodes }: Cluster['datacenters'][number]) =>
    config?.state !== undefined || (nodes.length > 0 && nodes.every(node => node.config.state !== undefined))
  const established = datacenters.filter(datacenter => !isJoining(datacenter))
  // Where nobody holds data yet, the whole cluster is new, and nothing is missing from it.
  if (established.length === 0) return { datacenters: new Set(), nodes: new Set() }
  return {
    datacenters: new Set(datacenters.filter(isJoining).map(({ name }) => name as string)),
    nodes: new Set(established.flatMap(({ nodes }) => nodes.filter(node => node.config.state !== undefined))),
  }
}
