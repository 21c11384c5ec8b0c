/** The replication factor of a keyspace in each datacenter of its cluster. */

import type { ReplicationFactor } from '../../validation/cql/replication.ts'
import { getEffectiveFactors } from '../../validation/cql/replication-map.ts'
import type { Keyspace } from '../cluster/cluster.ts'

/** Returns the keyspace's replication factor by datacenter of its own cluster. See `getEffectiveFactors`. */
export function getReplicationFactors(keyspace: Keyspace): ReadonlyMap<string, ReplicationFactor> | undefined {
  const datacenterNames = keyspace.cluster?.datacenters.map(({ name }) => name as string) ?? []
  if (
    keyspace.replication.kind === 'network-topology' &&
    keyspace.replication.otherDatacenters.kind === 'known' &&
    !keyspace.cluster
  )
    return undefined
  return getEffectiveFactors(keyspace.replication, datacenterNames, keyspace.version.series)
}
