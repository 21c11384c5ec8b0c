/**
 * What `replication_factor` does in an ALTER with NetworkTopologyStrategy. Cassandra applies it only to datacenters
 * without replicas, and the others keep their factor (`NetworkTopologyStrategy.prepareOptions`).
 */

import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanKey, located } from '../../source/span.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findCqlMapValue, findCqlProperty } from '../../validation/cql/replication-map.ts'
import { type Cluster, type Keyspace, unnamedDatacenter } from '../cluster/cluster.ts'
import { isMarkedDatacenter, isMarkedNode } from '../cluster/marked-new.ts'

/** Lists the datacenters that a map seems to cover, but that have no replicas: those with RF 0, and new ones. */
function listEmptyDatacenters(replication: CqlReplication | undefined, cluster?: Cluster): readonly string[] {
  if (replication?.kind !== 'network-topology' || !cluster) return []

  return cluster.datacenters.flatMap(datacenter => {
    const named = replication.factors.findLast(factor => factor.datacenter.value === datacenter.name)
    const isNew = isMarkedDatacenter(datacenter) && !cluster.nodes.every(isMarkedNode)
    const isEmpty = named ? knownValue(named.rf)?.total === 0 : isNew && replication.otherDatacenters.kind !== 'absent'
    return isEmpty ? datacenter.name : []
  })
}

/** Gives the `replication_factor` of a stated map to the datacenters in which `previous` has no replicas after all. */
export function fillEmptyDatacenters(
  stated: CqlReplication,
  previous: CqlReplication | undefined,
  cluster: Cluster | undefined,
): CqlReplication {
  if (stated.kind !== 'network-topology' || stated.otherDatacenters.kind === 'absent') return stated

  const filled = listEmptyDatacenters(previous, cluster)
    .filter(name => !stated.factors.some(({ datacenter }) => datacenter.value === name))
    .map(name => ({ datacenter: located(name, stated.span), rf: stated.otherDatacenters }))
  return { ...stated, factors: [...stated.factors, ...filled] }
}

/** Returns the RF of each datacenter that has replicas and that the statement does not name. Undefined is unknown. */
export function findKeptFactors(
  { statements, cluster }: Keyspace,
  statement: CqlKeyspaceStatement,
): ReadonlyMap<string, number | undefined> {
  const { before } = statements.find(run => getSpanKey(run.statement.span) === getSpanKey(statement.span)) ?? {}
  const map = findCqlProperty(statement.properties, 'replication')?.value
  if (typeof before !== 'object' || before.kind !== 'network-topology' || map?.kind !== 'map') return new Map()

  const datacenters = cluster?.datacenters.length ? cluster.datacenters.map(({ name }) => name) : [unnamedDatacenter]
  const empty = listEmptyDatacenters(before, cluster)
  const unnamed = unique([...before.factors.map(({ datacenter }) => datacenter.value), ...datacenters]).filter(
    name => !findCqlMapValue(map, name) && !empty.includes(name),
  )

  return new Map(
    unnamed.flatMap(name => {
      const rf = before.factors.findLast(({ datacenter }) => datacenter.value === name)?.rf ?? before.otherDatacenters
      const total = knownValue(rf)?.total
      return rf.kind === 'absent' || total === 0 ? [] : [[name, total] as const]
    }),
  )
}
