/**
 * Published probability formulas that hovers cite: outages as a function of tokens per node, data loss from
 * simultaneous failures, and stale reads. Each formula names its source, and test/analysis/cited-numbers.test.ts checks
 * it against the published digits.
 */

/** Returns the binomial coefficient "n choose k" as a double. */
export function binomialCoefficient(n: number, k: number): number {
  if (k < 0 || k > n) return 0
  let result = 1
  for (let i = 1; i <= k; i++) result = (result * (n - k + i)) / i
  return result
}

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

/**
 * Returns the probability that `failed` simultaneous node failures include a whole replica set (Cidon et al., ATC
 * 2013).
 */
export function computeSimultaneousLossProbability(
  nodes: number,
  replicationFactor: number,
  failed: number,
  replicaSets: number,
): number {
  const share = Math.min(1, replicaSets / binomialCoefficient(nodes, replicationFactor))
  return -Math.expm1(binomialCoefficient(failed, replicationFactor) * Math.log1p(-share))
}

/**
 * Returns the probability of losing some partition if each node is down with probability `p` (Kleppmann 2017). Each
 * partition has an independent random set of `replicationFactor` nodes.
 */
export function computeIndependentLossProbability(
  nodes: number,
  replicationFactor: number,
  partitions: number,
  p: number,
): number {
  let sum = 0
  // Update the logarithm of the binomial probability incrementally, because the products exceed the range of a double.
  let logProbability = nodes * Math.log1p(-p)
  const logOdds = Math.log(p) - Math.log1p(-p)
  const possibleSets = binomialCoefficient(nodes, replicationFactor)
  for (let failed = 0; failed <= nodes; failed++) {
    if (failed >= replicationFactor) {
      const partitionLoss = binomialCoefficient(failed, replicationFactor) / possibleSets
      const anyLoss = partitionLoss >= 1 ? 1 : -Math.expm1(partitions * Math.log1p(-partitionLoss))
      sum += Math.exp(logProbability) * anyLoss
    }
    logProbability += Math.log(nodes - failed) - Math.log(failed + 1) + logOdds
  }
  return sum
}

/**
 * Returns the probability that a read misses all of the last `versions` acknowledged writes (PBS, Bailis et al. 2012):
 * ((N-W choose R) / (N choose R))^k.
 */
export function computeStaleReadProbability(replicas: number, reads: number, writes: number, versions = 1): number {
  return (binomialCoefficient(replicas - writes, reads) / binomialCoefficient(replicas, reads)) ** versions
}

/** Returns the probability that a read sees one of the last `versions` writes. */
export function computeFreshReadProbability(replicas: number, reads: number, writes: number, versions: number): number {
  return 1 - computeStaleReadProbability(replicas, reads, writes, versions)
}

export interface QuorumSummary {
  readonly quorum: number
  /** Whether R + W > RF, so that a read sees the latest write. */
  readonly consistent: boolean
  /** The number of nodes that can be down while reads and writes still succeed. */
  readonly survives: number
  /** The number of nodes that can lose their disks without losing an acknowledged write. */
  readonly durableLoss: number
}

/** Computes the quorum arithmetic for a single datacenter. */
export function summarizeQuorum(replicationFactor: number, reads: number, writes: number): QuorumSummary {
  return {
    quorum: Math.floor(replicationFactor / 2) + 1,
    consistent: reads + writes > replicationFactor,
    survives: replicationFactor - Math.max(reads, writes),
    durableLoss: writes - 1,
  }
}
