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
import { canFailOverAt, hasUnknownFailover } from '../../model/client/client-routing.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { createDefaultWorkload, getWorkloads } from '../../model/keyspace/workload.ts'
import { findJoiningNodes } from '../scenario/joining-nodes.ts'
import {
  getDefaultCommitLevel,
  type KeyspaceRequest,
  listKeyspaceRequests,
  listWorkloadRequests,
  mayBeElsewhere,
} from './workload-requests.ts'

/** Each list replaces what it names. */
export type RequestSelection = Pick<SimulationFilter, 'keyspaces' | 'levels' | 'operations' | 'clientDatacenters'>

export function selectKeyspaceRequests(keyspace: Keyspace, selection: RequestSelection): readonly KeyspaceRequest[] {
  const { levels, operations, clientDatacenters } = selection
  let requests = listRequestsOrDefault(keyspace)
  if (clientDatacenters) requests = clientDatacenters.flatMap(client => selectClients(requests, client))
  if (levels) requests = levels.flatMap(level => selectLevel(requests, level, operations))
  else if (operations) requests = operations.flatMap(operation => selectOperation(requests, operation))
  const groups = groupBy(requests, ({ workload }) => workload).values()
  const getKey = ({ operation, level, client }: KeyspaceRequest): string => `${operation} ${level} ${client}`
  return [...groups].flatMap(group => [...groupBy(group, getKey).values()].map(([first]) => first!))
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

/** The operation of a workload that supplies the consistency level of each operation. */
const levelOperations: { readonly [O in RequestOperation]: RequestOperation } = {
  read: 'read',
  scan: 'read',
  write: 'write',
  batch: 'write',
  counter: 'write',
  truncate: 'write',
  lwt: 'lwt',
}

function selectOperation(
  requests: readonly KeyspaceRequest[],
  operation: RequestOperation,
): readonly KeyspaceRequest[] {
  const matching = requests.filter(
    request => request.operation === levelOperations[operation] && listAllowedLevels(operation).includes(request.level),
  )
  if (matching.length > 0) return matching.map(request => changeRequest(request, { ...request, operation }))
  const level = operation === 'lwt' ? 'LOCAL_SERIAL' : 'LOCAL_QUORUM'
  return requests.map(request => changeRequest(request, { operation, level, source: 'default' }))
}

/** A driver decides by the consistency level whether a request fails over. */
export function changeRequest(
  { commitLevel: _, ...request }: KeyspaceRequest,
  { operation, level, source }: Pick<KeyspaceRequest, 'operation' | 'level' | 'source'>,
): KeyspaceRequest {
  const driver = request.workload.config?.failoverFrom?.profile
  const failover =
    driver && !canFailOverAt(driver, level) && !hasUnknownFailover(driver.loadBalancing) ? [] : request.failover
  return { ...request, operation, level, source, failover, ...getDefaultCommitLevel(operation, level) }
}
