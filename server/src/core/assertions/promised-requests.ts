/** Which requests a promise is about: what it says itself, and the declared workloads where it says nothing. */

import {
  allowedLevels,
  type ConsistencyLevel,
  isLocal,
  isSerial,
  type Operation,
} from '../analysis/requests/consistency-level.ts'
import type { PlacedReplication } from '../analysis/ring/cluster-shape.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { type UseKind, type Workload, workloadsOf } from '../model/keyspace/workload.ts'
import type { Locality, Survival } from '../model/project-config/assertion.ts'
import {
  type ClientRequest,
  commitLevelOf,
  datacentersWithCopies,
  operationOfUse,
  type Whereabouts,
  whereaboutsOf,
} from '../simulation/workload-requests.ts'

/** The client requests that an assertion covers. */
export function promisedRequests(
  cluster: Cluster,
  keyspace: Keyspace,
  replication: PlacedReplication,
  promise: Survival | Locality,
): Result<readonly ClientRequest[]> {
  const workloads = workloadsOf(keyspace)
  const found = new Map<string, ClientRequest>()
  const placed =
    workloads.length > 0
      ? workloads.map(workload => ({ workload, where: whereaboutsOf(cluster, replication, workload) }))
      : [{ workload: undefined, where: anywhere(datacentersWithCopies(cluster, replication)) }]
  for (const { workload, where } of placed) {
    const from = clientsOf(promise, workload, where)
    for (const { operation, level } of askedOf(promise, workload)) {
      if (promise.from.length === 0 && where.clientsUnknown && isLocal(level) && cluster.datacenters.length > 1)
        return err(`foretell.yaml does not say in which datacenter the clients of ${keyspace.name} are`)
      for (const client of from.clients) {
        const key = `${operation} ${level} ${client}`
        const failover = [...(found.get(key)?.failover ?? []), ...from.failover].filter(name => name !== client)
        found.set(key, {
          operation,
          level,
          ...commitLevelOf(operation, level),
          client,
          failover: [...new Set(failover)],
        })
      }
    }
  }
  if (found.size > 0) return ok([...found.values()])
  const what = promise.operation ? ` with ${promise.operation}` : ''
  return err(`no workload of ${keyspace.name}${what} is known, and the promise names no level`)
}

const anywhere = (holders: readonly string[]): Whereabouts => ({
  clients: holders,
  failover: holders,
  clientsUnknown: false,
})

/** Clients that the promise names go on from the failover of the workload that is theirs. */
function clientsOf(
  { from }: Survival | Locality,
  workload: Workload | undefined,
  where: Whereabouts,
): Pick<Whereabouts, 'clients' | 'failover'> {
  if (from.length === 0) return where
  return { clients: from.map(({ value }) => value), failover: workload?.declared ? where.failover : [] }
}

interface Asked {
  readonly operation: Operation
  readonly level: ConsistencyLevel
}

/** Which use of a workload tells the level of an operation. */
const useOfOperation: { readonly [O in Operation]: UseKind } = {
  read: 'read',
  scan: 'read',
  write: 'write',
  batch: 'write',
  counter: 'write',
  truncate: 'write',
  lwt: 'serial',
}

function askedOf({ operation, level }: Survival | Locality, workload: Workload | undefined): readonly Asked[] {
  if (level) {
    const plain: readonly Operation[] = isSerial(level) ? ['read', 'lwt'] : ['read', 'write']
    return (operation ? [operation] : plain)
      .filter(each => allowedLevels(each).includes(level))
      .map(each => ({ operation: each, level }))
  }
  const uses = workload?.uses ?? []
  if (!operation)
    return uses.flatMap(use => use.kinds.map(kind => ({ operation: operationOfUse[kind], level: use.level })))
  const told = uses.filter(({ kinds }) => kinds.includes(useOfOperation[operation]))
  // Conditional updates that nobody declares are usually those of one datacenter.
  if (told.length === 0 && operation === 'lwt' && workload) return [{ operation, level: 'LOCAL_SERIAL' }]
  return told
    .map(use => ({ operation, level: use.level }))
    .filter(each => allowedLevels(operation).includes(each.level))
}
