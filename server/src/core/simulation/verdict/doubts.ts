/** What is unknown about a scenario in a way that can change its verdict, and which results it leaves standing. */

import { summarizeFailure } from '../../analysis/failure/failure-summary.ts'
import { countReplicasPerRange } from '../../analysis/failure/single-points-of-failure.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import type { ClusterTopology, RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Client } from '../../model/client/client.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import { type Cluster, hasKnownNodes, type OutputDifference, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { hasNodesFor } from '../../model/cluster/complete-cluster.ts'
import { getKnowledge, hasAllMembers } from '../../model/cluster/knowledge.ts'
import { listUnmatchedDatacenters, type UnmatchedDatacenter } from '../../model/cluster/map-datacenters.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { listMistakenSeeds, listSeedsWithoutFiles } from '../../model/cluster/unknown-seeds.ts'
import { listPossibleKeyspaces } from '../../model/keyspace/competing-definitions.ts'
import { authKeyspaceName, findLoginWorkload } from '../../model/keyspace/logins.ts'
import { listMapFactors } from '../../model/keyspace/map-replicas.ts'
import { listStatedConflicts } from '../../model/members/stated-conflicts.ts'
import type { StatedConflict } from '../../model/members/stated-outcome.ts'
import { hideVaultValues } from '../../model/node/vault-values.ts'
import { listDisputes } from '../../model/observed/differences.ts'
import { findKeyspaceListProblem, type KeyspaceListProblem } from '../../model/observed/keyspace-evidence.ts'
import { findUnansweredView, isUnreachableJoiner } from '../../model/observed/state-doubts.ts'
import { knownValue } from '../../source/fact.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { addDownNodes } from '../assessment/down-node-impact.ts'
import type { SimulatedFailure } from '../assessment/simulated-failure.ts'
import { listRequestChanges } from '../assessment/simulated-failure.ts'
import type { ExpectedRequests, UnresolvedName } from '../requests/expected-requests.ts'
import type { RequestSelection } from '../requests/select-requests.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { listHostsWithAssumedKeys } from './assumed-keys.ts'
import { listClusterGaps, type WorkspaceContext } from './cluster-gaps.ts'
import { canAddReplicas, canChangeReplication } from './gap-scope.ts'
import type { AskedRequests } from './needed-datacenters.ts'
import { listNeededDatacenters } from './needed-datacenters.ts'
import { listSplitDoubts, listTunnelDoubts, type NetworkDoubt } from './network-doubts.ts'
import { settleGaps } from './settle-gaps.ts'

/** An error in the same file as the saved output. It is explained if the saved state gives that error. */
export interface SavedErrorDoubt {
  readonly reason: 'saved-error'
  readonly file: string
  readonly level: string | undefined
  readonly isExplained: boolean
}

export type Doubt =
  | NetworkDoubt
  | SavedErrorDoubt
  | ({ readonly reason: 'unresolved-name' } & UnresolvedName)
  | { readonly reason: 'skipped-keyspace'; readonly keyspace: string; readonly cause: string }
  | { readonly reason: 'unassigned-keyspace'; readonly keyspace: string; readonly file: string }
  | { readonly reason: 'keyspace-list'; readonly problem: KeyspaceListProblem }
  | {
      readonly reason: 'missing-nodes'
      readonly knownCount: number
      readonly seeds: readonly string[]
      readonly areMistaken: boolean
    }
  | { readonly reason: 'missing-datacenters'; readonly names: readonly string[] }
  | {
      readonly reason: 'not-analyzed'
      readonly entries: readonly NotAnalyzed[]
      /** They only start nodes, so they leave the outcomes that hold for any larger cluster. */
      readonly isAssumption?: true
    }
  | { readonly reason: 'unknown-authentication' }
  | { readonly reason: 'chance-datacenter'; readonly clients: readonly Client[] }
  | { readonly reason: 'old-output'; readonly differences: readonly OutputDifference[] }
  | { readonly reason: 'unseen-requests'; readonly levels: readonly ConsistencyLevel[] }
  | { readonly reason: 'unmatched-datacenters'; readonly entries: readonly UnmatchedDatacenter[] }
  | { readonly reason: 'unknown-place'; readonly nodes: readonly string[] }
  | { readonly reason: 'stalled-join' | 'unanswered' | 'unknown-state'; readonly nodes: readonly string[] }
  | {
      readonly reason: 'unknown-zones' | 'unknown-racks' | 'possible-gateway' | 'missing-peers' | 'missing-keys'
      readonly nodes: readonly string[]
    }
  | { readonly reason: 'unconfirmed-members' | 'contradicted' | 'no-request' | 'no-replicas' | 'unknown-strategy' }

export type { WorkspaceContext }

export function listDoubts(
  scenario: Scenario,
  { selection, expected }: { readonly selection: RequestSelection; readonly expected: ExpectedRequests },
  workspace: WorkspaceContext,
): readonly Doubt[] {
  const { cluster, savedState } = scenario
  const gaps = listClusterGaps(cluster, workspace)
    .filter(({ kind }) => kind !== 'client' || !selection.levels)
    .filter(({ keyspaces }) => keyspaces?.some(expected.coversKeyspace) ?? true)
  const names = savedState ? listMissingDatacenters(cluster) : []
  const { entries, setups } = settleGaps(gaps, scenario, expected, selection)
  const silent = (savedState?.down ?? []).filter(({ observed }) => findUnansweredView(observed))
  const doubts: readonly (Doubt | false)[] = [
    ...listSplitDoubts(cluster, expected.requests, workspace),
    // Saved output shows whether the nodes see each other now. A strict result asks `findUnconfirmed` in any case.
    ...(cluster.observed || scenario.isStrict ? [] : listTunnelDoubts(cluster)),
    ...listKeyspaceDoubts(scenario, expected, workspace),
    ...listDatacenterDoubts(cluster, expected),
    findStalledJoin(scenario, expected),
    silent.length > 0 && { reason: 'unanswered', nodes: silent.map(({ name }) => name) },
    mayLackNodes({ scenario, selection, expected }) && createMissingNodesDoubt(cluster),
    scenario.isStrict && findUnconfirmed(cluster, expected.coversKeyspace),
    setups.length > 0 && { reason: 'not-analyzed', entries: setups, isAssumption: true },
    names.length > 0 && { reason: 'missing-datacenters', names },
    scenario.derived?.total === 0 && { reason: 'no-replicas' },
    entries.length > 0 && { reason: 'not-analyzed', entries },
  ]
  const found = doubts.filter(doubt => doubt !== false)
  return found.length === 0 && expected.requests.length === 0 ? [{ reason: 'no-request' }] : found
}

function mayLackNodes(asked: AskedRequests): boolean {
  const { cluster, isStrict } = asked.scenario
  // The outcomes on a completed cluster already hold for any number of nodes.
  if (cluster.hasAssumedNodes || getKnowledge(cluster).extent !== 'open') return false
  const needed = isStrict ? 'all' : listNeededDatacenters(asked)
  return needed === 'all' || !needed.every(datacenter => hasAllMembers(cluster, datacenter))
}

/** Finds what is enough for an answer, but not for a program to act on. */
export function findUnconfirmed(cluster: Cluster, covers: (keyspace: string) => boolean = () => true): Doubt | false {
  // The verdict never rests on an entry that is ignored.
  const matters = (conflict: StatedConflict): boolean =>
    conflict.kind !== 'leftover' &&
    (!('keyspace' in conflict) || conflict.keyspace === authKeyspaceName || covers(conflict.keyspace))
  if (
    listStatedConflicts(cluster).some(matters) ||
    cluster.keyspaces.some(({ name, stated }) => stated === 'over-script' && covers(name))
  )
    return { reason: 'contradicted' }

  const differences = listDisputes(cluster, name => name === authKeyspaceName || covers(name))
  if (differences.length > 0) return { reason: 'old-output', differences }

  const [faultyTunnels] = listTunnelDoubts(cluster)
  if (faultyTunnels) return faultyTunnels

  const keyless = listHostsWithAssumedKeys(cluster)
  if (keyless.length > 0) return { reason: 'missing-keys', nodes: keyless }

  const { isUnconfirmed, routes } = getKnowledge(cluster)
  if (isUnconfirmed) return { reason: 'unconfirmed-members' }
  return routes.state === 'open' && { reason: 'missing-peers', nodes: routes.hostsLackingPeers.map(({ name }) => name) }
}

function listKeyspaceDoubts(
  { cluster, skippedKeyspaces, assumedKeyspaces }: Scenario,
  { coversKeyspace, unresolved }: ExpectedRequests,
  { unassignedKeyspaces, clusters }: WorkspaceContext,
): readonly Doubt[] {
  const has = ({ keyspaces }: Cluster, name: string): boolean => keyspaces.some(keyspace => keyspace.name === name)
  const matters = (name: string): boolean =>
    name === authKeyspaceName ? findLoginWorkload(cluster) !== undefined : coversKeyspace(name)

  // A cluster without nodes has every keyspace that may be in it. Its own may still be those of a real cluster.
  const isPlaced = (name: string): boolean =>
    !hasKnownNodes(cluster) ||
    (isDevelopmentCluster(cluster) && clusters.some(other => !hasKnownNodes(other) && has(other, name)))
  const unassigned = unassignedKeyspaces.filter(({ name }) => !has(cluster, name) && matters(name) && !isPlaced(name))

  // A name that cannot be resolved is no doubt of its own if another doubt covers it, or if another cluster has the
  // keyspace: one foretell.yaml can have the workloads of several clusters.
  const isExplained = ({ kind, name }: UnresolvedName): boolean =>
    kind === 'keyspace' &&
    (name === authKeyspaceName ||
      skippedKeyspaces.has(name) ||
      unassigned.some(keyspace => keyspace.name === name) ||
      (!cluster.clients.some(({ keyspace }) => knownValue(keyspace) === name) &&
        !cluster.config.own?.workloads.some(({ keyspace }) => keyspace === name) &&
        clusters.some(other => other.name !== cluster.name && has(other, name))))

  const problem = assumedKeyspaces.size === 0 ? findKeyspaceListProblem(cluster) : undefined
  return [
    ...unresolved.filter(entry => !isExplained(entry)).map(entry => ({ reason: 'unresolved-name', ...entry }) as const),
    ...[...skippedKeyspaces]
      .filter(([keyspace]) => matters(keyspace))
      .map(([keyspace, cause]) => ({ reason: 'skipped-keyspace', keyspace, cause }) as const),
    ...unassigned.map(({ name, file }) => ({ reason: 'unassigned-keyspace', keyspace: name, file }) as const),
    ...(problem ? [{ reason: 'keyspace-list', problem } as const] : []),
  ]
}

/** The datacenters of a completed cluster come from names, which may be misspelled, or too many to assume. */
function listDatacenterDoubts(cluster: PreparedCluster, { coversKeyspace }: ExpectedRequests): readonly Doubt[] {
  if (!cluster.hasAssumedNodes) return []
  const counts = cluster.keyspaces
    .filter(({ name }) => coversKeyspace(name))
    .flatMap(listPossibleKeyspaces)
    .flatMap(keyspace => listMapFactors(keyspace).filter(([name]) => name !== unnamedDatacenter))
  const entries = listUnmatchedDatacenters(cluster).filter(entry => counts.some(([name]) => name === entry.name))
  if (entries.length > 0)
    return [...groupBy(entries, ({ other }) => other).values()].map(entries => ({
      reason: 'unmatched-datacenters',
      entries,
    }))
  return hasNodesFor(
    cluster,
    counts.filter(([name]) => !cluster.stated?.sizes.has(name)),
  )
    ? []
    : [createMissingNodesDoubt(cluster)]
}

export function createMissingNodesDoubt(cluster: Cluster): Doubt {
  const seeds = hideVaultValues(listSeedsWithoutFiles(cluster), [cluster])
  const knownCount = cluster.nodes.filter(({ isAssumed }) => !isAssumed).length
  const areMistaken = seeds.length > 0 && seeds.length === listMistakenSeeds(cluster).size
  return { reason: 'missing-nodes', knownCount, seeds, areMistaken }
}

/** Writes wait for a joining node that is down, and the output may not show that it replaces a dead one. */
function findStalledJoin(scenario: Scenario, { requests }: ExpectedRequests): Doubt | false {
  const { nodes } = getClusterAnalysisInput(scenario.cluster)
  const failure = addDownNodes(scenario, noFailure)
  const stalled = requests
    .flatMap(request => listRequestChanges(scenario, { ...request, failover: [] }, failure))
    .flatMap(({ node }) =>
      failure.hosts.has(node) && isUnreachableJoiner(nodes[node]!.observed!) ? nodes[node]!.name : [],
    )
  return stalled.length > 0 && { reason: 'stalled-join', nodes: unique(stalled) }
}

/** Output that ends between two datacenters can look whole. Only the keyspaces then show that one is missing. */
function listMissingDatacenters({ keyspaces, datacenters, observed }: Cluster): readonly string[] {
  if (observed?.outputs.some(({ kind, isIncomplete }) => kind === 'describecluster' && !isIncomplete)) return []
  const named = keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    return replication?.kind === 'networkTopology'
      ? [...replication.rfByDatacenter].filter(([, rf]) => rf.total > 0)
      : []
  })
  return unique(named.map(([name]) => name)).filter(name => !datacenters.some(datacenter => datacenter.name === name))
}

/** Lists the nodes that count as up during the failure of a zone, only because no file states their zone. */
export function listNodesWithoutZone({ nodes }: ClusterTopology, { zones, hosts }: Failure): readonly string[] {
  return zones ? nodes.flatMap(({ name, zone }, node) => (zone === undefined && !hosts.has(node) ? name : [])) : []
}

/** Checks whether a doubt can overturn the result of a request, and not only hide requests that nobody knows of. */
export function canOverturn(
  doubt: Doubt,
  request: Pick<ExpectedRequest, 'replication' | 'workload'>,
  { basis, failure }: SimulatedFailure,
): boolean {
  const { cluster, savedState } = basis
  const dependsOnNodes = (): boolean => !holdsWithMoreNodes(cluster, request.replication, failure)
  const isObserved = request.workload?.keyspace.isObserved === true
  switch (doubt.reason) {
    case 'missing-nodes':
    case 'missing-datacenters':
      return dependsOnNodes()
    case 'unmatched-datacenters':
      return doubt.entries.some(({ kind }) => kind === 'alias')
    case 'keyspace-list':
      return doubt.problem === 'ownership-contradicts' && !isObserved
    case 'not-analyzed':
      return doubt.entries.some(
        entry =>
          (!isObserved && canChangeReplication(entry, request.workload?.keyspace.name)) ||
          (!savedState && canAddReplicas(entry, cluster, request.replication) && dependsOnNodes()),
      )
    default:
      return false
  }
}

/**
 * Checks whether an outcome is the same in any larger cluster. It is if every replica has a known node, and if the
 * failure takes at most one replica of a range, or all those of some datacenters.
 * A completed cluster has no other outcomes.
 */
export function holdsWithMoreNodes(cluster: PreparedCluster, replication: RingReplication, failure: Failure): boolean {
  const { topology, network } = getClusterAnalysisInput(cluster)
  const count = (isComplete: boolean): number => countReplicasPerRange(topology, replication, isComplete).total
  if (count(true) < count(false)) return false
  if (cluster.hasAssumedNodes) return true
  if (replication.kind === 'simple' && topology.datacenters.length > 1) return false
  const { kind, names } = summarizeFailure(topology, network, failure)
  return kind === 'datacenter' ? failure.hosts.size > names.length : failure.hosts.size + failure.tunnels.size <= 1
}
