/** The expected requests that perhaps nobody sends. An answer counts them, but does not say FAIL for their sake. */

import { memoize } from '../../cache/memoize.ts'
import type { Client } from '../../model/client/client.ts'
import { isTransaction, listClientStatements } from '../../model/client/client-statements.ts'
import { listProfileKeyspaces, toWorkloadConfig } from '../../model/client/client-workloads.ts'
import { hasUnreadClients, mayBeLocal } from '../../model/client/known-clients.ts'
import { usesTables } from '../../model/client/table-clients.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getClientSource } from '../../model/cluster/prepared-cluster.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import type { ExpectedRequest } from './workload-requests.ts'

export const isUnseenRequest = (request: ExpectedRequest): boolean =>
  request.source === 'default' ? hasPartlyReadClients(request.workload!.keyspace) : isUnseenTransaction(request)

/** Many sessions set a serial level and never use it. One on a statement or in foretell.yaml is meant. */
export function isUnseenTransaction({ operation, workload, statements, keyspace }: ExpectedRequest): boolean {
  const source = workload?.config?.levelsFrom
  if (operation !== 'lwt' || !source || statements) return false

  const { client, profile } = source
  if (profile.origin || client.format === 'packaged') return false
  return !listClientStatements(workload.keyspace.cluster!, client).some(
    statement => isTransaction(statement) && (statement.keyspace ?? keyspace) === keyspace,
  )
}

/** LOCAL_QUORUM then only stands in for the other clients. A running cluster is expected to have such clients. */
const hasPartlyReadClients = memoize(({ cluster: copy, name }: Keyspace): boolean => {
  const cluster = getClientSource(copy!)
  const applications = cluster.clients
    .filter(client =>
      client.profiles.some(
        profile =>
          listProfileKeyspaces(cluster, { client, profile }).includes(name) &&
          toWorkloadConfig(cluster, { client, profile }, name),
      ),
    )
    .filter(client => usesTables(cluster, client, name, true))
  // A level in a file replaces the assumed one, except for a client on localhost.
  const isKnown = (client: Client): boolean =>
    client.statements !== undefined ||
    (mayBeLocal(cluster, client) && client.profiles.some(({ consistency }) => findFactSpan(consistency)))
  return !cluster.observed && applications.some(client => isKnown(client) || hasUnreadClients(cluster))
})
