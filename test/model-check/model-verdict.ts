/** The verdict on a failure in the reference model, written from the rules in docs/requests.md. */
import { type ClusterSpec, type KeyspaceSpec, type Level, listDatacenters } from './cluster-spec.ts'
import { computeOutcome, type FailedUnit, type ReferenceModel, resolveFailure } from './model-failure.ts'

/** An application with a configuration file of the Java driver, which does not fail over. */
export interface ClientSpec {
  readonly keyspace: string
  readonly datacenter: string
  /** Undefined if the file sets no level, so that the driver uses LOCAL_ONE. */
  readonly level: Level | undefined
}

export interface ModelRequest {
  readonly keyspace: KeyspaceSpec
  readonly level: Level
  readonly client: string
  readonly failover: readonly string[]
  readonly isAssumed: boolean
}

export function listModelRequests(cluster: ClusterSpec, clients: readonly ClientSpec[]): ModelRequest[] {
  return cluster.keyspaces.flatMap(keyspace => {
    const workloads = cluster.workloads.filter(workload => workload.keyspace === keyspace.name)
    const own = clients.filter(client => client.keyspace === keyspace.name)
    const declared = [
      ...workloads.flatMap(({ level, clients, failover }) => clients.map(client => ({ level, client, failover }))),
      ...own.map(({ level = 'LOCAL_ONE', datacenter }) => ({ level, client: datacenter, failover: [] })),
    ].map(request => ({ ...request, keyspace, isAssumed: false }))
    if (workloads.length > 0 || (cluster.workloads.length > 0 && own.length === 0)) return declared
    const withReplicas = listDatacenters(cluster).filter(name => Number(keyspace.options[name] ?? 0) > 0)
    const defaults = withReplicas
      .filter(name => !own.some(({ datacenter, level }) => datacenter === name && level !== undefined))
      .map(client => ({ keyspace, level: 'LOCAL_QUORUM' as const, client, failover: withReplicas, isAssumed: true }))
    return [...declared, ...defaults]
  })
}

export function judgeInModel(model: ReferenceModel, requests: readonly ModelRequest[], units: readonly FailedUnit[]) {
  const failure = resolveFailure(model, units)
  const isUp = (name: string) =>
    model.cluster.nodes.some(node => node.datacenter === name && !failure.hosts.has(node.name))
  const succeeds = ({ keyspace, level, client, failover }: ModelRequest) =>
    (['read', 'write'] as const).every(operation =>
      (isUp(client) ? [client] : failover.filter(isUp)).some(clientDatacenter => {
        const outcome = computeOutcome(model, keyspace, { operation, level, clientDatacenter }, failure)
        return outcome.verdict === 'survives' && !outcome.dependsOnCoordinator
      }),
    )
  const result = requests.every(succeeds) ? 'ok' : 'fails'
  return {
    result,
    passesGate: result === 'ok' && requests.every(({ isAssumed, client }) => !isAssumed || isUp(client)),
  }
}
