/** Decides what becomes of one request during a failure: where its clients send it, and whether that is good enough. */

import { isDatacenterDown, lacksCoordinators } from '../../analysis/failure/failure-summary.ts'
import type { AvailabilityVerdict } from '../../analysis/failure/outcome.ts'
import { resolveClientRequest } from '../../analysis/failure/resolved-request.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import type { ViewFanOut } from '../../analysis/failure/view-writes.ts'
import { judgeViewWrites } from '../../analysis/failure/view-writes.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { getSerialReadLevel, isLocalLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { getReplicationKey } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { hasRemoteNodes } from '../../model/client/client-routing.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { Dependency } from '../requests/dependencies.ts'
import { listDependencies } from '../requests/dependencies.ts'
import { type ClientRequest, canLeaveLiveDatacenter } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { isAssumedDatacenter, listSingleLostNodes, mayHaveCoordinators } from './assumed-nodes.ts'
import { type DriverDoubt, dependsOnChosenNodes, findCoordinatingDatacenter } from './driver-failover.ts'
import type { ExplainedOutcome } from './simulate-failure.ts'
import { findOutcome, getSimulatedCluster, type SimulatedFailure } from './simulated-failure.ts'

/** `unknown` means that a fact which the input does not give decides. */
export type Verdict = 'ok' | 'fails' | 'unknown'

/** Worst first. */
export const verdictOrder: readonly Verdict[] = ['fails', 'unknown', 'ok']

export const findWorstVerdict = (verdicts: readonly Verdict[]): Verdict =>
  verdictOrder.find(verdict => verdicts.includes(verdict)) ?? 'ok'

export interface RequestAssessment {
  readonly result: Verdict
  /** The outcome in the datacenter that the clients end up in. */
  readonly outcome: ExplainedOutcome
  /** No node accepts clients in the datacenter that the clients end up in. */
  readonly hasNoCoordinator: boolean
  /** The clients' own datacenter is down and another is not, but they are not set up to fail over. */
  readonly isStranded?: boolean
  /** Set if the result is unknown because of something that the driver decides. */
  readonly driverDoubt?: DriverDoubt
  /** Set if it has a worse effect than the `outcome` of the replicas, and so decides the result. */
  readonly unmet?: UnmetDependency
}

/** Returns undefined if the request has no outcome in the clients' own datacenter. */
export function assessRequest(simulated: SimulatedFailure, request: ClientRequest): RequestAssessment | undefined {
  const followed = followClients(simulated, request)
  const assessment = followed && doubtRetries(simulated, request, followed)
  const { basis, failure } = simulated
  if (!assessment || !basis.cluster.hasAssumedNodes) return assessment

  // The real cluster may have more nodes than were assumed. If all assumed nodes of a datacenter are down, a real one
  // may still coordinate, so it can be unknown where the clients send the request.
  const { client, failover } = request
  const mayCoordinate = (name: string): boolean => mayHaveCoordinators(basis.cluster, failure, name)
  // A driver leaves a live datacenter only once it has tried the nodes there.
  const hasLeft = assessment.outcome.clientDatacenter !== client && !failure.datacenters?.includes(client)
  const dependsOnNodes =
    mayCoordinate(client) ||
    (hasLeft && request.loadBalancing !== undefined && isAssumedDatacenter(basis.cluster, client)) ||
    (assessment.result === 'fails' && failover.some(mayCoordinate))
  if (!dependsOnNodes || (assessment.result === 'ok' && worksFromAnywhere(simulated, request))) return assessment

  // Only the real nodes show whether the clients still have a coordinator, or fail over.
  const local = combine(findOutcome(simulated, request, client)!, undefined)
  const failsAnyway = local.result === 'fails' && assessment.result === 'fails' && !failover.some(mayCoordinate)
  return { ...local, result: failsAnyway ? 'fails' : 'unknown' }
}

/** QUORUM counts the same replicas, whether its clients find another local coordinator or move. */
const worksFromAnywhere = ({ basis, failure, dependencies }: SimulatedFailure, request: ClientRequest): boolean =>
  (request.operation === 'read' || request.operation === 'write') &&
  !isLocalLevel(request.level) &&
  !failure.links?.length &&
  failure.tunnels.size === 0 &&
  listDependencies(basis, request, dependencies).length === 0

function followClients(simulated: SimulatedFailure, request: ClientRequest): RequestAssessment | undefined {
  const local = findOutcome(simulated, request, request.client)
  if (!local) return undefined

  const { failure, basis } = simulated
  const { topology } = getClusterAnalysisInput(basis.cluster)
  const isLocalDown = lacksCoordinators(topology, failure, request.client)
  const assessOutcome = (outcome: ExplainedOutcome): RequestAssessment =>
    combine(outcome, findUnmetDependency(simulated, request, outcome))

  const localUnmet = isLocalDown ? undefined : findUnmetDependency(simulated, request, local)
  const stays = { ...combine(local, localUnmet), hasNoCoordinator: isLocalDown }
  if (isStranded(simulated, request)) return { ...stays, isStranded: true }

  // Neither a timeout nor a read that returns no rows makes a client try elsewhere.
  const isUnavailable = local.verdict !== 'survives' && local.freshness !== 'empty' && local.failsWith !== 'timeout'
  if (!isLocalDown && !(isUnavailable && canLeaveLiveDatacenter(request))) return stays
  // Nor does Unauthorized, which comes before the replicas are counted.
  if (localUnmet && localUnmet.verdict !== 'unknown') return { ...stays, result: 'fails', unmet: localUnmet }

  // The clients move to the best datacenter that they may use and that has a live node. They leave a live datacenter
  // only if the other one gives a better result.
  const rank = (name: string): number => {
    const outcome = findOutcome(simulated, request, name)
    return outcome ? availabilityOrder.indexOf(getEffect(assessOutcome(outcome))) : -1
  }
  const driver = request.loadBalancing && { ...request, loadBalancing: request.loadBalancing }
  const targets = driver
    ? [findCoordinatingDatacenter(driver, { topology, failure }, rank) ?? []].flat()
    : request.failover
  const [target] = targets.filter(name => !lacksCoordinators(topology, failure, name)).sort((a, b) => rank(b) - rank(a))
  const outcome = target === undefined ? undefined : findOutcome(simulated, request, target)
  if (!outcome || (!isLocalDown && rank(target!) <= rank(request.client))) return stays

  // A driver that connects to only some of the remote nodes may have chosen ones that are down.
  const mayLackRemoteNodes =
    outcome.verdict === 'survives' && driver !== undefined && dependsOnChosenNodes(driver, { topology, failure }, rank)
  const final: ExplainedOutcome = mayLackRemoteNodes ? { ...outcome, verdict: 'unknown' } : outcome
  return {
    ...combine(final, assessOutcome(outcome).unmet ?? localUnmet),
    ...(mayLackRemoteNodes && { driverDoubt: 'remote-nodes' }),
  }
}

/** A driver with remote nodes is meant to fail over, even if the level of this request keeps it from doing so. */
function isStranded({ basis, failure }: SimulatedFailure, { client, failover, loadBalancing }: ClientRequest): boolean {
  const { topology } = getClusterAnalysisInput(basis.cluster)
  return (
    failover.length === 0 &&
    !hasRemoteNodes(loadBalancing) &&
    isDatacenterDown(topology, failure, client) &&
    topology.datacenters.some(name => !lacksCoordinators(topology, failure, name))
  )
}

/** A retry policy that is not modeled decides once the first attempt has failed, unless no retry could succeed. */
function doubtRetries(
  simulated: SimulatedFailure,
  request: ClientRequest,
  assessment: RequestAssessment,
): RequestAssessment {
  const { loadBalancing, client, failover, operation } = request
  const { outcome, hasNoCoordinator, unmet } = assessment
  if (!loadBalancing?.retries || hasNoCoordinator || (unmet && unmet.verdict !== 'unknown')) return assessment
  const { topology } = getClusterAnalysisInput(simulated.basis.cluster)
  const live = [client, ...failover].filter(name => !lacksCoordinators(topology, simulated.failure, name))
  const first = live[0] === client ? findOutcome(simulated, request, client)! : outcome
  if (first.failsWith === null) return assessment
  const canLower = loadBalancing.retries === 'any-level' && operation !== 'lwt' && operation !== 'truncate'
  const mayWork = live.some(name => {
    const retried = findOutcome(simulated, canLower ? { ...request, level: 'ONE' } : request, name)
    return retried !== undefined && judgeOutcome(retried) !== 'fails'
  })
  if (!mayWork) return assessment
  return { ...assessment, result: 'unknown', outcome: { ...outcome, verdict: 'unknown' }, driverDoubt: 'retries' }
}

function combine(outcome: ExplainedOutcome, unmet: UnmetDependency | undefined): RequestAssessment {
  const own = { result: judgeOutcome(outcome), outcome, hasNoCoordinator: false }
  if (!unmet || availabilityOrder.indexOf(unmet.verdict) >= availabilityOrder.indexOf(getEffect(own))) return own
  return { ...own, result: unmet.verdict === 'unknown' ? 'unknown' : 'fails', unmet }
}

/** Tells whether all, some or none of the requests succeed. */
function getEffect({ outcome, unmet }: Pick<RequestAssessment, 'outcome' | 'unmet'>): AvailabilityVerdict {
  const effects = {
    ok: 'survives',
    unknown: 'unknown',
    fails: outcome.verdict === 'fails' ? 'fails' : 'partial',
  } as const
  return unmet?.verdict ?? effects[judgeOutcome(outcome)]
}

/** Any lasting error fails, even for a share of the requests on one coordinator. So does a read that can be empty. */
export function judgeOutcome({ verdict, freshness, failsWith, timeouts }: ExplainedOutcome): Verdict {
  if (freshness === 'empty' || failsWith !== null) return 'fails'
  return verdict === 'unknown' || timeouts ? 'unknown' : 'ok'
}

/** A dependency that is not certain to be met. */
export interface UnmetDependency {
  readonly dependency: Dependency
  /** `partial` is for some roles, coordinators or writes. */
  readonly verdict: Exclude<AvailabilityVerdict, 'survives'>
  /** The outcome of a role read. */
  readonly outcome?: ExplainedOutcome
}

/** Checks whether a result is unknown only because the replication of `system_auth` is. */
export const needsAssumedRole = ({ unmet }: Pick<RequestAssessment, 'unmet'>): boolean =>
  unmet?.dependency.kind === 'role' && unmet.dependency.isAssumed

/** Worst first. */
const availabilityOrder: readonly AvailabilityVerdict[] = ['fails', 'partial', 'unknown', 'survives']

/** Finds the worst dependency of a request that the nodes of a datacenter coordinate, with the given outcome. */
function findUnmetDependency(
  simulated: SimulatedFailure,
  request: ClientRequest,
  { clientDatacenter: datacenter, verdict: ofReplicas }: ExplainedOutcome,
): UnmetDependency | undefined {
  const { basis, failure, dependencies } = simulated
  const unmet = listDependencies(basis, request, dependencies).flatMap((dependency): UnmetDependency | [] => {
    if (dependency.kind === 'views') {
      const write = dependency.isReadRepair ? toReadRepair(request) : request
      const verdict =
        ofReplicas === 'survives' &&
        chooseViewJudge(simulated)(getSimulatedCluster(basis), failure, { ...write, client: datacenter }, dependency)
      // No input shows whether replicas differ.
      return verdict && verdict !== 'survives'
        ? { dependency, verdict: dependency.isReadRepair ? 'unknown' : verdict }
        : []
    }
    const outcome = findOutcome(simulated, dependency, datacenter)!
    const verdict = getEffect({ outcome })
    return verdict === 'survives' ? [] : { dependency, outcome, verdict: dependency.isAssumed ? 'unknown' : verdict }
  })
  // A role that is only unknown must not hide a view.
  const rank = (other: UnmetDependency): number =>
    2 * availabilityOrder.indexOf(other.verdict) + Number(needsAssumedRole({ unmet: other }))
  return unmet.sort((a, b) => rank(a) - rank(b))[0]
}

/** A repair needs at most the acknowledgments of a write at the level of the read. */
const toReadRepair = (read: ClientRequest): ClientRequest => ({
  ...read,
  operation: 'write',
  level: isSerialLevel(read.level) ? getSerialReadLevel(read.level) : read.level,
})

/** Partners are known only if the nodes and racks are, wherever the failure takes some of the nodes. */
function chooseViewJudge({ basis: { cluster }, failure }: SimulatedFailure): typeof judgeViews {
  const { topology } = getClusterAnalysisInput(cluster)
  const { datacenters } = getKnowledge(cluster)
  const split = listSingleLostNodes(topology, failure).map(node => topology.nodes[node]!.datacenter)
  const isKnown = (datacenter: string): boolean =>
    !isAssumedDatacenter(cluster, datacenter) && datacenters.get(datacenter)?.racks !== 'some'
  const canPair = split.length === 0 ? !cluster.hasAssumedNodes : unique(split).every(isKnown)
  return canPair ? judgeViews : judgeAssumedViews
}

/** The real nodes decide which replicas are partners. They are in one datacenter, and fail together with it. */
const judgeAssumedViews = ({ topology }: SimulatedCluster, failure: Failure): AvailabilityVerdict =>
  listSingleLostNodes(topology, failure).length > 0 ? 'unknown' : 'survives'

const judgeViews = memoizeWithKey(
  (cluster: SimulatedCluster, failure: Failure, request: ClientRequest, views: ViewFanOut): AvailabilityVerdict => {
    const resolved = resolveClientRequest(cluster, request.replication, { ...request, datacenter: request.client })!
    return judgeViewWrites(cluster, failure, resolved, views)
  },
  (cluster, failure, { replication, level, commitLevel = level, client }, { perInsert, perUpdate }) => [
    cluster,
    failure,
    [getReplicationKey(replication), commitLevel, client, perInsert, perUpdate].join(),
  ],
)
