/** Compares the replication factors of a keyspace between two revisions, by datacenter. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import type { BeforeAfter } from './match-by-keys.ts'

export interface ReplicationFactorChange {
  readonly datacenter: string
  /** 0 if the replication does not list the datacenter. */
  readonly before: number
  readonly after: number
}

/**
 * Lists the datacenters whose replication factor changed. Returns undefined unless both revisions use
 * NetworkTopologyStrategy and all factors are known.
 */
export function listReplicationFactorChanges({
  before,
  after,
}: BeforeAfter<Keyspace>): readonly ReplicationFactorChange[] | undefined {
  if (before === after) return []
  if (before.replication.kind !== 'network-topology' || after.replication.kind !== 'network-topology') return undefined
  const [oldFactors, newFactors] = [getReplicationFactors(before), getReplicationFactors(after)]
  if (!oldFactors || !newFactors) return undefined
  return [...new Set([...oldFactors.keys(), ...newFactors.keys()])].sort().flatMap(datacenter => {
    const factors = { before: oldFactors.get(datacenter)?.total ?? 0, after: newFactors.get(datacenter)?.total ?? 0 }
    return factors.before === factors.after ? [] : [{ datacenter, ...factors }]
  })
}
