/** How old an answer may be: versions that a read may miss, and writes whose order the clocks of clients get wrong. */

/**
 * The chance that a read of r replicas meets none of the w that took the latest write, where the others take it only
 * much later. Source: Bailis et al., Probabilistically Bounded Staleness, VLDB 2012, section 3.1.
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

/** The chance that a read is at most so many versions behind. */
export function computeBoundedStalenessProbability(quorum: PartialQuorum, versions: number): number {
  return 1 - computeQuorumMissProbability(quorum) ** versions
}

/**
 * Writes a second that another write of the same cell is so near to that the clocks of two clients may order them
 * wrongly. The last timestamp wins, and drivers stamp on the client. Writers come by chance (Poisson).
 */
export function estimateMisorderedWrites(skewMillis: number, conflictingWritesPerSecond: number): number {
  return conflictingWritesPerSecond * -Math.expm1((-conflictingWritesPerSecond * skewMillis) / 1000)
}
