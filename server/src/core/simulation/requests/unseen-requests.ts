/** The expected requests that perhaps nobody sends. An answer counts them, but does not say FAIL for their sake. */

import { isTransaction, listClientStatements } from '../../model/client/client-statements.ts'
import { hasUnreadClients } from '../../model/client/known-clients.ts'
import { usesTables } from '../../model/client/table-clients.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { type ExpectedRequest, listKeyspaceRequests } from './workload-requests.ts'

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
function hasPartlyReadClients(keyspace: Keyspace): boolean {
  const cluster = keyspace.cluster!
  const applications = listKeyspaceRequests(keyspace)
    .flatMap(({ workload }) => workload.config?.levelsFrom?.client ?? [])
    .filter(client => usesTables(cluster, client, keyspace.name, true))
  return !cluster.observed && applications.some(({ statements }) => statements || hasUnreadClients(cluster))
}
