/** A client whose cluster or keyspace is undecided is tried in each. Its failure is certain only if all tries agree. */

import { groupBy } from '../../collections/group-by.ts'
import type { Client } from '../../model/client/client.ts'
import { hasOnlyKnownClients } from '../../model/client/known-clients.ts'
import type { RequestAssessment } from '../assessment/assess-request.ts'
import { type ExpectedRequest, findTriedClient } from '../requests/workload-requests.ts'

type Result = ExpectedRequest & Pick<RequestAssessment, 'result'>

/** Lists the clients that fail where they were tried, and that may be somewhere else. */
export function listUndecidedClients(results: readonly Result[]): ReadonlySet<Client> {
  // Where such clients replace the assumed level, their failure counts as that level's would.
  const withOthers = new Set(results.flatMap(result => (findTriedClient(result) ? [] : result.keyspace)))
  const replacesDefault = (result: Result): boolean =>
    !withOthers.has(result.keyspace) && hasOnlyKnownClients(result.workload!.keyspace)

  const failing = results.flatMap(result => {
    const client = result.result === 'fails' && !replacesDefault(result) && findTriedClient(result)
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
