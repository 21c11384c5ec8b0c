/** Units by name, and rows of units for each range of a known ring: what the counting of fatal sets works on. */

import { memoizeWithKey } from '../../cache/memo.ts'
import { refinePartition } from '../replicas/range-states.ts'
import { getPlacementParts, type PlacementPart } from '../replicas/replica-placement.ts'
import { countNeededReplicas } from '../requests/request-answer.ts'
import type { Requirement } from '../requests/request-checks.ts'
import { type ClusterTopology, compareCodeUnits, type RingReplication } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { findUnitCutSets } from './co-occurrence.ts'
import type { CutCondition, ReplicaMatrix, UnitCutSets } from './cut-set-rows.ts'
import { findNodeCutSets } from './node-co-occurrence.ts'

export const failureUnitKinds = ['nodes', 'racks', 'datacenters', 'tunnels', 'gateways'] as const
export type FailureUnitKind = (typeof failureUnitKinds)[number]
/** Kinds of units that hosts belong to. */
export type HostUnitKind = 'nodes' | 'racks' | 'datacenters'

export interface MinimalCutSets {
  /** 0: unserved as it is. null: no set of these units is fatal; with `atLeast`: the search ended before an answer. */
  readonly size: number | null
  /** Only where the search ended before an answer: no smaller set is fatal. */
  readonly atLeast?: number
  /** null above 100,000, or when tokens are unknown and decide. */
  readonly count: number | null
  /** The first ten by name; each in the order of names. Racks are `DC/RACK`, tunnels `A/B`. */
  readonly sets: readonly (readonly string[])[]
  /**
   * exact; bounds: no smaller set can be fatal, and this size, where there is one, is for some assignment of tokens.
   */
  readonly basis: 'exact' | 'bounds'
}

/** A clause of a check as fatal sets need it: which replicas count, and how many must stay. */
export interface ReplicaThreshold {
  readonly datacenter: string | null
  readonly needed: number | 'majority of placed'
  /** Only full replicas count. */
  readonly fullOnly: boolean
  /** Datacenters whose copies do not count. */
  readonly emptyDatacenters: readonly string[]
}

/** Whether copies of a datacenter count. */
export function isDatacenterCounted({ datacenter, emptyDatacenters }: ReplicaThreshold, name: string): boolean {
  return (datacenter === null || datacenter === name) && !emptyDatacenters.includes(name)
}

/** Copies of a keyspace whose loss is counted in units of one kind. */
export interface UnitQuery {
  readonly topology: ClusterTopology
  readonly replication: RingReplication
  readonly kind: HostUnitKind
  /** Datacenters as units leave out the client's own. */
  readonly clientDatacenter: string
}

/** The same, with all tokens known. */
export interface RingQuery extends UnitQuery {
  readonly ring: TokenRing
}

/** The different clauses of all replica checks; for the others see `nodesNeeded`. */
export function listReplicaThresholds(requirements: readonly Requirement[]): readonly ReplicaThreshold[] {
  const thresholds: ReplicaThreshold[] = []
  for (const requirement of requirements) {
    if (requirement.kind !== 'replicas') continue
    const { emptyDatacenters = [] } = requirement
    for (const clause of requirement.clauses) thresholds.push({ ...clause, fullOnly: false, emptyDatacenters })
    if (requirement.needsFull)
      thresholds.push({
        datacenter: requirement.clauses.length === 1 ? requirement.clauses[0]!.datacenter : null,
        needed: 1,
        fullOnly: true,
        emptyDatacenters,
      })
  }
  const isEqual = (a: ReplicaThreshold, b: ReplicaThreshold) =>
    a.datacenter === b.datacenter &&
    a.needed === b.needed &&
    a.fullOnly === b.fullOnly &&
    a.emptyDatacenters.join() === b.emptyDatacenters.join()
  return thresholds.filter((threshold, i) => thresholds.findIndex(other => isEqual(other, threshold)) === i)
}

// Units by name

export interface NumberedUnits {
  readonly names: readonly string[]
  /** Of each node; -1: never lost. */
  readonly unitByNode: Int32Array
}

/** Units of a kind, numbered in the order of their names. */
export const getFailureUnits = memoizeWithKey(
  (topology: ClusterTopology, kind: HostUnitKind, clientDatacenter: string): NumberedUnits => {
    const getUnitName = (node: number): string => {
      const { name, datacenter, rack } = topology.nodes[node]!
      return { nodes: name, racks: `${datacenter}/${rack}`, datacenters: datacenter }[kind]
    }
    const nameByNode = topology.nodes.map((_, node) => getUnitName(node))
    const names = [...new Set(nameByNode)]
      .filter(name => kind !== 'datacenters' || name !== clientDatacenter)
      .sort(compareCodeUnits)
    const rank = new Map(names.map((name, i) => [name, i]))
    return { names, unitByNode: Int32Array.from(nameByNode, name => rank.get(name) ?? -1) }
  },
  (topology, kind, clientDatacenter) => [topology, kind === 'datacenters' ? `datacenters ${clientDatacenter}` : kind],
)

/** Sets of unit numbers by their names. */
export function nameCutSets({ topology, kind, clientDatacenter }: UnitQuery, cutSets: UnitCutSets): MinimalCutSets {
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
  query: RingQuery,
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
 * What a request needs besides replicas: a logged batch two nodes of the client's datacenter, or the only one; TRUNCATE
 * every node.
 */
export function buildNodeCondition(
  { topology, kind, clientDatacenter }: UnitQuery,
  requirements: readonly Requirement[],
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
  // That no coordinator is left is not what is asked: then one node is enough.
  return {
    matrix: toMatrix(topology.ownersByDatacenter[topology.datacenters.indexOf(clientDatacenter)] ?? []),
    needed: count => (count < 2 ? 0 : 2),
  }
}

export function buildCutCondition(
  { topology, ring, replication, kind, clientDatacenter }: RingQuery,
  threshold: ReplicaThreshold,
): CutCondition {
  const units = getFailureUnits(topology, kind, clientDatacenter)
  const scope = threshold.datacenter === null ? undefined : topology.datacenters.indexOf(threshold.datacenter)
  const allParts = getPlacementParts(ring, replication)
  const parts =
    scope === undefined && threshold.emptyDatacenters.length === 0
      ? allParts
      : getCountedParts(topology, allParts, threshold)
  const needsNodeFilter = scope !== undefined && parts.some(part => part.datacenter === undefined)
  const matrix: ReplicaMatrix = {
    ...buildRows({ ring, parts, kind, units }, threshold.fullOnly),
    unitByNode: units.unitByNode,
    unitCount: units.names.length,
    ...(needsNodeFilter ? { inScope: (node: number) => topology.datacenterByNode[node] === scope } : {}),
  }
  const needed = threshold.fullOnly ? undefined : threshold.needed
  return { matrix, needed: placed => (needed === undefined ? 1 : countNeededReplicas(needed, placed)) }
}

/** The parts that count; the same array each time. */
const getCountedParts = memoizeWithKey(
  (
    { datacenters }: ClusterTopology,
    allParts: readonly PlacementPart[],
    threshold: ReplicaThreshold,
  ): readonly PlacementPart[] =>
    allParts.filter(
      ({ datacenter }) => datacenter === undefined || isDatacenterCounted(threshold, datacenters[datacenter]!),
    ),
  (_shape, allParts, threshold) => [allParts, JSON.stringify([threshold.datacenter, threshold.emptyDatacenters])],
)

interface UnitPlacement {
  readonly ring: TokenRing
  readonly parts: readonly PlacementPart[]
  readonly kind: HostUnitKind
  readonly units: NumberedUnits
}

/** Rows of parts; for racks and datacenters only different ones. */
function buildRows(
  { ring, parts, kind, units }: UnitPlacement,
  fullOnly: boolean,
): Pick<ReplicaMatrix, 'rowCount' | 'blocks'> {
  const toBlock = (part: PlacementPart, rowIndex?: Int32Array) => ({
    nodes: part.replicas,
    width: part.replicaCount,
    lastRows: part.at,
    ...(rowIndex ? { rowIndex } : {}),
    ...(fullOnly && part.fullCount < part.replicaCount ? { columnLimit: part.fullCount } : {}),
  })
  if (kind === 'nodes') {
    if (parts.length === 1) return { rowCount: parts[0]!.at.length, blocks: [toBlock(parts[0]!)] }
    return { rowCount: ring.owners.length, blocks: parts.map(part => toBlock(part, part.indexOf)) }
  }
  if (parts.length === 0) return { rowCount: 0, blocks: [] }
  // With NetworkTopologyStrategy every range has as many replicas in each datacenter.
  if (kind === 'datacenters' && parts.every(part => part.datacenter !== undefined)) {
    return { rowCount: Math.min(1, ring.owners.length), blocks: parts.map(part => toBlock(part, new Int32Array(1))) }
  }
  const positions = findDistinctPositions(ring, parts, kind, units)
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

/** One ring position for each different row of racks (or datacenters). */
const findDistinctPositions = memoizeWithKey(
  (
    ring: TokenRing,
    parts: readonly PlacementPart[],
    kind: 'racks' | 'datacenters',
    units: NumberedUnits,
  ): Int32Array => {
    const rowCodes = parts.map(part => encodeRows(part, kind, units))
    if (parts.length === 1) return findFirstIndexes(rowCodes[0]!).map(row => parts[0]!.at[row]!)
    return findFirstCombinations(
      ring.owners.length,
      parts.map((part, p) => ({ indexOf: part.indexOf, ...rowCodes[p]! })),
    )
  },
  (_ring, parts, kind, units) => [parts, getCacheKey(kind, units)],
)

function getCacheKey(kind: 'racks' | 'datacenters', units: NumberedUnits): string {
  return kind === 'racks' ? kind : `${kind} ${units.names.join(' ')}`
}

function findFirstIndexes({ codes, count }: { readonly codes: Int32Array; readonly count: number }): Int32Array {
  const first = new Int32Array(count).fill(-1)
  for (let i = 0; i < codes.length; i++) if (first[codes[i]!] === -1) first[codes[i]!] = i
  return first
}

/**
 * As above for several columns: the first position of every combination that occurs, ascending. Looks no further once
 * all were met.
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
  (part: PlacementPart, _kind: 'racks' | 'datacenters', units: NumberedUnits): { codes: Int32Array; count: number } => {
    let codes: Int32Array | undefined
    let count = 1
    // In the order of units, so that rows with the same units are the same row whatever the order of replicas;
    // transient ones apart.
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
