/**
 * The datacenter that coordinates a request of the Java driver during a failure.
 *
 * The query plan has the live local nodes, followed by up to `max-nodes-per-remote-dc` nodes of each other datacenter
 * (BasicLoadBalancingPolicy). After an Unavailable error, DefaultRetryPolicy tries only the next node. So a request
 * stays in a datacenter that lacks replicas as long as two of its nodes are up.
 */
import type { Failure } from '../analysis/network/reachability.ts'
import type { ClusterTopology } from '../analysis/ring/cluster-topology.ts'
import type { LoadBalancing } from '../model/client/client.ts'
import { knownValue } from '../source/fact.ts'

export interface DriverRequest {
  readonly client: string
  readonly failover: readonly string[]
  readonly loadBalancing: LoadBalancing
}

const maxAttempts = 2

/**
 * Returns the datacenter of the attempt with the best result, or undefined if the query plan is empty. `rank` is higher
 * for a better result. Remote datacenters that are not preferred come in no fixed order, so the worst is assumed.
 */
export function findCoordinatingDatacenter(
  { client, failover, loadBalancing }: DriverRequest,
  { topology, failure }: { readonly topology: ClusterTopology; readonly failure: Failure },
  rank: (datacenter: string) => number,
): string | undefined {
  const countLive = (name: string) =>
    (topology.nodesByDatacenter[topology.datacenters.indexOf(name)] ?? []).filter(node => !failure.hosts.has(node))
      .length
  const preferred = loadBalancing.preferredRemoteDcs.map(({ value }) => value).filter(name => failover.includes(name))
  const remote = new Set([...preferred, ...failover.toSorted((a, b) => rank(a) - rank(b))])
  // Without a local datacenter, the setting is ignored and all nodes are used.
  const maxRemoteNodes = knownValue(loadBalancing.maxNodesPerRemoteDc) || maxAttempts
  const attempts = [client, ...remote]
    .flatMap(name =>
      Array<string>(Math.min(countLive(name), name === client ? maxAttempts : Math.max(1, maxRemoteNodes))).fill(name),
    )
    .slice(0, maxAttempts)
  return attempts.toSorted((a, b) => rank(b) - rank(a))[0]
}
