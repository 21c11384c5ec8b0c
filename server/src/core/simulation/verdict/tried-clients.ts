/** A client whose cluster or keyspace is undecided is tried in each. Its failure is certain only if all tries agree. */

import { groupBy } from '../../collections/group-by.ts'
import type { Client } from '../../model/client/client.ts'
import type { RequestAssessment } from '../assessment/assess-request.ts'
import { type ExpectedRequest, findTriedClient } from '../requests/workload-requests.ts'

type Result = ExpectedRequest & Pick<RequestAssessment, 'result'>

/** Lists the clients that fail where they were tried, and that may be somewhere else. */
export function listUndecidedClients(results: readonly Result[]): ReadonlySet<Client> {
  const failing = results.flatMap(result => {
    const client = result.result === 'fails' && findTriedClient(result)
    return client ? { client, keyspace: result.keyspace } : []
  })
  const count = (some: readonly { readonly keyspace: string }[]): number =>
    new Set(some.map(({ keyspace }) => keyspace)).size
  const all = count(results)
  const failsEverywhere = new Map(
    [...groupBy(failing, ({ client }) => client.id)].map(([id, own]) => [id, count(own) === all]),
  )
  return new Set(
    failing.flatMap(({ client }) => (client.triedIn === 'cluster' || !failsEverywhere.get(client.id) ? client : [])),
  )
}
