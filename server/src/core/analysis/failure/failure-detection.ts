/** How long it takes until others hold a silent node for dead, and what happens to requests meanwhile. */

/** Seconds between two heartbeats of a node that all hear of: the gossip interval, which no setting changes. */
export const gossipIntervalSeconds = 1

/**
 * Seconds of silence until conviction: phi / ln(10) grows with silence over the mean interval. 8 → 18.4, 12 → 27.6 at
 * the usual interval.
 */
export function computeConvictionSeconds(phiConvictThreshold: number, meanInterval = gossipIntervalSeconds): number {
  return phiConvictThreshold * Math.LN10 * meanInterval
}

/** The same in the first minutes after a start, when the one sample in the window is two intervals long. */
export function computeStartupConvictionSeconds(phiConvictThreshold: number): number {
  return computeConvictionSeconds(phiConvictThreshold, 2 * gossipIntervalSeconds)
}

/** Requests a second that cannot do without what is lost, and how long each waits. */
export interface WaitingRequests {
  readonly perSecond: number
  readonly timeoutMillis: number
}

/** How many time out until the conviction, and how many wait at any moment (Little's law). */
export function countRequestsBeforeConviction(
  { perSecond, timeoutMillis }: WaitingRequests,
  phiConvictThreshold: number,
): { readonly timedOut: number; readonly inFlight: number } {
  return {
    timedOut: perSecond * computeConvictionSeconds(phiConvictThreshold),
    inFlight: (perSecond * timeoutMillis) / 1000,
  }
}
