/**
 * Single points of failure of SimpleStrategy keyspaces.
 *
 * SimpleStrategy ignores racks and datacenters, so the effect of their failure can only be computed from known tokens.
 * A failed node always removes one replica of some range.
 */

import { sumBy } from '../../collections/lists.ts'
import { getPlacementParts, type ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import { getPlacementRingShares } from './replica-concentration.ts'
import {
  createReplicaCounter,
  findReplicaShortage,
  hasPerDatacenterRequirement,
  type ReplicaCounts,
  type ReplicaShortage,
  type SingleFailureKind,
  type SingleFailureQuery,
  type SinglePointOfFailure,
} from './single-points-of-failure.ts'

export function findSimpleStrategyFailurePoints(
  query: SingleFailureQuery,
  kind: SingleFailureKind,
  counts: ReplicaCounts,
): readonly SinglePointOfFailure[] {
  const { topology, ring, replication, requirements, isComplete, clientDatacenter } = query
  if (!ring || !isComplete) return kind === 'node' ? findNodeFailureWithoutTokens(query, counts) : []

  const local = clientDatacenter === undefined ? -1 : topology.datacenters.indexOf(clientDatacenter)
  if (hasPerDatacenterRequirement(requirements) && local < 0) return []
  const part = getPlacementParts(ring, replication)[0]
  if (!part) return []

  const shares = getPlacementRingShares(ring, part)
  const shortages = createShortageLookup(query, counts.total)
  const impacts = new Map<number, UnitImpact>()

  // For each range, counts the replicas that each unit holds. If the loss of that many breaks the request, the share of
  // the range is added to the impact of the unit.
  for (let position = 0; position < part.at.length; position++) {
    const replicas = part.replicas.subarray(position * part.replicaCount, (position + 1) * part.replicaCount)
    const localCount = sumBy(replicas, node => (topology.datacenterByNode[node] === local ? 1 : 0))
    // A request that fails with every node up has no single point of failure.
    if (shortages.whenHealthy(localCount)) return []
    for (const [unit, { failedReplicas, node }] of groupReplicasByUnit(topology, replicas, kind)) {
      // The client's own datacenter is not a failure unit.
      if (kind === 'datacenter' && unit === local) continue
      const short = shortages.afterFailure(localCount, failedReplicas, topology.datacenterByNode[node] === local)
      if (short)
        impacts.set(
          unit,
          addRangeImpact(impacts.get(unit), {
            short,
            failedReplicas,
            share: shares[position]!,
            datacenter: topology.datacenterByNode[node]!,
          }),
        )
    }
  }

  return groupByDatacenter(query, kind, impacts).map(point => ({
    ...point,
    placed: counts.total,
    share: ring.shares ? point.share : undefined,
  }))
}

function findNodeFailureWithoutTokens(
  { topology, requirements }: SingleFailureQuery,
  counts: ReplicaCounts,
): readonly SinglePointOfFailure[] {
  const dependsOnKey = hasPerDatacenterRequirement(requirements) && counts.byDatacenter.size === 0
  if (
    dependsOnKey ||
    counts.total === 0 ||
    findReplicaShortage(requirements, createReplicaCounter(counts), createReplicaCounter(counts))
  )
    return []

  const short = findReplicaShortage(
    requirements,
    scope => createReplicaCounter(counts)(scope) - 1,
    createReplicaCounter(counts),
  )

  const datacenter = topology.datacenters[0] ?? ''
  return short
    ? [
        {
          kind: 'node',
          datacenter,
          units: [],
          certainty: 'certain',
          failedReplicas: 1,
          placed: counts.total,
          short,
          share: undefined,
        },
      ]
    : []
}

interface ShortageLookup {
  readonly whenHealthy: (localCount: number) => ReplicaShortage | undefined
  /**
   * `localCount` is the number of replicas in the client's datacenter. `isLocal` says whether the failed ones are among
   * them.
   */
  readonly afterFailure: (localCount: number, failedReplicas: number, isLocal: boolean) => ReplicaShortage | undefined
}

/** Memoizes the shortages, because ranges differ in only a few counts. */
function createShortageLookup({ requirements }: SingleFailureQuery, total: number): ShortageLookup {
  const cache = new Map<string, ReplicaShortage | undefined>()
  const afterFailure = (localCount: number, failedReplicas: number, isLocal: boolean) => {
    const key = `${localCount} ${failedReplicas} ${isLocal}`
    if (!cache.has(key)) {
      const countPlaced = (scope: string | null) => (scope === null ? total : localCount)
      const countAlive = (scope: string | null) => countPlaced(scope) - (scope === null || isLocal ? failedReplicas : 0)
      cache.set(key, findReplicaShortage(requirements, countAlive, countPlaced))
    }
    return cache.get(key)
  }
  return { whenHealthy: localCount => afterFailure(localCount, 0, false), afterFailure }
}

/** Returns the units of a range, each with the number of replicas that it holds and one of its nodes. */
function groupReplicasByUnit(
  topology: ClusterTopology,
  replicas: ReplicaPlacementPart['replicas'],
  kind: SingleFailureKind,
): ReadonlyMap<number, { readonly failedReplicas: number; readonly node: number }> {
  const units = new Map<number, { failedReplicas: number; node: number }>()
  for (const node of replicas) {
    const unit = { node, rack: topology.rackByNode[node]!, datacenter: topology.datacenterByNode[node]! }[kind]
    const entry = units.get(unit)
    if (entry) entry.failedReplicas++
    else units.set(unit, { failedReplicas: 1, node })
  }
  return units
}

/** The effect of one unit's failure, accumulated over all ranges. */
interface UnitImpact {
  readonly share: number
  readonly failedReplicas: number
  readonly short: ReplicaShortage
  readonly datacenter: number
}

function addRangeImpact(previous: UnitImpact | undefined, range: UnitImpact): UnitImpact {
  if (!previous) return range
  const worst = previous.failedReplicas >= range.failedReplicas ? previous : range
  return { ...range, share: previous.share + range.share, failedReplicas: worst.failedReplicas, short: worst.short }
}

/** Returns one entry for each datacenter that has critical units, with the numbers of the worst unit. */
function groupByDatacenter(
  { topology, datacentersWithUnknownRacks }: SingleFailureQuery,
  kind: SingleFailureKind,
  impacts: ReadonlyMap<number, UnitImpact>,
): readonly (Omit<SinglePointOfFailure, 'placed' | 'share'> & { readonly share: number })[] {
  const grouped = new Map<number, { units: number[]; worst: UnitImpact }>()
  for (const [unit, impact] of impacts) {
    const entry = grouped.get(impact.datacenter)
    if (!entry) grouped.set(impact.datacenter, { units: [unit], worst: impact })
    else {
      entry.units.push(unit)
      if (impact.share > entry.worst.share) entry.worst = impact
    }
  }

  const getUnitName = (unit: number) => (kind === 'rack' ? topology.racks[unit]!.name : topology.datacenters[unit]!)
  return [...grouped].flatMap(([index, { units, worst }]) => {
    const datacenter = topology.datacenters[index]!
    if (kind === 'rack' && (datacentersWithUnknownRacks.has(datacenter) || !hasSeveralRacks(topology, index))) return []
    return [
      {
        kind,
        datacenter,
        units: kind === 'node' ? [] : units.map(getUnitName),
        certainty: 'exact' as const,
        failedReplicas: worst.failedReplicas,
        short: worst.short,
        share: worst.share,
      },
    ]
  })
}

function hasSeveralRacks(topology: ClusterTopology, datacenter: number): boolean {
  return (
    topology.racks.filter((rack, i) => rack.datacenter === datacenter && topology.ownersByRack[i]!.length > 0).length >
    1
  )
}
