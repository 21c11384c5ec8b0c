/** Parses a replication as `--replication` and foretell.yaml take it. */

import type { Result } from '../control-flow/result.ts'
import { err, ok } from '../control-flow/result.ts'
import { splitPairList } from '../strings/split-list.ts'
import type { CqlReplicationFactor } from '../validation/cql/replication.ts'

export type RequestedReplication =
  | { readonly kind: 'simple'; readonly rf: CqlReplicationFactor }
  | { readonly kind: 'networkTopology'; readonly rfByDatacenter: ReadonlyMap<string, CqlReplicationFactor> }
  /** NetworkTopologyStrategy with the same replication factor in every datacenter. */
  | { readonly kind: 'uniform'; readonly factor: number }

/** Far above any real replication factor. The number of possible placements grows quickly with it. */
export const maxFactor = 50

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
