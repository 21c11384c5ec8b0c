/**
 * Timing of Cassandra's phi accrual failure detector: how long other nodes take to mark a silent node down (to convict
 * it), and how many requests are affected until then.
 */

/** The time between two heartbeats of a node, in seconds. No setting changes it. */
export const gossipIntervalSeconds = 1

/**
 * Returns the seconds of silence until a node is convicted. The detector compares the threshold with phi / ln(10),
 * where phi is the silence divided by the mean heartbeat interval. At the default interval, 8 gives 18.4 s and 12 gives
 * 27.6 s.
 */
export function computeConvictionSeconds(phiConvictThreshold: number, meanInterval = gossipIntervalSeconds): number {
  return phiConvictThreshold * Math.LN10 * meanInterval
}

/**
 * Returns the conviction time in the first minutes after startup, when the window's only sample is two intervals long.
 */
export function computeStartupConvictionSeconds(phiConvictThreshold: number): number {
  return computeConvictionSeconds(phiConvictThreshold, 2 * gossipIntervalSeconds)
}

/** The rate of requests that depend on the failed nodes, and how long each one waits. */
export interface RequestsToFailedNodes {
  readonly perSecond: number
  readonly timeoutMillis: number
}

/** Returns how many requests time out before the conviction, and how many are waiting at any moment (Little's law). */
export function countRequestsBeforeConviction(
  { perSecond, timeoutMillis }: RequestsToFailedNodes,
  phiConvictThreshold: number,
): { readonly timedOut: number; readonly inFlight: number } {
  return {
    timedOut: perSecond * computeConvictionSeconds(phiConvictThreshold),
    inFlight: (perSecond * timeoutMillis) / 1000,
  }
}
