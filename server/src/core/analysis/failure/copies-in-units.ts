/** How much of a known ring hangs on single units: racks or nodes that hold several copies of a range. */

import { memoizeWithKey } from '../../cache/memo.ts'
import { type PlacementPart, placementParts } from '../replicas/replica-placement.ts'
import type { PlacedReplication } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'

/** Units that hold so many copies of some range that it is fatal, those that cost most first. */
export function countUnits(
  ring: TokenRing,
  part: PlacementPart,
  unitOf: Int32Array,
  isFatal: (lost: number) => boolean,
): { readonly units: readonly number[]; readonly lost: number; readonly share: number | undefined } {
  const shares = shareOfPositions(ring, part)
  const found = new Map<number, { share: number; lost: number }>()
  for (let at = 0; at < part.at.length; at++) {
    const from = at * part.copies
    const units = part.members.subarray(from, from + part.copies).map(node => unitOf[node]!)
    for (let i = 0; i < part.copies; i++) {
      const unit = units[i]!
      if (units.indexOf(unit) < i) continue
      const lost = units.reduce((sum, other) => sum + Number(other === unit), 0)
      if (!isFatal(lost)) continue
      const there = found.get(unit)
      found.set(unit, { share: (there?.share ?? 0) + shares[at]!, lost: Math.max(there?.lost ?? 0, lost) })
    }
  }
  const sorted = [...found].sort(([, a], [, b]) => b.share - a.share)
  const worst = sorted[0]?.[1]
  return { units: sorted.map(([unit]) => unit), lost: worst?.lost ?? 0, share: ring.shares ? worst?.share : undefined }
}

/** Share of the ring, 0 to 1, of each position of a part; of ranges, where the ring's width is unknown. */
export const shareOfPositions = memoizeWithKey(
  (ring: TokenRing, part: PlacementPart): Float64Array => {
    const shares = new Float64Array(part.at.length)
    const size = ring.owners.length
    for (let i = 0; i < size; i++) shares[part.indexOf[i]!]! += ring.shares ? ring.shares[i]! : 1 / size
    return shares
  },
  (_ring, part) => [part],
)

/**
 * Racks that alone hold every copy of some range, those with most of the ring first, and the share of the ring that any
 * of them holds alone.
 */
export function allCopiesInOneRack(
  ring: TokenRing,
  replication: PlacedReplication,
): { readonly racks: readonly number[]; readonly share: number | undefined } {
  const parts = placementParts(ring, replication)
  const part = parts.length === 1 ? parts[0]! : undefined
  if (!part) return { racks: [], share: undefined }
  const rackOf = ring.shape.rackOf
  const shares = shareOfPositions(ring, part)
  const byRack = new Map<number, number>()
  let sum = 0
  for (let at = 0; at < part.at.length; at++) {
    const first = rackOf[part.members[at * part.copies]!]!
    let i = 1
    while (i < part.copies && rackOf[part.members[at * part.copies + i]!] === first) i++
    if (i < part.copies) continue
    byRack.set(first, (byRack.get(first) ?? 0) + shares[at]!)
    sum += shares[at]!
  }
  const racks = [...byRack].sort(([, a], [, b]) => b - a).map(([rack]) => rack)
  return { racks, share: ring.shares ? sum : undefined }
}
