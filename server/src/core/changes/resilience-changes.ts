/** Compares the sizes of each keyspace's minimal cut sets between two revisions, and lists those that differ. */

import type { MinimalCutSets } from '../analysis/cut-sets/failure-units.ts'
import type { ResilienceRow } from '../analysis/cut-sets/resilience-rows.ts'
import type { RestartWorkload } from '../analysis/cut-sets/restart-batches.ts'
import type { SimulatedKeyspace } from '../analysis/failure/simulated-cluster.ts'
import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { cutSetKinds, failureKinds } from '../analysis/network/failure-kinds.ts'
import { getReplicationKey } from '../analysis/ring/cluster-topology.ts'
import { memoize } from '../cache/memoize.ts'
import { runToCompletion } from '../control-flow/task.ts'
import { toRestartWorkload } from '../simulation/assessment/down-node-impact.ts'
import type { OutcomeBasis } from '../simulation/assessment/simulated-failure.ts'
import { getOutcomeKey } from '../simulation/assessment/simulated-failure.ts'
import type { Dependency } from '../simulation/requests/dependencies.ts'
import { listDependencies } from '../simulation/requests/dependencies.ts'
import { listExpectedRequests } from '../simulation/requests/expected-requests.ts'
import type { ExpectedRequest } from '../simulation/requests/workload-requests.ts'
import { canLeaveLiveDatacenter, hasDefaultCommitLevel } from '../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { asGiven } from '../simulation/scenario/prepare-cluster.ts'
import { expandToAllKeyspaces } from '../simulation/scenario/representative-keyspaces.ts'
import { toCutSets } from '../simulation/tolerance/tolerance.ts'
import {
  computeListedTolerance,
  computeToleranceTable,
  getCutSize,
  groupRequestsByRow,
} from '../simulation/tolerance/tolerance-rows.ts'
import type { ChangedCluster } from './comparison.ts'
import { hasSameRing, toSimulatedClusterAfterChange } from './saved-tokens.ts'

export interface ResilienceChange {
  readonly keyspace: string
  readonly operation: string
  readonly level: string
  readonly clientDatacenter: string
  readonly unit: `${FailureKind}s`
  /**
   * The number of units that must fail to break the request. 0 if it fails with all nodes up, and null if no number of
   * them breaks it.
   */
  readonly before: number | null
  readonly after: number | null
  /** False if a size is a lower bound, such as that of the worst-case ring. */
  readonly isExact: boolean
  /** Clients are expected to send the request, before or after the edit. */
  readonly isExpected: boolean
}

export const isRegression = ({ before, after }: ResilienceChange): boolean =>
  after !== null && (before === null || after < before)

const maxSearchedSize = 8

export const listResilienceChanges: (change: ChangedCluster) => readonly ResilienceChange[] = memoize(change => {
  const previous = getClusterAnalysisInput(change.before)
  const simulated = toSimulatedClusterAfterChange(change)
  const keyspaces = getClusterAnalysisInput(change.after).keyspaces

  const isSameNetwork = change.before.mesh === change.after.mesh
  const isSameLayout = isSameNetwork && hasSameRing(previous.simulated, simulated)
  const [before, after] = [asGiven(change.before), { ...asGiven(change.after), simulated }]
  const [oldRequests, newRequests] = [change.before, change.after].map(cluster =>
    groupRequestsByRow(listExpectedRequests(cluster)),
  )

  const names = change.keyspaces.pairs
    .map(pair => pair.after.name as string)
    .filter(
      name => !isSameLayout || findReplicationKey(previous.keyspaces, name) !== findReplicationKey(keyspaces, name),
    )

  const ofClients = [...newRequests!].flatMap(([key, requests]) => {
    const old = oldRequests!.get(key)
    if (!old || (!names.includes(old[0]!.keyspace) && getClientsKey(before, old) === getClientsKey(after, requests)))
      return []
    return failureKinds.flatMap(kind => {
      const compare = (upTo?: number): readonly ResilienceChange[] => {
        const measure = (basis: OutcomeBasis, sent: readonly ExpectedRequest[]): MinimalCutSets =>
          toCutSets(computeListedTolerance(basis, sent, kind, { upTo }))
        return diffCutSize(toRestartWorkload(old[0]!), kind, [measure(before, old), measure(after, requests)], true)
      }
      const changes = compare()
      // Only a change is worth the search for its exact size.
      return changes.every(({ isExact }) => isExact) || kind === 'tunnel' ? changes : compare(maxSearchedSize)
    })
  })

  const oldRows = listRows(before, names)
  const ofReplicas = [...listRows(after, names)].flatMap(([key, row]) => {
    const oldRow = oldRows.get(key)
    if (!oldRow || (oldRequests!.has(key) && newRequests!.has(key))) return []
    return failureKinds.flatMap(kind => {
      const unit = cutSetKinds[kind]
      const isExpected = oldRequests!.has(key) || newRequests!.has(key)
      return unit ? diffCutSize(row, kind, [oldRow.smallestFatal[unit], row.smallestFatal[unit]], isExpected) : []
    })
  })

  return [...ofClients, ...ofReplicas]
})

function listRows(basis: OutcomeBasis, keyspaces: readonly string[]): ReadonlyMap<string, ResilienceRow> {
  if (keyspaces.length === 0) return new Map()
  const all = getClusterAnalysisInput(basis.cluster).keyspaces
  const { rows, representatives } = runToCompletion(computeToleranceTable(basis, all, { keyspaces }))
  return new Map(
    expandToAllKeyspaces(rows.filter(hasDefaultCommitLevel), representatives).map(row => [getOutcomeKey(row), row]),
  )
}

/** What the tolerance of requests depends on, apart from their replicas and the network. */
function getClientsKey(basis: OutcomeBasis, requests: readonly ExpectedRequest[]): string {
  const getKey = (dependency: Dependency): readonly unknown[] =>
    dependency.kind === 'role'
      ? [dependency.level, getReplicationKey(dependency.replication)]
      : [dependency.perInsert, dependency.perUpdate]
  return JSON.stringify(
    requests.map(request => [
      request.failover,
      canLeaveLiveDatacenter(request),
      listDependencies(basis, request, 'stated').map(getKey),
    ]),
  )
}

function findReplicationKey(keyspaces: readonly SimulatedKeyspace[], name: string): string | undefined {
  const match = keyspaces.find(keyspace => keyspace.name === name)
  return match && getReplicationKey(match.replication)
}

function diffCutSize(
  { keyspace, operation, level, clientDatacenter }: RestartWorkload,
  kind: FailureKind,
  cutSets: readonly [MinimalCutSets, MinimalCutSets],
  isExpected: boolean,
): readonly ResilienceChange[] {
  const [weaker, stronger] = getCutSize(cutSets[0]) < getCutSize(cutSets[1]) ? cutSets : [cutSets[1], cutSets[0]]
  // A lower bound shows a change only against a smaller size.
  if (weaker.size === null || getCutSize(weaker) === getCutSize(stronger)) return []
  const [before = null, after = null] = cutSets.map(({ size, atLeast }) => size ?? atLeast)
  const isExact = cutSets.every(({ basis }) => basis === 'exact')
  return [{ keyspace, operation, level, clientDatacenter, unit: `${kind}s`, before, after, isExact, isExpected }]
}
