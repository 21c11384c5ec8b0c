/** Completes the change of a Cassandra version with the steps of the upgrade and the defaults that change with it. */

import { findIntermediateSeries } from '../catalog/upgrade-path.ts'
import type { ModelComparison } from '../changes/comparison.ts'
import { listChangedDefaults } from '../changes/setting-changes.ts'
import { formatList } from '../format/text-format.ts'
import { isOlderVersion, listUpgradeSteps } from '../rules/shared/upgrade-requirements.ts'
import type { ReviewedChange } from './change-actions.ts'

const maxListedDefaults = 6

export function addUpgradeSteps(change: ReviewedChange, { clusters }: ModelComparison): ReviewedChange {
  if (change.kind !== 'version') return change
  const cluster = clusters.find(({ after }) => after.nodes.includes(change.nodes[0]!))
  const pair = cluster?.nodes.find(({ after }) => after === change.nodes[0])
  if (!cluster || !pair) return change
  const [from, to] = [pair.before.version, pair.after.version]
  if (!isOlderVersion(from, to) || findIntermediateSeries(from.series, to.series) !== undefined) return change
  const defaults = listChangedDefaults(pair).map(({ name }) => name)
  return {
    ...change,
    ...(defaults.length > 0 && {
      description: `That also changes the defaults of ${formatList(defaults, maxListedDefaults)}.`,
    }),
    steps: listUpgradeSteps(cluster.before, to),
  }
}
