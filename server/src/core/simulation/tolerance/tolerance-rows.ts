/** The tolerances that tables show and that plans and `diff` compare: of the known nodes, and of remote datacenters. */

import type { MinimalCutSets } from '../../analysis/cut-sets/failure-units.ts'
import type { ResilienceRow } from '../../analysis/cut-sets/resilience-rows.ts'
import { computeResilienceRowsTask, countToleratedUnits } from '../../analysis/cut-sets/resilience-rows.ts'
import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import type { SimulatedKeyspace } from '../../analysis/failure/simulated-cluster.ts'
import { listDoubtedClusters } from '../../analysis/failure/simulated-cluster.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { cutSetKinds } from '../../analysis/network/failure-kinds.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { isDeepEqual } from '../../collections/deep-equal.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import {
  addDownNodes,
  assumeUnsureNodesDown,
  findDownNodeIndexes,
  toRestartWorkload,
} from '../assessment/down-node-impact.ts'
import type { OutcomeBasis } from '../assessment/simulated-failure.ts'
import {
  getOutcomeKey,
  getSimulatedCluster,
  listRequestChanges,
  refusesClients,
} from '../assessment/simulated-failure.ts'
import { listDependencies } from '../requests/dependencies.ts'
import type { ExpectedRequests } from '../requests/expected-requests.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import type { KeyspaceRepresentatives } from '../scenario/representative-keyspaces.ts'
import { chooseRepresentativeKeyspaces } from '../scenario/representative-keyspaces.ts'
import { computeTolerance } from './compute-tolerance.ts'
import type { Tolerance, ToleranceOptions } from './tolerance.ts'
import { doubtFrom, findWeakest, toCutSets } from './tolerance.ts'

/** Returns the tolerance of the weakest of some requests. */
export function computeListedTolerance(
  basis: OutcomeBasis,
  requests: readonly ExpectedRequest[],
  kind: FailureKind,
  options: ToleranceOptions = {},
): Tolerance {
  return findWeakest(
    requests.map(request => {
      // A datacenter in one rack or zone must not seem to tolerate its loss because clients are assumed to leave it.
      const withoutFailover =
        kind !== 'node' &&
        request.isLocationAssumed &&
        !request.workload?.failover.length &&
        isLocalLevel(request.level)
      return computeTolerance(basis, request, kind, {
        units: 'remote',
        dependencies: 'stated',
        knownNodesOnly: true,
        withoutFailover,
        ...options,
      })
    }),
  )
}

/** Groups the expected requests, and those of the keyspaces that no workload names, by `getOutcomeKey`. */
export function groupRequestsByRow({
  requests,
  leftOut,
}: ExpectedRequests): ReadonlyMap<string, readonly ExpectedRequest[]> {
  return groupBy([...requests, ...leftOut], request => getOutcomeKey(toRestartWorkload(request)))
}

export interface ToleranceTable {
  /** Only for the representatives. */
  readonly rows: readonly ResilienceRow[]
  /** Keyspaces share their rows if they have the same replication, and their clients make no difference. */
  readonly representatives: KeyspaceRepresentatives
}

/** Computes a row for each request in the filter. One that no client is known to send counts only its replicas. */
export function* computeToleranceTable(
  basis: OutcomeBasis,
  keyspaces: readonly SimulatedKeyspace[],
  filter: SimulationFilter,
  expected?: ExpectedRequests,
): Task<ToleranceTable> {
  const selected = keyspaces.filter(({ name }) => filter.keyspaces?.includes(name) ?? true)
  const alike = chooseRepresentativeKeyspaces(selected)
  if (basis.savedState?.isPartial) return { rows: [], representatives: alike }

  // Keyspaces with the same replication share their rows, which are computed once.
  const distinct = selected.filter(({ name }) => alike.get(name) === name)
  const computeRows = (cluster = getSimulatedCluster(basis), state = basis) =>
    computeResilienceRowsTask(cluster, distinct, filter, findDownNodeIndexes(state))
  const doubted = listDoubtedClusters(getSimulatedCluster(basis)).at(-1)?.cluster
  const unsure = assumeUnsureNodesDown(basis)
  const worstRows = doubted || unsure ? yield* computeRows(doubted, unsure) : []
  const worst = new Map(worstRows.map(row => [getOutcomeKey(row), row]))
  const shared = (yield* computeRows()).map(row =>
    correctForState(basis, boundRow(basis, row, worst.get(getOutcomeKey(row))), distinct),
  )

  // The requests that clients really send can correct a shared row for one keyspace.
  const byKey = new Map(shared.map(row => [getOutcomeKey(row), row]))
  const corrections = new Map(selected.map(({ name }) => [name, new Map<ResilienceRow, ResilienceRow>()]))
  for (const requests of expected ? groupRequestsByRow(expected).values() : []) {
    const { keyspace } = requests[0]!
    const row = byKey.get(getOutcomeKey({ ...toRestartWorkload(requests[0]!), keyspace: alike.get(keyspace) ?? '' }))
    const corrected = row && correctRow(basis, row, requests)
    if (corrected && corrected !== row) corrections.get(keyspace)!.set(row, corrected)
  }

  // Keyspaces then stay together only if they also have the same corrections.
  const representatives = chooseRepresentativeKeyspaces(selected, name =>
    JSON.stringify([...corrections.get(name)!.values()]),
  )
  const byKeyspace = groupBy(shared, ({ keyspace }) => keyspace)
  const rows = unique([...representatives.values()]).flatMap(keyspace =>
    (byKeyspace.get(alike.get(keyspace)!) ?? []).map(row => ({
      ...limitRow(basis, corrections.get(keyspace)!.get(row) ?? row),
      keyspace,
    })),
  )
  return { rows, representatives }
}

/**
 * A completed cluster shows how many nodes it takes to break a request, but not which share data, and nothing of racks.
 */
function limitRow(basis: OutcomeBasis, row: ResilienceRow): ResilienceRow {
  if (!basis.cluster.hasAssumedNodes) return row
  const { nodes, racks } = row.smallestFatal
  const smallestFatal = {
    ...row.smallestFatal,
    nodes: nodes.size ? { ...nodes, count: null, sets: nodes.size > 1 ? [] : nodes.sets } : nodes,
    racks: nodes.size === 0 ? racks : toCutSets(doubtFrom({ size: 1 })),
  }
  return { ...row, smallestFatal, tolerates: { ...row.tolerates, racks: Math.min(0, row.tolerates.racks) } }
}

/** Turns the sizes that rest on a route or node in doubt into lower bounds. `worst` is the row without them. */
function boundRow(basis: OutcomeBasis, row: ResilienceRow, worst: ResilienceRow | undefined): ResilienceRow {
  if (!worst) return row
  const fields = toRowFields(basis, row.clientDatacenter, kind => {
    const [own, size] = [row.smallestFatal[cutSetKinds[kind]!], getCutSize(worst.smallestFatal[cutSetKinds[kind]!])]
    return size < getCutSize(own) ? toCutSets(doubtFrom({ size })) : own
  })
  return { ...row, ...fields }
}

/** Pending replicas and nodes that refuse clients count for any request, whoever sends it. */
function correctForState(
  basis: OutcomeBasis,
  row: ResilienceRow,
  keyspaces: readonly SimulatedKeyspace[],
): ResilienceRow {
  const { operation, level, commitLevel, clientDatacenter: client } = row
  const replication = keyspaces.find(({ name }) => name === row.keyspace)!.replication as RingReplication
  const request = { replication, operation, level, ...(commitLevel && { commitLevel }), client, failover: [] }
  const changes = listRequestChanges(basis, request, addDownNodes(basis, noFailure))
  if (changes.length === 0 && !refusesClients(basis, client)) return row
  return replaceCutSets(basis, row, kind =>
    computeTolerance(basis, request, kind, { units: 'remote', knownNodesOnly: true }),
  )
}

function correctRow(basis: OutcomeBasis, row: ResilienceRow, requests: readonly ExpectedRequest[]): ResilienceRow {
  const isKnown = (request: ExpectedRequest): boolean =>
    (request.isDeclared && !request.isLocationAssumed) ||
    request.loadBalancing !== undefined ||
    listDependencies(basis, request, 'stated').length > 0
  return requests.some(isKnown)
    ? replaceCutSets(basis, row, kind => computeListedTolerance(basis, requests, kind))
    : row
}

/** Keeps the cut sets of the replicas where the size is the same, because all of those are counted. */
function replaceCutSets(
  basis: OutcomeBasis,
  row: ResilienceRow,
  find: (kind: FailureKind) => Tolerance,
): ResilienceRow {
  const corrected = toRowFields(basis, row.clientDatacenter, kind => {
    const [own, ofReplicas] = [toCutSets(find(kind)), row.smallestFatal[cutSetKinds[kind]!]]
    return getCutSize(own) === getCutSize(ofReplicas) ? ofReplicas : own
  })
  return isDeepEqual(corrected.smallestFatal, row.smallestFatal) ? row : { ...row, ...corrected }
}

/** Builds the fields of a row that have one entry for each kind with cut sets. */
export function toRowFields(
  basis: OutcomeBasis,
  client: string,
  find: (kind: FailureKind) => MinimalCutSets,
): Pick<ResilienceRow, 'smallestFatal' | 'tolerates'> {
  const entries = Object.entries(cutSetKinds).flatMap(([kind, name]) =>
    name ? [[name, find(kind as FailureKind)]] : [],
  )
  const smallestFatal: ResilienceRow['smallestFatal'] = Object.fromEntries(entries)
  return { smallestFatal, tolerates: countToleratedUnits(smallestFatal, getSimulatedCluster(basis), client) }
}

/** Returns the size of the smallest failure that may break a request, or infinity if there is none. */
export const getCutSize = ({ size, atLeast }: MinimalCutSets): number => size ?? atLeast ?? Number.POSITIVE_INFINITY
