/** The remedies for a simulated failure, and for the weakest row of a scorecard. */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { isMeshKind } from '../analysis/network/failure-kinds.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { parseUnit } from '../simulation/scenario/failure-targets.ts'
import type { AssessedCluster, Assessment } from '../simulation/verdict/assess-failure.ts'
import { findRemedies, type RemedySearch } from './find-remedies.ts'
import { createFailureGoal } from './goals.ts'

export interface KeyspaceRemedies extends RemedySearch {
  readonly keyspace: string
}

/** The search changes no code, so it could only offer to give one datacenter the majority. */
const serialLimit: RemedySearch = {
  remedies: [],
  obstacle:
    'Transactions at SERIAL need a majority of all replicas. LOCAL_SERIAL does not, but two datacenters can then apply conflicting ones.',
}

/**
 * Searches for the first few keyspaces that fail. While nodes are down, or where the replication is only assumed, a
 * change of the configuration is not the answer.
 */
export function findFailureRemedies(
  { scenario, selection }: AssessedCluster,
  { results }: Assessment,
  kindOrTargets: FailureKind | readonly string[],
  maxKeyspaces = 3,
): readonly KeyspaceRemedies[] {
  if (scenario.substitute || scenario.snapshot?.down.length || scenario.cluster.nodesWithoutDatacenter.length > 0)
    return []
  const projection = getClusterAnalysisInput(scenario.cluster)
  const failure =
    typeof kindOrTargets === 'string' ? kindOrTargets : kindOrTargets.flatMap(text => parseUnit(text, projection) ?? [])
  const failing = results.filter(({ result, source, unmet }) => result === 'fails' && source !== 'login' && !unmet)
  return scenario.cluster.keyspaces
    .filter(({ name }) => failing.some(({ keyspace }) => keyspace === name))
    .slice(0, maxKeyspaces)
    .map(keyspace => {
      const own = failing.filter(request => request.keyspace === keyspace.name)
      const goal = createFailureGoal(keyspace, selection, failure)
      const isRemote = goal.kinds.every(kind => kind === 'datacenter' || kind === 'link' || isMeshKind(kind))
      const isSerial = own.some(({ level, statements }) => level === 'SERIAL' && statements)
      return { keyspace: keyspace.name, ...(isRemote && isSerial ? serialLimit : findRemedies(goal)) }
    })
}
