/**
 * Shared message and fix helpers of the replication rules: formatting and finding replication maps, and selecting the
 * datacenters to check.
 */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { Cluster, Datacenter, Keyspace } from '../../model/cluster/cluster.ts'
import { isBeingAdded } from '../../model/cluster/marked-new.ts'
import { findReplicationStatement } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { CqlConstant, CqlMap, CqlMapEntry } from '../../syntax/cql/syntax-tree.ts'
import { findCqlMapValue, findCqlProperty } from '../../validation/cql/replication-map.ts'
import { replaceSpan } from './line-edits.ts'

export type Factor = readonly [datacenter: string, rf: number | string]

const quoteName = (name: string): string => `'${name.replaceAll("'", "''")}'`
const formatRf = (rf: Factor[1]): string => (/^\d+$/.test(String(rf)) ? String(rf) : `'${rf}'`)
const formatEntry = ([name, rf]: Factor): string => `${quoteName(name)}: ${formatRf(rf)}`

/** Formats a NetworkTopologyStrategy replication map as CQL. */
export function formatNetworkTopologyMap(factors: Iterable<Factor>): string {
  return `{${["'class': 'NetworkTopologyStrategy'", ...[...factors].map(formatEntry)].join(', ')}}`
}

/**
 * Edits a map so that it uses NetworkTopologyStrategy with these factors, and has no `replication_factor`. Only the
 * keys and values that change are touched, so its comments and its layout stay. Where they cannot, there are no edits.
 */
export function setDatacenterFactors(map: CqlMap, factors: readonly Factor[]): readonly TextEdit[] {
  const strategy = findCqlMapValue(map, 'class')
  const edits = strategy?.text.endsWith('SimpleStrategy')
    ? [replaceSpan(strategy.span, getSpanText(strategy.span).replace('SimpleStrategy', 'NetworkTopologyStrategy'))]
    : []

  const added: Factor[] = []
  for (const [name, rf] of factors) {
    const value = findCqlMapValue(map, name)
    if (value) edits.push(...replaceRf(value, rf))
    else added.push([name, rf])
  }

  const general = map.entries.findLast(({ key }) => key.text === 'replication_factor')
  const last = added.at(-1)
  if (!last) {
    const deletion = general ? deleteEntry(map, general) : []
    return deletion ? [...edits, ...deletion] : []
  }
  if (!general?.value) {
    const { file, end } = map.entries.at(-1)!.span
    return [...edits, replaceSpan(createSpan(file, end, end), added.map(factor => `, ${formatEntry(factor)}`).join(''))]
  }

  // The last datacenter takes over the colon and the value of `replication_factor`.
  const keys = [...added.slice(0, -1).map(formatEntry), quoteName(last[0])].join(', ')
  return [...edits, replaceSpan(general.key.span, keys), ...replaceRf(general.value, last[1])]
}

const replaceRf = ({ text, span }: CqlConstant, rf: Factor[1]): readonly TextEdit[] =>
  text === String(rf) ? [] : [replaceSpan(span, formatRf(rf))]

/** Deletes an entry and one comma. Returns undefined if a comment would go with them. */
function deleteEntry({ entries }: CqlMap, entry: CqlMapEntry): readonly TextEdit[] | undefined {
  const { file, start, end } = entry.span
  const index = entries.indexOf(entry)
  const [previous, next] = [entries[index - 1]?.span, entries[index + 1]?.span]
  const hasOnlyComma = (from: number, to: number) => file.text.slice(from, to).trim() === ','
  if (next && hasOnlyComma(end, next.start)) return [replaceSpan(createSpan(file, start, next.start), '')]
  if (previous && hasOnlyComma(previous.end, start)) return [replaceSpan(createSpan(file, previous.end, end), '')]
  return undefined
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
  return cluster.datacenters.filter(datacenter => {
    const { nodes, config } = datacenter
    const isOperational = config?.role === undefined || config.role === 'operational'
    return nodes.length > 0 && isOperational && !isBeingAdded(datacenter)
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
