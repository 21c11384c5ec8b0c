/** Simulates the same failure before and after an edit, to show which results the edit changes. */

import { type ChangedCluster, compareModels } from '../../changes/comparison.ts'
import { keepBest } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getOutcomeKey } from '../../simulation/assessment/simulated-failure.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildFailureReportTask, type ClusterFailureReport, type FailureRequest } from './failure-report.ts'

export interface NamedRevision {
  readonly name: string
  readonly snapshot: Snapshot
}

/**
 * Takes `failure`, a result for the `current` snapshot, and adds the base revision's verdict to each outcome where it
 * differs. The second result is a note that explains the comparison to the reader.
 */
export function* compareFailureWithBase(
  base: NamedRevision,
  current: Snapshot,
  failure: ClusterFailureReport,
  { lose, replication, allUp }: Pick<FailureRequest, 'lose' | 'replication' | 'allUp'>,
): Task<{ readonly failure: ClusterFailureReport; readonly note: string }> {
  const changed = findInBase(base.snapshot, current, failure.cluster)
  if (!changed) return { failure, note: `This cluster does not exist in ${base.name}, so there is nothing to compare.` }

  // A node may have had another name in the base revision.
  const baseTargets = new Map(
    [...pairAssumedNodes(changed), ...changed.nodes].map(({ before, after }) => [
      `node:${after.name}`,
      `node:${before.name}`,
    ]),
  )
  const request = { cluster: changed.before.name, lose: lose.map(id => baseTargets.get(id) ?? id), replication, allUp }
  const result = yield* buildFailureReportTask(base.snapshot, request)

  // An assumed node without a counterpart may share its name with an unrelated node of the base revision.
  const isUnpaired = ({ name, isAssumed }: Node): boolean =>
    isAssumed === true && lose.includes(`node:${name}`) && !baseTargets.has(`node:${name}`)
  const isComparable = result.ok && !completeCluster(changed.after).nodes.some(isUnpaired)
  const before = isComparable ? result.value.report.clusters[0] : undefined
  if (!before)
    return {
      failure,
      note: `Part of the selected failure does not exist in ${base.name}, so there is nothing to compare.`,
    }

  const verdicts = new Map(before.outcomes.map(outcome => [getOutcomeKey(outcome), outcome.verdict]))
  const outcomes = failure.outcomes.map(outcome => {
    const onBase = verdicts.get(getOutcomeKey(outcome))
    return onBase === undefined || onBase === outcome.verdict ? outcome : { ...outcome, onBase }
  })

  const note = outcomes.some(({ onBase }) => onBase)
    ? `A cell with an arrow shows the result on ${base.name}, then the result with your changes.`
    : `Your changes do not alter any result, compared with ${base.name}.`
  return { failure: { ...failure, outcomes }, note }
}

type MatchedCluster = Pick<ChangedCluster, 'before' | 'after' | 'nodes'>

/** Clusters are matched by their nodes, or by their keyspaces if one of them has none. */
function findInBase(base: Snapshot, current: Snapshot, name: string): MatchedCluster | undefined {
  const byNodes = compareModels(base, current).clusters.find(({ after }) => after.name === name)
  const after = current.clusters.find(cluster => cluster.name === name)
  if (byNodes || !after) return byNodes
  const shares =
    (getKey: (keyspace: Keyspace) => string) =>
    (other: Cluster): boolean =>
      other.keyspaces.some(old => after.keyspaces.some(keyspace => getKey(keyspace) === getKey(old)))
  const [before] = keepBest(
    base.clusters
      .filter(other => other.nodes.length === 0 || after.nodes.length === 0)
      .filter(shares(keyspace => keyspace.name)),
    shares(({ statement }) => statement.file.path),
    other => other.name === name,
  )
  return before && { before, after, nodes: [] }
}

/** Another RF renumbers the assumed nodes, so they are paired by their position in the datacenter. */
function pairAssumedNodes({ before, after }: MatchedCluster): MatchedCluster['nodes'] {
  return completeCluster(after).datacenters.flatMap(({ name, nodes }) => {
    const old = completeCluster(before).datacenters.find(other => other.name === name)?.nodes ?? []
    return nodes.flatMap((node, index) =>
      old[index] && (node.isAssumed || old[index].isAssumed) ? { before: old[index], after: node } : [],
    )
  })
}
