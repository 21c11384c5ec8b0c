/** Shared words and edits of the replication rules: how a map is written, which datacenters count. */
import type { CassandraVersion } from '../../catalog/release.ts'
import type { Cluster, Datacenter, Keyspace } from '../../model/cluster/cluster.ts'
import { findReplicationStatement } from '../../model/keyspace/keyspace-situation.ts'
import type { CqlMap } from '../../syntax/cql/file.ts'
import { findCqlProperty } from '../../validation/cql/replication-map.ts'

/** A replication map as an operator writes it. */
export function formatNetworkTopologyMap(factors: Iterable<readonly [string, number | string]>): string {
  const entries = [...factors].map(
    ([name, rf]) => `'${name.replaceAll("'", "''")}': ${/^\d+$/.test(String(rf)) ? rf : `'${rf}'`}`,
  )
  return `{'class': 'NetworkTopologyStrategy'${entries.map(entry => `, ${entry}`).join('')}}`
}

/** `Cassandra 4.1`; only `Cassandra` while the release is not known. */
export function formatServerName({ candidates, series }: CassandraVersion): string {
  return candidates.length === 1 ? `Cassandra ${series}` : 'Cassandra'
}

/** The map that made the keyspace's replication. */
export function findReplicationMap(keyspace: Keyspace): CqlMap | undefined {
  const statement = findReplicationStatement(keyspace)
  const value = statement && findCqlProperty(statement.properties, 'replication')?.value
  return value?.kind === 'map' ? value : undefined
}

/** Datacenters with nodes that serve requests: not declared as analytics or search, not joining. */
export function listOperationalDatacenters(cluster: Cluster): readonly Datacenter[] {
  return cluster.datacenters.filter(({ nodes, config }) => {
    const isOperational = config?.role === undefined || config.role === 'operational'
    return nodes.length > 0 && isOperational && config?.state === undefined
  })
}

/** Where a datacenter's factor stands in the map that made the replication. */
export function findDatacenterEntry(keyspace: Keyspace, name: string) {
  return findReplicationMap(keyspace)?.entries.findLast(({ key }) => key.text === name)
}
