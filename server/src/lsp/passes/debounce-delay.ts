/**
 * The debounce delay between an edit and the next full pass.
 *
 * A pass takes longer in a large workspace, so the delay grows with its size to keep typing responsive. The diagnostics
 * of the edited file are updated immediately at any size.
 */

/** The delay that each node adds, and the limit, both in milliseconds. */
const delayPerNode = 0.3
const maxDelay = 2000

/** Returns the delay in milliseconds. It is `minDelay` for a workspace without nodes. */
export function computeDebounceDelay(minDelay: number, nodeCount: number): number {
  return Math.max(minDelay, Math.min(minDelay + nodeCount * delayPerNode, maxDelay))
}
