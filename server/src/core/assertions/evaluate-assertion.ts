/**
 * Evaluates an assertion from foretell.yaml against a cluster. A failed assertion comes with the smallest
 * counterexample, and an undecided one with the fact that is missing.
 */

import { resolveFailureUnits } from '../analysis/network/reachability.ts'
import { memoize } from '../cache/memoize.ts'
import { nameCommand } from '../format/commands.ts'
import { formatDuration } from '../format/duration.ts'
import { code } from '../format/message-template.ts'
import { bySurface, text } from '../format/text.ts'
import { getRingReplication } from '../model/client/workload.ts'
import { type Cluster, hasKnownNodes, type Keyspace } from '../model/cluster/cluster.ts'
import { completeCluster } from '../model/cluster/complete-cluster.ts'
import { getPreparation, type PreparedCluster } from '../model/cluster/prepared-cluster.ts'
import type { Fault } from '../model/fault.ts'
import { adviseOnRivals, describeRivals, listPossibleKeyspaces } from '../model/keyspace/competing-definitions.ts'
import { superuserReadLevel } from '../model/keyspace/logins.ts'
import { getDeclaredCluster } from '../model/observed/declared-cluster.ts'
import { listDisputes } from '../model/observed/differences.ts'
import { getRunningCluster } from '../model/observed/running-cluster.ts'
import type { SurvivalAssertion, ValidAssertion } from '../project-config/assertion.ts'
import { listSingleFailures } from '../simulation/assessment/single-failures.ts'
import { getOutageSettings } from '../simulation/recovery/failure-timeline.ts'
import { listExpectedRequests } from '../simulation/requests/expected-requests.ts'
import { hasUnknownUser } from '../simulation/requests/role-levels.ts'
import { type KeyspaceRequest, mayHaveNoClients } from '../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { prepareCluster } from '../simulation/scenario/prepare-cluster.ts'
import { buildScenario } from '../simulation/scenario/scenario.ts'
import type { AssessedCluster } from '../simulation/verdict/assess-failure.ts'
import { addKindDoubts, assessFailure, prepareAssessment } from '../simulation/verdict/assess-failure.ts'
import { listClusterFaults } from '../simulation/verdict/cluster-faults.ts'
import type { WorkspaceContext } from '../simulation/verdict/doubts.ts'
import { findUnconfirmed } from '../simulation/verdict/doubts.ts'
import { applyOverruling } from '../simulation/verdict/overruled-tunnels.ts'
import { ordinaryRoleAssumption } from '../simulation/wording/dependency-messages.ts'
import { describeMismatch } from '../simulation/wording/difference-messages.ts'
import { describeDoubts } from '../simulation/wording/doubt-messages.ts'
import { blameFault, locateFault, offerSuppression } from '../simulation/wording/fault-messages.ts'
import { toFailureUnit } from '../simulation/wording/unit-names.ts'
import { listGapsAffecting } from '../source/not-analyzed.ts'
import { listAssertedRequests, toRequestSelection } from './asserted-requests.ts'
import {
  type AssertionResult,
  checkEntityExists,
  createUndecidedResult,
  findWorstResult,
  listAssertedEntities,
  passedAssertionResult,
} from './assertion-result.ts'
import { evaluateAssumedSettings } from './assumed-requests.ts'
import { evaluateReachabilityAssertion } from './reachability-assertion.ts'
import { evaluateResidencyAssertion, findResidencyDoubt } from './residency-assertion.ts'
import type { AssertionOptions } from './survival-assertion.ts'
import { evaluateSurvivalAssertion } from './survival-assertion.ts'
import {
  evaluateHintDeliveryAssertion,
  evaluateLocalityAssertion,
  evaluateRebuildAssertion,
} from './time-assertions.ts'

const getResultCache: (cluster: Cluster) => Map<string, AssertionResult> = memoize(() => new Map())

/** Evaluates an assertion on the files, whatever found output says. */
export const evaluateAssertion = (
  cluster: Cluster,
  assertion: ValidAssertion,
  options?: AssertionOptions,
): AssertionResult => evaluateCached(getDeclaredCluster(cluster), assertion, options)

/** Results are cached by cluster and by the content of the assertion, ignoring its spans. */
function evaluateCached(
  cluster: Cluster,
  assertion: ValidAssertion,
  options: AssertionOptions = { samplesRings: true },
): AssertionResult {
  const cache = getResultCache(cluster)
  const key = JSON.stringify([assertion, options], (name, value) => (name === 'span' ? undefined : value))
  const result =
    cache.get(key) ??
    limitToAssumedNodes(cluster, assertion, evaluateUncached(prepareCluster(cluster, 'strict'), assertion, options))
  cache.set(key, result)
  return result
}

/** Like `evaluateAssertion`, but a fault or a doubt about the same requests leaves it undecided. */
export function settleAssertion(
  cluster: Cluster,
  assertion: ValidAssertion,
  workspace: WorkspaceContext,
): AssertionResult {
  const declared = getDeclaredCluster(cluster)
  const result = settleOnFiles(applyOverruling(declared, workspace), assertion, workspace)
  if (declared === cluster || result.kind === 'failed') return result

  // Found output may be old, so it refutes nothing. It may also be right.
  if (evaluateCached(getRunningCluster(cluster), assertion).kind !== 'failed') return result
  const missing = `it fails on the saved output, and ${describeMismatch(listDisputes(cluster))}`
  return { kind: 'undecidable', missing, help: 'Save the output again', isDisputed: true }
}

function settleOnFiles(cluster: Cluster, assertion: ValidAssertion, workspace: WorkspaceContext): AssertionResult {
  const completed = completeCluster(cluster)
  const result = settle(hasKnownNodes(cluster) ? cluster : completed, assertion, workspace)
  // Beside known nodes, assumed ones can only refute.
  const assumed = evaluateAssertion(completed, assertion)
  if (result.kind !== 'failed' && assumed.kind === 'failed') return assumed

  // The fault has its own error or warning, so the assertion does not fail as well.
  const fault = result.kind === 'holds' && findCoveredFault(cluster, assertion, workspace)
  if (!fault) return result
  return createUndecidedResult(
    `${blameFault(fault)}${fault.isBaselined ? ', which your baseline hides' : ''}`,
    `Fix the problem in ${locateFault(fault)} first. ${offerSuppression(fault)}`,
  )
}

/** An assertion is about the files, so no fault is excused because its node keeps running. */
function findCoveredFault(cluster: Cluster, assertion: ValidAssertion, workspace: WorkspaceContext): Fault | undefined {
  // Where requests go and where data is kept do not depend on whether the nodes work.
  if (assertion.kind !== 'survives' && assertion.kind !== 'reaches') return undefined
  const isAsked = (name: string): boolean =>
    assertion.kind === 'survives' && name === (assertion.keyspace?.value ?? name)
  const faults = listClusterFaults(getRunningCluster(cluster), workspace.faults?.standing ?? [], isAsked)
  return faults.find(({ hosts }) => assertion.kind === 'survives' || hosts.length > 0)
}

function settle(cluster: Cluster, assertion: ValidAssertion, workspace: WorkspaceContext): AssertionResult {
  const result = evaluateAssertion(cluster, assertion)

  // An assertion that holds may rest on stated facts that the files contradict. For `survives`, the assessment of the
  // failure below finds those doubts.
  const unconfirmed = result.kind === 'holds' && assertion.kind !== 'survives' && findUnconfirmed(cluster)
  if (unconfirmed && unconfirmed.reason === 'contradicted')
    return createUndecidedResult(describeDoubts([unconfirmed])[0]!.cause)
  if (result.kind === 'holds' && assertion.kind === 'stored only in')
    return findResidencyDoubt(cluster, assertion, workspace) ?? result
  if (result.kind !== 'holds' || (assertion.kind !== 'survives' && assertion.kind !== 'stays local')) return result

  // Prepare the same requests as the scorecard does, to find out what it would doubt.
  const scenario = buildScenario(cluster, { allUp: true, strict: 'other' })
  const selection = {
    ...toRequestSelection(assertion),
    ...(assertion.keyspace && { keyspaces: [assertion.keyspace.value] }),
  }
  const subject = prepareAssessment(scenario, selection, workspace)
  const { simulated, topology, network } = getClusterAnalysisInput(scenario.cluster)
  if (assertion.kind === 'stays local') return settleLocality(subject)
  const { any, named } = assertion.failure

  // Some doubts arise only with a failure of a certain kind, so assess one example of the asserted failure. For "any 2
  // nodes", the first two nodes are taken down.
  const units = [
    ...named.map(({ unit, name }) => toFailureUnit(unit, name.value)),
    ...any.flatMap(({ unit, count }) =>
      listSingleFailures(simulated, unit, false)
        .failures.slice(0, count)
        .map(single => single.unit),
    ),
  ]
  const kinds = [...any, ...named].map(({ unit }) => unit)
  const { doubts } = assessFailure(
    addKindDoubts(subject, kinds),
    resolveFailureUnits(topology, network, units).failure,
    true,
  )

  // The assertion has its own proof for further nodes, and may name other clients than the files do.
  const undecided = doubts.filter(({ reason }) => reason !== 'missing-nodes' && reason !== 'unresolved-name')
  const [doubt] = describeDoubts(undecided)
  if (doubt)
    return createUndecidedResult(doubt.cause, undecided[0]!.reason === 'not-analyzed' ? makeReadable : undefined)
  return needsOrdinaryRole(cluster, subject, assertion) ? assumedRoleResult : result
}

/** Assertions are in foretell.yaml, so the editor has none to create. */
const fromInit = bySurface(text` with the lines from ${nameCommand('init')}`, '')

const makeReadable = text`Correct what Foretell could not analyze, or describe it in foretell.yaml${fromInit}`

const assumedRoleResult: AssertionResult = { kind: 'holds', assuming: ordinaryRoleAssumption }

/** Checks whether the assertion would not hold for the default superuser, and some client may be that user. */
function needsOrdinaryRole(
  cluster: Cluster,
  { scenario, expected }: AssessedCluster,
  assertion: SurvivalAssertion,
): boolean {
  const { logins } = scenario
  if (!logins) return false
  return expected.requests.filter(hasUnknownUser).some(({ workload: _, ...request }) => {
    const read = { ...request, operation: 'read', level: superuserReadLevel, replication: logins.replication } as const
    return evaluateSurvivalAssertion(prepareCluster(cluster, 'as-given'), read, assertion.failure, {}).kind !== 'holds'
  })
}

/** Only a request that was not analyzed can leave the datacenter unnoticed. */
function settleLocality({ scenario: { cluster, logins }, doubts, expected }: AssessedCluster): AssertionResult {
  if (cluster.datacenters.length === 1) return passedAssertionResult
  const entries = doubts.flatMap(doubt =>
    doubt.reason === 'not-analyzed'
      ? listGapsAffecting({ complete: false, notAnalyzed: doubt.entries }, ['clients'])
      : [],
  )
  if (entries.length > 0)
    return createUndecidedResult(describeDoubts([{ reason: 'not-analyzed', entries }])[0]!.cause, makeReadable)
  return logins && expected.requests.some(hasUnknownUser) ? assumedRoleResult : passedAssertionResult
}

export const assumedNodesResult: AssertionResult = {
  kind: 'undecidable',
  missing: 'no file has the nodes, so they are only assumed',
  help: text`List the nodes in foretell.yaml${fromInit}, or add the output of \`nodetool status\``,
}

/** A replication map can refute that an outage is survived. Only real nodes can confirm it, or show settings. */
function limitToAssumedNodes(cluster: Cluster, assertion: ValidAssertion, result: AssertionResult): AssertionResult {
  const needsNoNodes = assertion.kind === 'stays local' || assertion.kind === 'stored only in'
  if (!getPreparation(cluster).hasAssumedNodes || result.kind === 'elsewhere' || needsNoNodes) return result
  const isRefuted = result.kind === 'failed' && assertion.kind === 'survives' && assertion.outageSeconds === undefined
  return isRefuted ? result : assumedNodesResult
}

function evaluateUncached(
  cluster: PreparedCluster,
  assertion: ValidAssertion,
  options: AssertionOptions,
): AssertionResult {
  // A cluster that lacks an allowed datacenter can still have the keyspace in another.
  if (assertion.kind === 'stored only in') return evaluateResidencyAssertion(cluster, assertion)

  const hasForeignEntity = listAssertedEntities(assertion).some(
    entity => checkEntityExists(cluster, entity.unit, entity.name) !== 'yes',
  )
  if (hasForeignEntity) return { kind: 'elsewhere' }

  if (assertion.kind === 'reaches') return evaluateReachabilityAssertion(cluster, assertion)
  if (assertion.kind === 'delivered') return evaluateHintDeliveryAssertion(cluster, assertion)
  if (assertion.kind === 'rebuilt') return evaluateRebuildAssertion(cluster, assertion)

  const keyspaces = assertion.keyspace
    ? cluster.keyspaces.filter(({ name }) => name === assertion.keyspace!.value)
    : cluster.keyspaces.filter(({ isSystem, replication }) => !isSystem && replication.kind !== 'local')
  if (keyspaces.length === 0) return createUndecidedResult('these files define no keyspace')

  const evaluate = (keyspace: Keyspace): AssertionResult =>
    assertion.kind === 'survives'
      ? evaluateKeyspace(cluster, keyspace, assertion, options)
      : evaluateLocalityAssertion(cluster, keyspace, assertion)
  return findWorstResult(
    keyspaces.map(keyspace => {
      const [first, ...others] = listPossibleKeyspaces(keyspace).map(evaluate)
      return others.every(({ kind }) => kind === first!.kind)
        ? first!
        : createUndecidedResult(describeRivals(keyspace.rivals!, undefined), adviseOnRivals(keyspace.rivals!, cluster))
    }),
  )
}

function evaluateKeyspace(
  cluster: PreparedCluster,
  keyspace: Keyspace,
  assertion: SurvivalAssertion,
  options: AssertionOptions,
): AssertionResult {
  if (!getRingReplication(keyspace))
    return createUndecidedResult(`the replication of keyspace ${code(keyspace)} is unknown`)
  const requests = listAssertedRequests(keyspace, assertion)
  if (!requests.ok) return createUndecidedResult(requests.error)

  const evaluate = (request: KeyspaceRequest): AssertionResult => {
    const result = evaluateSurvivalAssertion(cluster, request, assertion.failure, options)
    return result.kind === 'failed' && mayHaveNoClients(request)
      ? createUndecidedResult(
          `foretell.yaml does not say which datacenter the clients of keyspace ${code(keyspace)} are in`,
        )
      : result
  }

  const result = findWorstResult([
    ...requests.value.map(evaluate),
    ...evaluateHintCoverage(cluster, keyspace, assertion),
  ])
  if (result.kind !== 'holds') return result

  const unresolved = listExpectedRequests(cluster, { keyspaces: [keyspace.name] }).unresolved.find(
    ({ kind }) => kind === 'datacenter',
  )
  if (unresolved && assertion.clientDatacenters.length === 0)
    return createUndecidedResult(`the files include no node of datacenter ${unresolved.name}`)

  return evaluateAssumedSettings(cluster, requests.value, assertion, request => evaluate(request).kind === 'holds')
}

/**
 * Checks a duration clause such as `for 6h`: hints must cover every write during the outage, so that no repair is
 * needed.
 */
function evaluateHintCoverage(
  cluster: Cluster,
  { name }: Keyspace,
  { failure: asserted, outageSeconds }: SurvivalAssertion,
): readonly AssertionResult[] {
  if (outageSeconds === undefined) return []
  const { topology, network } = getClusterAnalysisInput(cluster)
  const named = asserted.named.map(({ unit, name: unitName }) => toFailureUnit(unit, unitName.value))
  // Hints may be disabled for any one datacenter, so each is checked.
  const failures =
    asserted.any.length > 0
      ? topology.datacenters.map(datacenter => [toFailureUnit('datacenter', datacenter)])
      : [named]
  return failures.flatMap(units => {
    const settings = getOutageSettings(cluster, resolveFailureUnits(topology, network, units).failure, [name])
    const cause = findRepairReason(settings, outageSeconds)
    if (cause === undefined) return []
    const reason = `keyspace ${code(name)} will need a repair after the outage (${cause})`
    return [{ kind: 'failed', size: 1, reason, keyspace: name, datacenters: [] }]
  })
}

function findRepairReason(settings: ReturnType<typeof getOutageSettings>, forSeconds: number): string | undefined {
  if (settings.noHintsReason !== undefined) {
    const problem = settings.hintsEnabled ? 'some writes get no hints' : 'no hints are stored'
    return `${problem} because ${settings.noHintsReason}`
  }
  if (settings.maxHintWindow < forSeconds)
    return `hints are stored for only ${formatDuration(settings.maxHintWindow * 1000, 'rounded')}`
  const expired = settings.tables?.find(({ gcGraceSeconds }) => gcGraceSeconds < forSeconds)
  if (!expired) return undefined
  const grace = formatDuration(expired.gcGraceSeconds * 1000, 'rounded')
  return `hints for table ${code(expired.name)} expire after its gc_grace_seconds of ${grace}`
}
