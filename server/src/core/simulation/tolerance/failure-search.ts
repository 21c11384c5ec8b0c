/** Narrows the bounds of a tolerance by putting failures to `assessRequest`, smallest first. */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import type { Failure, FailureUnit } from '../../analysis/network/reachability.ts'
import { listGateways, noFailure, resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { lazy } from '../../cache/memoize.ts'
import { enumerateChoices } from '../../collections/combinations.ts'
import { sumBy } from '../../collections/lists.ts'
import { hasAllRacks, hasAllUnits, isClusterComplete } from '../../model/cluster/knowledge.ts'
import type { RequestAssessment } from '../assessment/assess-request.ts'
import { assessRequest, needsAssumedRole } from '../assessment/assess-request.ts'
import { dependsOnRealNodes, isAssumedDatacenter } from '../assessment/assumed-nodes.ts'
import { addDownNodes } from '../assessment/down-node-impact.ts'
import { getSimulatedCluster } from '../assessment/simulated-failure.ts'
import type { UnitFailure } from '../assessment/single-failures.ts'
import { distinguishesNodes, isOnlyUnit, listSingleFailures, listUnits } from '../assessment/single-failures.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { holdsWithMoreNodes } from '../verdict/doubts.ts'
import type { FailureSize, MixedFailure, Tolerance, ToleranceQuery } from './tolerance.ts'
import { doubtFrom, findWeakest, noSuchFailure } from './tolerance.ts'
import { trackToleratedFailures } from './tolerated-failures.ts'

export function searchFailures(query: ToleranceQuery, kind: FailureKind, bounds: Tolerance): Tolerance {
  const { basis, upTo = 1, knownNodesOnly } = query
  const cluster = getSimulatedCluster(basis)
  const getUnits = lazy(() => listUnits(cluster, kind).filter(createUnitFilter(query)))
  const last = Math.min(upTo, bounds.fails.size - 1)
  const first = bounds.mayFail.size
  if (first > last) return bounds
  function* listTrials(): Generator<FailureSize> {
    if (first === 0) yield tryFailure(query, [], noFailure)
    if (first <= 1 && last >= 1) yield* trySingleFailures(query, kind)
    if (last < 2) return
    if (!knownNodesOnly && !hasAllUnits(basis.cluster, kind) && kind !== 'datacenter' && kind !== 'link')
      return yield { size: 2, gap: 'topology' }
    yield* tryCombinations(query, [{ count: last, items: getUnits() }], [], Math.max(2, first))
  }
  const { mayFail, fails } = judgeTrials(listTrials())
  // There are far too many tunnels to list, and never as few as were tried.
  const isExhausted = query.upTo !== 1 && kind !== 'tunnel' && getUnits().length <= last
  const doubt = mayFail.size === first ? { ...mayFail, cutSets: bounds.mayFail.cutSets } : mayFail
  return findWeakest([
    { mayFail: doubt, fails },
    { ...bounds, mayFail: isExhausted ? bounds.fails : { size: last + 1 } },
  ])
}

export function searchMixedFailures(query: ToleranceQuery, { any, fixed }: MixedFailure): Tolerance {
  const pools = any.map(({ count, unit }) => ({ count, items: listUnits(getSimulatedCluster(query.basis), unit) }))
  return judgeTrials(tryCombinations(query, pools, fixed, 0))
}

/** Stops at the first failure that breaks the request. */
function judgeTrials(trials: Iterable<FailureSize>): Tolerance {
  let mayFail: FailureSize | undefined
  for (const trial of trials) {
    const result = trial.assessment?.result
    if (result !== 'ok') mayFail ??= trial
    if (result === 'fails') return { mayFail: mayFail!, fails: trial }
  }
  return doubtFrom(mayFail ?? noSuchFailure)
}

/** Tries the same single failures as the scorecard, but may leave out those that the request tolerates. */
export function* trySingleFailures(query: ToleranceQuery, kind: FailureKind): Generator<FailureSize> {
  const { basis, request, dependencies, knownNodesOnly } = query
  const cluster = getSimulatedCluster(basis)
  const { failures, isTruncated } = listSingleFailures(cluster, kind, distinguishesNodes(basis, request, dependencies))
  if (failures.length === 0) return
  const counts = createUnitFilter(query)
  const tolerated = knownNodesOnly || hasAllUnits(basis.cluster, kind) ? trackToleratedFailures(query) : undefined
  // Without their own datacenter, clients may fail at any level, so another one is the better example.
  const isOwn = ({ unit }: UnitFailure): boolean => unit.kind === 'datacenter' && unit.name === request.client
  for (const { unit, failure } of [...failures.filter(other => !isOwn(other)), ...failures.filter(isOwn)]) {
    if (!counts(unit) || tolerated?.has(failure)) continue
    const trial = tryFailure(query, [unit], failure)
    tolerated?.record(failure, trial.assessment)
    yield trial
  }
  if (isTruncated) yield { size: 1, gap: 'too-many' }
  // A datacenter whose racks are unknown has none to try.
  if (kind === 'rack' && (dependsOnRealNodes(basis.cluster, kind) || (!knownNodesOnly && !hasAllRacks(basis.cluster))))
    yield { size: 1, gap: 'topology' }
}

function* tryCombinations(
  query: ToleranceQuery,
  pools: Parameters<typeof enumerateChoices<FailureUnit>>[0],
  fixed: readonly FailureUnit[],
  firstSize: number,
): Generator<FailureSize> {
  // What can be simulated while the user is typing.
  let budget = Math.min(2000, 200_000 / query.basis.cluster.nodes.length)
  const lastSize = sumBy(pools, ({ count, items }) => Math.min(count, items.length))
  for (let size = firstSize; size <= lastSize; size++)
    for (const chosen of enumerateChoices(pools, size)) {
      if (--budget < 0) return yield { size: fixed.length + size, gap: 'too-many' }
      yield tryUnits(size > 0 ? { ...query, samplesRings: false } : query, [...fixed, ...chosen])
    }
}

export function tryUnits(query: ToleranceQuery, units: readonly FailureUnit[]): FailureSize {
  const { topology, network } = getSimulatedCluster(query.basis)
  const { failure, unknownUnits } = resolveFailureUnits(topology, network, units)
  // The failure of a tunnel that carries no traffic has no effect.
  if (unknownUnits.some(({ kind }) => kind !== 'tunnel')) return { size: units.length, gap: 'topology' }
  return tryFailure(query, units, failure)
}

function tryFailure(query: ToleranceQuery, units: readonly FailureUnit[], own: Failure): FailureSize {
  const { basis, request, dependencies, samplesRings, knownNodesOnly } = query
  const { cluster } = basis
  const size = units.length
  const failure = addDownNodes(basis, own)
  const isCertainFor = ({ replication }: Pick<ClientRequest, 'replication'>): boolean =>
    knownNodesOnly || isClusterComplete(cluster) || holdsWithMoreNodes(cluster, replication, failure)
  if (!isCertainFor(request)) return { size, gap: 'topology' }

  const assess = (onlyCertain: boolean): RequestAssessment | undefined =>
    assessRequest({ basis, failure, onlyCertain, dependencies }, request)
  const certain = assess(true)
  if (!certain) return { size, gap: 'no-client-datacenter' }
  const assessment =
    samplesRings && certain.result === 'unknown' && !needsAssumedRole(certain) ? assess(false)! : certain

  // A rack may have more nodes than are known. That can undo a success, but not a failure.
  const mayHaveMoreNodes = (unit: FailureUnit): boolean =>
    unit.kind === 'rack'
      ? isAssumedDatacenter(cluster, unit.datacenter) || (!knownNodesOnly && !hasAllRacks(cluster, unit.datacenter))
      : dependsOnRealNodes(cluster, unit.kind)
  const dependency = assessment.unmet?.dependency
  const isUnproven = assessment.result === 'ok' && units.some(mayHaveMoreNodes)
  return isUnproven || (dependency?.kind === 'role' && !isCertainFor(dependency))
    ? { size, gap: 'topology' }
    : { size, units, assessment }
}

function createUnitFilter({ basis, request, units }: ToleranceQuery): (unit: FailureUnit) => boolean {
  const { topology, network } = getSimulatedCluster(basis)
  const getGateways = lazy(() => listGateways(network!).map(host => network!.hosts[host]))
  const declaresFailover = request.failover.some(name => request.workload?.failover.includes(name))
  return unit => {
    if (!units) return true
    if (unit.kind === 'datacenter') return unit.name !== request.client || (units === 'avoidable' && declaresFailover)
    if (units === 'remote') return true
    return unit.kind === 'tunnel'
      ? unit.between.every(host => getGateways().includes(host))
      : !isOnlyUnit(topology, unit)
  }
}
