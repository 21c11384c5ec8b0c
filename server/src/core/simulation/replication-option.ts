/** The replication that a user asks to try (`--replication dc1:3,dc2:2`), and replication as text. */

import { type PlacedReplication, unknownDatacenter } from '../analysis/ring/cluster-shape.ts'
import { err, ok, type Result } from '../control-flow/result.ts'

export type RequestedReplication =
  | PlacedReplication
  /** NetworkTopologyStrategy with the same replication factor in every datacenter. */
  | { readonly kind: 'uniform'; readonly factor: number }

/** Far above any real replication factor. The number of possible placements grows quickly with it. */
const maxFactor = 50

/** Accepts `dc1:3,dc2:2`, `3` for every datacenter, and `SimpleStrategy:3`. */
export function parseReplication(text: string): Result<RequestedReplication> {
  const invalid = (reason: string) =>
    err(`Invalid replication "${text}". ${reason} Examples: dc1:3,dc2:2 or 3 or SimpleStrategy:3`)
  const entries = text.split(',').map(entry => {
    const colon = entry.lastIndexOf(':')
    return { name: entry.slice(0, Math.max(0, colon)).trim(), factor: entry.slice(colon + 1).trim() }
  })
  if (entries.some(({ factor }) => !/^\d+$/.test(factor) || Number(factor) > maxFactor))
    return invalid(`Each replication factor must be an integer from 0 to ${maxFactor}.`)
  if (entries.every(({ factor }) => Number(factor) === 0)) return invalid('It needs at least one replica.')
  const { name, factor } = entries[0]!
  if (entries.length === 1 && name === '') return ok({ kind: 'uniform', factor: Number(factor) })
  if (entries.length === 1 && name.toLowerCase() === 'simplestrategy')
    return ok({ kind: 'simple', factor: { all: Number(factor), transient: 0 } })
  if (entries.some(entry => entry.name === '')) return invalid('Each entry of a list needs a datacenter name.')
  const factors = new Map(entries.map(entry => [entry.name, { all: Number(entry.factor), transient: 0 }]))
  return factors.size < entries.length
    ? invalid('A datacenter is listed twice.')
    : ok({ kind: 'networkTopology', factors })
}

/** `RF east: 3, west: 2`, or `SimpleStrategy, RF 3`. A factor with transient replicas reads `3/1`. */
export function formatReplication(replication: PlacedReplication): string {
  const format = ({ all, transient }: { readonly all: number; readonly transient: number }) =>
    transient > 0 ? `${all}/${transient}` : String(all)
  if (replication.kind === 'simple') return `SimpleStrategy, RF ${format(replication.factor)}`
  const factors = [...replication.factors].map(([name, factor]) =>
    name === unknownDatacenter ? format(factor) : `${name}: ${format(factor)}`,
  )
  return `RF ${factors.join(', ') || 0}`
}
