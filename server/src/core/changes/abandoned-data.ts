/**
 * The data that an ALTER KEYSPACE leaves behind when it replaces every datacenter. Cassandra copies nothing, so the new
 * replicas never had it, and no rebuild may stream from them.
 */

import { memoize } from '../cache/memoize.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { lacksDatacenter } from '../model/cluster/exact-counts.ts'
import type { RfByDatacenter } from '../model/keyspace/plain-factors.ts'
import { listObservedKeyspaces } from '../model/observed/observed-keyspaces.ts'
import type { Span } from '../source/span.ts'
import type { CqlReplication } from '../validation/cql/replication.ts'
import { findCqlProperty, getEffectiveReplicationFactors } from '../validation/cql/replication-map.ts'

export interface AbandonedData {
  /** The map of the statement that dropped the last datacenter with the data. */
  readonly span: Span
  /** The datacenters that have the data and still have nodes, each with its former RF. */
  readonly factors: RfByDatacenter
}

/** A later statement that names such a datacenter again ends this, and so does saved output that shows the move. */
export const findAbandonedData = memoize((keyspace: Keyspace): AbandonedData | undefined => {
  const { cluster, name } = keyspace
  const maps = listAppliedMaps(keyspace)
  if (!cluster || maps.length < 2) return undefined

  const withNodes = cluster.datacenters.filter(({ nodes }) => nodes.some(({ isAssumed }) => !isAssumed))
  const names: readonly string[] = withNodes.map(datacenter => datacenter.name)
  const readFactors = (map: CqlReplication) =>
    [...(getEffectiveReplicationFactors(map, names, keyspace.version.series) ?? [])]
      .map(([place, { total }]) => [place, total] as const)
      .filter(([, rf]) => rf > 0)

  let holders: RfByDatacenter = new Map()
  let span: Span | undefined
  const dropsHolders = (map: CqlReplication): boolean =>
    holders.size > 0 && readFactors(map).length > 0 && readFactors(map).every(([place]) => !holders.has(place))

  for (const map of maps) {
    if (!dropsHolders(map)) {
      holders = new Map(readFactors(map).filter(([place]) => names.includes(place)))
      span = undefined
    }
    // A name without nodes is most likely a misspelled holder, and has its own finding.
    else if (!readFactors(map).some(([place]) => lacksDatacenter(cluster, place))) span ??= map.span
  }

  const saved = span && listObservedKeyspaces(cluster).find(other => other.name === name)
  return !span || (saved && dropsHolders(saved.replication)) ? undefined : { span, factors: holders }
})

/** Lists the maps in the order of the history. Of several scripts without an order, only the last has one. */
function listAppliedMaps({ statement, statements, replication }: Keyspace): readonly CqlReplication[] {
  const applied = statements.filter(run => run.applied && findCqlProperty(run.statement.properties, 'replication'))
  if (applied.at(-1)?.statement.span !== statement) return []
  return [...applied.flatMap(({ before }) => (typeof before === 'object' ? before : [])), replication]
}
