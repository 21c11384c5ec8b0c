/**
 * Evaluates whether a request survives every failure that an assertion allows. The assertion may allow any N units of a
 * kind, including the client's own datacenter, either alone or combined with other units. A failed result reports the
 * smallest counterexample.
 */

import {
  computeResilienceRows,
  type FailureUnitKind,
  type MinimalCutSets,
  type ResilienceRow,
} from '../analysis/cut-sets/resilience-rows.ts'
import { findSinglePointsOfFailure } from '../analysis/failure/failure-point-search.ts'
import { isNetworkOnlyFailure } from '../analysis/failure/failure-summary.ts'
import { hasHiddenTimeouts } from '../analysis/failure/outcome.ts'
import { hasScatteredEmptyReplicas, resolveClientRequest } from '../analysis/failure/resolved-request.ts'
import type { SinglePointOfFailure } from '../analysis/failure/single-points-of-failure.ts'
import { type FailureUnit, listGateways, resolveFailureUnits } from '../analysis/network/reachability.ts'
import { getRequestRequirements } from '../analysis/requests/request-requirements.ts'
import { getReplicationKey } from '../analysis/ring/cluster-topology.ts'
import { memoize } from '../cache/memoize.ts'
import { sumBy, unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { type Cluster, isClusterComplete } from '../model/cluster/cluster.ts'
import type { AssertedFailure, AssertedFailureUnit } from '../model/project-config/assertion.ts'
import { assessRequest, type RequestAssessment } from '../simulation/assessment/assess-request.ts'
import { describeChosenNodes } from '../simulation/assessment/driver-failover.ts'
import { distinguishesNodes, listSingleFailures } from '../simulation/assessment/single-failures.ts'
import { buildFailureQuery } from '../simulation/assessment/workload-tolerance.ts'
import type { ExpectedRequest } from '../simulation/requests/workload-requests.ts'
import type { ClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { holdsWithMoreNodes } from '../simulation/verdict/doubts.ts'
import { requestOperationNouns } from '../simulation/wording/operation-nouns.ts'
import { describeReplicaShortage, explainUnavailability } from '../simulation/wording/shortage-messages.ts'
import { describeTimeouts } from '../simulation/wording/timeout-messages.ts'
import { describeFailureUnit, formatUnitName } from '../simulation/wording/unit-names.ts'
import {
  type AssertionResult,
  createUndecidedResult,
  describeMissingRingTokens,
  describeMissingTopology,
  passedAssertionResult,
  toFailureUnit,
} from './assertion-result.ts'
import { enumerateChoices, listUnits } from './failure-combinations.ts'

/** A request that an assertion covers, on one keyspace. */
export interface AssertedRequest {
  readonly cluster: Cluster
  readonly projection: ClusterAnalysisInput
  readonly request: ExpectedRequest
}

type UnitAllowance = AssertedFailure['any'][number]

export function evaluateSurvivalAssertion(context: AssertedRequest, { any, named }: AssertedFailure): AssertionResult {
  const units = [...any, ...named].map(({ unit }) => unit)
  if (!context.projection.network && units.some(unit => unit === 'tunnel' || unit === 'gateway'))
    return createUndecidedResult('no WireGuard files were found for the cluster')
  const fixed = named.map(({ unit, name }) => toFailureUnit(unit, name.value))
  const [only] = any
  const kind = only && cutSetKindByUnit[only.unit]
  if (!kind || any.length > 1 || fixed.length > 0 || context.request.failsOverWhenUnavailable) {
    const result = evaluateByEnumeration(context, any, fixed)
    const withoutZone = context.projection.topology.nodes.filter(({ zone }) => zone === undefined)
    return result.kind !== 'failed' && units.includes('zone') && withoutZone.length > 0
      ? createUndecidedResult(msg`no file states the zone of [node|nodes] ${withoutZone}`)
      : result
  }
  const result = evaluateByCutSets(context, only, kind)
  return (result.kind === 'undecidable' && findFailingUnit(context, only.unit)) || result
}

/** Without tokens, cut sets in a mesh are often only bounded, although some single failure is certain to be one. */
function findFailingUnit(context: AssertedRequest, unit: AssertedFailureUnit): AssertionResult | undefined {
  const { projection, request } = context
  if (!projection.network) return undefined
  const { failures } = listSingleFailures(projection.simulated, unit, distinguishesNodes(request))
  for (const units of [[], ...failures.map(failure => [failure.unit])]) {
    const result = evaluateFailure(context, units)
    if (result.kind === 'failed') return result
  }
  return undefined
}

// Any N units of one kind: decided by minimal cut sets

const cutSetKindByUnit: { readonly [U in AssertedFailureUnit]?: FailureUnitKind } = {
  node: 'nodes',
  rack: 'racks',
  datacenter: 'datacenters',
  tunnel: 'tunnels',
  gateway: 'gateways',
}

function evaluateByCutSets(
  context: AssertedRequest,
  { count, unit }: UnitAllowance,
  kind: FailureUnitKind,
): AssertionResult {
  const { cluster, projection, request } = context
  const row = findResilienceRow(context)
  if (!row) return createUndecidedResult(`the files include no node of datacenter ${request.client}`)
  const cutSets = row.smallestFatal[kind]
  const isFullyKnown = areUnitsKnown(cluster, unit)
  const clientUnits = listClientUnits(projection, request.client, unit)
  if (isFullyKnown && cutSets.size !== null && cutSets.size <= count && cutSets.basis === 'exact') {
    const named = cutSets.sets.length === 0 && findFailingUnit(context, unit)
    const result = named || evaluateCutSets(context, { ...cutSets, size: cutSets.size }, unit, clientUnits)
    return result.kind === 'holds' ? evaluateByEnumeration(context, [{ count, unit }], []) : result
  }
  const singleFailure = findSingleCutUnit(context, unit)
  if (singleFailure) return reportSingleFailure(context, singleFailure)
  if (clientUnits && clientUnits.length <= count && (isFullyKnown || unit === 'datacenter')) {
    const rest = request.failover.length > 0 ? count - clientUnits.length : 0
    const result = evaluateByEnumeration(context, rest > 0 ? [{ count: rest, unit }] : [], clientUnits)
    if (result.kind !== 'holds') return result
  }
  if (!isFullyKnown) return createUndecidedResult(describeMissingTopology(cluster, projection, unit))
  return evaluateSearchBounds(context, cutSets, { count, unit })
}

/**
 * Turns the minimal cut sets into a result. Returns `passed` if the clients of a failed datacenter may still be served
 * elsewhere.
 */
function evaluateCutSets(
  context: AssertedRequest,
  { size, sets }: MinimalCutSets & { readonly size: number },
  unit: AssertedFailureUnit,
  clientUnits: readonly FailureUnit[] | undefined,
): AssertionResult {
  const [set] = sets
  if (set)
    return evaluateFailure(
      context,
      set.map(name => toFailureUnit(unit, name)),
    )
  const mayFailOver = context.request.failover.length > 0 && clientUnits !== undefined && clientUnits.length <= size
  return mayFailOver ? passedAssertionResult : reportUnnamedCutSet(context, size, unit)
}

/** In larger clusters, simulating one failure takes too long to enumerate many of them. */
const maxNodesToEnumerate = 100

/**
 * Passes unless a failure of the asserted size may be a cut set, either for some token assignment or because the search
 * stopped at a smaller size.
 */
function evaluateSearchBounds(
  context: AssertedRequest,
  { size, atLeast }: MinimalCutSets,
  allowance: UnitAllowance,
): AssertionResult {
  const { topology } = context.projection
  if (size !== null && size <= allowance.count) return createUndecidedResult(describeMissingFact(context))
  if (atLeast === undefined || atLeast > allowance.count) return passedAssertionResult
  if (topology.nodes.length <= maxNodesToEnumerate) return evaluateByEnumeration(context, [allowance], [])
  return createUndecidedResult(
    `${topology.nodes.length} nodes with different sets of tunnels can fail in too many ways to simulate`,
  )
}

/** Resilience rows, keyed by replication, operation, consistency levels and client datacenter. */
const getRowCache: (cluster: Cluster) => Map<string, ResilienceRow | undefined> = memoize(() => new Map())

function findResilienceRow({ cluster, projection, request }: AssertedRequest): ResilienceRow | undefined {
  const { replication, operation, level, commitLevel, client } = request
  const rows = getRowCache(cluster)
  const key = `${getReplicationKey(replication)} ${operation} ${level} ${commitLevel ?? ''} ${client}`
  if (!rows.has(key)) {
    const [row] = computeResilienceRows(projection.simulated, [{ name: '', replication }], {
      operations: [operation],
      levels: [level],
      ...(commitLevel ? { commitLevels: [commitLevel] } : {}),
      clientDatacenters: [client],
    })
    rows.set(key, row)
  }
  return rows.get(key)
}

/** Returns true if the known counts of nodes and racks are the real ones. */
function areUnitsKnown(cluster: Cluster, unit: AssertedFailureUnit): boolean {
  return (
    isClusterComplete(cluster) && (unit !== 'rack' || !cluster.datacenters.some(({ racksUnknown }) => racksUnknown))
  )
}

/**
 * Finds a single unit whose failure breaks the request regardless of the rest of the cluster. The result is certain
 * even if the cluster is only partly known.
 */
function findSingleCutUnit({ cluster, projection, request }: AssertedRequest, unit: AssertedFailureUnit) {
  const { replication, operation, level, commitLevel, client } = request
  const { paxos, version } = projection.simulated
  const resolved = getRequestRequirements(
    { operation, level, datacenter: client, ...(commitLevel ? { commitLevel } : {}), ...(paxos ? { paxos } : {}) },
    replication,
    version,
  )
  if (resolved.kind !== 'checks' || (unit !== 'node' && unit !== 'rack' && unit !== 'datacenter')) return undefined
  const query = buildFailureQuery(cluster, replication, resolved.requirements, client)
  return findSinglePointsOfFailure(query, unit).find(({ certainty }) => certainty !== 'possible')
}

function reportSingleFailure(
  context: AssertedRequest,
  { kind, datacenter, units, short }: SinglePointOfFailure,
): AssertionResult {
  const [name = ''] = units
  const outage = {
    node: `any node in datacenter ${datacenter} that holds the data is down`,
    rack:
      units.length === 1
        ? `rack ${datacenter}/${name} is down`
        : `one of the racks ${formatList(units)} in datacenter ${datacenter} is down`,
    datacenter: `datacenter ${datacenter} is down`,
    tunnel: `tunnel ${name} is down`,
    gateway: `gateway ${name} is down`,
  }[kind]
  return createFailedResult(context, {
    size: 1,
    outage,
    brief: `with one ${kind} down`,
    reason: describeReplicaShortage(short),
  })
}

function reportUnnamedCutSet(context: AssertedRequest, size: number, unit: AssertedFailureUnit): AssertionResult {
  if (unit === 'tunnel')
    return createFailedResult(context, {
      size,
      outage: msg`${size} [tunnel is|tunnels are] down`,
      reason: 'some coordinators get no answer from enough replicas',
    })
  return createFailedResult(context, {
    size,
    outage:
      size === 1
        ? `a ${unit} that holds the data is down`
        : `${size} ${unit}s that hold replicas of the same data are down`,
    brief: `with ${pluralize(size, unit)} down`,
    reason: 'part of the data is unavailable',
  })
}

/**
 * Lists the units that together contain every node of the client datacenter. Returns undefined if units of this kind
 * cannot cover all of those nodes.
 */
function listClientUnits(
  { topology, network }: ClusterAnalysisInput,
  client: string,
  unit: AssertedFailureUnit,
): FailureUnit[] | undefined {
  const index = topology.datacenters.indexOf(client)
  const nodes = (topology.nodesByDatacenter[index] ?? []).map(node => topology.nodes[node]!)
  if (nodes.length === 0 || unit === 'tunnel' || unit === 'link' || unit === 'zone') return undefined
  if (unit === 'datacenter') return [{ kind: 'datacenter', name: client }]
  if (unit === 'rack')
    return unique(nodes.map(({ rack }) => rack)).map(rack => ({ kind: 'rack', datacenter: client, rack }))
  const gateways = new Set(unit === 'gateway' && network ? listGateways(network) : [])
  const coversAllNodes = unit === 'node' || topology.nodesByDatacenter[index]!.every(node => gateways.has(node))
  return coversAllNodes ? nodes.map(({ name }) => ({ kind: unit, name })) : undefined
}

// All other assertions: decided by enumerating failures

/** The number of failures that can be simulated while the user is typing. */
const maxEnumeratedFailures = 2000

/**
 * Simulates every combination of up to N units of each kind, smallest first. The `fixed` units are down in every
 * combination.
 */
function evaluateByEnumeration(
  context: AssertedRequest,
  allowances: readonly UnitAllowance[],
  fixed: readonly FailureUnit[],
): AssertionResult {
  const { cluster, projection } = context
  const unknownAllowance = allowances.find(({ unit }) => !areUnitsKnown(cluster, unit))
  if (unknownAllowance && unknownAllowance.unit !== 'datacenter' && unknownAllowance.unit !== 'link')
    return createUndecidedResult(describeMissingTopology(cluster, projection, unknownAllowance.unit))
  const pools = allowances.map(({ count, unit }) => ({ number: count, units: listUnits(projection, unit) }))
  const maxSize = sumBy(allowances, ({ count }) => count)
  let tried = 0
  let firstUndecided: AssertionResult | undefined
  for (let size = 0; size <= maxSize; size++)
    for (const chosen of enumerateChoices(pools, size)) {
      if (++tried > maxEnumeratedFailures)
        return createUndecidedResult(
          `more than ${maxEnumeratedFailures} combinations of failures would have to be simulated`,
        )
      const result = evaluateFailure(context, [...fixed, ...chosen])
      if (result.kind === 'failed') return result
      if (result.kind === 'undecidable') firstUndecided ??= result
    }
  return firstUndecided ?? passedAssertionResult
}

/** Evaluates the request during one specific failure. */
function evaluateFailure(context: AssertedRequest, units: readonly FailureUnit[]): AssertionResult {
  const { cluster, projection } = context
  const { failure, unknownUnits } = resolveFailureUnits(projection.topology, projection.network, units)
  // The failure of a tunnel that carries no traffic has no effect.
  if (unknownUnits.some(({ kind }) => kind !== 'tunnel'))
    return createUndecidedResult(describeMissingTopology(cluster, projection, 'node'))
  const { request } = context
  const assessment = assessRequest({ basis: { cluster }, failure, onlyCertain: true }, request)
  if (!assessment) return createUndecidedResult(`the files include no node of datacenter ${request.client}`)
  const { result, outcome, mayLackRemoteNodes } = assessment
  if (!isClusterComplete(cluster) && !holdsWithMoreNodes(cluster, request.replication, failure))
    return createUndecidedResult(describeMissingTopology(cluster, projection, 'node'))
  if (result === 'ok') return passedAssertionResult
  if (result === 'fails') {
    const reason = describeRequestFailure(request, assessment, isNetworkOnlyFailure(projection.topology, failure))
    return createFailedResult(context, { size: units.length, outage: describeOutage(units), reason })
  }
  if (mayLackRemoteNodes)
    return createUndecidedResult(describeChosenNodes(outcome.clientDatacenter, request.loadBalancing))
  return createUndecidedResult(
    hasHiddenTimeouts(outcome)
      ? `while ${describeOutage(units)}, ${describeTimeouts('writes', [outcome])}`
      : describeMissingFact(context),
  )
}

function describeRequestFailure(
  { client, failover }: ExpectedRequest,
  { outcome, hasNoCoordinator }: RequestAssessment,
  isPartitioned: boolean,
): string {
  if (hasNoCoordinator)
    return failover.length === 0
      ? `no node is up in ${client}, and its clients have no failover datacenter`
      : `no node is up in ${client} or in ${formatList(failover)}, where its clients would fail over`
  if (hasHiddenTimeouts(outcome)) return describeTimeouts('requests', [outcome])
  if (outcome.verdict === 'survives') return 'some coordinators cannot reach enough replicas'
  const moved = outcome.clientDatacenter !== client && `after a failover to ${outcome.clientDatacenter}, `
  return msg`${moved}${outcome.verdict === 'partial' && 'for part of the data, '}${explainUnavailability(outcome, { isPartitioned })}`
}

/** Describes the unknown fact that would decide whether the request succeeds. */
function describeMissingFact({ projection, request }: AssertedRequest): string {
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
  readonly size: number
  /** A clause that names the failed units, such as `node db1 is down`. */
  readonly outage: string
  /** A shorter form for a headline, such as `with one node down`. */
  readonly brief?: string
  readonly reason: string
}

function createFailedResult(
  { request }: AssertedRequest,
  { size, outage, reason, brief }: Counterexample,
): AssertionResult {
  const { keyspace, operation, level, client } = request
  const requests = `${requestOperationNouns[operation]} of keyspace ${code(keyspace)} at ${level}`
  const condition = size === 0 ? 'even with all nodes up' : `while ${outage}`
  const effect = `${requests} will fail for clients in ${client} (${reason})`
  return {
    kind: 'failed',
    size,
    reason: `${condition}, ${effect}`,
    ...(size <= 2 && (brief === undefined || size === 0 ? { outage: condition, effect } : { outage: brief })),
    help: `See what the keyspace tolerates with \`foretell resilience --keyspace ${keyspace}\``,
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
