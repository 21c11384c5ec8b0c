/** How many copies a keyspace has in each datacenter before an edit and after it. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import { factorsOf } from '../model/keyspace/factors.ts'
import type { Pair } from './pair-up.ts'

export interface ChangedFactor {
  readonly datacenter: string
  /** 0: the keyspace leaves the datacenter out. */
  readonly before: number
  readonly after: number
}

/** Of keyspaces that are placed by datacenter both times; undefined for others, and where a factor is not known. */
export function changedFactors({ before, after }: Pair<Keyspace>): readonly ChangedFactor[] | undefined {
  if (before === after) return []
  if (before.replication.kind !== 'network-topology' || after.replication.kind !== 'network-topology') return undefined
  const [was, is] = [factorsOf(before), factorsOf(after)]
  if (!was || !is) return undefined
  return [...new Set([...was.keys(), ...is.keys()])].sort().flatMap(datacenter => {
    const factors = { before: was.get(datacenter)?.total ?? 0, after: is.get(datacenter)?.total ?? 0 }
    return factors.before === factors.after ? [] : [{ datacenter, ...factors }]
  })
}
