/**
 * Computes the possible results of requests for which Cassandra makes a nondeterministic choice.
 *
 * A read that is not restricted to one datacenter goes to the replicas that responded fastest, and a joining datacenter
 * responds with no data. A write to a remote datacenter goes to one replica, which forwards it to the others there. A
 * counter write is led by one replica in the coordinator's datacenter. That replica is chosen at random, even if its
 * tunnel is down: gossip travels through other nodes, so both ends still count as up. Such a request may succeed or
 * fail.
 *
 * Measured by this lab. Sources: StorageProxy.sendToHintedReplicas, StorageProxy.findSuitableReplica.
 */
import type { KeyspaceSpec, Request } from '../model-check/cluster-spec.ts'
import {
  getReachableNodes,
  type ModelFailure,
  mayReadEmptyWithReachable,
  type ReferenceModel,
  succeedsWithReachable,
} from '../model-check/model-failure.ts'
import type { Replica } from '../model-check/model-replicas.ts'

export interface RequestDuringFailure {
  readonly model: ReferenceModel
  readonly keyspace: KeyspaceSpec
  readonly request: Request
  readonly failure: ModelFailure
}

/** Returns whether the request succeeds, over all choices that the servers can make: true, false or both. */
export function listPossibleResults(
  context: RequestDuringFailure,
  coordinator: string,
  replicas: readonly Replica[],
): ReadonlySet<boolean> {
  const { model, request, failure } = context
  const succeeds = (reached: ReadonlySet<string>) => succeedsWithReachable(context, replicas, reached)
  if (request.operation === 'read' || request.operation === 'lwt') {
    const reached = getReachableNodes(model, failure, coordinator)
    return new Set([succeeds(reached), ...(mayReadEmptyWithReachable(context, replicas, reached) ? [false] : [])])
  }
  if (request.operation !== 'counter') return new Set(listDeliveries(context, coordinator, replicas).map(succeeds))
  const consideredUp = findNodesConsideredUp(context, coordinator)
  const liveReplicas = replicas.map(({ node }) => node).filter(({ name }) => consideredUp.has(name))
  const localReplicas = liveReplicas.filter(({ datacenter }) => datacenter === request.clientDatacenter)
  return new Set(
    (localReplicas.length > 0 ? localReplicas : liveReplicas).flatMap(({ name: leader }) =>
      getReachableNodes(model, failure, coordinator).has(leader)
        ? listDeliveries(context, leader, replicas).map(succeeds)
        : [false],
    ),
  )
}

/** Finds the nodes that a node considers up: all whose gossip reaches it, directly or through other nodes. */
function findNodesConsideredUp({ model, failure }: RequestDuringFailure, from: string): ReadonlySet<string> {
  const visited = new Set([from])
  for (const name of visited) for (const next of getReachableNodes(model, failure, name)) visited.add(next)
  return visited
}

/**
 * Lists, for each choice of forwarders in the remote datacenters, the replicas that receive the write and can
 * acknowledge it.
 */
function listDeliveries(
  context: RequestDuringFailure,
  from: string,
  replicas: readonly Replica[],
): readonly ReadonlySet<string>[] {
  const { model, failure } = context
  const reached = getReachableNodes(model, failure, from)
  const consideredUp = findNodesConsideredUp(context, from)
  const localDatacenter = model.cluster.nodes.find(({ name }) => name === from)!.datacenter
  const remoteDatacenters = new Set(
    replicas.map(({ node }) => node.datacenter).filter(name => name !== localDatacenter),
  )
  const localNodes = new Set(
    [...reached].filter(name =>
      model.cluster.nodes.some(node => node.name === name && node.datacenter === localDatacenter),
    ),
  )
  let choices: readonly ReadonlySet<string>[] = [localNodes]
  for (const datacenter of remoteDatacenters) {
    const remoteReplicas = replicas
      .map(({ node }) => node)
      .filter(node => node.datacenter === datacenter && consideredUp.has(node.name))
    if (remoteReplicas.length === 0) continue
    choices = remoteReplicas.flatMap(({ name: forwarder }) => {
      const forwardedTo = reached.has(forwarder) ? getReachableNodes(model, failure, forwarder) : new Set<string>()
      const acknowledging = remoteReplicas
        .map(({ name }) => name)
        .filter(name => forwardedTo.has(name) && reached.has(name))
      return choices.map(choice => new Set([...choice, ...acknowledging]))
    })
  }
  return choices
}
