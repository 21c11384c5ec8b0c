/** Minimal cut sets for clusters whose tokens are unknown, derived from racks and replication factors alone. */

import { sum, sumBy } from '../../collections/lists.ts'
import type { Interval } from '../failure/interval.ts'
import { boundReplicasPerRack } from '../failure/token-free-bounds.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import {
  type ClusterTopology,
  getDatacenterRf,
  type ReplicationFactor,
  type RingReplication,
} from '../ring/cluster-topology.ts'
import {
  type FailureUnitQuery,
  getFailureUnits,
  isDatacenterCounted,
  type MinimalCutSets,
  type NodeFailureUnitKind,
  nameCutSets,
  type ReplicaThreshold,
} from './failure-units.ts'
import type { CutCondition } from './replica-matrix.ts'
import { findUnitCutSets } from './unit-cut-sets.ts'

/**
 * Finds the size of the minimal cut sets from the topology alone.
 *
 * - Nodes: the size is exact, because a node holds at most one replica of a range. Only the sets are unknown.
 * - Racks: exact if every token assignment puts the same number of replicas on each rack.
 * - Datacenters: exact with NetworkTopologyStrategy.
 */
export function findCutSetsWithoutTokens(
  query: FailureUnitQuery,
  thresholds: readonly ReplicaThreshold[],
): MinimalCutSets {
  const cutSets = findReplicaCutSets(query, thresholds)
  const fullThreshold = thresholds.find(threshold => threshold.fullOnly)
  if (!fullThreshold || cutSets.size === 0) return cutSets
  const { kind, clientDatacenter, replication } = query
  if (kind === 'datacenters' && fullThreshold.datacenter === clientDatacenter && replication.kind !== 'simple')
    return cutSets
  const isLocalSimple = replication.kind === 'simple' && fullThreshold.datacenter !== null
  // The tokens decide which replicas are full. One rack or datacenter may hold all of them, while a node holds only
  // one.
  const minUnits = kind === 'nodes' ? countFullReplicas(query, fullThreshold) : 1
  const atLeast = isLocalSimple ? 0 : Math.min(minUnits, cutSets.size ?? cutSets.atLeast ?? minUnits)
  if (atLeast === cutSets.size) return cutSets
  const isExact = kind === 'nodes' && !isLocalSimple
  return isExact
    ? { size: atLeast, count: null, sets: [], basis: 'exact' }
    : { size: null, atLeast, count: null, sets: [], basis: 'bounds' }
}

/** Counts the full replicas per range that count toward the threshold. */
function countFullReplicas({ topology, replication }: FailureUnitQuery, threshold: ReplicaThreshold): number {
  const countFull = ({ total, transient }: ReplicationFactor, nodeCount: number) => {
    const placed = Math.min(total, nodeCount)
    // If there are fewer nodes than the RF, the missing replicas are transient ones.
    return placed - Math.max(0, transient - (total - placed))
  }
  if (replication.kind === 'simple') return countFull(replication.rf, topology.ownersByDatacenter.flat().length)
  return sumBy(
    [...replication.rfByDatacenter].filter(([name]) => isDatacenterCounted(threshold, name)),
    ([name, rf]) => countFull(rf, topology.ownersByDatacenter[topology.datacenters.indexOf(name)]?.length ?? 0),
  )
}

function findReplicaCutSets(query: FailureUnitQuery, thresholds: readonly ReplicaThreshold[]): MinimalCutSets {
  const { topology, replication, kind } = query
  const replicaCounts = topology.datacenters.map((name, datacenter) =>
    Math.min(getDatacenterRf(replication, name), topology.ownersByDatacenter[datacenter]!.length),
  )
  if (replication.kind === 'simple') return findSimpleStrategyCutSets(query, thresholds)
  const fixedRow = findFixedRow(topology, replication, replicaCounts, kind)
  if (fixedRow) return findRowCutSets(query, fixedRow, thresholds)
  let minSize = Number.POSITIVE_INFINITY
  let maxSize = Number.POSITIVE_INFINITY
  for (const threshold of thresholds) {
    if (threshold.fullOnly) continue
    const inScope = topology.datacenters.flatMap((name, datacenter) =>
      isDatacenterCounted(threshold, name) ? [datacenter] : [],
    )
    const placed = sumBy(inScope, datacenter => replicaCounts[datacenter]!)
    const replicasToFail = placed - countNeededReplicas(threshold.needed, placed) + 1
    if (replicasToFail <= 0) return { size: 0, count: 1, sets: [[]], basis: 'exact' }
    if (replicasToFail > placed) continue
    const sizes =
      kind === 'nodes'
        ? { min: replicasToFail, max: replicasToFail }
        : boundRacksToFail(topology, replication, inScope, replicasToFail)
    minSize = Math.min(minSize, sizes.min)
    maxSize = Math.min(maxSize, sizes.max)
  }
  if (minSize === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  return { size: minSize, count: null, sets: [], basis: minSize === maxSize ? 'exact' : 'bounds' }
}

/** Finds the cut sets when every range has the same number of replicas in each unit as `row`. */
function findRowCutSets(
  query: FailureUnitQuery,
  row: readonly number[],
  thresholds: readonly ReplicaThreshold[],
): MinimalCutSets {
  const { topology, kind, clientDatacenter } = query
  const units = getFailureUnits(topology, kind, clientDatacenter)
  const conditions = thresholds.map((threshold): CutCondition => {
    const nodes = row.filter(node => isDatacenterCounted(threshold, topology.nodes[node]!.datacenter))
    const matrix = {
      rowCount: nodes.length > 0 ? 1 : 0,
      blocks: [{ nodes: Int32Array.from(nodes), width: nodes.length }],
      unitByNode: units.unitByNode,
      unitCount: units.names.length,
    }
    return { matrix, needed: count => (threshold.fullOnly ? 0 : countNeededReplicas(threshold.needed, count)) }
  })
  // The sets are certain, but their count is only reported for known tokens.
  return nameCutSets(query, findUnitCutSets(conditions, { skipsCount: true }))
}

/**
 * Bounds the number of racks that hold `replicasToFail` replicas of some range. `min` is for the most concentrated
 * placement that a token assignment can produce. `max` is for the most even one, so no assignment needs more racks.
 */
function boundRacksToFail(
  topology: ClusterTopology,
  replication: RingReplication,
  datacenters: readonly number[],
  replicasToFail: number,
): { readonly min: number; readonly max: number } {
  const concentrated: number[] = []
  const even: number[] = []
  for (const datacenter of datacenters) {
    const rackSizes = topology.racksByDatacenter[datacenter]!.map(owners => owners.length)
    const rf = getDatacenterRf(replication, topology.datacenters[datacenter]!)
    const bounds = boundReplicasPerRack(rf, rackSizes)
    const replicaCount = Math.min(rf, topology.ownersByDatacenter[datacenter]!.length)
    concentrated.push(...concentrateReplicas(bounds, replicaCount))
    even.push(...spreadReplicas(bounds, replicaCount))
  }
  return { min: countUnitsHolding(concentrated, replicasToFail), max: countUnitsHolding(even, replicasToFail) }
}

function concentrateReplicas(bounds: readonly Interval[], replicaCount: number): readonly number[] {
  let remaining = replicaCount - sumBy(bounds, ({ min }) => min)
  return [...bounds]
    .sort((a, b) => b.max - a.max)
    .map(({ min, max }) => {
      const extra = Math.min(remaining, max - min)
      remaining -= extra
      return min + extra
    })
}

function spreadReplicas(bounds: readonly Interval[], replicaCount: number): readonly number[] {
  const counts = bounds.map(({ min }) => min)
  for (let remaining = replicaCount - sum(counts); remaining > 0; remaining--) {
    const racksWithRoom = [...counts.keys()].filter(rack => counts[rack]! < bounds[rack]!.max)
    const emptiest = racksWithRoom.reduce((a, b) => (counts[b]! < counts[a]! ? b : a))
    counts[emptiest]!++
  }
  return counts
}

function countUnitsHolding(counts: readonly number[], replicasToFail: number): number {
  let remaining = replicasToFail
  let unitCount = 0
  for (const replicaCount of [...counts].sort((a, b) => b - a)) {
    if (remaining <= 0) break
    remaining -= replicaCount
    unitCount++
  }
  return unitCount
}

/**
 * Returns one node per replica, each representing its unit, if every token assignment places the same number of
 * replicas in each unit. Returns undefined if the tokens make a difference.
 */
function findFixedRow(
  topology: ClusterTopology,
  replication: RingReplication,
  replicaCounts: readonly number[],
  kind: NodeFailureUnitKind,
): readonly number[] | undefined {
  const row: number[] = []
  for (let datacenter = 0; datacenter < topology.datacenters.length; datacenter++) {
    const owners = topology.ownersByDatacenter[datacenter]!
    if (replicaCounts[datacenter] === 0) continue
    if (replicaCounts[datacenter] === owners.length) row.push(...owners)
    else if (kind === 'datacenters') row.push(...owners.slice(0, replicaCounts[datacenter]))
    else if (kind === 'nodes') return undefined
    else {
      const racks = topology.racksByDatacenter[datacenter]!
      const bounds = boundReplicasPerRack(
        getDatacenterRf(replication, topology.datacenters[datacenter]!),
        racks.map(rackOwners => rackOwners.length),
      )
      if (bounds.some(bound => bound.min !== bound.max)) return undefined
      bounds.forEach((bound, rack) => {
        row.push(...racks[rack]!.slice(0, bound.max))
      })
    }
  }
  return row
}

/** SimpleStrategy ignores racks and datacenters, so any nodes can be the replicas of a range. */
function findSimpleStrategyCutSets(query: FailureUnitQuery, thresholds: readonly ReplicaThreshold[]): MinimalCutSets {
  const { topology, replication, kind } = query
  const nodeCount = topology.ownersByDatacenter.flat().length
  const replicaCount = Math.min(getDatacenterRf(replication, ''), nodeCount)

  let minSize = Number.POSITIVE_INFINITY
  let isExact = true
  for (const threshold of thresholds) {
    if (threshold.fullOnly) continue

    const scope = threshold.datacenter === null ? undefined : topology.datacenters.indexOf(threshold.datacenter)
    // Counts the replicas that every range has in the scope. With RF 3 and two nodes in other datacenters, a range may
    // have only one replica in this one.
    const replicasInScope =
      scope === undefined
        ? replicaCount
        : Math.max(0, replicaCount - (nodeCount - (topology.ownersByDatacenter[scope]?.length ?? 0)))
    const replicasToFail = Math.max(0, replicasInScope - countNeededReplicas(threshold.needed, replicasInScope) + 1)
    if (replicasToFail > replicasInScope) continue

    const unitCount = countUnitsContaining(query, scope, replicasToFail)
    if (unitCount < minSize) {
      minSize = unitCount
      // Without tokens, the size is a bound if it depends on which datacenters or racks the replicas of a range fall
      // into.
      isExact =
        (scope === undefined || topology.ownersByDatacenter[scope]?.length === nodeCount) &&
        (kind === 'nodes' || replicaCount === nodeCount)
    }
  }

  if (minSize === Number.POSITIVE_INFINITY) return { size: null, count: 0, sets: [], basis: 'exact' }
  const isAlreadyUnavailable = minSize === 0 && isExact
  return {
    size: minSize,
    count: isAlreadyUnavailable ? 1 : null,
    sets: isAlreadyUnavailable ? [[]] : [],
    basis: isExact ? 'exact' : 'bounds',
  }
}

/** Returns the minimum number of units that contain `nodeCount` nodes. Only counts the datacenter `scope`, if given. */
function countUnitsContaining(
  { topology, kind, clientDatacenter }: FailureUnitQuery,
  scope: number | undefined,
  nodeCount: number,
): number {
  const units = getFailureUnits(topology, kind, clientDatacenter)
  const sizes = new Map<number, number>()
  for (const [datacenter, owners] of topology.ownersByDatacenter.entries()) {
    if (scope !== undefined && datacenter !== scope) continue
    for (const node of owners) {
      const unit = units.unitByNode[node]!
      if (unit >= 0) sizes.set(unit, (sizes.get(unit) ?? 0) + 1)
    }
  }
  const unitSizes = [...sizes.values()]
  return sum(unitSizes) < nodeCount ? Number.POSITIVE_INFINITY : countUnitsHolding(unitSizes, nodeCount)
}
