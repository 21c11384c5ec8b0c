/** Applies the options of a command, or the words of an assertion, to the requests of a keyspace. */

import type { SimulationFilter } from '../../analysis/failure/failure-simulation.ts'
import {
  type ConsistencyLevel,
  isSerialLevel,
  listAllowedLevels,
  type RequestOperation,
} from '../../analysis/requests/consistency-level.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { createDefaultWorkload, getWorkloads } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { findJoiningNodes } from '../scenario/joining-nodes.ts'
import {
  getDefaultCommitLevel,
  getRequestKey,
  type KeyspaceRequest,
  listFailoverAt,
  listKeyspaceRequests,
  listTruncations,
  listWorkloadRequests,
  mayBeElsewhere,
  requestOperationByUseKind,
  useKindByOperation,
} from './workload-requests.ts'

/** Each list replaces what it names. */
export type RequestSelection = Pick<SimulationFilter, 'keyspaces' | 'levels' | 'operations' | 'clientDatacenters'> & {
  /** Keyspaces whose requests do not count. */
  readonly ignoredKeyspaces?: readonly string[]
}

export function selectKeyspaceRequests(keyspace: Keyspace, selection: RequestSelection): readonly KeyspaceRequest[] {
  const { levels, operations, clientDatacenters } = selection
  const hasTruncations = !levels && (operations?.includes('truncate') ?? true)
  let requests = [...listRequestsOrDefault(keyspace), ...(hasTruncations ? listTruncations(keyspace) : [])]
  if (clientDatacenters) requests = clientDatacenters.flatMap(client => selectClients(requests, client))
  if (levels) requests = levels.flatMap(level => selectLevel(requests, level, operations))
  else if (operations) requests = operations.flatMap(operation => selectOperation(requests, operation))
  const groups = groupBy(requests, ({ workload }) => workload).values()
  return [...groups].flatMap(group =>
    [...groupBy(group, getRequestKey).values()].map(equal => equal.find(({ statements }) => statements) ?? equal[0]!),
  )
}

/** A keyspace that names no existing datacenter fails everywhere, so it gets clients in all of them. */
function listRequestsOrDefault(keyspace: Keyspace): readonly KeyspaceRequest[] {
  const requests = listKeyspaceRequests(keyspace)
  if (requests.length > 0 || !keyspace.cluster) return requests
  const workload = createDefaultWorkload(keyspace)
  if (getWorkloads(keyspace).some(({ config, clients }) => config && clients.length > 0)) return []
  const clients = workload.clients.length > 0 ? workload.clients : listClientDatacenters(keyspace.cluster)
  return listWorkloadRequests({ ...workload, clients })
}

/** Lists the datacenters that can have clients. */
export function listClientDatacenters(cluster: Cluster): readonly string[] {
  const { datacenters } = cluster
  const joining = findJoiningNodes(cluster).datacenters
  return datacenters
    .map(({ name }) => name as string)
    .filter(name => !joining.has(name) && (name !== unknownDatacenter || datacenters.length === 1))
}

/** Keeps the requests that come from the datacenter, or may. If there are none, all of them move there. */
function selectClients(requests: readonly KeyspaceRequest[], client: string): readonly KeyspaceRequest[] {
  const local = requests.filter(request => request.client === client || mayBeElsewhere(request))
  return (local.length > 0 ? local : requests).map(request => {
    const { loadBalancing, failover, workload } = request
    const targets = loadBalancing && failover.length > 0 ? [request.client, ...failover] : workload.failover
    return { ...request, client, isLocationAssumed: false, failover: targets.filter(name => name !== client) }
  })
}

function selectLevel(
  requests: readonly KeyspaceRequest[],
  level: ConsistencyLevel,
  operations: readonly RequestOperation[] = ['read', isSerialLevel(level) ? 'lwt' : 'write'],
): readonly KeyspaceRequest[] {
  return operations
    .filter(operation => listAllowedLevels(operation).includes(level))
    .flatMap(operation => requests.map(request => changeRequest(request, { operation, level, source: 'option' })))
}

function selectOperation(
  requests: readonly KeyspaceRequest[],
  operation: RequestOperation,
): readonly KeyspaceRequest[] {
  const supplier = requestOperationByUseKind[useKindByOperation[operation]]
  const matching = requests.flatMap(request => {
    if (request.operation === operation) return request
    const fits = request.operation === supplier && listAllowedLevels(operation).includes(request.level)
    return fits ? changeRequest(request, { ...request, operation }) : []
  })
  if (matching.length > 0) return matching
  // cqlsh and every driver leave the serial level at SERIAL.
  const level = operation === 'lwt' ? 'SERIAL' : 'LOCAL_QUORUM'
  return requests.map(request => changeRequest(request, { operation, level, source: 'default' }))
}

export function changeRequest(
  { commitLevel: _, statements: __, ...request }: KeyspaceRequest,
  { operation, level, source }: Pick<KeyspaceRequest, 'operation' | 'level' | 'source'>,
): KeyspaceRequest {
  const failover = listFailoverAt(request, level)
  return { ...request, operation, level, source, failover, ...getDefaultCommitLevel(operation, level) }
}
