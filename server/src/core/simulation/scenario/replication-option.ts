/** Parses the replication that a user wants to try (`--replication dc1:3,dc2:2`), and formats a replication as text. */

import { type RingReplication, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import type { MapReplicas } from '../../model/keyspace/map-replicas.ts'
import { splitPairList } from '../../strings/split-list.ts'

export type RequestedReplication =
  | RingReplication
  /** NetworkTopologyStrategy with the same replication factor in every datacenter. */
  | { readonly kind: 'uniform'; readonly factor: number }

/** Far above any real replication factor. The number of possible placements grows quickly with it. */
const maxFactor = 50

/** Accepts `dc1:3,dc2:2`, `3` for every datacenter, and `SimpleStrategy:3`. */
export function parseReplicationOption(text: string): Result<RequestedReplication> {
  const invalid = (reason: string) =>
    err(`Invalid replication "${text}". ${reason} Examples: dc1:3,dc2:2 or 3 or SimpleStrategy:3`)
  const entries = splitPairList(text, ':').map(entry => {
    const colon = entry.lastIndexOf(':')
    return { name: entry.slice(0, Math.max(0, colon)).trim(), factor: entry.slice(colon + 1).trim() }
  })
  if (entries.some(({ factor }) => !/^\d+$/.test(factor) || Number(factor) > maxFactor))
    return invalid(`Each replication factor must be an integer from 0 to ${maxFactor}.`)
  if (entries.every(({ factor }) => Number(factor) === 0)) return invalid('It needs at least one replica.')
  const { name, factor } = entries[0]!
  if (entries.length === 1 && name === '') return ok({ kind: 'uniform', factor: Number(factor) })
  if (entries.length === 1 && name.toLowerCase() === 'simplestrategy')
    return ok({ kind: 'simple', rf: { total: Number(factor), transient: 0 } })
  if (entries.some(entry => entry.name === '')) return invalid('Each entry of a list needs a datacenter name.')
  const rfByDatacenter = new Map(entries.map(entry => [entry.name, { total: Number(entry.factor), transient: 0 }]))
  return rfByDatacenter.size < entries.length
    ? invalid('A datacenter is listed twice.')
    : ok({ kind: 'networkTopology', rfByDatacenter })
}

/**
 * Formats a replication as `RF east: 3, west: 2` or `SimpleStrategy, RF 3`. A factor with transient replicas is written
 * `3/1`.
 */
export function formatReplication(replication: RingReplication): string {
  const format = ({ total, transient }: { readonly total: number; readonly transient: number }) =>
    transient > 0 ? `${total}/${transient}` : String(total)
  if (replication.kind === 'simple') return `SimpleStrategy, RF ${format(replication.rf)}`
  const factors = [...replication.rfByDatacenter].map(([name, factor]) =>
    name === unknownDatacenter ? format(factor) : `${name}: ${format(factor)}`,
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
