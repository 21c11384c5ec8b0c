/**
 * Token ranges that are too narrow to hold a key, as between datacenters whose tokens are offset by 100. Only a scan
 * still reads them.
 */
import { memoize } from '../../cache/memoize.ts'
import type { TokenRing } from './token-ring.ts'

/** Among a trillion partitions, one in a hundred clusters has a key in this share of the ring. */
export const negligibleShare = 1e-14

/** Lists the positions of the other ranges. Returns undefined if no range can be ignored. */
export const findWidePositions: (ring: TokenRing) => Int32Array | undefined = memoize(({ shares }) => {
  const narrowShare = shares?.reduce((sum, share) => (share < negligibleShare ? sum + share : sum), 0)
  if (!shares || !narrowShare || narrowShare >= negligibleShare) return undefined
  return Int32Array.from(shares.keys()).filter(position => shares[position]! >= negligibleShare)
})
