/** How many copies of a keyspace each datacenter of its own cluster keeps. */

import type { ReplicationFactor } from '../../validation/cql/replication.ts'
import { getEffectiveFactors } from '../../validation/cql/replication-map.ts'
import type { Keyspace } from '../cluster/cluster.ts'

/** The keyspace's copies by datacenter of its own cluster; see effectiveFactors. */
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
