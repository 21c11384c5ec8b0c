/**
 * The datacenter that coordinates a request of the Java driver during a failure.
 *
 * The query plan has the live local nodes, followed by up to `max-nodes-per-remote-dc` nodes of each other datacenter
 * (BasicLoadBalancingPolicy). After an Unavailable error, DefaultRetryPolicy tries only the next node. So a request
 * stays in a datacenter that lacks replicas as long as two of its nodes are up.
 *
 * Driver 4 chooses its remote nodes when it connects, in no fixed order, and does not replace one that goes down.
 * Driver 3 (DCAwareRoundRobinPolicy) chooses among those that are up.
 */

import type { Failure } from '../../analysis/network/reachability.ts'
import type { ClusterTopology } from '../../analysis/ring/cluster-topology.ts'
import type { LoadBalancing } from '../../model/client/client.ts'
import { hasUnknownFailover } from '../../model/client/client-routing.ts'
import { knownValue } from '../../source/fact.ts'

export interface DriverRequest {
  readonly client: string
  readonly failover: readonly string[]
  readonly loadBalancing: LoadBalancing
}

interface ClusterInFailure {
  readonly topology: ClusterTopology
  readonly failure: Failure
}

/** Ranks the result of a request in a datacenter. A better result ranks higher. */
type RankDatacenter = (datacenter: string) => number

/**
 * Returns the datacenter of the attempt with the best result, or undefined if the query plan is empty. Remote
 * datacenters that are not preferred come in no fixed order, so the worst is assumed. With `chosenNodes` set to `down`,
 * the remote nodes that the driver has chosen include as many failed nodes as possible.
 */
export function findCoordinatingDatacenter(
  { client, failover, loadBalancing }: DriverRequest,
  { topology, failure }: ClusterInFailure,
  rank: RankDatacenter,
  chosenNodes: 'up' | 'down' = 'up',
): string | undefined {
  const maxAttempts = loadBalancing.neverRetries ? 1 : 2
  // Without a local datacenter, the setting is ignored and all nodes are used.
  const maxRemoteNodes = knownValue(loadBalancing.maxNodesPerRemoteDc) || Number.POSITIVE_INFINITY
  const countUsableNodes = (name: string) => {
    const nodes = topology.nodesByDatacenter[topology.datacenters.indexOf(name)] ?? []
    const downCount = nodes.filter(node => failure.hosts.has(node)).length
    const limit = name === client ? nodes.length : Math.max(1, maxRemoteNodes)
    return Math.max(0, Math.min(nodes.length - downCount, chosenNodes === 'down' ? limit - downCount : limit))
  }
  const preferred = loadBalancing.preferredRemoteDcs.map(({ value }) => value).filter(name => failover.includes(name))
  const remote = new Set([...preferred, ...failover.toSorted((a, b) => rank(a) - rank(b))])
  const attempts = [client, ...remote]
    .flatMap(name => Array<string>(Math.min(countUsableNodes(name), maxAttempts)).fill(name))
    .slice(0, maxAttempts)
  return attempts.toSorted((a, b) => rank(b) - rank(a))[0]
}

/** Checks whether the result gets worse if the remote nodes that the driver has chosen are down, or may be none. */
export function dependsOnChosenNodes(request: DriverRequest, cluster: ClusterInFailure, rank: RankDatacenter): boolean {
  if (hasUnknownFailover(request.loadBalancing)) return true
  if (request.loadBalancing.choosesLiveNodes) return false
  const best = findCoordinatingDatacenter(request, cluster, rank)
  const worst = findCoordinatingDatacenter(request, cluster, rank, 'down')
  return best !== undefined && (worst === undefined || rank(worst) < rank(best))
}

/**
 * What the files leave undecided about a driver: the remote nodes that it has chosen, or what it does after an error.
 */
export type DriverDoubt = 'remote-nodes' | 'retries'

export function describeDriverDoubt(
  doubt: DriverDoubt,
  datacenter: string,
  loadBalancing: LoadBalancing | undefined,
): string {
  if (doubt === 'retries') return "the client's retry policy decides, and Foretell simulates only the default one"
  return loadBalancing && hasUnknownFailover(loadBalancing)
    ? `the files do not show whether the driver fails over to ${datacenter}`
    : `the driver uses only \`max-nodes-per-remote-dc\` nodes in ${datacenter}, and those may be the ones that are down`
}
