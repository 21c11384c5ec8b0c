/**
 * Failure units and replica matrices, the input of the cut set enumeration. Numbers the units by name, and builds a row
 * of replicas for each token range of a known ring.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { cutSetKinds, FailureKind } from '../network/failure-kinds.ts'
import { refinePartition } from '../replicas/range-states.ts'
import { getPlacementParts, type ReplicaPlacementPart } from '../replicas/replica-placement.ts'
import type { RequestRequirement } from '../requests/request-requirements.ts'
import { countNeededReplicas } from '../requests/request-result.ts'
import type { ClusterTopology, RingReplication } from '../ring/cluster-topology.ts'
import { findWidePositions } from '../ring/narrow-ranges.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { findNodeCutSets } from './node-cut-sets.ts'
import type { CutCondition, ReplicaMatrix, UnitCutSets } from './replica-matrix.ts'
import { findUnitCutSets } from './unit-cut-sets.ts'

export type FailureUnitKind = NonNullable<(typeof cutSetKinds)[FailureKind]>
/** The kinds of failure unit that consist of Cassandra nodes. */
export type NodeFailureUnitKind = 'nodes' | 'racks' | 'datacenters'

/** The cut sets of the smallest size, for one request and one kind of failure unit. */
export interface MinimalCutSets {
  /**
   * The number of units in each set. 0 if the request fails without any failure. Null if no set of these units is a cut
   * set or, when `atLeast` is present, if the search stopped without a result.
   */
  readonly size: number | null
  /** A lower bound on the size. Present if the search stopped without a result, or if a read can be empty. */
  readonly atLeast?: number
  /** The number of sets. Null above 100,000, or if it depends on unknown tokens. */
  readonly count: number | null
  /** The first ten sets by name, each sorted by name. Racks are written `DC/RACK` and tunnels `A/B`. */
  readonly sets: readonly (readonly string[])[]
  /**
   * `bounds` means that no smaller cut set can exist, and that `size`, if not null, applies to some token assignment.
   */
  readonly basis: 'exact' | 'bounds'
}

/**
 * One clause of a replica requirement, flattened for the cut set analysis: which replicas count and how many must be
 * up.
 */
export interface ReplicaThreshold {
  readonly datacenter: string | null
  readonly needed: number | 'majority of placed'
  /** Only full replicas count. */
  readonly fullOnly: boolean
}

/** Returns whether the replicas in a datacenter count toward the threshold. */
export function isDatacenterCounted({ datacenter }: ReplicaThreshold, name: string): boolean {
  return datacenter === null || datacenter === name
}

/** A keyspace's replication, and the kind of unit that fails. */
export interface FailureUnitQuery {
  readonly topology: ClusterTopology
  readonly replication: RingReplication
  readonly kind: NodeFailureUnitKind
  /** This datacenter is not a failure unit. */
  readonly clientDatacenter: string
}

/** A `FailureUnitQuery` for a cluster whose tokens are all known. */
export interface RingFailureUnitQuery extends FailureUnitQuery {
  readonly ring: TokenRing
  readonly ignoresNarrowRanges?: boolean | undefined
}

/**
 * Lists the distinct clauses of all replica requirements. See `buildNonReplicaCutCondition` for the other requirements.
 */
export function listReplicaThresholds(requirements: readonly RequestRequirement[]): readonly ReplicaThreshold[] {
  const thresholds: ReplicaThreshold[] = []
  for (const requirement of requirements) {
    if (requirement.kind !== 'replicas') continue
    for (const clause of requirement.clauses) thresholds.push({ ...clause, fullOnly: false })
    if (requirement.needsFull)
      thresholds.push({
        datacenter: requirement.clauses.length === 1 ? requirement.clauses[0]!.datacenter : null,
        needed: 1,
        fullOnly: true,
      })
  }
  const isEqual = (a: ReplicaThreshold, b: ReplicaThreshold) =>
    a.datacenter === b.datacenter && a.needed === b.needed && a.fullOnly === b.fullOnly
  return thresholds.filter((threshold, i) => thresholds.findIndex(other => isEqual(other, threshold)) === i)
}

// Unit numbering

export interface NumberedFailureUnits {
  readonly names: readonly string[]
  /** The unit number of each node, or -1 if the node never fails. */
  readonly unitByNode: Int32Array
}

/** Returns the units of one kind, numbered in the order of their names. */
export const getFailureUnits = memoizeWithKey(
  (topology: ClusterTopology, kind: NodeFailureUnitKind, clientDatacenter: string): NumberedFailureUnits => {
    const getUnitName = (node: number): string => {
      const { name, datacenter, rack } = topology.nodes[node]!
      return { nodes: name, racks: `${datacenter}/${rack}`, datacenters: datacenter }[kind]
    }
    const nameByNode = topology.nodes.map((_, node) => getUnitName(node))
    const names = unique(nameByNode)
      .filter(name => kind !== 'datacenters' || name !== clientDatacenter)
      .sort(compareAscending)
    const rank = new Map(names.map((name, i) => [name, i]))
    return { names, unitByNode: Int32Array.from(nameByNode, name => rank.get(name) ?? -1) }
  },
  (topology, kind, clientDatacenter) => [topology, kind === 'datacenters' ? `datacenters ${clientDatacenter}` : kind],
)

/** Converts cut sets from unit numbers to unit names. */
export function nameCutSets(
  { topology, kind, clientDatacenter }: FailureUnitQuery,
  cutSets: UnitCutSets,
): MinimalCutSets {
  const { names } = getFailureUnits(topology, kind, clientDatacenter)
  return {
    size: cutSets.size,
    count: cutSets.count,
    sets: cutSets.sets.map(set => set.map(unit => names[unit]!)),
    basis: 'exact',
  }
}

// Known tokens

export function findRingCutSets(
  query: RingFailureUnitQuery,
  thresholds: readonly ReplicaThreshold[],
  nodeCondition?: CutCondition,
): UnitCutSets {
  const conditions = thresholds.map(threshold => buildCutCondition(query, threshold))
  if (nodeCondition) return findUnitCutSets([...conditions, nodeCondition])
  return query.kind === 'nodes' && conditions.every(condition => !condition.matrix.inScope)
    ? findNodeCutSets(conditions)
    : findUnitCutSets(conditions)
}

/**
 * Builds the condition for the nodes that a request needs besides replicas. A logged batch needs two nodes in the
 * client's datacenter, or the only one. TRUNCATE needs every node.
 */
export function buildNonReplicaCutCondition(
  { topology, kind, clientDatacenter }: FailureUnitQuery,
  requirements: readonly RequestRequirement[],
): CutCondition | undefined {
  const units = getFailureUnits(topology, kind, clientDatacenter)
  const toMatrix = (nodes: readonly number[]) => ({
    rowCount: 1,
    blocks: [{ nodes: Int32Array.from(nodes), width: nodes.length }],
    unitByNode: units.unitByNode,
    unitCount: units.names.length,
  })
  if (requirements.some(requirement => requirement.kind === 'every node'))
    return { matrix: toMatrix([...topology.nodes.keys()]), needed: count => count }
  if (!requirements.some(requirement => requirement.kind === 'batchlog')) return undefined
  // Having no coordinator does not count as a cut here, so a datacenter with a single node has no condition.
  return {
    matrix: toMatrix(topology.ownersByDatacenter[topology.datacenters.indexOf(clientDatacenter)] ?? []),
    needed: count => (count < 2 ? 0 : 2),
  }
}

export function buildCutCondition(
  { topology, ring, replication, kind, clientDatacenter, ignoresNarrowRanges }: RingFailureUnitQuery,
  threshold: ReplicaThreshold,
): CutCondition {
  const units = getFailureUnits(topology, kind, clientDatacenter)
  const scope = threshold.datacenter === null ? undefined : topology.datacenters.indexOf(threshold.datacenter)
  const positions = ignoresNarrowRanges ? findWidePositions(ring) : undefined
  const ringParts = getPlacementParts(ring, replication)
  const allParts = positions ? selectPositions(ringParts, positions) : ringParts
  const parts = scope === undefined ? allParts : getCountedParts(topology, allParts, threshold)
  const needsNodeFilter = scope !== undefined && parts.some(part => part.datacenter === undefined)
  const matrix: ReplicaMatrix = {
    ...buildRows({ rangeCount: (positions ?? ring.owners).length, parts, kind, units }, threshold.fullOnly),
    unitByNode: units.unitByNode,
    unitCount: units.names.length,
    ...(needsNodeFilter ? { inScope: (node: number) => topology.datacenterByNode[node] === scope } : {}),
  }
  const needed = threshold.fullOnly ? undefined : threshold.needed
  return { matrix, needed: placed => (needed === undefined ? 1 : countNeededReplicas(needed, placed)) }
}

/** Returns the placement of a ring that has only the ranges at these positions, with one row for each. */
const selectPositions = memoizeWithKey(
  (parts: readonly ReplicaPlacementPart[], positions: Int32Array): readonly ReplicaPlacementPart[] => {
    const rows = Int32Array.from(positions.keys())
    return parts.map(part => {
      const width = part.replicaCount
      const select = (values: Int32Array) =>
        new Int32Array(rows.length * width).map(
          (_, i) => values[part.indexOf[positions[Math.floor(i / width)]!]! * width + (i % width)]!,
        )
      return { ...part, at: rows, indexOf: rows, replicas: select(part.replicas), foundAt: select(part.foundAt) }
    })
  },
  parts => [parts, ''],
)

/** Returns the placement parts that count toward the threshold. Repeated calls return the same array. */
const getCountedParts = memoizeWithKey(
  (
    { datacenters }: ClusterTopology,
    allParts: readonly ReplicaPlacementPart[],
    threshold: ReplicaThreshold,
  ): readonly ReplicaPlacementPart[] =>
    allParts.filter(
      ({ datacenter }) => datacenter === undefined || isDatacenterCounted(threshold, datacenters[datacenter]!),
    ),
  (_shape, allParts, threshold) => [allParts, JSON.stringify(threshold.datacenter)],
)

interface UnitPlacement {
  readonly rangeCount: number
  readonly parts: readonly ReplicaPlacementPart[]
  readonly kind: NodeFailureUnitKind
  readonly units: NumberedFailureUnits
}

/** Builds the matrix rows of the placement parts. For racks and datacenters, duplicate rows are removed. */
function buildRows(
  { rangeCount, parts, kind, units }: UnitPlacement,
  fullOnly: boolean,
): Pick<ReplicaMatrix, 'rowCount' | 'blocks'> {
  const toBlock = (part: ReplicaPlacementPart, rowIndex?: Int32Array) => ({
    nodes: part.replicas,
    width: part.replicaCount,
    lastRows: part.at,
    ...(rowIndex ? { rowIndex } : {}),
    ...(fullOnly && part.fullCount < part.replicaCount ? { columnLimit: part.fullCount } : {}),
  })

  if (kind === 'nodes') {
    if (parts.length === 1) return { rowCount: parts[0]!.at.length, blocks: [toBlock(parts[0]!)] }
    return { rowCount: rangeCount, blocks: parts.map(part => toBlock(part, part.indexOf)) }
  }

  if (parts.length === 0) return { rowCount: 0, blocks: [] }
  // With NetworkTopologyStrategy, all ranges have the same number of replicas in a datacenter, so one row is enough.
  if (kind === 'datacenters' && parts.every(part => part.datacenter !== undefined)) {
    return { rowCount: Math.min(1, rangeCount), blocks: parts.map(part => toBlock(part, new Int32Array(1))) }
  }

  const positions = findDistinctPositions(rangeCount, parts, kind, units)
  return {
    rowCount: positions.length,
    blocks: parts.map(part =>
      toBlock(
        part,
        positions.map(position => part.indexOf[position]!),
      ),
    ),
  }
}

/** Returns one ring position for each distinct row of racks or datacenters. */
const findDistinctPositions = memoizeWithKey(
  (
    rangeCount: number,
    parts: readonly ReplicaPlacementPart[],
    kind: 'racks' | 'datacenters',
    units: NumberedFailureUnits,
  ): Int32Array => {
    const rowCodes = parts.map(part => encodeRows(part, kind, units))
    if (parts.length === 1) return findFirstIndexes(rowCodes[0]!).map(row => parts[0]!.at[row]!)
    return findFirstCombinations(
      rangeCount,
      parts.map((part, p) => ({ indexOf: part.indexOf, ...rowCodes[p]! })),
    )
  },
  (_rangeCount, parts, kind, units) => [parts, getCacheKey(kind, units)],
)

function getCacheKey(kind: 'racks' | 'datacenters', units: NumberedFailureUnits): string {
  return kind === 'racks' ? kind : `${kind} ${units.names.join(' ')}`
}

function findFirstIndexes({ codes, count }: { readonly codes: Int32Array; readonly count: number }): Int32Array {
  const first = new Int32Array(count).fill(-1)
  for (let i = 0; i < codes.length; i++) if (first[codes[i]!] === -1) first[codes[i]!] = i
  return first
}

/**
 * Returns the first ring position of each combination of codes that occurs, in ascending order. This is
 * `findFirstIndexes` for several columns. Stops once every combination has been seen.
 */
function findFirstCombinations(
  size: number,
  columns: readonly { readonly indexOf: Int32Array; readonly codes: Int32Array; readonly count: number }[],
): Int32Array {
  const combinations = columns.reduce((product, column) => product * column.count, 1)
  if (combinations > 1 << 20) {
    let codes: Int32Array | undefined
    let count = 1
    for (const column of columns) {
      const values = new Int32Array(size)
      for (let i = 0; i < size; i++) values[i] = column.codes[column.indexOf[i]!]!
      const next = refinePartition(codes, count, values, column.count)
      codes = next.codes
      count = next.count
    }
    return findFirstIndexes({ codes: codes!, count })
  }
  const seen = new Uint8Array(combinations)
  const first: number[] = []
  for (let i = 0; i < size && first.length < combinations; i++) {
    let code = 0
    for (const { indexOf, codes, count } of columns) code = code * count + codes[indexOf[i]!]!
    if (seen[code] === 1) continue
    seen[code] = 1
    first.push(i)
  }
  return Int32Array.from(first)
}

const encodeRows = memoizeWithKey(
  (
    part: ReplicaPlacementPart,
    _kind: 'racks' | 'datacenters',
    units: NumberedFailureUnits,
  ): { codes: Int32Array; count: number } => {
    let codes: Int32Array | undefined
    let count = 1
    // Sort by unit, so that rows with the same units are equal whatever the replica order. Transient replicas are
    // sorted separately.
    const columns = Array.from({ length: part.replicaCount }, () => new Int32Array(part.at.length))
    for (let i = 0; i < part.at.length; i++) {
      for (let replica = 0; replica < part.replicaCount; replica++) {
        const unit = units.unitByNode[part.replicas[i * part.replicaCount + replica]!]! + 1
        let column = replica
        while (column > (replica >= part.fullCount ? part.fullCount : 0) && columns[column - 1]![i]! > unit) {
          columns[column]![i] = columns[column - 1]![i]!
          column--
        }
        columns[column]![i] = unit
      }
    }
    for (const values of columns) {
      const next = refinePartition(codes, count, values, units.names.length + 1)
      codes = next.codes
      count = next.count
    }
    return { codes: codes!, count }
  },
  (part, kind, units) => [part, getCacheKey(kind, units)],
)
