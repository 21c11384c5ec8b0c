/** The keys that the tunnel lab queries, grouped by their replicas. */

import type { KeyspaceSpec } from '../model-check/cluster-spec.ts'
import { computeRanges, type Replica } from '../model-check/model-replicas.ts'
import { computePartitionKeyToken } from '../unit/analysis/constructors.ts'
import { tunnelCluster as cluster } from './tunnel-cluster.ts'

/** The number of rows that are written before the first query. */
export const keyCount = 2000
/** The number of replica sets that are queried per keyspace. */
const maxReplicaSets = 3

/** Keys that have the same replicas, according to the reference model's placement. */
interface KeyPool {
  readonly replicas: readonly Replica[]
  readonly keys: number[]
}

function createKeyPools(keyspace: KeyspaceSpec): readonly KeyPool[] {
  const ranges = computeRanges(cluster, keyspace)
  const pools = new Map<string, KeyPool>()
  for (let key = 0; key < keyCount; key++) {
    const token = computePartitionKeyToken([{ type: 'int', value: String(key) }])
    if (token.kind === 'refused') throw new Error(token.reason)
    const { replicas } = ranges.find(({ upTo }) => upTo >= token.token) ?? ranges[0]!
    const names = replicas.map(({ node }) => node.name).sort()
    const pool = pools.get(names.join()) ?? { replicas, keys: [] }
    pools.set(names.join(), pool)
    pool.keys.push(key)
  }
  return [...pools.values()].slice(0, maxReplicaSets)
}
export const pools = new Map(cluster.keyspaces.map(keyspace => [keyspace.name, createKeyPools(keyspace)]))

/**
 * Returns a different key for each request, because a read may repair the row that it reads, and a transaction
 * completes an unfinished earlier one.
 */
export function takeNextKey({ keys }: KeyPool): number {
  const key = keys.shift()!
  keys.push(key)
  return key
}
