/** The list of what was not analyzed, as `simulate` and `resilience` show it. */

import { isDeepEqual } from '../../collections/deep-equal.ts'
import { listOwnClientGaps, listUnconnectedGaps } from '../../model/client/client-gaps.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { listClusterGaps } from '../../simulation/verdict/cluster-gaps.ts'
import type { Doubt } from '../../simulation/verdict/doubts.ts'
import {
  type Coverage,
  createCoverage,
  isAboutClients,
  mergeNotAnalyzed,
  type NotAnalyzed,
} from '../../source/not-analyzed.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SelectedScenario } from './select-scenarios.ts'

const subtract = (entries: readonly NotAnalyzed[], others: readonly NotAnalyzed[]): readonly NotAnalyzed[] =>
  entries.filter(entry => !others.some(other => isDeepEqual(entry, other)))

/**
 * Leaves out the notices about clients that `check` cannot place, but that these scenarios simulate. With
 * `requireComplete` they stay, because they decide the exit status.
 */
export function omitSimulatedClients(
  snapshot: Snapshot,
  selected: readonly SelectedScenario[],
  requireComplete = false,
): Coverage {
  const { coverage, clusters } = snapshot
  if (requireComplete || !coverage.notAnalyzed.some(isAboutClients)) return coverage
  const before = selected.flatMap(({ scenario, original }) => {
    const simulated = snapshot.clients.filter(({ id }) => scenario.cluster.clients.some(client => client.id === id))
    return [...listUnconnectedGaps(simulated, clusters), ...listOwnClientGaps(completeCluster(original))]
  })
  const clusterGaps = selected.flatMap(({ scenario }) => listClusterGaps(scenario.cluster, snapshot))
  const settled = createCoverage(before.filter(isAboutClients)).notAnalyzed
  return createCoverage([...subtract(coverage.notAnalyzed, settled), ...clusterGaps.filter(isAboutClients)])
}

/** Lists what is left to say below a report. The text of each doubt that is `shown` quotes its first entry. */
export function omitQuotedEntries({ notAnalyzed }: Coverage, all: readonly Doubt[], shown: readonly Doubt[]): Coverage {
  const listEntries = (doubt: Doubt): readonly NotAnalyzed[] => (doubt.reason === 'not-analyzed' ? doubt.entries : [])
  const quoted = shown.flatMap(doubt => listEntries(doubt).slice(0, 1))
  // One line of code has an entry for each container that runs it, and one workload settles them all.
  const getKey = ({ file, line, kind, reason }: NotAnalyzed): string => [file, line, kind === 'client' || reason].join()
  const entries = mergeNotAnalyzed([...notAnalyzed, ...all.flatMap(listEntries)], getKey)
  return createCoverage(entries.filter(entry => !quoted.some(other => getKey(other) === getKey(entry))))
}
