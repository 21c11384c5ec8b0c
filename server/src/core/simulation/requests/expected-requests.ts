/**
 * The requests that must keep working in a cluster. Every verdict is about this list, and docs/requests.md states its
 * rules.
 */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { isStated } from '../../model/client/client.ts'
import { listWorkloadConfigs } from '../../model/client/client-workloads.ts'
import { listShownKeyspaces } from '../../model/client/described-clients.ts'
import { isConsistencyLevelRejected } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { knownValue } from '../../source/fact.ts'
import { listRoleLevels } from './role-levels.ts'
import { listClientDatacenters, type RequestSelection, selectKeyspaceRequests } from './select-requests.ts'
import { type ClientRequest, type ExpectedRequest, listKeyspaceRequests } from './workload-requests.ts'

export interface ExpectedRequests {
  readonly requests: readonly ExpectedRequest[]
  /** The requests of keyspaces that do not count, because the workloads in foretell.yaml name only others. */
  readonly leftOut: readonly ExpectedRequest[]
  /** Checks whether the verdict is about a keyspace, even if that one cannot be simulated. */
  readonly coversKeyspace: (name: string) => boolean
  readonly unresolved: readonly UnresolvedName[]
}

/** A name in a workload or a client that matches nothing in the cluster. */
export interface UnresolvedName {
  readonly kind: 'keyspace' | 'datacenter' | 'level'
  readonly name: string
  readonly keyspace: string
}

export function listExpectedRequests(cluster: Cluster, selection: RequestSelection = {}): ExpectedRequests {
  const { keyspaces, levels, ignoredKeyspaces = [] } = selection

  // Unless keyspaces are selected by name, system and local keyspaces count only if a workload uses them.
  const declared = new Set<string>(listWorkloadConfigs(cluster).map(({ keyspace }) => keyspace))
  const internal = new Set<string>(
    cluster.keyspaces.flatMap(({ name, isSystem, replication }) =>
      isSystem || replication.kind === 'local' ? name : [],
    ),
  )
  const isSelected = (name: string): boolean =>
    !ignoredKeyspaces.includes(name) && (keyspaces?.includes(name) ?? (declared.has(name) || !internal.has(name)))

  // Once foretell.yaml declares a workload, only the keyspaces that a workload or a client uses count. The requests of
  // the others are kept as `leftOut`. Asking for certain keyspaces or levels lifts this limit.
  const isLimited =
    !keyspaces &&
    !levels &&
    cluster.keyspaces.some(keyspace => listKeyspaceRequests(keyspace).some(({ source }) => source === 'workload'))
  // A client that is tried on every keyspace would undo the limit. One that cannot be simulated still names its own.
  const used = new Set<string>([
    ...(getPreparation(cluster).triedLevels?.keys() ?? []),
    ...listWorkloadConfigs(cluster).flatMap(({ keyspace, levelsFrom }) =>
      levelsFrom?.client.hasAssumedKeyspace ? [] : keyspace,
    ),
    ...(isLimited ? [...cluster.clients, ...(cluster.unplacedClients ?? [])] : []).flatMap(client =>
      client.hasAssumedKeyspace || client.isSetupJob ? [] : listShownKeyspaces(cluster, client),
    ),
  ])
  const coversKeyspace = (name: string): boolean => isSelected(name) && (!isLimited || used.has(name))

  const all = cluster.keyspaces
    .filter(({ name }) => isSelected(name))
    .flatMap(keyspace => selectKeyspaceRequests(keyspace, selection))
    .filter(({ client }) => hasDatacenter(cluster, client))
  return {
    requests: all.filter(({ keyspace }) => coversKeyspace(keyspace)),
    leftOut: all.filter(({ keyspace }) => !coversKeyspace(keyspace)),
    coversKeyspace,
    unresolved: listUnresolvedNames(cluster, selection).filter(
      ({ keyspace }) => !ignoredKeyspaces.includes(keyspace) && (keyspaces?.includes(keyspace) ?? true),
    ),
  }
}

const hasDatacenter = ({ datacenters }: Cluster, name: string): boolean =>
  datacenters.some(datacenter => datacenter.name === name)

function listUnresolvedNames(cluster: Cluster, { levels }: RequestSelection): readonly UnresolvedName[] {
  const inWorkloads = listWorkloadConfigs(cluster).flatMap((config): readonly UnresolvedName[] => {
    const { keyspace, clients, failover } = config
    if (!cluster.keyspaces.some(({ name }) => name === keyspace))
      return [{ kind: 'keyspace', name: keyspace, keyspace }]
    const datacenters = [...clients, ...failover].filter(name => !hasDatacenter(cluster, name))
    const rejected = (['read', 'write', 'serial'] as const).flatMap(kind => {
      const level = levels ? undefined : config[kind]
      return level !== undefined && (!isConsistencyLevel(level) || isConsistencyLevelRejected(kind, level)) ? level : []
    })
    return [
      ...datacenters.map(name => ({ kind: 'datacenter', name, keyspace }) as const),
      ...rejected.map(name => ({ kind: 'level', name, keyspace }) as const),
    ]
  })
  const inClients = cluster.clients.flatMap(({ keyspace, profiles }) =>
    profiles
      .map(({ loadBalancing }) => loadBalancing.localDatacenter)
      .filter(isStated)
      .filter(({ value }) => !hasDatacenter(cluster, value))
      .map(({ value }): UnresolvedName => ({ kind: 'datacenter', name: value, keyspace: knownValue(keyspace) ?? '' })),
  )
  return [...new Map([...inWorkloads, ...inClients].map(entry => [JSON.stringify(entry), entry])).values()]
}

/**
 * Lists the logins in each datacenter that has clients, or that they fail over to in `failoverTargets`. They never fail
 * over by themselves, because a driver does not switch datacenters on an authentication error. The keyspace, level and
 * operation filters do not apply, because no request succeeds without a login.
 */
export function listLoginRequests(
  cluster: Cluster,
  { level, replication }: Pick<ClientRequest, 'level' | 'replication'>,
  { clientDatacenters }: RequestSelection = {},
  failoverTargets?: readonly string[],
): readonly ExpectedRequest[] {
  const { clients, failover } = getLoginDatacenters(cluster)
  const targets = failoverTargets ?? (clientDatacenters ? [] : failover)
  const listLevels = (datacenter: string): readonly ConsistencyLevel[] =>
    listLoginLevels(cluster, datacenter, level, targets.includes(datacenter) && !clients.includes(datacenter))
  const logins = unique([...(clientDatacenters ?? clients), ...targets]).flatMap(client =>
    listLevels(client).map(level => ({ client, level })),
  )
  return logins.map(login => ({
    ...login,
    keyspace: authKeyspaceName,
    replication,
    operation: 'read',
    failover: [],
    source: 'login',
    isDeclared: false,
    isLocationAssumed: false,
  }))
}

/** This reads the requests of all keyspaces, and the lens of each keyspace asks for it in every failure. */
const listLoginLevels = memoizeWithKey(
  (cluster: Cluster, datacenter: string, level: ConsistencyLevel, mayArrive: boolean): readonly ConsistencyLevel[] => {
    const { located } = getLoginDatacenters(cluster)
    const local = located.filter(request => (mayArrive ? request.failover : [request.client]).includes(datacenter))
    return local.length > 0 ? unique(local.flatMap(request => listRoleLevels(request, level))) : [level]
  },
  (...key) => key,
)

const getLoginDatacenters = memoize((cluster: Cluster) => {
  const possible = listClientDatacenters(cluster)
  const { requests, leftOut } = listExpectedRequests(cluster)
  const located = [...requests, ...leftOut].filter(
    request => !request.isLocationAssumed || possible.includes(request.client),
  )
  const clients = located.length > 0 ? located.map(({ client }) => client) : possible
  const failover = located.flatMap(request => (request.isLocationAssumed ? [] : request.failover))
  return { clients: unique(clients), failover: unique(failover), located }
})

/** Lists the requests of clients and workloads that do not count, because `selection` asks about other levels. */
export function listReplacedRequests(
  cluster: Cluster,
  { levels, ...selection }: RequestSelection,
): readonly ExpectedRequest[] {
  if (!levels) return []
  return listExpectedRequests(cluster, selection).requests.filter(
    ({ source, level, operation }) => source !== 'default' && (operation === 'truncate' || !levels.includes(level)),
  )
}
