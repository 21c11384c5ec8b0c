/** Divides an edit and its findings among the clusters that it changes. */

import type { ChangedCluster } from '../../changes/comparison.ts'
import type { ClusterChanges } from '../../changes/list-changes.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Finding } from '../../findings/finding.ts'
import { isClusterCalled } from '../../model/cluster/cluster.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ReviewedChange } from '../change-actions.ts'
import type { ChangeReport } from '../change-report.ts'
import { listClusterFiles } from '../finding-clusters.ts'
import { type Edit, selectChanges } from '../steps/differences.ts'

type Part = ClusterChanges<ReviewedChange>

const hasEffect = ({ changes }: Part): boolean => changes.some(({ action }) => action.kind !== 'none')

/** Returns at least one part. What belongs to no cluster joins the only edited one, or else is a part of its own. */
export function listEditedClusters(all: readonly Part[], name: string | undefined): Result<readonly Part[]> {
  const clusters = all.filter(({ cluster }) => cluster)
  if (name !== undefined) {
    const named = clusters.find(({ cluster }) =>
      [cluster!.before, cluster!.after].some(side => isClusterCalled(side, name)),
    )
    return named
      ? ok([selectChanges(all, named.cluster!.before)])
      : err(`The base has no cluster ${name}, so no running cluster is changed.`)
  }

  const edited = clusters.length === 1 ? clusters : clusters.filter(hasEffect)
  const others = all.filter(part => !part.cluster)
  if (edited.length === 1) return ok([selectChanges(all, edited[0]!.cluster!.before)])
  if (edited.length === 0) return ok([{ cluster: undefined, changes: all.flatMap(({ changes }) => changes) }])
  return ok([...edited, ...others.filter(hasEffect)])
}

/** Checks whether an error is in the files of other clusters, and in none of this edit's. */
export function sparesCluster({ occurrences }: Finding, { cluster }: Edit, { review }: ChangeReport): boolean {
  return occurrences.every(({ span }) => {
    const owners = review.byCluster.filter(
      part => part.cluster && listClusterFiles(part.cluster.after).has(getOriginPath(span)),
    )
    return (
      cluster !== undefined &&
      owners.length > 0 &&
      owners.every(part => part.cluster!.before.name !== cluster.before.name)
    )
  })
}

/**
 * With the edits of `all` plans, each finding goes to the first that has its file, or else to the first of all. Without
 * them, only the findings of other clusters are left out.
 */
export function selectFindings(
  { added, review }: ChangeReport,
  edit: Edit,
  all: readonly Edit[] | undefined,
  index: number,
): readonly Finding[] {
  const toPaths = (cluster: ChangedCluster | undefined) =>
    cluster ? listClusterFiles(cluster.after) : new Set<string>()
  if (all) {
    const paths = all.map(({ cluster }) => toPaths(cluster))
    return added.filter(
      ({ span }) =>
        Math.max(
          0,
          paths.findIndex(own => own.has(getOriginPath(span))),
        ) === index,
    )
  }

  const own = toPaths(edit.cluster)
  const others = new Set(review.byCluster.flatMap(({ cluster }) => [...toPaths(cluster)]))
  return added.filter(({ span }) => own.has(getOriginPath(span)) || !others.has(getOriginPath(span)))
}
