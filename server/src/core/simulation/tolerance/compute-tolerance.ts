/**
 * How many failures of a kind a request tolerates, given its clients and its dependencies. Rules, assertions, hovers,
 * lenses, `diff`, plans, remedies and restart advice all ask here.
 *
 * `assessRequest` decides on each failure. Cut sets and replica counts only spare it work, and prove what holds for
 * any tokens or any further nodes.
 *
 * A caller that asks for less, or is more cautious, passes a named option of `ToleranceOptions`.
 */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { getReplicationKey } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { assumeUnsureNodesDown } from '../assessment/down-node-impact.ts'
import type { OutcomeBasis } from '../assessment/simulated-failure.ts'
import { getSimulatedCluster } from '../assessment/simulated-failure.ts'
import { listDependencies } from '../requests/dependencies.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { canLeaveLiveDatacenter } from '../requests/workload-requests.ts'
import { boundByCutSets } from './cut-set-bounds.ts'
import { searchFailures, searchMixedFailures } from './failure-search.ts'
import { countFailurePoints } from './replica-counts.ts'
import type { MixedFailure, Tolerance, ToleranceOptions, ToleranceQuery } from './tolerance.ts'
import { doubtFrom, failAt, findWeakest, judgeTolerance } from './tolerance.ts'

/** For a mixed failure, the sizes include its fixed units, and only its own combinations are tried. */
export function computeTolerance(
  basis: OutcomeBasis,
  sent: ClientRequest,
  failure: FailureKind | MixedFailure,
  options: ToleranceOptions = {},
): Tolerance {
  const request = options.withoutFailover ? { ...sent, failover: [] } : sent
  const tolerance = computeOnce({ ...options, basis, request }, failure)
  const worst = assumeUnsureNodesDown(basis)
  if (!worst) return tolerance

  const { size } = computeOnce({ ...options, basis: worst, request }, failure).mayFail
  return findWeakest([tolerance, doubtFrom({ size })])
}

/** Many keyspaces have the same replication and the same clients. */
const computeOnce = memoizeWithKey(compute, ({ basis, request, ...options }, failure) => {
  const { replication, operation, level, commitLevel, client, failover, failsOverWhenUnavailable, workload } = request
  const dependencies = listDependencies(basis, request, options.dependencies).map(dependency =>
    dependency.kind === 'role' ? dependency.level : workload!.keyspace.name,
  )
  const clients = [client, failover, failsOverWhenUnavailable, workload?.failover.length]
  const key = [getReplicationKey(replication), operation, level, commitLevel, clients, dependencies, failure, options]
  return [basis.cluster, basis.simulated, basis.savedState, basis.logins, request.loadBalancing, JSON.stringify(key)]
})

function compute(query: ToleranceQuery, failure: FailureKind | MixedFailure): Tolerance {
  const { basis, request, upTo, dependencies } = query
  if (!getSimulatedCluster(basis).topology.datacenters.includes(request.client))
    return (
      (typeof failure === 'string' && proveByCounting(query, failure)) ||
      doubtFrom({ size: 0, gap: 'no-client-datacenter' })
    )
  if (typeof failure !== 'string') return searchMixedFailures(query, failure)
  if (upTo === 1) return computeForOne(query, failure)
  // A role that nothing is known about must not hide a larger failure that is certain.
  const isAssumed = listDependencies(basis, request, dependencies).some(
    other => other.kind === 'role' && other.isAssumed,
  )
  if (!isAssumed) return computeForMany(query, failure)
  return findWeakest([
    computeOnce({ ...query, dependencies: 'stated' }, failure),
    computeForMany({ ...query, upTo: undefined }, failure),
  ])
}

/** Simulating the single failures is much cheaper than finding the cut sets of a mesh. */
function computeForOne(query: ToleranceQuery, kind: FailureKind): Tolerance {
  const simulated = searchFailures(query, kind, doubtFrom({ size: 0 }))
  if (judgeTolerance(simulated) !== 'unknown') return simulated
  const counted = proveByCounting(query, kind)
  if (counted) return counted
  if (query.units === 'avoidable' || !(query.samplesRings || simulated.mayFail.gap === 'too-many')) return simulated
  const bounds = boundByCutSets(query, kind)
  return judgeTolerance(bounds) === 'unknown' ? simulated : bounds
}

function computeForMany(query: ToleranceQuery, kind: FailureKind): Tolerance {
  const tolerance = searchFailures(query, kind, boundByCutSets(query, kind))
  return (judgeTolerance(tolerance) === 'unknown' && !query.knownNodesOnly && proveByCounting(query, kind)) || tolerance
}

/** Some node or rack must hold too many replicas, even if the tokens or the missing files decide which. */
function proveByCounting({ basis, request, dependencies }: ToleranceQuery, kind: FailureKind): Tolerance | undefined {
  const { cluster } = basis
  const isAlone =
    kind === 'node' && cluster.datacenters.some(({ name, nodes }) => name === request.client && nodes.length === 1)
  if (isAlone && request.failover.length > 0) return undefined
  const roles = listDependencies(basis, request, dependencies).flatMap(other =>
    other.kind === 'role' && !other.isAssumed ? other : [],
  )
  const mayEscape = canLeaveLiveDatacenter(request) || request.loadBalancing?.retries === 'any-level'
  for (const role of [...(mayEscape ? [] : [undefined]), ...roles]) {
    const counted = countFailurePoints(cluster, role ?? request, request.client, kind).find(
      ({ certainty }) => certainty !== 'possible',
    )
    if (counted) return failAt({ size: 1, counted, role })
  }
  return undefined
}
