/**
 * How long after an edit everything is judged: in a large workspace that takes longer, and who types on is not kept
 * waiting by it. What an edit changes in its own file is said at once, whatever the size.
 */

/** Milliseconds for each node, and at most. */
const delayPerNode = 0.3
const maxDelay = 2000

/** Milliseconds; `least` in a workspace without nodes. */
export function computeDebounceDelay(minDelay: number, nodeCount: number): number {
  return Math.max(minDelay, Math.min(minDelay + nodeCount * delayPerNode, maxDelay))
}
