/** The consistency levels at which nodes read the roles of the clients that send a request. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import type { Client } from '../../model/client/client.ts'
import { isStated } from '../../model/client/client.ts'
import { listStatementKeyspaces } from '../../model/client/client-statements.ts'
import { superuserReadLevel } from '../../model/keyspace/logins.ts'
import { knownValue } from '../../source/fact.ts'
import type { ClientRequest } from './workload-requests.ts'

/**
 * Applications with the same settings share one workload, so every client that may send the request counts. `ordinary`
 * is the level for all roles but the default superuser.
 */
export function listRoleLevels(
  { workload, client: datacenter }: ClientRequest,
  ordinary: ConsistencyLevel,
): readonly ConsistencyLevel[] {
  const cluster = workload?.keyspace.cluster
  if (!cluster?.clients.some(mayBeSuperuser)) return [ordinary]
  const { name } = workload!.keyspace
  const ofKeyspace = cluster.clients.filter(
    client =>
      !client.isSetupJob &&
      ((knownValue(client.keyspace) ?? name) === name || listStatementKeyspaces(cluster, client).includes(name)),
  )
  const senders = ofKeyspace.filter(client =>
    client.profiles.some(profile => {
      const { localDatacenter } = profile.loadBalancing
      return (
        profile === workload!.config?.levelsFrom?.profile ||
        !isStated(localDatacenter) ||
        localDatacenter.value === datacenter
      )
    }),
  )
  if (!senders.some(mayBeSuperuser)) return [ordinary]
  const hasNoOtherRole =
    workload!.config !== undefined && senders.every(client => mayBeSuperuser(client) && isStated(client.isSuperuser!))
  return unique(hasNoOtherRole ? [superuserReadLevel] : [ordinary, superuserReadLevel])
}

const mayBeSuperuser = ({ isSuperuser }: Client): boolean => isSuperuser?.kind === 'known' && isSuperuser.value
