/** Formats a replication as text, and counts the nodes that it takes. */

import { type RingReplication, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import type { MapReplicas } from '../../model/keyspace/map-replicas.ts'
import type { RequestedReplication } from '../../project-config/replication-text.ts'

/**
 * Formats a replication as `RF east: 3, west: 2` or `SimpleStrategy, RF 3`. A factor with transient replicas is written
 * `3/1`.
 */
export function formatReplication(replication: RingReplication): string {
  const format = ({ total, transient }: { readonly total: number; readonly transient: number }) =>
    transient > 0 ? `${total}/${transient}` : String(total)
  if (replication.kind === 'simple') return `SimpleStrategy, RF ${format(replication.rf)}`
  const factors = [...replication.rfByDatacenter].map(([name, factor]) =>
    name === unknownDatacenter || name === unnamedDatacenter ? format(factor) : `${name}: ${format(factor)}`,
  )
  return `RF ${factors.join(', ') || 0}`
}

/** Returns the nodes that each datacenter needs for a replication. */
export function countRequestedNodes(
  { datacenters }: Pick<Cluster, 'datacenters'>,
  requested: RequestedReplication,
): MapReplicas {
  if (requested.kind === 'networkTopology')
    return new Map([...requested.rfByDatacenter].map(([name, { total }]) => [name, total]))
  const names = datacenters.length > 0 ? datacenters.map(({ name }) => name) : [unnamedDatacenter]
  return new Map(names.map(name => [name, requested.kind === 'uniform' ? requested.factor : requested.rf.total]))
}
