/** Whether an Unavailable error comes from a client that picks coordinators in every datacenter. */

import { getDriver } from '../../model/client/client.ts'
import { isStrayRequest } from '../../simulation/requests/workload-requests.ts'
import type { Evidence, MembershipContext } from './membership-evidence.ts'
import type { RequestDiagnosis, Shortage } from './request-shortages.ts'

type Context = MembershipContext & { readonly request: RequestDiagnosis | undefined }

/** Lists the requests that reach the coordinators of a shortage. Any request has its role read there. */
const listSent = ({ subject: { expected }, request }: Shortage) =>
  [...expected.requests, ...expected.leftOut].filter(
    ({ client, keyspace }) =>
      client === request.client && (request.source === 'login' || keyspace === request.keyspace),
  )

function listStray(shortage: Shortage, { facts }: Context) {
  return listSent(shortage)
    .filter(request => isStrayRequest(shortage.subject.scenario.cluster, request))
    .filter(
      ({ workload }) => !facts.driver || facts.driver === getDriver(workload!.config!.failoverFrom!.client).family,
    )
}

export function judgeRemoteCoordinators(context: Context): Evidence {
  const { snapshot, request } = context
  if (!snapshot.findings.some(({ rule }) => rule === 'client/remote-coordinators')) return 'disproved'
  if (!request?.shortages.length) return 'supported'
  if (!request.shortages.some(shortage => listStray(shortage, context).length > 0)) return 'disproved'
  return request.isShown ? 'proven' : 'supported'
}

/** Checks whether no client would use the coordinators of a shortage if each kept to its own datacenter. */
export function isOnlyRoaming(shortage: Shortage, context: Context): boolean {
  const count = listStray(shortage, context).length
  return count > 0 && count === listSent(shortage).length && judgeRemoteCoordinators(context) !== 'disproved'
}
