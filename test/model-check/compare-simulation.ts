/**
 * Compares `foretell simulate` with the reference model: verdicts, fractions of the ring, requirements, and dependence
 * on the coordinator.
 */

import type { ClusterSpec, KeyspaceSpec, NodeSpec, Operation, Request } from './cluster-spec.ts'
import type { Difference } from './difference.ts'
import { computeErrors } from './model-errors.ts'
import {
  computeOutcome,
  countSpareReplicas,
  type FailedUnit,
  type ModelOutcome,
  type ReferenceModel,
  resolveFailure,
} from './model-failure.ts'
import { createRequestContext, listRequests, listRequirements } from './model-requests.ts'
import type { querySimulation } from './query-foretell.ts'

type Outcomes = Exclude<ReturnType<typeof querySimulation>, string>
export type ReportedOutcome = Outcomes[number]

/**
 * A cluster with its reference models. There is one model if the tokens are known, and otherwise one for each of
 * several sampled rings.
 */
export interface ComparisonContext {
  readonly cluster: ClusterSpec
  readonly models: readonly ReferenceModel[]
}

export const formatRequest = ({ operation, level, commitLevel, clientDatacenter }: Request): string =>
  `${operation} ${level}${commitLevel ? `+${commitLevel}` : ''} from ${clientDatacenter}`

export function compareSimulation(
  { cluster, models }: ComparisonContext,
  outcomes: ReturnType<typeof querySimulation>,
  operation: Operation,
  failedUnits: readonly FailedUnit[],
): readonly Difference[] {
  const failureText = failedUnits.map(({ unit, name }) => `${unit} ${name}`).join(', ') || 'nothing'
  if (typeof outcomes === 'string')
    return [
      {
        kind: `simulate ${failedUnits.map(({ unit }) => unit).join('+')}: refused`,
        detail: `${failureText}: ${outcomes}`,
      },
    ]
  const differences: Difference[] = []
  for (const keyspace of cluster.keyspaces)
    for (const datacenter of models[0]!.units.datacenter)
      for (const request of listRequests(operation, datacenter)) {
        if (isUnsupported(keyspace, request)) continue
        const subject = `${formatRequest(request)} of ${keyspace.name} without ${failureText}`
        const outcome = outcomes.find(candidate => isOutcomeForRequest(candidate, keyspace, request))
        if (!outcome) {
          differences.push({ kind: `simulate ${operation}: no outcome`, detail: subject })
          continue
        }
        if (outcome.verdict === 'unknown' && hasEmptyReplicas(cluster, keyspace)) continue
        if (outcome.routeDoubt === 'unconfirmed' && hasUnknownRoutes(cluster)) continue
        const expectations = models.map(model =>
          computeOutcome(model, keyspace, request, resolveFailure(model, failedUnits)),
        )
        const mismatch = cluster.tokensKnown
          ? compareWithTokens(outcome, expectations[0]!)
          : (compareWithoutTokens(outcome, expectations) ?? checkByteOrderedFraction(outcome, cluster))
        if (mismatch)
          differences.push({
            kind: `simulate ${operation}: ${mismatch.kind}`,
            detail: `${subject}: ${mismatch.detail}`,
          })
        const errorMismatch = findErrorMismatch(outcome, { cluster, models }, { keyspace, request, failedUnits })
        if (errorMismatch)
          differences.push({ kind: `simulate ${operation}: failsWith`, detail: `${subject}: ${errorMismatch}` })
        if (contradictsItself(outcome))
          differences.push({
            kind: `simulate ${operation}: reason contradicts verdict`,
            detail: `${subject}: ${formatReported(outcome)}`,
          })
        const requirementMismatch = findRequirementMismatch(
          outcome,
          { cluster, models },
          { keyspace, request, failedUnits },
        )
        if (requirementMismatch)
          differences.push({ kind: `simulate ${operation}: required`, detail: `${subject}: ${requirementMismatch}` })
      }
  return differences
}

/**
 * Checks for an inconsistent outcome. A request that fails must lack a coordinator, replicas or data, and one that
 * succeeds must not.
 */
const contradictsItself = ({ verdict, freshness, required, because }: ReportedOutcome) =>
  verdict !== 'unknown' &&
  freshness !== 'empty' &&
  !because.startsWith('no node is up') &&
  required.some(({ needed, alive }) => alive < needed) === (verdict === 'survives')

/** Cassandra rejects transactions on transient replicas, so there is nothing to predict. */
const isUnsupported = (keyspace: KeyspaceSpec, { operation, level }: Request) =>
  Object.values(keyspace.options).some(text => text.includes('/')) &&
  (operation === 'lwt' || operation === 'counter' || operation === 'batch' || level.endsWith('SERIAL'))

/**
 * Checks whether SimpleStrategy places some replicas in a joining datacenter. Foretell does not predict what reads find
 * there.
 */
export const hasEmptyReplicas = ({ joiningDatacenter }: ClusterSpec, { strategy }: KeyspaceSpec): boolean =>
  joiningDatacenter !== undefined && strategy === 'SimpleStrategy'

/** The model takes a host without a WireGuard file for reachable. Foretell may leave that open. */
const hasUnknownRoutes = ({ nodes, interfaces }: ClusterSpec): boolean =>
  nodes.some(({ name }) => !interfaces.some(({ host }) => host === name)) && interfaces.length > 0

export const isOutcomeForRequest = (outcome: ReportedOutcome, keyspace: KeyspaceSpec, request: Request) =>
  outcome.keyspace === keyspace.name &&
  outcome.level === request.level &&
  outcome.commitLevel === request.commitLevel &&
  outcome.clientDatacenter === request.clientDatacenter

const formatReported = ({ verdict, freshness, ring, dependsOnCoordinator, because }: ReportedOutcome) =>
  `told ${verdict}${freshness ? `, ${freshness}` : ''} ${ring.fraction} (${ring.basis}${dependsOnCoordinator ? ', depends' : ''}; ${because})`
const formatExpected = ({ verdict, fraction, dependsOnCoordinator, freshness }: ModelOutcome) =>
  `${verdict} ${fraction}${dependsOnCoordinator ? ', depends' : ''}${freshness ? `, ${freshness}` : ''}`

function compareWithTokens(outcome: ReportedOutcome, expected: ModelOutcome): Difference | undefined {
  const detail = `${formatReported(outcome)}, model ${formatExpected(expected)}`
  if (outcome.freshness !== expected.freshness)
    return { kind: `told freshness ${outcome.freshness}, is ${expected.freshness}`, detail }
  if (outcome.verdict !== expected.verdict) return { kind: `told ${outcome.verdict}, is ${expected.verdict}`, detail }
  if (Math.abs((outcome.ring.fraction ?? -1) - expected.fraction) > 1e-9) return { kind: 'fraction', detail }
  if (outcome.dependsOnCoordinator !== expected.dependsOnCoordinator)
    return { kind: `told dependsOnCoordinator ${outcome.dependsOnCoordinator}`, detail }
  return undefined
}

/**
 * Reports a fraction given for ByteOrderedPartitioner. The amount of data between two such tokens depends on the keys,
 * which are unknown.
 */
const checkByteOrderedFraction = (outcome: ReportedOutcome, { partitioner }: ClusterSpec): Difference | undefined =>
  partitioner === 'ByteOrderedPartitioner' && outcome.verdict === 'partial' && outcome.ring.fraction !== null
    ? { kind: 'a share of a ring of bytes', detail: formatReported(outcome) }
    : undefined

/** Compares an outcome computed without tokens, which must hold for every possible ring. */
function compareWithoutTokens(outcome: ReportedOutcome, expectations: readonly ModelOutcome[]): Difference | undefined {
  const { verdict, ring } = outcome
  const findCounterexample = (holds: (expected: ModelOutcome) => boolean) =>
    expectations.find(expected => !holds(expected))
  // How many ranges can be empty is only an estimate, but some must be.
  if (
    outcome.freshness === 'empty' &&
    ring.basis === 'expected' &&
    expectations.some(({ freshness }) => freshness === 'empty')
  )
    return undefined
  const stale = verdict === 'survives' && !outcome.freshness && expectations.find(({ freshness }) => freshness)
  if (stale)
    return { kind: 'unknown tokens: told fresh', detail: `${formatReported(outcome)}, model ${formatExpected(stale)}` }
  const counterexample =
    verdict === 'unknown' || verdict === 'partial'
      ? undefined
      : findCounterexample(expected => expected.verdict === verdict)
  if (counterexample)
    return {
      kind: `unknown tokens: told ${verdict}, may be ${counterexample.verdict}`,
      detail: `${formatReported(outcome)}, model ${formatExpected(counterexample)}`,
    }
  if (verdict === 'partial' && expectations.every(expected => expected.verdict !== 'partial'))
    return {
      kind: 'unknown tokens: told partial, never is',
      detail: `${formatReported(outcome)}, model ${formatExpected(expectations[0]!)}`,
    }
  if (ring.basis === 'bounds') {
    const outside = findCounterexample(
      ({ fraction }) => fraction > (ring.lower ?? 0) - 1e-9 && fraction < (ring.upper ?? 1) + 1e-9,
    )
    if (outside)
      return { kind: 'unknown tokens: bounds', detail: `${formatReported(outcome)}, model ${formatExpected(outside)}` }
  }
  const dependent = expectations.find(expected => expected.dependsOnCoordinator)
  if (!outcome.dependsOnCoordinator && dependent && verdict !== 'unknown')
    return {
      kind: 'unknown tokens: told dependsOnCoordinator false',
      detail: `${formatReported(outcome)}, model ${formatExpected(dependent)}`,
    }
  return undefined
}

interface SimulationQuery {
  readonly keyspace: KeyspaceSpec
  readonly request: Request
  readonly failedUnits: readonly FailedUnit[]
}

/**
 * Compares the replicas that the consistency level needs per datacenter and, with known tokens, the number of spare
 * replicas in the worst range.
 */
function findRequirementMismatch(
  { required, verdict }: ReportedOutcome,
  { cluster, models }: ComparisonContext,
  { keyspace, request, failedUnits }: SimulationQuery,
): string | undefined {
  if ((request.operation !== 'read' && request.operation !== 'write') || request.level.endsWith('SERIAL'))
    return undefined
  const spare = countSpareReplicas(models[0]!, keyspace, request, resolveFailure(models[0]!, failedUnits))
  if (spare === undefined) return undefined
  const formatRequirements = (items: readonly { datacenter: string | null; needed: number }[]) =>
    items
      .map(({ datacenter, needed }) => `${needed}${datacenter === null ? '' : ` in ${datacenter}`}`)
      .sort()
      .join(', ')
  const requirements = listRequirements(createRequestContext(cluster, keyspace, request), request.level)
  // The requirement for one full replica is reported as a separate entry.
  const replicaCounts = required.filter(({ full }) => !full)
  if (verdict !== 'unknown' && formatRequirements(replicaCounts) !== formatRequirements(requirements))
    return `told ${formatRequirements(replicaCounts)}, model ${formatRequirements(requirements)}`
  // If a range lacks a full replica, that range is reported, although others may have fewer live replicas.
  if (!cluster.tokensKnown || replicaCounts.length < required.length) return undefined
  const reportedSpare = Math.min(...replicaCounts.map(({ needed, alive }) => alive - needed))
  return reportedSpare === spare ? undefined : `told ${JSON.stringify(required)}, model spares ${spare}`
}

/** Compares how a request fails and, with known tokens, which coordinators time out how often. */
function findErrorMismatch(
  { failsWith, timeouts, verdict, required, dependsOnCoordinator }: ReportedOutcome,
  { cluster, models }: ComparisonContext,
  { keyspace, request, failedUnits }: SimulationQuery,
): string | undefined {
  const isDown = ({ name, datacenter, state }: NodeSpec) =>
    datacenter !== request.clientDatacenter ||
    state === 'new' ||
    resolveFailure(models[0]!, failedUnits).hosts.has(name)
  if (verdict === 'unknown' || cluster.joiningDatacenter || cluster.nodes.every(isDown)) return undefined
  const expectations = models
    .slice(0, 3)
    .map(model => computeErrors({ model, keyspace, request, failure: resolveFailure(model, failedUnits) }))
  const expected = expectations.find(errors => (errors.failsWith === null) !== (failsWith === null)) ?? expectations[0]!
  const detail = `told ${failsWith} ${JSON.stringify(timeouts)}, model ${expected.failsWith} ${[...expected.timeouts]}`
  if (!cluster.tokensKnown) {
    const isOpen = failsWith === null ? timeouts !== undefined : verdict === 'partial' || dependsOnCoordinator
    return isOpen || (expected.failsWith === null) === (failsWith === null) ? undefined : detail
  }
  // The model does not know that a commit, or a keyspace without replicas, times out where others get Unavailable.
  const mayWait = request.operation === 'lwt' || required.every(({ alive }) => alive === 0)
  if (mayWait && failsWith === 'timeout' && expected.failsWith === 'unavailable') return undefined
  if (failsWith !== expected.failsWith) return detail
  if (failsWith !== 'timeout') return undefined
  const mean = [...expected.timeouts.values()].reduce((a, b) => a + b) / expected.timeouts.size
  const hasSameCoordinators = timeouts!.coordinators.join() === [...expected.timeouts.keys()].sort().join()
  return hasSameCoordinators && Math.abs((timeouts!.share ?? mean) - mean) < 1e-9 ? undefined : detail
}
