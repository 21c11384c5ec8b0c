/** The scorecard of a cluster: the worst verdict over all single failures of each kind. */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { failureKinds } from '../../analysis/network/failure-kinds.ts'
import { type FailureUnit, noFailure } from '../../analysis/network/reachability.ts'
import type { Task } from '../../control-flow/task.ts'
import { findWorstVerdict, needsAssumedRole, type Verdict } from '../assessment/assess-request.ts'
import { dependsOnRealNodes } from '../assessment/assumed-nodes.ts'
import { addDownNodes } from '../assessment/down-node-impact.ts'
import { distinguishesNodes, isOnlyUnit, listSingleFailures, type UnitFailure } from '../assessment/single-failures.ts'
import { listLoginRequests } from '../requests/expected-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { computeTolerance } from '../tolerance/compute-tolerance.ts'
import {
  type AssessedCluster,
  type Assessment,
  addKindDoubts,
  assessFailure,
  countsForVerdict,
  isAssumedToSwitch,
  isNewFailure,
  listFailingDefaults,
  mayBeUnsent,
  type RequestResult,
} from './assess-failure.ts'
import type { Doubt } from './doubts.ts'
import { listDatacentersLeftByDrivers, losesOnlyOwnDatacenter, rankByDatacenter } from './lost-datacenters.ts'
import { combineMovedTraffic, type MovedTraffic } from './moved-traffic.ts'
import { findAssumedNetworkDoubt, isSplitDoubt } from './network-doubts.ts'
import { hasOnlyLoginProblems, lacksOnlyLogins } from './unknown-logins.ts'

export interface ScorecardRow extends MovedTraffic {
  readonly kind: FailureKind
  readonly result: Verdict
  /** The failure that decides the result, or the first if all are tolerated. An assumed network may have none. */
  readonly unit: FailureUnit | undefined
  /** One unit for each group whose failures are certain to have the same effect. */
  readonly distinctUnits: readonly FailureUnit[]
  readonly assessment: Assessment
  /** Some failure is tolerated only if clients that no file declares switch to another datacenter. */
  readonly needsSwitch: boolean
  /** In a row that is OK, what one of the failures would break at the LOCAL_QUORUM that no client uses. */
  readonly failingDefaults?: readonly RequestResult[]
  /** The loss of some datacenter is tolerated only because a driver there fails over. */
  readonly needsDriver?: boolean
  /** Only some of the failures were simulated. */
  readonly isTruncated: boolean
}

export interface Scorecard {
  /** The verdict without any further failure. */
  readonly current: Assessment
  /** Smallest failures first. A kind that the cluster does not have gets no row. */
  readonly rows: readonly ScorecardRow[]
}

/** The failures are in addition to the nodes that saved output shows as down. */
export function* computeScorecard(subject: AssessedCluster): Task<Scorecard> {
  const { scenario, expected } = subject
  const { simulated } = getClusterAnalysisInput(scenario.cluster)
  const logins = scenario.logins ?? scenario.possibleLogins
  const requests = [...expected.requests, ...(logins ? listLoginRequests(scenario.cluster, logins) : [])]
  const dependsOnTokens =
    scenario.rivalKeyspaces.length > 0 || requests.some(request => distinguishesNodes(scenario, request))

  const current = assessFailure(subject, addDownNodes(scenario, noFailure))
  // If a request fails already, the first failure is likely to show that too.
  const seeksNew = failsOnlyAsAlways(scenario, current)
  // Each pass is a value of `onlyCertain`. The first one is fast because it samples no token rings.
  const passes = current.result === 'fails' && !seeksNew ? [false] : [true, false]

  const rows: ScorecardRow[] = []
  for (const kind of failureKinds) {
    const { failures, isTruncated } = listSingleFailures(simulated, kind, dependsOnTokens)
    const common = { kind, distinctUnits: failures.map(({ unit }) => unit), isTruncated }
    const doubted = addKindDoubts(subject, [kind])

    // If the network is only partly known, this kind gets a row although none of its units is known.
    if (
      failures.length === 0 &&
      findAssumedNetworkDoubt(scenario.cluster, [kind]) &&
      !dependsOnRealNodes(scenario.cluster, kind)
    ) {
      const assessment = assessFailure(doubted, addDownNodes(scenario, noFailure))
      rows.push({ ...common, result: assessment.result, unit: undefined, assessment, needsSwitch: false })
    }

    // Losing the only datacenter is no failure to tolerate, and the only rack of a datacenter is that datacenter.
    if (failures.every(({ unit }) => isOnlyUnit(simulated.topology, unit))) continue
    const assessed = yield* assessUntilFailure(
      doubted,
      failures.map(({ unit, failure }) => ({ unit, failure: addDownNodes(scenario, failure) })),
      passes,
      assessment => isWorstOfKind(assessment, kind, seeksNew),
    )

    // If not every unit was tried, the row cannot be "ok". It fails if some unit is certain to break a request, even
    // though it is unknown which one.
    const worst = assessed.reduce((a, b) => (rankAssessment(b) > rankAssessment(a) ? b : a))
    const ofSingles = findWorstVerdict([worst.assessment.result, isTruncated ? 'unknown' : 'ok'])
    const result =
      ofSingles === 'unknown' && !isTruncated && mustSomeFail(subject, worst.assessment, kind) ? 'fails' : ofSingles

    const needsSwitch = assessed.some(({ assessment }) => assessment.results.some(isAssumedToSwitch))
    const moved = combineMovedTraffic(isTruncated ? [] : assessed.map(({ assessment }) => assessment))
    const failingDefaults = result === 'ok' ? findFailingDefaults(subject, failures) : []
    const needsDriver = assessed.some(restsOnDriver)
    rows.push({ ...common, result, ...worst, ...moved, needsSwitch, needsDriver, failingDefaults })
  }
  return { current, rows }
}

/** Checks whether no other failure of a kind can be worse. With `seeksNew`, what fails anyway does not count. */
function isWorstOfKind({ result, results, trafficMovesTo }: Assessment, kind: FailureKind, seeksNew: boolean): boolean {
  if (trafficMovesTo || !(seeksNew ? results.some(isNewFailure) : result === 'fails')) return false

  // That a client in dublin stops with dublin is no news. That it also stops without madrid is.
  return kind !== 'datacenter' || results.some(request => request.result === 'fails' && rankByDatacenter(request) === 0)
}

function findFailingDefaults(subject: AssessedCluster, failures: readonly UnitFailure[]): readonly RequestResult[] {
  for (const { failure } of failures) {
    const failing = listFailingDefaults(subject, failure)
    if (failing.length > 0) return failing
  }
  return []
}

/** Checks whether a request fails whose own datacenter is up, or that a failover does not save. */
export const failsElsewhere = ({ results }: Assessment): boolean =>
  results.some(request => isNewFailure(request) && !losesOnlyOwnDatacenter(request))

/**
 * Finds the smallest failure that breaks a request, even if its traffic moves. A datacenter that takes only its own
 * clients along comes last. There is none if a request fails already.
 */
export function findWeakestRow({ current, rows }: Scorecard): ScorecardRow | undefined {
  if (current.result === 'fails') return undefined
  const failing = rows.filter(row => row.result === 'fails' && !row.trafficMovesTo)
  return failing.find(row => row.kind !== 'datacenter' || failsElsewhere(row.assessment)) ?? failing[0]
}

/** Checks that some requests work now, and that the others fail with all nodes up too, as to a leftover keyspace. */
export const failsOnlyAsAlways = ({ savedState }: Scenario, { result, results }: Assessment): boolean =>
  result === 'fails' &&
  results.some(request => request.result === 'ok' && request.source !== 'login') &&
  !(savedState?.down.length && results.some(isNewFailure))

/** Counting the replicas proves a failure despite these doubts. */
const leavesCountsValid: ReadonlySet<Doubt['reason']> = new Set([
  'assumed-network',
  'chance-datacenter',
  'possible-gateway',
  'stalled-join',
  'missing-nodes',
  'unknown-racks',
  'unseen-requests',
])

/** The tokens or the missing nodes may leave undecided only which unit it is that a request cannot do without. */
function mustSomeFail(subject: AssessedCluster, { results, doubts }: Assessment, kind: FailureKind): boolean {
  const { scenario } = subject
  if (
    scenario.derived ||
    // An assumed RF is limited by the known nodes, so it says nothing about a larger cluster.
    (scenario.assumedKeyspaces.size > 0 && doubts.some(({ reason }) => reason === 'missing-nodes')) ||
    !doubts.every(doubt => isSplitDoubt(doubt) || leavesCountsValid.has(doubt.reason))
  )
    return false
  return results.some(
    request =>
      request.result === 'unknown' &&
      request.source !== 'login' &&
      !needsAssumedRole(request) &&
      !mayBeUnsent(subject, request) &&
      computeTolerance(scenario, request, kind, { upTo: 1, samplesRings: true }).fails.size <= 1,
  )
}

export const mayBeNewFailure = (result: RequestResult): boolean =>
  result.result !== 'ok' && !result.chronic && countsForVerdict(result)

type AssessedUnit = Pick<ScorecardRow, 'unit' | 'assessment'>

const restsOnDriver = ({ unit, assessment }: AssessedUnit): boolean =>
  unit?.kind === 'datacenter' && listDatacentersLeftByDrivers(assessment.results).length > 0

/** Of the failures with an unknown result, one that may break a request tells the most. */
function rankAssessment({ assessment }: AssessedUnit): number {
  const { result, results, assumesOrdinaryRole, trafficMovesTo } = assessment
  if (result === 'ok') return Number(assumesOrdinaryRole)
  if (lacksOnlyLogins(assessment)) return 2
  if (result === 'unknown') return hasOnlyLoginProblems(assessment) ? 3 : 4
  if (trafficMovesTo) return 5 + Number(assumesOrdinaryRole)

  // Worst is a new failure of clients whose own datacenter is up, because no failover helps them.
  const datacenterRanks = results.filter(isNewFailure).map(rankByDatacenter)
  return (
    7 +
    Number(results.some(mayBeNewFailure)) +
    [2, 1, 0].filter(rank => datacenterRanks.some(own => own <= rank)).length
  )
}

/** Rings are sampled only if no failure is certain to break a request, and only where the tokens decide. */
function* assessUntilFailure(
  subject: AssessedCluster,
  failures: readonly UnitFailure[],
  passes: readonly boolean[],
  isDecisive: (assessment: Assessment) => boolean,
): Task<readonly AssessedUnit[]> {
  const assessed: AssessedUnit[] = []
  // In a partly known cluster, an outcome that the first pass left to the tokens has the basis `bounds`.
  const isFinal = ({ outcome }: RequestResult): boolean =>
    outcome.ring.basis !== 'unknown' && !(subject.scenario.cluster.hasAssumedNodes && outcome.verdict === 'unknown')
  for (const onlyCertain of passes)
    for (const [index, { unit, failure }] of failures.entries()) {
      if (assessed[index]?.assessment.results.every(isFinal)) continue
      yield `${unit.kind} failures`
      const assessment = assessFailure(subject, failure, onlyCertain)
      assessed[index] = { unit, assessment }
      if (isDecisive(assessment)) return assessed
    }
  return assessed
}
