/** The remedies for a simulated failure, and for the weakest row of a scorecard. */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { unique } from '../collections/lists.ts'
import { refusesClients } from '../simulation/assessment/simulated-failure.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { parseUnit } from '../simulation/scenario/failure-targets.ts'
import type { AssessedCluster, Assessment } from '../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnSite, rankBySite } from '../simulation/verdict/lost-sites.ts'
import { findRemedies, type RemedySearch } from './find-remedies.ts'
import { createFailureGoal } from './goals.ts'

export interface KeyspaceRemedies extends RemedySearch {
  readonly keyspace: string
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
  if (results.some(({ client }) => refusesClients(scenario, client))) return []
  const projection = getClusterAnalysisInput(scenario.cluster)
  const failure =
    typeof kindOrTargets === 'string' ? kindOrTargets : kindOrTargets.flatMap(text => parseUnit(text, projection) ?? [])
  // A request that cannot read its role stands for the logins too. No remedy replaces a view or a TRUNCATE, or ends a
  // topology change.
  const failing = results.filter(
    ({ result, source, unmet, outcome, operation }) =>
      result === 'fails' &&
      operation !== 'truncate' &&
      !outcome.changingNodes &&
      source !== 'login' &&
      unmet?.dependency.kind !== 'views',
  )
  const isHypothetical = Boolean(selection.levels ?? selection.operations)
  // A plan would not find a keyspace under a name that only this answer gives it.
  return scenario.cluster.keyspaces
    .filter(({ writtenName }) => writtenName === undefined)
    .map(keyspace => ({ keyspace, own: failing.filter(result => result.keyspace === keyspace.name) }))
    .filter(({ own }) => own.length > 0)
    .map(entry => ({ ...entry, rank: entry.own.reduce((min, result) => Math.min(min, rankBySite(result)), 2) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, maxKeyspaces)
    .map(({ keyspace, own, rank }) => {
      // Clients that only lose their own datacenter must not stand in the way of a remedy for the others.
      const stranded = rank === 0 && typeof failure !== 'string' ? own.filter(losesOnlyOwnSite) : []
      const goal = createFailureGoal(keyspace, selection, failure, unique(stranded.map(({ client }) => client)))
      return { keyspace: keyspace.name, ...findRemedies(goal, isHypothetical) }
    })
}
