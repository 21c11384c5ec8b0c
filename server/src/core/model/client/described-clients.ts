/** Decides which clients the workloads of foretell.yaml stand for. A workload speaks only for its own keyspace. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { WorkloadConfig } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type Client, getApplicationKey, isStated } from './client.ts'
import { listStatementKeyspaces } from './client-statements.ts'
import { isProbe } from './table-clients.ts'

export const hasLevels = ({ read, write, serial }: WorkloadConfig): boolean => (read ?? write ?? serial) !== undefined

export const listLevelWorkloads = ({ config }: Cluster, keyspace: string): readonly WorkloadConfig[] =>
  config.workloads.filter(workload => workload.keyspace === keyspace && hasLevels(workload))

/** Lists the keyspaces that an unknown client may use. Without a schema, the workloads name them. */
export function listPossibleTargets({ keyspaces, config }: Cluster): readonly string[] {
  const names = keyspaces.flatMap(({ name, isSystem }) => (isSystem ? [] : name))
  return names.length > 0 ? names : unique(config.workloads.map(({ keyspace }) => keyspace))
}

/** Lists the keyspaces that the session or the statements of a client name. */
export const listShownKeyspaces = (cluster: Cluster, client: Client): readonly string[] =>
  unique([knownValue(client.keyspace) ?? [], listStatementKeyspaces(cluster, client)].flat())

const countApplications = memoizeByKey((cluster: Cluster, keyspace: string): number => {
  const users = [...cluster.clients, ...(cluster.unplacedClients ?? [])].filter(client => {
    const shown = client.hasAssumedKeyspace ? [] : listShownKeyspaces(cluster, client)
    return !isProbe(client) && (shown.length === 0 || shown.includes(keyspace))
  })
  return unique(users.map(getApplicationKey)).length
})

/**
 * Checks whether a workload replaces the default level of a client. Code that was not read may set another level. Where
 * the code was read, the workload may be meant for another client, unless there is none.
 */
export function canReplaceDefault(cluster: Cluster, client: Client, keyspace: string): boolean {
  if (!client.statements || isProbe(client)) return true
  return !cluster.mayHaveOtherClients && countApplications(cluster, keyspace) <= 1
}

/** Lists the known levels of a client that no workload of the keyspace declares for the client's datacenter. */
export function listUndeclaredLevels(cluster: Cluster, client: Client, keyspace: string): readonly string[] {
  return client.profiles.flatMap(({ consistency, loadBalancing: { localDatacenter: local } }) => {
    if (consistency.kind !== 'known') return []
    const datacenter = isStated(local) && cluster.datacenters.find(({ name }) => name === local.value)?.name
    const declared = listLevelWorkloads(cluster, keyspace)
      .filter(({ clients }) => !datacenter || clients.length === 0 || clients.includes(datacenter))
      .flatMap(({ read, write }) => [read, write])
    // Most drivers default to one replica, which the requests of any workload need too.
    const isReplaced =
      !isStated(consistency) &&
      declared.length > 0 &&
      (['ONE', 'LOCAL_ONE'].includes(consistency.value) || canReplaceDefault(cluster, client, keyspace))
    return isReplaced || declared.includes(consistency.value) ? [] : consistency.value
  })
}

/** Checks whether the workloads of a keyspace stand for a client that the files do not place. */
export const isDescribedOn = (cluster: Cluster, client: Client, keyspace: string): boolean =>
  listLevelWorkloads(cluster, keyspace).length > 0 && listUndeclaredLevels(cluster, client, keyspace).length === 0
