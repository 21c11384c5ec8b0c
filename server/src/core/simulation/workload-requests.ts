/**
 * What the clients of a keyspace ask, one request at a time: the uses of its workloads from each of their datacenters,
 * and where clients go when theirs is lost. Promises, simulations and restarts judge the same list.
 */
import type { ConsistencyLevel, Operation } from '../analysis/requests/consistency-level.ts'
import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../analysis/ring/cluster-shape.ts'
import { memoize } from '../cache/memo.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { getRingReplication, getWorkloads, type Workload, type WorkloadOperation } from '../model/keyspace/workload.ts'
import { isNonexistentDatacenter } from './workload-losses.ts'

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

export const operationByUseKind: { readonly [K in WorkloadOperation]: Operation } = {
  read: 'read',
  write: 'write',
  serial: 'lwt',
}

/** The level that a conditional update usually commits at. */
export function getDefaultCommitLevel(
  operation: Operation,
  level: ConsistencyLevel,
): { readonly commitLevel?: ConsistencyLevel } {
  if (operation !== 'lwt') return {}
  return { commitLevel: level === 'LOCAL_SERIAL' ? 'LOCAL_QUORUM' : 'QUORUM' }
}

/** Datacenters that hold copies of a replication; all, where the ring puts them anywhere. */
export function listReplicaDatacenters(cluster: Cluster, replication: RingReplication): readonly string[] {
  return cluster.datacenters
    .map(({ name }) => name as string)
    .filter(name => replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0)
}

/**
 * Where the clients of a workload are and where they go. Clients that nobody declares are taken to be wherever copies
 * are, and to go to any of the others.
 */
export interface ClientLocations {
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  /** A declared workload that does not say where its clients are: nothing is known for local levels. */
  readonly clientsUnknown: boolean
}

export function resolveClientLocations(
  cluster: Cluster,
  replication: RingReplication,
  workload: Workload,
): ClientLocations {
  const keepExisting = (names: readonly string[]) => names.filter(name => !isNonexistentDatacenter(cluster, name))
  const withReplicas = listReplicaDatacenters(cluster, replication)
  const clients = keepExisting(workload.clients)
  const failover = keepExisting(workload.failover)
  if (!workload.config) return { clients: withReplicas, failover: withReplicas, clientsUnknown: false }
  if (clients.length > 0) return { clients, failover, clientsUnknown: false }
  return { clients: withReplicas, failover: failover.length > 0 ? failover : withReplicas, clientsUnknown: true }
}

/** Every request of every workload; none where the replication is not known. */
export const listKeyspaceRequests: (keyspace: Keyspace) => readonly KeyspaceRequest[] = memoize(keyspace => {
  const { cluster } = keyspace
  const replication = getRingReplication(keyspace)
  if (!cluster || !replication) return []
  return getWorkloads(keyspace).flatMap(workload => {
    const { clients, failover, clientsUnknown } = resolveClientLocations(cluster, replication, workload)
    return workload.uses
      .filter(({ level }) => !(clientsUnknown && isLocalLevel(level) && cluster.datacenters.length > 1))
      .flatMap(({ level, kinds }) =>
        kinds.flatMap(kind =>
          clients.map(
            (client): KeyspaceRequest => ({
              operation: operationByUseKind[kind],
              level,
              ...getDefaultCommitLevel(operationByUseKind[kind], level),
              client,
              failover: failover.filter(name => name !== client),
              isDeclared: workload.config !== undefined,
            }),
          ),
        ),
      )
  })
})
