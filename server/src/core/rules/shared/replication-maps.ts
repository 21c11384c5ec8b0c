/**
 * Shared message and fix helpers of the replication rules: formatting and finding replication maps, and selecting the
 * datacenters to check.
 */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { Cluster, Datacenter, Keyspace } from '../../model/cluster/cluster.ts'
import { findReplicationStatement } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { CqlMap } from '../../syntax/cql/syntax-tree.ts'
import { findCqlProperty } from '../../validation/cql/replication-map.ts'

/** Formats a NetworkTopologyStrategy replication map as CQL. */
export function formatNetworkTopologyMap(factors: Iterable<readonly [string, number | string]>): string {
  const entries = [...factors].map(
    ([name, rf]) => `'${name.replaceAll("'", "''")}': ${/^\d+$/.test(String(rf)) ? rf : `'${rf}'`}`,
  )
  return `{'class': 'NetworkTopologyStrategy'${entries.map(entry => `, ${entry}`).join('')}}`
}

/** Returns a name such as `Cassandra 4.1`, or just `Cassandra` if the version is unknown. */
export function formatCassandraWithVersion({ candidates, series }: CassandraVersion): string {
  return candidates.length === 1 ? `Cassandra ${series}` : 'Cassandra'
}

/** Finds the CQL map that set the keyspace's current replication. */
export function findReplicationMap(keyspace: Keyspace): CqlMap | undefined {
  const statement = findReplicationStatement(keyspace)
  const value = statement && findCqlProperty(statement.properties, 'replication')?.value
  return value?.kind === 'map' ? value : undefined
}

/**
 * Lists the datacenters that have nodes and serve clients: those not declared as analytics or search, and not joining.
 */
export function listClientFacingDatacenters(cluster: Cluster): readonly Datacenter[] {
  return cluster.datacenters.filter(({ nodes, config }) => {
    const isOperational = config?.role === undefined || config.role === 'operational'
    return nodes.length > 0 && isOperational && config?.state === undefined
  })
}

/** Lists the users' keyspaces that leave out a datacenter, if it holds others. That is a choice, as for analytics. */
export const listKeyspacesKeptOut = memoize(({ cluster, name }: Datacenter): readonly Keyspace[] => {
  const own = cluster.keyspaces.filter(
    keyspace => !keyspace.isSystem && keyspace.replication.kind === 'network-topology',
  )
  const keptOut = own.filter(keyspace => !getReplicationFactors(keyspace)?.get(name)?.total)
  return keptOut.length < own.length ? keptOut : []
})

/** Finds a datacenter's entry in the map that set the keyspace's replication. */
export function findReplicationMapEntry(keyspace: Keyspace, name: string) {
  return findReplicationMap(keyspace)?.entries.findLast(({ key }) => key.text === name)
}
