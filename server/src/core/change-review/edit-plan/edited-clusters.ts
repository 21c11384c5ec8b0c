/** Divides an edit and its findings among the clusters that it changes. */

import type { ChangedCluster } from '../../changes/comparison.ts'
import type { ClusterChanges } from '../../changes/list-changes.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Finding } from '../../findings/finding.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ReviewedChange } from '../change-actions.ts'
import type { ChangeReport } from '../change-report.ts'
import { type Edit, selectChanges } from './differences.ts'

type Part = ClusterChanges<ReviewedChange>

const hasEffect = ({ changes }: Part): boolean => changes.some(({ action }) => action.kind !== 'none')

/** Returns at least one part. What belongs to no cluster joins the only edited one, or else is a part of its own. */
export function listEditedClusters(all: readonly Part[], name: string | undefined): Result<readonly Part[]> {
  const clusters = all.filter(({ cluster }) => cluster)
  if (name !== undefined) {
    const isKnown = clusters.some(({ cluster }) => cluster!.before.name === name || cluster!.after.name === name)
    return isKnown
      ? ok([selectChanges(all, name)])
      : err(`The base has no cluster ${name}, so no running cluster is changed.`)
  }

  const edited = clusters.length === 1 ? clusters : clusters.filter(hasEffect)
  const others = all.filter(part => !part.cluster)
  if (edited.length === 1) return ok([selectChanges(all, edited[0]!.cluster!.before.name)])
  if (edited.length === 0) return ok([{ cluster: undefined, changes: all.flatMap(({ changes }) => changes) }])
  return ok([...edited, ...others.filter(hasEffect)])
}

function listPaths({ after }: ChangedCluster): readonly string[] {
  return [
    ...after.nodes.flatMap(node => [...getNodeFilePaths(node)]),
    ...after.schemas.map(({ file }) => getOriginPath({ file, start: 0, end: 0 })),
  ]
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
  const toPaths = (cluster: ChangedCluster | undefined) => new Set(cluster ? listPaths(cluster) : [])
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
