/** The replication factor of a keyspace in each datacenter of its cluster. */

import type { CqlReplicationFactor } from '../../validation/cql/replication.ts'
import { getEffectiveReplicationFactors } from '../../validation/cql/replication-map.ts'
import type { Keyspace } from '../cluster/cluster.ts'

/** Returns the keyspace's replication factor by datacenter of its own cluster. See `getEffectiveReplicationFactors`. */
export function getReplicationFactors(keyspace: Keyspace): ReadonlyMap<string, CqlReplicationFactor> | undefined {
  const datacenterNames = keyspace.cluster?.datacenters.map(({ name }) => name as string) ?? []
  if (
    keyspace.replication.kind === 'network-topology' &&
    keyspace.replication.otherDatacenters.kind === 'known' &&
    !keyspace.cluster
  )
    return undefined
  return getEffectiveReplicationFactors(keyspace.replication, datacenterNames, keyspace.version.series)
}
