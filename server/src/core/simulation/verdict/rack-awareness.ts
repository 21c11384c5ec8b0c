/** Whether a success rests on a spread of the replicas over racks that the `Owns` column does not prove. */

import { assessRequest, type RequestAssessment } from '../assessment/assess-request.ts'
import type { SimulatedFailure } from '../assessment/simulated-failure.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'

/** Checks whether several nodes of a rack are down, and a request that succeeds could fail with SimpleStrategy. */
export function dependsOnRackAwareness(
  { cluster, derived, assumedKeyspaces }: Scenario,
  simulated: SimulatedFailure,
  results: readonly (ExpectedRequest & RequestAssessment)[],
): boolean {
  if (!derived?.mayIgnoreRacks) return false
  const { nodes, ownersByDatacenter } = getClusterAnalysisInput(cluster).topology
  const hitsRackTwice = ownersByDatacenter.some(members => {
    const down = members.filter(node => simulated.failure.hosts.has(node))
    return down.length < members.length && new Set(down.map(node => nodes[node]!.rack)).size < down.length
  })
  if (!hitsRackTwice) return false
  const replication = { kind: 'simple', rf: { total: derived.total, transient: 0 } } as const
  return results
    .filter(({ result }) => result === 'ok')
    .filter(({ keyspace }) => assumedKeyspaces.has(keyspace) && (derived.keyspace ?? keyspace) === keyspace)
    .some(request => assessRequest(simulated, { ...request, replication })?.result !== 'ok')
}
