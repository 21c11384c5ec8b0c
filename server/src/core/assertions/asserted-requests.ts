/**
 * Lists the requests that an assertion covers. Whatever the assertion leaves undecided is taken from the workloads of
 * the keyspace.
 */

import { err, ok, type Result } from '../control-flow/result.ts'
import { code } from '../format/message-template.ts'
import { getWorkloads } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import type { LocalityAssertion, SurvivalAssertion } from '../project-config/assertion.ts'
import type { RequestSelection } from '../simulation/requests/select-requests.ts'
import { selectKeyspaceRequests } from '../simulation/requests/select-requests.ts'
import type { KeyspaceRequest } from '../simulation/requests/workload-requests.ts'
import { omitAssumedInJoining } from '../simulation/requests/workload-requests.ts'
import { requestOperationNouns } from '../simulation/wording/operation-nouns.ts'

/** The expected requests of the keyspace, with what the assertion names in place of theirs. */
export function listAssertedRequests(
  keyspace: Keyspace,
  assertion: SurvivalAssertion | LocalityAssertion,
): Result<readonly KeyspaceRequest[]> {
  const { operation, level } = assertion
  const all = selectKeyspaceRequests(keyspace, toRequestSelection(assertion))
  const served = keyspace.cluster ? omitAssumedInJoining(keyspace.cluster, all) : all
  const requests = served.length > 0 ? served : all
  if (requests.length > 0 && (level || getWorkloads(keyspace).length > 0)) return ok(requests)
  const operationClause = operation ? ` for ${requestOperationNouns[operation]}` : ''
  return err(`it names no consistency level, and keyspace ${code(keyspace)} has no known workload${operationClause}`)
}

export function toRequestSelection({
  operation,
  level,
  clientDatacenters,
}: SurvivalAssertion | LocalityAssertion): RequestSelection {
  return {
    ...(operation && { operations: [operation] }),
    ...(level && { levels: [level] }),
    ...(clientDatacenters.length > 0 && { clientDatacenters: clientDatacenters.map(({ value }) => value) }),
  }
}
