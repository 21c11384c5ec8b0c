/**
 * The published model of outages as a function of tokens per node.
 * test/unit/analysis/failure/cited-numbers.test.ts checks it against the published digits.
 */

export interface VnodeCluster {
  readonly nodes: number
  readonly racks: number
  /** Tokens per node. */
  readonly tokens: number
  readonly replicationFactor: number
}

/**
 * Returns the expected number of nodes that share a range with a given node (Lynch and Snyder 2018, from their
 * notebook). The model has as many racks as replicas, and draws k = 2v(R - 1) neighbors from the nodes of the other
 * racks.
 */
export function computeExpectedNeighbors({ nodes, tokens, replicationFactor }: Omit<VnodeCluster, 'racks'>): number {
  const draws = 2 * tokens * (replicationFactor - 1)
  const candidates = nodes - Math.floor(nodes / replicationFactor)
  const expected = candidates * (1 - (1 - 1 / candidates) ** draws)
  return Math.max(replicationFactor - 1, Math.min(expected, candidates))
}

export interface RebuildRates {
  /** The data on one node, in MB. */
  readonly nodeMegabytes: number
  /** The rate at which a node receives data while it is rebuilt, in MB/s. */
  readonly inboundRate: number
  /** The rate at which each neighbor sends data, in MB/s. */
  readonly neighborOutboundRate: number
}

/** The values from Lynch and Snyder's notebook. */
export const publishedRebuildRates: RebuildRates = {
  nodeMegabytes: 307_200,
  inboundRate: 125,
  neighborOutboundRate: 12,
}
const secondsPerCentury = 3.1536e9

/**
 * Returns the expected number of outages per century, if each node fails at the given rate and is then rebuilt. An
 * outage means that two neighbors are down at the same time.
 */
export function computeOutagesPerCentury(
  cluster: Omit<VnodeCluster, 'racks'>,
  failuresPerNodeCentury: number,
  rates: RebuildRates = publishedRebuildRates,
): number {
  const neighbors = computeExpectedNeighbors(cluster)
  const seconds = Math.trunc(rates.nodeMegabytes / Math.min(rates.inboundRate, neighbors * rates.neighborOutboundRate))
  const probability = 1 - Math.exp(-seconds * neighbors * (failuresPerNodeCentury / secondsPerCentury))
  return failuresPerNodeCentury * cluster.nodes * probability
}
