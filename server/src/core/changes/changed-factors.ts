/** How many copies a keyspace has in each datacenter before an edit and after it. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import { getReplicationFactors } from '../model/keyspace/factors.ts'
import type { Pair } from './pair-up.ts'

export interface ChangedFactor {
  readonly datacenter: string
  /** 0: the keyspace leaves the datacenter out. */
  readonly before: number
  readonly after: number
}

/** Of keyspaces that are placed by datacenter both times; undefined for others, and where a factor is not known. */
export function listChangedFactors({ before, after }: Pair<Keyspace>): readonly ChangedFactor[] | undefined {
  if (before === after) return []
  if (before.replication.kind !== 'network-topology' || after.replication.kind !== 'network-topology') return undefined
  const [oldFactors, newFactors] = [getReplicationFactors(before), getReplicationFactors(after)]
  if (!oldFactors || !newFactors) return undefined
  return [...new Set([...oldFactors.keys(), ...newFactors.keys()])].sort().flatMap(datacenter => {
    const factors = { before: oldFactors.get(datacenter)?.total ?? 0, after: newFactors.get(datacenter)?.total ?? 0 }
    return factors.before === factors.after ? [] : [{ datacenter, ...factors }]
  })
}
