/** Nodes that advice or a trial adds to a cluster, and which of their places are new. */

import { unique } from '../../collections/lists.ts'
import type { Cluster, Datacenter } from './cluster.ts'
import { countAllRacks } from './exact-counts.ts'

export interface AddedNode {
  readonly datacenter: string
  readonly rack: string
}

export const hasDatacenter = ({ datacenters }: Cluster, name: string): boolean =>
  datacenters.some(item => item.name === name)

export const canGrow = (datacenter: Datacenter): boolean => countAllRacks(datacenter) !== undefined

export function listNewRacks({ datacenters }: Cluster, nodes: readonly AddedNode[]): readonly string[] {
  const isNew = ({ datacenter, rack }: AddedNode): boolean =>
    datacenters.some(
      other => other.name === datacenter && canGrow(other) && !other.racks.some(({ name }) => name === rack),
    )
  return unique(nodes.filter(isNew).map(({ datacenter, rack }) => `${datacenter}/${rack}`))
}
