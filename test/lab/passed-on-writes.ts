/**
 * What servers may answer where they choose. A read that is not confined to a datacenter goes to whoever answered
 * quickest, and a joining datacenter answers that there is nothing. Writes are passed on by others. A write to another datacenter goes to one of its copies, which hands it to the others
 * there; a counter is led by one copy of the coordinator's own datacenter. Which one is chance, and a lost tunnel is no
 * reason against it: gossip goes round by others, so that both ends count as alive. Such an answer may be either.
 * Measured by this lab; sources: StorageProxy.sendToHintedReplicas, StorageProxy.findSuitableReplica.
 */
import type { KeyspaceSpec, Request } from '../model-check/described-cluster.ts'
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

/** Whether the request is served, for every choice that the servers have: true, false, or both. */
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

/** Whoever news of comes, over however many others. */
function findNodesConsideredUp({ model, failure }: RequestDuringFailure, from: string): ReadonlySet<string> {
  const visited = new Set([from])
  for (const name of visited) for (const next of getReachableNodes(model, failure, name)) visited.add(next)
  return visited
}

/** For each choice of who passes the write on in the other datacenters: the copies that take it and can say so. */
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
