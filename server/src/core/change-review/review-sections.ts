/**
 * Divides a review by cluster, so that it can be read one environment at a time. What is equal in several clusters
 * stands once, under a heading that names them all.
 */

import type { ChangedCluster } from '../changes/comparison.ts'
import { computeMovedData } from '../changes/moved-data.ts'
import { listResilienceChanges } from '../changes/resilience-changes.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { formatHelp } from '../findings/finding.ts'
import { getClusterLabel } from '../model/cluster/cluster.ts'
import { formatClusters } from '../plans/output/name-lists.ts'
import { describeToleranceByCause } from '../reports/resilience/tolerance-changes.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import {
  type ChangeGroup,
  type ChangeReportRow,
  compareSeverities,
  getLineKey,
  groupChanges,
  sortGroups,
} from './change-groups.ts'
import type { ChangeReport } from './change-report.ts'
import { listFindingClusters } from './finding-clusters.ts'

/** What follows from the changes for a cluster as a whole. */
export type ClusterEffects = Pick<ChangeReport, 'changes' | 'procedures' | 'resilience' | 'moved'>

export interface ReviewSection {
  /** Undefined if the files have only one cluster. */
  readonly title: string | undefined
  readonly groups: readonly ChangeGroup[]
  readonly effects: ClusterEffects | undefined
}

/** A row or the effects of one cluster, or a row of none. */
interface Entry {
  readonly label: string | undefined
  /** Equal for the entries that read the same. */
  readonly key: string
  readonly row?: ChangeReportRow & Pick<ChangeGroup, 'kind'>
  readonly effects?: ClusterEffects
}

/** The section with the worst row comes first. */
export function listReviewSections(report: ChangeReport): readonly ReviewSection[] {
  const clusters = report.review.byCluster.flatMap(({ cluster }) => cluster ?? [])
  if (clusters.length < 2) return [{ title: undefined, groups: groupChanges(report), effects: report }]

  const entries = [...listRows(report), ...clusters.flatMap(cluster => listEffects(report, cluster))]
  const shared = [...groupBy(entries, ({ key }) => key).values()].map(alike => {
    const labels = unique(alike.flatMap(({ label }) => label ?? []))
    return { ...alike[0]!, title: labels.length > 0 ? formatClusters(labels) : 'Other changes' }
  })

  const sections = [...groupBy(shared, ({ title }) => title)].map(([title, own]) => ({
    title,
    groups: sortGroups(
      groupBy(
        own.flatMap(({ row }) => row ?? []),
        ({ kind }) => kind,
      ),
    ),
    effects: own.find(({ effects }) => effects)?.effects,
  }))
  return sections.sort((a, b) => compareSeverities(a.groups[0]?.severity ?? 'hint', b.groups[0]?.severity ?? 'hint'))
}

function listRows({ review, added }: ChangeReport): readonly Entry[] {
  const owners = new Map(added.map(finding => [finding, listFindingClusters(finding, review.byCluster)]))

  return review.byCluster.flatMap(({ cluster, changes }) => {
    const own = {
      changes: changes.map(change => ({ ...change, span: resolveOrigin(change.span) })),
      added: added.filter(finding =>
        cluster ? owners.get(finding)!.includes(cluster) : owners.get(finding)!.length === 0,
      ),
    }
    return groupChanges(own, cluster?.after).flatMap(({ kind, rows }) =>
      rows.map(row => {
        const { finding, text, note, steps, span } = row
        const key = JSON.stringify([
          kind,
          text,
          note,
          steps,
          getLineKey(span),
          finding && [finding.rule, formatHelp(finding)],
        ])
        return { label: cluster && getClusterLabel(cluster.after), key, row: { ...row, kind } }
      }),
    )
  })
}

function listEffects({ review }: ChangeReport, cluster: ChangedCluster): readonly Entry[] {
  const index = review.comparison.clusters.indexOf(cluster)
  if (index < 0) return []

  const { changes } = review.byCluster.find(part => part.cluster === cluster)!
  const [procedures, resilience, moved] = [
    review.proceduresByCluster[index]!,
    listResilienceChanges(cluster),
    computeMovedData(cluster),
  ]
  const texts = [
    procedures.map(({ title, explanation }) => [title, explanation]),
    describeToleranceByCause(resilience, changes),
    moved,
  ]
  const effects = { changes, procedures, resilience, moved }
  return texts.flat().length > 0 ? [{ label: getClusterLabel(cluster.after), key: JSON.stringify(texts), effects }] : []
}
