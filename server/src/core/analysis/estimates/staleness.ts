/**
 * Estimates of stale data: the versions that a read may miss, and the writes that client clock skew puts in the wrong
 * order.
 */

/**
 * Returns the probability that a read of r replicas includes none of the w that accepted the latest write, assuming
 * that the others receive it much later. Source: Bailis et al., Probabilistically Bounded Staleness, VLDB 2012, section
 * 3.1.
 */
export function computeQuorumMissProbability({ replicas, read, written }: PartialQuorum): number {
  let probability = 1
  for (let index = 0; index < read; index++) probability *= Math.max(0, replicas - written - index) / (replicas - index)
  return probability
}

export interface PartialQuorum {
  readonly replicas: number
  readonly read: number
  readonly written: number
}

/** Returns the probability that a read returns one of the last `versions` versions (k-staleness). */
export function computeBoundedStalenessProbability(quorum: PartialQuorum, versions: number): number {
  return 1 - computeQuorumMissProbability(quorum) ** versions
}

/**
 * Returns the writes per second that are so close to another write of the same cell that two clients' clocks may order
 * them incorrectly. The highest timestamp wins, and drivers set timestamps on the client. Writes are modeled as a
 * Poisson process.
 */
export function estimateMisorderedWrites(skewMillis: number, conflictingWritesPerSecond: number): number {
  return conflictingWritesPerSecond * -Math.expm1((-conflictingWritesPerSecond * skewMillis) / 1000)
}
