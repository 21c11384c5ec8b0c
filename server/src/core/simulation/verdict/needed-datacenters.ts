/** The datacenters that an answer depends on. What is unknown about the others cannot change it. */

import { unique } from '../../collections/lists.ts'
import { needsOneDatacenter } from '../assessment/deciding-datacenters.ts'
import { type ExpectedRequests, listLoginRequests } from '../requests/expected-requests.ts'
import type { RequestSelection } from '../requests/select-requests.ts'
import type { Scenario } from '../scenario/scenario.ts'

export interface AskedRequests {
  readonly scenario: Scenario
  readonly selection: RequestSelection
  readonly expected: ExpectedRequests
}

/** Returns `all` if some request or login counts the replicas of another datacenter than its coordinator's. */
export function listNeededDatacenters({ scenario, selection, expected }: AskedRequests): readonly string[] | 'all' {
  const logins = scenario.logins ?? (scenario.assumesNoLogins ? undefined : scenario.possibleLogins)
  const requests = [...expected.requests, ...(logins ? listLoginRequests(scenario.cluster, logins, selection) : [])]
  if (requests.length === 0 || !requests.every(request => needsOneDatacenter(request, request.replication)))
    return 'all'
  return unique(requests.flatMap(({ client, failover }) => [client, ...failover]))
}
