/** Gives the edits that were not analyzed to the clusters that their files can reach. */

import { memoize } from '../../cache/memoize.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import type { PlanSummaryLine } from '../../plans/plan.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import type { ChangeReport } from '../change-report.ts'
import { listClusterFiles } from '../finding-clusters.ts'

/** Besides its own files, a cluster gets whatever the deployments of its nodes read. */
const listReachingFiles = memoize(({ before, after }: ChangedCluster): ReadonlySet<string> => {
  const deployments = unique([...before.nodes, ...after.nodes].flatMap(({ deployment }) => deployment ?? []))
  const read = deployments.flatMap(({ paths, overlayFiles, gapPaths }) => [...paths, ...overlayFiles, ...gapPaths])
  return new Set([...listClusterFiles(before), ...listClusterFiles(after), ...read])
})

/** A file that no cluster is known to get may reach all of them. */
export function selectUnread(report: ChangeReport, cluster: ChangedCluster | undefined): readonly NotAnalyzed[] {
  const isKnown = (file: string) => report.review.comparison.clusters.some(other => listReachingFiles(other).has(file))
  return report.touched.notAnalyzed.filter(
    ({ file }) => !cluster || listReachingFiles(cluster).has(file) || !isKnown(file),
  )
}

export function describeUnread(entries: readonly NotAnalyzed[]): readonly PlanSummaryLine[] {
  if (entries.length === 0) return []
  const files = formatList(unique(entries.map(({ file }) => file)), 3)
  return [{ kind: 'unknown', text: `Review your edit of ${files} yourself, because it was not fully analyzed.` }]
}
