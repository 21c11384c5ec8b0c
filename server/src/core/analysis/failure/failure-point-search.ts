/**
 * Finds single points of failure: a node, rack or datacenter whose failure alone breaks a request.
 *
 * The result is exact if all tokens are known. Otherwise it says what holds for every token assignment (by the
 * pigeonhole principle, some rack holds at least replicas / racks of a range) and what is possible for some. Only
 * replicas count here, not tunnels.
 */

import { getPlacementParts } from '../replicas/replica-placement.ts'
import { getDatacenterRf } from '../ring/cluster-topology.ts'
import type { Interval } from './interval.ts'
import { findCriticalFailureUnits } from './replica-concentration.ts'
import { findSimpleStrategyFailurePoints } from './simple-strategy-failure-points.ts'
import {
  countReplicasPerRange,
  createReplicaCounter,
  findReplicaShortage,
  type ReplicaShortage,
  type SingleFailureKind,
  type SingleFailureQuery,
  type SinglePointOfFailure,
} from './single-points-of-failure.ts'
import { boundReplicasPerRack } from './token-free-bounds.ts'

/**
 * Finds the units of one kind whose failure alone makes some range unavailable, with one entry per datacenter. Returns
 * no entries if the request already fails.
 */
export function findSinglePointsOfFailure(
  query: SingleFailureQuery,
  kind: SingleFailureKind,
): readonly SinglePointOfFailure[] {
  const { replication, requirements, topology, isComplete } = query
  const counts = countReplicasPerRange(topology, replication, isComplete)
  if (replication.kind === 'simple') return findSimpleStrategyFailurePoints(query, kind, counts)
  if (findReplicaShortage(requirements, createReplicaCounter(counts), createReplicaCounter(counts))) return []
  return [...counts.byDatacenter].flatMap(([datacenter, placed]) => {
    const afterFailure = (failedReplicas: number) =>
      findReplicaShortage(
        requirements,
        scope => createReplicaCounter(counts)(scope) - (scope === null || scope === datacenter ? failedReplicas : 0),
        createReplicaCounter(counts),
      )
    const impact = placed > 0 ? impactFinders[kind](query, { datacenter, placed, afterFailure }) : undefined
    return impact ? [{ kind, datacenter, placed, ...impact }] : []
  })
}

/** The replicas of a range in one datacenter, and the request's shortage after some of them fail. */
interface DatacenterReplicas {
  readonly datacenter: string
  readonly placed: number
  readonly afterFailure: (failedReplicas: number) => ReplicaShortage | undefined
}

/** The replicas that one unit's failure removes from some range, and the resulting shortage. */
type FailureImpact = Pick<SinglePointOfFailure, 'units' | 'certainty' | 'failedReplicas' | 'short' | 'share'>

const impactFinders: {
  readonly [K in SingleFailureKind]: (
    query: SingleFailureQuery,
    replicas: DatacenterReplicas,
  ) => FailureImpact | undefined
} = {
  node: (_, { afterFailure }) => {
    const short = afterFailure(1)
    return short && { units: [], certainty: 'certain', failedReplicas: 1, short, share: undefined }
  },
  datacenter: ({ clientDatacenter }, { datacenter, placed, afterFailure }) => {
    const short = datacenter === clientDatacenter ? undefined : afterFailure(placed)
    return short && { units: [datacenter], certainty: 'certain', failedReplicas: placed, short, share: 1 }
  },
  rack: findRackImpact,
}

function findRackImpact(
  { topology, ring, replication, isComplete, datacentersWithUnknownRacks }: SingleFailureQuery,
  { datacenter, placed, afterFailure }: DatacenterReplicas,
): FailureImpact | undefined {
  const index = topology.datacenters.indexOf(datacenter)
  const racks = topology.racks.flatMap((rack, i) =>
    rack.datacenter === index && topology.ownersByRack[i]!.length > 0 ? [i] : [],
  )
  if (!isComplete || datacentersWithUnknownRacks.has(datacenter) || racks.length < 2) return undefined

  let replicasToFail = 1
  while (replicasToFail <= placed && !afterFailure(replicasToFail)) replicasToFail++
  if (replicasToFail > placed) return undefined

  const bounds = boundReplicasPerRack(
    getDatacenterRf(replication, datacenter),
    racks.map(rack => topology.ownersByRack[rack]!.length),
  )
  if (bounds.every(bound => bound.max < replicasToFail)) return undefined

  const part = ring && getPlacementParts(ring, replication).find(candidate => candidate.datacenter === index)
  if (ring && part) {
    const worst = findCriticalFailureUnits(
      ring,
      part,
      topology.rackByNode,
      (failedReplicas: number) => failedReplicas >= replicasToFail,
    )
    if (worst.units.length === 0) return undefined
    const units = worst.units.map(rack => topology.racks[rack]!.name)
    return {
      units,
      certainty: 'exact',
      failedReplicas: worst.failedReplicas,
      short: afterFailure(worst.failedReplicas)!,
      share: worst.share,
    }
  }

  const namedBounds = racks.map((rack, i) => ({ name: topology.racks[rack]!.name, ...bounds[i]! }))
  return findRackImpactWithoutTokens(namedBounds, replicasToFail, { datacenter, placed, afterFailure })
}

/** Some rack holds at least an even share of the replicas, and no rack holds more than its upper bound. */
function findRackImpactWithoutTokens(
  racks: readonly (Interval & { readonly name: string })[],
  replicasToFail: number,
  { placed, afterFailure }: DatacenterReplicas,
): FailureImpact | undefined {
  const possible = racks.filter(({ max }) => max >= replicasToFail).map(({ name }) => name)
  const guaranteed = Math.max(Math.ceil(placed / racks.length), ...racks.map(({ min }) => min))
  const certain = afterFailure(guaranteed)
  if (certain) {
    const always = racks.filter(({ min }) => min >= replicasToFail).map(({ name }) => name)
    const units = always.length > 0 ? always : possible
    return { units, certainty: 'certain', failedReplicas: guaranteed, short: certain, share: undefined }
  }
  const maxHeld = Math.max(...racks.map(rack => rack.max))
  const short = afterFailure(maxHeld)
  return short && { units: possible, certainty: 'possible', failedReplicas: maxHeld, short, share: undefined }
}
