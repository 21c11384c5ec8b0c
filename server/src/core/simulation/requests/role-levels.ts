/** The consistency levels at which nodes read the roles of the clients that send a request. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import type { Client } from '../../model/client/client.ts'
import { findUser, isStated } from '../../model/client/client.ts'
import { listStatementKeyspaces } from '../../model/client/client-statements.ts'
import { superuserReadLevel } from '../../model/keyspace/logins.ts'
import { knownValue } from '../../source/fact.ts'
import type { ClientRequest } from './workload-requests.ts'

/**
 * Applications with the same settings share one workload, so every client that may send the request counts. `ordinary`
 * is the level for all roles but the default superuser.
 */
export function listRoleLevels(request: ClientRequest, ordinary: ConsistencyLevel): readonly ConsistencyLevel[] {
  const { workload } = request
  if (!workload?.keyspace.cluster?.clients.some(mayBeSuperuser)) return [ordinary]
  const senders = listSenders(request)
  if (!senders.some(mayBeSuperuser)) return [ordinary]
  const hasNoOtherRole =
    workload.config !== undefined && senders.every(client => mayBeSuperuser(client) && hasKnownUser(client))
  return unique(hasNoOtherRole ? [superuserReadLevel] : [ordinary, superuserReadLevel])
}

/** Checks whether the files leave undecided who sends a request. Such a user is taken for an ordinary role. */
export function hasUnknownUser(request: ClientRequest): boolean {
  const senders = listSenders(request)
  return !senders.some(mayBeSuperuser) && (senders.length === 0 || !senders.every(hasKnownUser))
}

function listSenders({ workload, client: datacenter }: ClientRequest): readonly Client[] {
  const cluster = workload?.keyspace.cluster
  if (!cluster) return []
  const { name } = workload.keyspace
  const ofKeyspace = cluster.clients.filter(
    client =>
      !client.isSetupJob &&
      ((knownValue(client.keyspace) ?? name) === name || listStatementKeyspaces(cluster, client).includes(name)),
  )
  return ofKeyspace.filter(client =>
    client.profiles.some(profile => {
      const { localDatacenter } = profile.loadBalancing
      return (
        profile === workload.config?.levelsFrom?.profile ||
        !isStated(localDatacenter) ||
        localDatacenter.value === datacenter
      )
    }),
  )
}

const mayBeSuperuser = ({ user }: Client): boolean => user?.value === 'cassandra'

const hasKnownUser = (client: Client): boolean => findUser(client) !== undefined
