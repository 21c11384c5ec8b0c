/**
 * Reference model: computes replica placement by walking the ring as Cassandra documents it, separately for every
 * range.
 */
import { type ClusterSpec, type KeyspaceSpec, listDatacenters, type NodeSpec } from './cluster-spec.ts'

/** A replication factor, such as `3` or, with transient replicas, `3/1`. */
export interface ReplicationFactor {
  readonly all: number
  readonly transient: number
}

export interface Replica {
  readonly node: NodeSpec
  /** False for a transient replica. A read needs at least one full replica. */
  readonly full: boolean
}

export interface ModelRange {
  readonly replicas: readonly Replica[]
  /** The range's fraction of the ring. */
  readonly share: number
  /** The last token of the range. */
  readonly upTo: bigint
}

const parseFactor = (text: string): ReplicationFactor => {
  const [all, transient] = text.split('/')
  return { all: Number(all), transient: Number(transient ?? 0) }
}

/** Returns the replication factor of a SimpleStrategy keyspace. */
export const getSimpleStrategyFactor = (keyspace: KeyspaceSpec): ReplicationFactor =>
  parseFactor(keyspace.options.replication_factor!)

const factorCache = new WeakMap<ClusterSpec, Map<string, ReadonlyMap<string, ReplicationFactor>>>()

/**
 * Returns the replication factor of each datacenter. Since 4.0, `replication_factor` applies to every datacenter that
 * is not named, and a factor of 0 is dropped.
 */
export function getFactorsByDatacenter(
  cluster: ClusterSpec,
  keyspace: KeyspaceSpec,
): ReadonlyMap<string, ReplicationFactor> {
  const byKeyspace = factorCache.get(cluster) ?? new Map<string, ReadonlyMap<string, ReplicationFactor>>()
  factorCache.set(cluster, byKeyspace)
  const factors = byKeyspace.get(keyspace.name) ?? readFactors(cluster, keyspace)
  byKeyspace.set(keyspace.name, factors)
  return factors
}

function readFactors(cluster: ClusterSpec, keyspace: KeyspaceSpec): ReadonlyMap<string, ReplicationFactor> {
  const factors = new Map<string, ReplicationFactor>()
  const { replication_factor: defaultFactor, ...named } = keyspace.options
  if (defaultFactor !== undefined)
    for (const name of listDatacenters(cluster)) factors.set(name, parseFactor(defaultFactor))
  for (const [name, text] of Object.entries(named)) factors.set(name, parseFactor(text))
  if (cluster.version !== '3.11') for (const [name, { all }] of factors) if (all === 0) factors.delete(name)
  return factors
}

interface RingEntry {
  readonly token: bigint
  readonly node: NodeSpec
}

/** The size of each partitioner's token space. */
const ringWidth = { Murmur3Partitioner: 2n ** 64n, RandomPartitioner: 2n ** 127n, ByteOrderedPartitioner: 2n ** 64n }

export function computeRanges(cluster: ClusterSpec, keyspace: KeyspaceSpec): readonly ModelRange[] {
  // A new node is not part of the ring yet.
  const ring: RingEntry[] = cluster.nodes
    .filter(node => node.state !== 'new')
    .flatMap(node => node.tokens.map(token => ({ token, node })))
    .sort((a, b) => (a.token < b.token ? -1 : 1))
  const width = ringWidth[cluster.partitioner]
  return ring.map(({ token }, i) => {
    const previousToken = ring[(i + ring.length - 1) % ring.length]!.token
    const size = (((token - previousToken) % width) + width) % width
    const walk = [...ring.slice(i), ...ring.slice(0, i)].map(({ node }) => node)
    const replicas =
      keyspace.strategy === 'SimpleStrategy'
        ? placeSimple(walk, getSimpleStrategyFactor(keyspace))
        : placeNetworkTopology(walk, getFactorsByDatacenter(cluster, keyspace))
    return { replicas, share: ring.length === 1 ? 1 : Number(size) / Number(width), upTo: token }
  })
}

function placeSimple(walk: readonly NodeSpec[], { all, transient }: ReplicationFactor): readonly Replica[] {
  const distinct = [...new Set(walk)].slice(0, all)
  return distinct.map((node, i) => ({ node, full: i < all - transient }))
}

function placeNetworkTopology(
  walk: readonly NodeSpec[],
  factors: ReadonlyMap<string, ReplicationFactor>,
): readonly Replica[] {
  return [...factors].flatMap(([datacenter, { all, transient }]) => {
    const nodes = [...new Set(walk.filter(node => node.datacenter === datacenter))]
    const racks = new Set(nodes.map(node => node.rack))
    const replicaCount = Math.min(all, nodes.length)
    let rackRepeats = all - racks.size
    const seenRacks = new Set<string>()
    const chosen: NodeSpec[] = []
    for (const node of nodes) {
      if (chosen.length === replicaCount) break
      if (seenRacks.has(node.rack)) {
        if (rackRepeats <= 0) continue
        rackRepeats--
      }
      seenRacks.add(node.rack)
      chosen.push(node)
    }
    // When there are fewer nodes than replicas, the number of transient replicas is reduced.
    const transientCount = Math.max(0, transient - (all - replicaCount))
    return chosen.map((node, i) => ({ node, full: i < replicaCount - transientCount }))
  })
}
