/**
 * Measures the share of a known ring that depends on a single failure unit, such as a rack with several replicas of a
 * range.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import { getPlacementParts, type ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import type { RingReplication } from '../ring/cluster-topology.ts'
import type { TokenRing } from '../ring/token-ring.ts'

/**
 * Finds the units that hold enough replicas of some range to break a request, sorted by affected share of the ring,
 * largest first. `failedReplicas` and `share` describe the first unit.
 */
export function findCriticalFailureUnits(
  ring: TokenRing,
  part: ReplicaPlacementPart,
  unitByNode: Int32Array,
  isCut: (failedReplicas: number) => boolean,
): { readonly units: readonly number[]; readonly failedReplicas: number; readonly share: number | undefined } {
  const shares = getPlacementRingShares(ring, part)
  const byUnit = new Map<number, { share: number; failedReplicas: number }>()

  for (let position = 0; position < part.at.length; position++) {
    const offset = position * part.replicaCount
    const units = part.replicas.subarray(offset, offset + part.replicaCount).map(node => unitByNode[node]!)
    for (let i = 0; i < part.replicaCount; i++) {
      const unit = units[i]!
      if (units.indexOf(unit) < i) continue
      const failedReplicas = sumBy(units, other => Number(other === unit))
      if (!isCut(failedReplicas)) continue
      const previous = byUnit.get(unit)
      byUnit.set(unit, {
        share: (previous?.share ?? 0) + shares[position]!,
        failedReplicas: Math.max(previous?.failedReplicas ?? 0, failedReplicas),
      })
    }
  }

  const sorted = [...byUnit].sort(([, a], [, b]) => b.share - a.share)
  const worst = sorted[0]?.[1]
  return {
    units: sorted.map(([unit]) => unit),
    failedReplicas: worst?.failedReplicas ?? 0,
    share: ring.shares ? worst?.share : undefined,
  }
}

/**
 * Returns the share of the ring, 0 to 1, for each position of a part. If the ring's width is unknown, all ranges count
 * equally.
 */
export const getPlacementRingShares = memoizeWithKey(
  (ring: TokenRing, part: ReplicaPlacementPart): Float64Array => {
    const shares = new Float64Array(part.at.length)
    const size = ring.owners.length
    for (let i = 0; i < size; i++) shares[part.indexOf[i]!]! += ring.shares ? ring.shares[i]! : 1 / size
    return shares
  },
  (_ring, part) => [part],
)

/**
 * Finds the racks that hold every replica of some range, sorted by share of the ring, largest first. Also returns the
 * total share of those ranges.
 */
export function findRacksWithAllReplicas(
  ring: TokenRing,
  replication: RingReplication,
): { readonly racks: readonly number[]; readonly share: number | undefined } {
  const parts = getPlacementParts(ring, replication)
  const part = parts.length === 1 ? parts[0]! : undefined
  if (!part) return { racks: [], share: undefined }
  const rackByNode = ring.topology.rackByNode
  const shares = getPlacementRingShares(ring, part)
  const byRack = new Map<number, number>()
  let totalShare = 0
  for (let position = 0; position < part.at.length; position++) {
    const firstRack = rackByNode[part.replicas[position * part.replicaCount]!]!
    let i = 1
    while (i < part.replicaCount && rackByNode[part.replicas[position * part.replicaCount + i]!] === firstRack) i++
    if (i < part.replicaCount) continue
    byRack.set(firstRack, (byRack.get(firstRack) ?? 0) + shares[position]!)
    totalShare += shares[position]!
  }
  const racks = [...byRack].sort(([, a], [, b]) => b - a).map(([rack]) => rack)
  return { racks, share: ring.shares ? totalShare : undefined }
}
