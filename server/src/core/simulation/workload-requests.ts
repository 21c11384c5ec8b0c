/**
 * What the clients of a keyspace ask, one request at a time: the uses of its workloads from each of their datacenters,
 * and where clients go when theirs is lost. Promises, simulations and restarts judge the same list.
 */
import type { ConsistencyLevel, Operation } from '../analysis/requests/consistency-level.ts'
import { isLocal } from '../analysis/requests/consistency-level.ts'
import type { PlacedReplication } from '../analysis/ring/cluster-shape.ts'
import { memo } from '../cache/memo.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { placedReplication, type UseKind, type Workload, workloadsOf } from '../model/keyspace/workload.ts'
import { isMissing } from './workload-losses.ts'

export interface ClientRequest {
  readonly operation: Operation
  readonly level: ConsistencyLevel
  /** Of a conditional update. */
  readonly commitLevel?: ConsistencyLevel
  readonly client: string
  /** Datacenters that clients turn to when theirs is lost, without their own. */
  readonly failover: readonly string[]
}

export interface KeyspaceRequest extends ClientRequest {
  /** foretell.yaml says so; else it is what clients usually ask. */
  readonly isDeclared: boolean
}

export const operationOfUse: { readonly [K in UseKind]: Operation } = { read: 'read', write: 'write', serial: 'lwt' }

/** The level that a conditional update usually commits at. */
export function commitLevelOf(
  operation: Operation,
  level: ConsistencyLevel,
): { readonly commitLevel?: ConsistencyLevel } {
  if (operation !== 'lwt') return {}
  return { commitLevel: level === 'LOCAL_SERIAL' ? 'LOCAL_QUORUM' : 'QUORUM' }
}

/** Datacenters that hold copies of a replication; all, where the ring puts them anywhere. */
export function datacentersWithCopies(cluster: Cluster, replication: PlacedReplication): readonly string[] {
  return cluster.datacenters
    .map(({ name }) => name as string)
    .filter(name => replication.kind === 'simple' || (replication.factors.get(name)?.all ?? 0) > 0)
}

/**
 * Where the clients of a workload are and where they go. Clients that nobody declares are taken to be wherever copies
 * are, and to go to any of the others.
 */
export interface Whereabouts {
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  /** A declared workload that does not say where its clients are: nothing is known for local levels. */
  readonly clientsUnknown: boolean
}

export function whereaboutsOf(cluster: Cluster, replication: PlacedReplication, workload: Workload): Whereabouts {
  const here = (names: readonly string[]) => names.filter(name => !isMissing(cluster, name))
  const holders = datacentersWithCopies(cluster, replication)
  const clients = here(workload.clients)
  const failover = here(workload.failover)
  if (!workload.declared) return { clients: holders, failover: holders, clientsUnknown: false }
  if (clients.length > 0) return { clients, failover, clientsUnknown: false }
  return { clients: holders, failover: failover.length > 0 ? failover : holders, clientsUnknown: true }
}

/** Every request of every workload; none where the replication is not known. */
export const requestsOfKeyspace: (keyspace: Keyspace) => readonly KeyspaceRequest[] = memo(keyspace => {
  const { cluster } = keyspace
  const replication = placedReplication(keyspace)
  if (!cluster || !replication) return []
  return workloadsOf(keyspace).flatMap(workload => {
    const { clients, failover, clientsUnknown } = whereaboutsOf(cluster, replication, workload)
    return workload.uses
      .filter(({ level }) => !(clientsUnknown && isLocal(level) && cluster.datacenters.length > 1))
      .flatMap(({ level, kinds }) =>
        kinds.flatMap(kind =>
          clients.map(
            (client): KeyspaceRequest => ({
              operation: operationOfUse[kind],
              level,
              ...commitLevelOf(operationOfUse[kind], level),
              client,
              failover: failover.filter(name => name !== client),
              isDeclared: workload.declared !== undefined,
            }),
          ),
        ),
      )
  })
})
