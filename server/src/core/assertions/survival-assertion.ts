/**
 * Evaluates whether a request survives every failure that an assertion allows. The assertion may allow any N units of a
 * kind, including the client's own datacenter, either alone or combined with other units. A failed result reports the
 * smallest counterexample.
 */

import { hasHiddenTimeouts } from '../analysis/failure/outcome.ts'
import { hasScatteredEmptyReplicas, resolveClientRequest } from '../analysis/failure/resolved-request.ts'
import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { isMeshKind } from '../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../analysis/network/reachability.ts'
import { sumBy } from '../collections/lists.ts'
import { nameCommand } from '../format/commands.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { text } from '../format/text.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { hasAllUnits } from '../model/cluster/knowledge.ts'
import type { PreparedCluster } from '../model/cluster/prepared-cluster.ts'
import type { AssertedFailure } from '../project-config/assertion.ts'
import type { RequestAssessment } from '../simulation/assessment/assess-request.ts'
import { describeDriverDoubt } from '../simulation/assessment/driver-failover.ts'
import type { Dependency } from '../simulation/requests/dependencies.ts'
import type { ExpectedRequest } from '../simulation/requests/workload-requests.ts'
import type { ClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { computeTolerance } from '../simulation/tolerance/compute-tolerance.ts'
import type { FailureSize, ToleranceOptions } from '../simulation/tolerance/tolerance.ts'
import {
  adviseOnDependency,
  describeRoleOnset,
  explainDependency,
  nameDependentRequests,
  stateAuthReplication,
} from '../simulation/wording/dependency-messages.ts'
import { fixRouteDoubt, routeDoubtCauses } from '../simulation/wording/network-messages.ts'
import { nameTruncation, requestOperationNouns } from '../simulation/wording/operation-nouns.ts'
import { describeReplicaShortage, explainUnavailability } from '../simulation/wording/shortage-messages.ts'
import { describeTimeouts } from '../simulation/wording/timeout-messages.ts'
import { explainPendingReplicas } from '../simulation/wording/topology-changes.ts'
import { describeFailureUnit, formatUnitName, toFailureUnit } from '../simulation/wording/unit-names.ts'
import {
  type AssertionResult,
  createUndecidedResult,
  describeMissingRingTokens,
  describeMissingTopology,
  passedAssertionResult,
} from './assertion-result.ts'

/** What a remedy may leave out when it asks whether an assertion would hold. */
export type AssertionOptions = Pick<ToleranceOptions, 'dependencies' | 'samplesRings'>

export function evaluateSurvivalAssertion(
  cluster: PreparedCluster,
  request: ExpectedRequest,
  { any, named }: AssertedFailure,
  options: AssertionOptions,
): AssertionResult {
  const projection = getClusterAnalysisInput(cluster)
  const kinds = [...any, ...named].map(({ unit }) => unit)
  if (!projection.network && kinds.some(isMeshKind))
    return createUndecidedResult('no WireGuard files were found for the cluster')
  const fixed = named.map(({ unit, name }) => toFailureUnit(unit, name.value))
  const upTo = fixed.length + sumBy(any, ({ count }) => count)
  const failure = any.length === 1 && fixed.length === 0 ? any[0]!.unit : { any, fixed }
  const { mayFail, fails } = computeTolerance({ cluster }, request, failure, { ...options, upTo })
  if (fails.size <= upTo) return createFailedResult(request, fails, describeCounterexample(request, fails, kinds[0]!))
  const withoutZone = kinds.includes('zone') ? projection.topology.nodes.filter(({ zone }) => zone === undefined) : []
  if (withoutZone.length > 0) return createUndecidedResult(msg`no file states the zone of [node|nodes] ${withoutZone}`)
  if (mayFail.gap === 'no-client-datacenter')
    return createUndecidedResult(`the files include no node of datacenter ${request.client}`)
  if (mayFail.gap === 'topology' || any.some(({ unit }) => !hasAllUnits(cluster, unit)))
    return createUndecidedResult(describeMissingTopology(cluster, projection, kinds.includes('rack') ? 'rack' : 'node'))
  return mayFail.size <= upTo ? explainDoubt(projection, request, mayFail) : passedAssertionResult
}

const findDependency = ({ assessment, role }: FailureSize): Dependency | undefined =>
  assessment?.unmet?.dependency ?? role

const avoidTruncate = 'Remove the TRUNCATE, or limit the assertion to `read` or `write`'

const awaitTopologyChange =
  'Wait until the topology change has finished, and then update the saved output or the `state` of the node'

function explainDoubt(projection: ClusterAnalysisInput, request: ExpectedRequest, doubt: FailureSize): AssertionResult {
  const { assessment, units = [], gap } = doubt
  const dependency = findDependency(doubt)
  const routeDoubt = (assessment?.unmet?.outcome ?? assessment?.outcome)?.routeDoubt
  if (routeDoubt) return createUndecidedResult(`requests ${routeDoubtCauses[routeDoubt]}`, fixRouteDoubt[routeDoubt])

  if (dependency?.kind === 'role' && dependency.isAssumed)
    return createUndecidedResult(
      'requests need their role from system_auth, whose replication is unknown',
      stateAuthReplication,
    )
  if (dependency?.kind === 'views')
    return createUndecidedResult(
      `some ${nameDependentRequests(dependency)} may fail while ${describeOutage(units)}: ${explainDependency(dependency)}`,
      adviseOnDependency(dependency),
    )

  if (assessment?.outcome.changingNodes)
    return createUndecidedResult(
      `writes may fail while ${describeOutage(units)}${explainPendingReplicas(assessment.outcome)}`,
      awaitTopologyChange,
    )
  if (gap)
    return createUndecidedResult(
      'there are too many combinations of failures to simulate',
      'Assert fewer failures, or name them',
    )
  if (assessment?.driverDoubt)
    return createUndecidedResult(
      describeDriverDoubt(assessment.driverDoubt, assessment.outcome.clientDatacenter, request.loadBalancing),
    )

  return createUndecidedResult(
    assessment && hasHiddenTimeouts(assessment.outcome)
      ? `while ${describeOutage(units)}, ${describeTimeouts('writes', [assessment.outcome])}`
      : describeMissingFact(projection, request),
  )
}

function describeCounterexample(request: ExpectedRequest, failure: FailureSize, kind: FailureKind): Counterexample {
  const { size, units, assessment, counted } = failure
  const dependency = findDependency(failure)
  const datacenter = assessment?.outcome.clientDatacenter ?? request.client
  const cause =
    dependency &&
    msg`${datacenter !== request.client && `after a failover to ${datacenter}, `}${explainDependency(dependency)}`

  // The simulation found the exact units that break the request, so they can be named.
  if (units && assessment) {
    const isPartitioned = units.length > 0 && units.every(unit => isMeshKind(unit.kind) || unit.kind === 'link')
    return {
      outage: describeOutage(units),
      reason: cause ?? describeRequestFailure(request, assessment, isPartitioned),
    }
  }

  if (isMeshKind(kind))
    return {
      outage: `${pluralize(size, kind)} ${size === 1 ? 'is' : 'are'} down`,
      reason: cause ?? 'some coordinators get no answer from enough replicas',
    }

  // Otherwise the tokens decide which units they are, so the text describes them, as in "a rack in datacenter east that
  // holds the data".
  const one =
    kind === 'datacenter' && counted
      ? `datacenter ${counted.datacenter}`
      : msg`a ${kind}${counted && ` in datacenter ${counted.datacenter}`} that holds the data`
  return {
    outage: size === 1 ? `${one} is down` : `${size} ${kind}s that hold replicas of the same data are down`,
    brief: `with ${size === 1 ? `one ${kind}` : pluralize(size, kind)} down`,
    reason: cause ?? (counted ? describeReplicaShortage(counted.short) : 'part of the data is unavailable'),
  }
}

function describeRequestFailure(
  { client, failover, operation }: ExpectedRequest,
  { outcome, hasNoCoordinator }: RequestAssessment,
  isPartitioned: boolean,
): string {
  if (hasNoCoordinator)
    return failover.length === 0
      ? `no node is up in ${client}, and its clients have no failover datacenter`
      : `no node is up in ${client} or in ${formatList(failover)}, where its clients would fail over`
  if (hasHiddenTimeouts(outcome)) return describeTimeouts('requests', [outcome])
  if (operation === 'truncate') return 'it needs every node'
  if (outcome.changingNodes) return outcome.because
  if (outcome.verdict === 'survives') return 'some coordinators cannot reach enough replicas'
  const moved = outcome.clientDatacenter !== client && `after a failover to ${outcome.clientDatacenter}, `
  return msg`${moved}${outcome.verdict === 'partial' && 'for part of the data, '}${explainUnavailability(outcome, { isPartitioned })}`
}

/** Describes the unknown fact that would decide whether the request succeeds. */
function describeMissingFact(projection: ClusterAnalysisInput, request: ExpectedRequest): string {
  const { replication, operation, level, client } = request
  const read = resolveClientRequest(projection.simulated, replication, { operation, level, datacenter: client })
  if (read?.emptyRead || (read && hasScatteredEmptyReplicas(read)))
    return joinSentences(
      msg`[datacenter|datacenters] ${read.emptyDatacenters} [is|are] joining`,
      'and may answer reads without data until `nodetool rebuild` has finished',
    )
  return describeMissingRingTokens(projection)
}

interface Counterexample {
  /** A clause that names the failed units, such as `node db1 is down`. */
  readonly outage: string
  /** A shorter form for a headline, such as `with one node down`. */
  readonly brief?: string
  readonly reason: string
}

function createFailedResult(
  request: ExpectedRequest,
  failure: FailureSize,
  { outage, reason, brief }: Counterexample,
): AssertionResult {
  const { keyspace, operation, level, client } = request
  const { size } = failure
  const dependency = findDependency(failure)
  const fixedHelp =
    operation === 'truncate' ? avoidTruncate : failure.assessment?.outcome.changingNodes && awaitTopologyChange

  const onset = dependency?.kind === 'role' ? ` ${describeRoleOnset(dependency)}` : ''
  const requests =
    operation === 'truncate'
      ? nameTruncation(request)
      : `${requestOperationNouns[operation]} of keyspace ${code(keyspace)} at ${level}`
  const condition = size === 0 ? 'even with all nodes up' : `while ${outage}`
  const effect = `${requests} will fail for clients in ${client}${onset} (${reason})`

  return {
    kind: 'failed',
    size,
    reason: `${condition}, ${effect}`,
    ...(size <= 2 && (brief === undefined || size === 0 ? { outage: condition, effect } : { outage: brief })),
    ...(dependency && { dependency: dependency.kind }),
    ...(fixedHelp && { hasNoRemedy: true }),
    help: dependency
      ? adviseOnDependency(dependency)
      : (fixedHelp ??
        text`See what the keyspace tolerates with ${nameCommand('resilience', `--keyspace ${keyspace}`)}`),
    keyspace,
    datacenters: [client],
  }
}

/** Describes failed units in a clause, such as `nodes db1 and db2 are down`. */
function describeOutage(units: readonly FailureUnit[]): string {
  const kinds = new Set(units.map(({ kind }) => kind))
  if (units.length === 0) return 'all nodes are up'
  if (units.length > 1 && kinds.size === 1)
    return `${units[0]!.kind}s ${formatList(units.map(formatUnitName), 6)} are down`
  const labels = units.map(describeFailureUnit)
  return `${formatList(labels, 6)} ${units.length === 1 ? 'is' : 'are'} down`
}
