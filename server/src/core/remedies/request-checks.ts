/** Puts the requests of many similar candidates to the shared assessment, those that may refute one first. */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../analysis/network/reachability.ts'
import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { getDatacenterRf } from '../analysis/ring/cluster-topology.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { listDependencies } from '../simulation/requests/dependencies.ts'
import type { KeyspaceRequest } from '../simulation/requests/workload-requests.ts'
import { asGiven } from '../simulation/scenario/prepare-cluster.ts'
import { computeTolerance } from '../simulation/tolerance/compute-tolerance.ts'
import type { ToleranceOptions } from '../simulation/tolerance/tolerance.ts'

export const getCluster = ({ workload }: KeyspaceRequest): Cluster => workload.keyspace.cluster!

/** A remedy must work whatever the tokens and any missing nodes are. */
export function mayFail(
  request: KeyspaceRequest,
  failure: FailureKind | readonly FailureUnit[],
  options: ToleranceOptions,
): boolean {
  const [asked, upTo] = typeof failure === 'string' ? [failure, 1] : [{ any: [], fixed: failure }, failure.length]
  return computeTolerance(asGiven(getCluster(request)), request, asked, { ...options, upTo }).mayFail.size <= upTo
}

type Search<T> = (items: readonly T[], isMatch: (item: T) => boolean) => boolean

/** Creates a `some` that starts where the last one found a match. */
export function createRotatingSearch<T>(): Search<T> {
  let start = 0
  return (items, isMatch) => {
    const offset = items.findIndex((_, index) => isMatch(items[(start + index) % items.length]!))
    if (offset >= 0) start = (start + offset) % items.length
    return offset >= 0
  }
}

/**
 * Creates a test of whether all requests of a candidate pass. Earlier results of local requests are only used to reject
 * a candidate, and to postpone the requests that will probably pass.
 */
export function createCandidateTest(
  fails: (request: KeyspaceRequest) => boolean,
): (requests: readonly KeyspaceRequest[]) => boolean {
  const some = createRotatingSearch<KeyspaceRequest>()
  const results = new Map<string | undefined, boolean>()
  const record = (request: KeyspaceRequest): boolean => {
    const [key, result] = [getLocalKey(request), fails(request)]
    if (key !== undefined) results.set(key, result)
    return result
  }
  return requests => {
    const earlier = new Map(requests.map(request => [request, results.get(getLocalKey(request))]))
    if ([...earlier.values()].includes(true)) return false
    return (
      !some(requests, request => earlier.get(request) === undefined && record(request)) &&
      !requests.some(request => earlier.get(request) === false && fails(request))
    )
  }
}

/** What a request depends on if it is answered within one datacenter. */
function getLocalKey(request: KeyspaceRequest): string | undefined {
  const { operation, client, failover } = request
  const cluster = getCluster(request)
  const reads = [
    request,
    ...listDependencies(asGiven(cluster), request, 'stated').filter(other => other.kind === 'role'),
  ]
  if (reads.some(read => !isLocalLevel(read.level) || read.replication.kind === 'simple')) return undefined
  const layouts = cluster.datacenters
    .filter(({ name }) => name === client || failover.includes(name))
    .map(({ name, racks }) => [
      name,
      reads.map(({ replication }) => getDatacenterRf(replication, name)),
      racks.map(({ nodes }) => nodes.length),
    ])
  return JSON.stringify([operation, request.commitLevel, reads.map(({ level }) => level), client, layouts])
}
