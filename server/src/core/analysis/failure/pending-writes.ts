/**
 * Corrects the outcome of a write for pending replicas. Each adds one to the acknowledgments that the write needs
 * (ConsistencyLevel.blockForWrite), so one that is down costs as much as a replica that is down.
 */

import { memoize } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import type { Failure } from '../network/reachability.ts'
import type { PendingRange, TopologyChange } from '../replicas/pending-ranges.ts'
import { listPendingRanges } from '../replicas/pending-ranges.ts'
import { computeQuorum, isSerialLevel } from '../requests/consistency-level.ts'
import type { CoordinatorClass, RequirementCount } from '../requests/range-evaluation.ts'
import { createRangeCoordinatorView } from '../requests/range-evaluation.ts'
import type { ReplicaRequirement, RequestRequirement } from '../requests/request-requirements.ts'
import { getRequestBehavior } from '../requests/request-requirements.ts'
import type { CoordinatorView } from '../requests/request-result.ts'
import { countNeededReplicas, countRespondingReplicas, evaluateRequirements } from '../requests/request-result.ts'
import type { ClusterTopology, RingReplication } from '../ring/cluster-topology.ts'
import { getDatacenterRf } from '../ring/cluster-topology.ts'
import type { RequestOutcome } from './freshness.ts'
import { getLiveCoordinators } from './live-coordinators.ts'
import type { RequestErrors, RingAvailability } from './outcome.ts'
import { createCertainAvailability } from './request-evaluator.ts'
import type { ResolvedRequest } from './resolved-request.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'
import { getViewsByGroup } from './token-free-bounds.ts'

interface PendingQuery {
  readonly cluster: SimulatedCluster
  readonly failure: Failure
  readonly request: ResolvedRequest
}

type WriteOutcome = RequestOutcome & RequestErrors

/** Serial reads take part in Paxos too. A write at ANY waits for no replica. */
const waitsForPending = (requirement: RequestRequirement): requirement is ReplicaRequirement =>
  requirement.kind === 'replicas' &&
  requirement.level !== 'ANY' &&
  (requirement.forwarded ?? requirement.isCommit ?? isSerialLevel(requirement.level))

/** Lists the changes that give a request pending replicas to wait for. */
export function listAwaitedChanges(
  { topology, topologyChanges = [] }: SimulatedCluster,
  { replacements = [] }: Failure,
  { requirements, replication }: ResolvedRequest,
): readonly TopologyChange[] {
  const clauses = requirements.filter(waitsForPending).flatMap(({ clauses }) => clauses)
  const changes = [...topologyChanges, ...replacements.map(({ node }): TopologyChange => ({ node, kind: 'replacing' }))]
  return changes.filter(change => clauses.some(({ datacenter }) => affects(topology, replication, change, datacenter)))
}

/** With SimpleStrategy, a node of any datacenter can take over from one that leaves or moves. */
function affects(
  topology: ClusterTopology,
  replication: RingReplication,
  { node, kind }: TopologyChange,
  scope: string | null,
): boolean {
  const { datacenter } = topology.nodes[node]!
  if (replication.kind === 'simple' && (kind === 'leaving' || kind === 'moving')) return true
  return (scope ?? datacenter) === datacenter && getDatacenterRf(replication, datacenter) > 0
}

export function addPendingReplicas(query: PendingQuery, outcome: WriteOutcome): WriteOutcome {
  const { cluster, failure, request } = query
  if (outcome.verdict === 'fails' || !(cluster.topologyChanges ?? failure.replacements)) return outcome
  const changes = listAwaitedChanges(cluster, failure, request)
  if (changes.length === 0) return outcome

  // With known tokens, each range is checked. Otherwise the result is a bound from the numbers of replicas.
  const ranges = cluster.ring && listPendingRanges(cluster.ring, request.replication, changes)
  const shortage = ranges ? evaluateRanges(query, ranges, outcome) : boundShortage(query, changes)
  if (!shortage) return outcome

  const { verdict, ring, requirement, count } = shortage
  // If the replicas alone fall short, they remain the explanation.
  if (outcome.verdict === 'partial') return ranges ? { ...outcome, verdict, ring } : outcome
  if (verdict === 'unknown' && (outcome.verdict === 'unknown' || outcome.failsWith)) return outcome

  // EACH_QUORUM counts pending replicas only while it waits.
  const error = requirement.level === 'EACH_QUORUM' && count.datacenter !== null ? 'timeout' : requirement.errorKind
  return {
    verdict,
    ring,
    required: [count],
    dependsOnCoordinator: outcome.dependsOnCoordinator || verdict === 'survives',
    failsWith: verdict === 'unknown' ? null : error,
    reason: { kind: 'pending', level: requirement.level, changes },
  }
}

interface Shortage {
  readonly requirement: ReplicaRequirement
  readonly count: RequirementCount
}

type Verdict = Pick<RequestOutcome, 'verdict' | 'ring'>

/** The live replicas of one range in the scope of a clause, and its pending ones. */
type CountRange = (
  datacenter: string | null,
  requirement: ReplicaRequirement,
) => {
  readonly placed: number
  readonly alive: number
  readonly pending: number
  readonly lost: number
}

function findShortage({ cluster, request }: PendingQuery, countRange: CountRange): Shortage | undefined {
  const isPaxosV1 = cluster.paxos !== 'v2' || !getRequestBehavior(cluster.version)!.supportsPaxosV2
  for (const requirement of request.requirements.filter(waitsForPending))
    for (const { datacenter, needed: clause } of requirement.clauses) {
      const { placed, pending, lost, alive: natural } = countRange(datacenter, requirement)
      let needed = countNeededReplicas(clause, placed) + pending
      // Paxos v1 needs a majority of both kinds, and refuses a range with two pending replicas.
      if (isPaxosV1 && isSerialLevel(requirement.level))
        needed = pending > 1 ? placed + pending + 1 : computeQuorum(placed + pending)
      const alive = natural + pending - lost
      if (pending > 0 && alive < needed) return { requirement, count: { datacenter, needed, alive, pending } }
    }
  return undefined
}

interface PendingReach {
  readonly group: CoordinatorClass
  /** 1 for each node that some coordinators of the group reach as a pending replica. */
  readonly reaches: Uint8Array
}

/** A live replacement is down for reads, so the coordinators of one group can differ in whether they reach it. */
function listPendingReaches({ cluster, failure, request }: PendingQuery): readonly PendingReach[] {
  const groups = getLiveCoordinators(cluster, failure, request.datacenter)
  if (!failure.replacements?.some(({ isUp }) => isUp)) return groups.map(group => ({ group, reaches: group.reaches }))

  const started = getLiveCoordinators(cluster, startReplacements(failure), request.datacenter)
  return groups.flatMap(group => {
    const members = new Set(group.coordinators)
    const parts = started.filter(({ coordinators }) => coordinators.some(node => members.has(node)))
    return parts.map(({ reaches }) => ({ group, reaches }))
  })
}

const startReplacements = memoize((failure: Failure): Failure => {
  const isUp = (host: number) => failure.replacements!.some(({ node, isUp }) => isUp && node === host)
  return { ...failure, hosts: new Set([...failure.hosts].filter(host => !isUp(host))) }
})

function evaluateRanges(
  query: PendingQuery,
  ranges: readonly PendingRange[],
  { ring }: WriteOutcome,
): (Shortage & Verdict) | undefined {
  const { cluster, request } = query
  const { topology } = cluster
  const senders = listPendingReaches(query)

  let first: Shortage | undefined
  let lostShare = 0

  for (const range of ranges) {
    if (range.pending.length === 1 && senders.every(({ reaches }) => reaches[range.pending[0]!] === 1)) continue
    const shortages = senders.flatMap(({ group, reaches }) => {
      const view = createRangeCoordinatorView(topology, range, group)
      if (evaluateRequirements(request.requirements, view).kind !== 'ok') return []
      return findShortage(query, (datacenter, requirement) => {
        const pending = range.pending.filter(
          node => datacenter === null || topology.nodes[node]!.datacenter === datacenter,
        )
        return {
          placed: view.placed(datacenter),
          alive: countRespondingReplicas(requirement, view, datacenter),
          pending: pending.length,
          lost: sumBy(pending, node => 1 - reaches[node]!),
        }
      })
    })
    first ??= shortages.find(Boolean)
    if (shortages.length > 0 && shortages.every(Boolean)) lostShare += range.share
  }

  if (!first) return undefined
  if (lostShare === 0) return { ...first, verdict: ring.lower === 1 ? 'survives' : 'partial', ring }
  if (ring.fraction === null || !cluster.ring!.shares) return { ...first, verdict: 'partial', ring: unknownShare }
  const fraction = ring.fraction - lostShare < roundingError ? 0 : ring.fraction - lostShare
  return { ...first, verdict: fraction === 0 ? 'fails' : 'partial', ring: createCertainAvailability(fraction, 'exact') }
}

const roundingError = 1e-9

const unknownShare: RingAvailability = { fraction: null, basis: 'bounds', lower: 0, upper: 1 }

/** Finds what holds for any tokens. A node that joins or replaces is certain to be a pending replica of some range. */
function boundShortage(query: PendingQuery, changes: readonly TopologyChange[]): (Shortage & Verdict) | undefined {
  const { cluster, failure, request } = query
  const groups = getLiveCoordinators(cluster, failure, request.datacenter)
  const views = getViewsByGroup(cluster.topology, request.replication, groups)
  const cases = listPendingReaches(query).flatMap(sender =>
    views[groups.indexOf(sender.group)]!.map(view => ({ ...sender, view })),
  )
  const certain = changes
    .filter(({ kind }) => kind === 'joining' || kind === 'replacing')
    .map(change => ({ change, shortages: cases.map(one => findShortage(query, countOwnRange(query, change, one))) }))
    .find(({ shortages }) => shortages.every(Boolean))
  if (certain) {
    const isWhole = receivesEveryRange(query, certain.change)
    const ring = isWhole ? createCertainAvailability(0, 'bounds') : unknownShare
    return { ...certain.shortages.at(-1)!, verdict: isWhole ? 'fails' : 'partial', ring }
  }
  const possible = cases.map(one => findShortage(query, countWorstRange(query, changes, one))).find(Boolean)
  return possible && { ...possible, verdict: 'unknown', ring: unknownShare }
}

interface RangeCase extends PendingReach {
  readonly view: CoordinatorView
}

/** Counts a range that a node is a pending replica of. If it replaces a node, that one is a replica, and is dead. */
function countOwnRange(query: PendingQuery, change: TopologyChange, { reaches, view }: RangeCase): CountRange {
  const isLost = reaches[change.node] === 0
  return datacenter => {
    const lost = Number(isLost && affects(query.cluster.topology, query.request.replication, change, datacenter))
    const placed = view.placed(datacenter)
    const alive = Math.min(view.alive(datacenter), placed - Number(change.kind === 'replacing'))
    return { placed, alive, pending: lost, lost }
  }
}

/** A node that leaves or moves gives a range at most one pending replica, which is a member and not yet its replica. */
function countWorstRange(
  query: PendingQuery,
  changes: readonly TopologyChange[],
  { group, reaches, view }: RangeCase,
): CountRange {
  const { topology } = query.cluster
  const { replication } = query.request
  const listDownOwners = (scope: string | null): readonly number[] =>
    topology.ownersByDatacenter
      .flatMap((owners, index) => (scope === null || topology.datacenters[index] === scope ? owners : []))
      .filter(node => group.reaches[node] === 0)
  return (datacenter, requirement) => {
    const inScope = changes.filter(change => affects(topology, replication, change, datacenter))
    const down = listDownOwners(datacenter)
    const mayTakeOver = (change: TopologyChange, node: number): boolean =>
      !(change.kind === 'leaving' && change.node === node) &&
      affects(topology, replication, change, topology.nodes[node]!.datacenter)
    const isArriving = ({ kind }: TopologyChange): boolean => kind === 'joining' || kind === 'replacing'
    const placed = view.placed(datacenter)
    const successors = inScope.filter(change => !isArriving(change) && down.some(node => mayTakeOver(change, node)))
    const lost =
      inScope.filter(change => isArriving(change) && reaches[change.node] === 0).length +
      Math.min(successors.length, down.length - (placed - view.alive(datacenter)))
    const pending = isSerialLevel(requirement.level) ? inScope.length : lost
    return { placed, alive: countRespondingReplicas(requirement, view, datacenter), pending, lost }
  }
}

function receivesEveryRange(
  { cluster: { topology }, request: { replication } }: PendingQuery,
  { node, kind }: TopologyChange,
): boolean {
  const owners =
    replication.kind === 'simple'
      ? topology.ownersByDatacenter.flat()
      : topology.ownersByDatacenter[topology.datacenterByNode[node]!]!
  return getDatacenterRf(replication, topology.nodes[node]!.datacenter) >= owners.length + Number(kind === 'joining')
}
