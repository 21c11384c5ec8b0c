/** A client whose cluster or keyspace is open is tried in each. Its failure is certain only if all tries agree. */

import { unique } from '../../collections/lists.ts'
import type { Client } from '../../model/client/client.ts'
import type { RequestAssessment } from '../assessment/assess-request.ts'
import { type ExpectedRequest, findTriedClient } from '../requests/workload-requests.ts'

type Result = ExpectedRequest & Pick<RequestAssessment, 'result'>

/** Lists the clients that fail where they were tried, and that may be somewhere else. */
export function listUndecidedClients(results: readonly Result[]): readonly Client[] {
  const failing = results.filter(({ result }) => result === 'fails')
  const failsOn = (client: Client, name: string): boolean =>
    failing.some(result => result.keyspace === name && findTriedClient(result)?.id === client.id)
  return unique(failing.flatMap(result => findTriedClient(result) ?? [])).filter(
    client => client.triedIn === 'cluster' || !results.every(({ keyspace }) => failsOn(client, keyspace)),
  )
}
