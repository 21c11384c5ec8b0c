/** The requests that fail when several nodes go down together, for the rules about zones, workers and drains. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasAllMembers, isClusterComplete } from '../../model/cluster/knowledge.ts'
import type { Node } from '../../model/node/node.ts'
import { assessRequest } from '../../simulation/assessment/assess-request.ts'
import { needsOneDatacenter } from '../../simulation/assessment/deciding-datacenters.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { createNodeFailure } from '../../simulation/scenario/cluster-projection.ts'
import { asGiven } from '../../simulation/scenario/prepare-cluster.ts'
import { computeTolerance } from '../../simulation/tolerance/compute-tolerance.ts'
import { describeAssumedLevel } from '../shared/workload-findings.ts'

export interface TolerantRequest extends ExpectedRequest {
  /** The request succeeds with any this many nodes down. At least 1. */
  readonly toleratedNodes: number
}

/**
 * Lists the expected requests that survive the loss of any one node, declared levels first. Other rules report the
 * rest, which no placement of the nodes can help.
 */
export const listTolerantRequests: (cluster: Cluster) => readonly TolerantRequest[] = memoize(cluster => {
  const requests = listExpectedRequests(cluster).requests.filter(request => areReplicasKnown(cluster, request))
  const tolerant = requests.flatMap(request => {
    const { size } = computeTolerance(asGiven(cluster), request, 'node', {
      dependencies: 'none',
      knownNodesOnly: true,
    }).mayFail
    return size > 1 ? { ...request, toleratedNodes: size - 1 } : []
  })
  return tolerant.sort((a, b) => Number(hasAssumedLevel(a)) - Number(hasAssumedLevel(b)))
})

const areReplicasKnown = (cluster: Cluster, request: ExpectedRequest): boolean =>
  isClusterComplete(cluster) ||
  (needsOneDatacenter(request, request.replication) && hasAllMembers(cluster, request.client))

export const hasAssumedLevel = ({ workload }: ExpectedRequest): boolean => workload?.levelsAssumed ?? false

/** Rings are sampled only for the requests that counting leaves undecided. */
export function listFailingRequests<R extends ExpectedRequest>(
  cluster: Cluster,
  down: readonly Node[],
  requests: readonly R[],
): readonly R[] {
  const failure = createNodeFailure(cluster, down)
  return requests.filter(request => {
    const assess = (onlyCertain: boolean) =>
      assessRequest({ basis: asGiven(cluster), failure, onlyCertain, dependencies: 'none' }, request)?.result
    const certain = assess(true)
    return (certain === 'unknown' ? assess(false) : certain) === 'fails'
  })
}

/** Adds to a headline that names the first request: the other keyspaces, and whether its level is assumed. */
export function describeOtherRequests([first, ...others]: readonly ExpectedRequest[]): string {
  const keyspaces = unique(others.map(({ keyspace }) => keyspace)).filter(name => name !== first?.keyspace)
  return joinSentences(
    keyspaces.length > 0 && msg`This also affects [keyspace|keyspaces] ${keyspaces}.`,
    first?.workload?.levelsAssumed === true && describeAssumedLevel(first.workload),
  )
}
