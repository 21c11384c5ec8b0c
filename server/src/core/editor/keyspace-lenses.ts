/** The code lens of a keyspace. It names the weakest point, and a click opens the map on that failure. */

import { getReplicationKey } from '../analysis/ring/cluster-topology.ts'
import { lazy } from '../cache/memoize.ts'
import { followCluster } from '../changes/match-clusters.ts'
import { groupBy } from '../collections/group-by.ts'
import type { Task } from '../control-flow/task.ts'
import { getRingReplication } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { hasKnownNodes } from '../model/cluster/cluster.ts'
import { completeKeyspace, listSimulatedClusters } from '../model/cluster/complete-cluster.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { summarizeKeyspace } from '../reports/keyspace/keyspace-lens.ts'
import { answerForKeyspace, getAnswerTask, hasAnswer, listRequestsInUse } from '../reports/keyspace/level-in-use.ts'
import { isWeak } from '../reports/keyspace/weakest-failure.ts'
import { getOriginPath, isDeploymentDefault, resolveOrigin } from '../source/rendered-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { CodeLens } from './editor-types.ts'
import { createSimulation } from './keyspace-command.ts'

/** With `base`, a keyspace whose replication was edited shows how its tolerance has changed. */
export function createKeyspaceLenses(
  snapshot: Snapshot,
  path: string,
  base: Snapshot | undefined,
): readonly CodeLens[] {
  const { keyspaces, reportingClusters } = snapshot
  const shown = keyspaces
    .filter(({ cluster, nameSpan }) => {
      if (!cluster || getOriginPath(nameSpan) !== path || isDeploymentDefault(nameSpan)) return false
      // A schema that several clusters share has lenses only for the clusters whose findings it shows.
      return !isSingleNodeWithoutGoal(cluster) && reportingClusters.get(nameSpan.file)?.includes(cluster) !== false
    })
    .map(completeKeyspace)
    .filter(({ cluster }) => cluster)
    .filter(keyspace => !keyspace.isSystem || listRequestsInUse(keyspace).length > 0)
  const byPlace = groupBy(shown, ({ nameSpan }) => resolveOrigin(nameSpan).start)
  return [...byPlace.values()].flatMap(copies => createLenses(snapshot, copies, base))
}

/** Creates the lenses of one statement, which has a copy of its keyspace in each cluster that runs it. */
function createLenses(
  snapshot: Snapshot,
  copies: readonly Keyspace[],
  base: Snapshot | undefined,
): readonly CodeLens[] {
  const { isSystem, nameSpan } = copies[0]!
  const hasWeakPoint = (keyspace: Keyspace): boolean => {
    const answer = answerForKeyspace(snapshot, keyspace)
    return answer !== undefined && isWeak(answer)
  }
  // A system keyspace has a lens only for bad news, which takes a simulation to know.
  const hasTitle = (keyspace: Keyspace) => (isSystem ? hasWeakPoint(keyspace) : hasAnswer(snapshot, keyspace))
  const getRank = (keyspace: Keyspace) => Number(hasTitle(keyspace)) + Number(hasWeakPoint(keyspace))
  const listWeakFirst = lazy(() => copies.toSorted((a, b) => getRank(b) - getRank(a)))

  function* prepare(): Task<void> {
    yield* snapshot.check()
    for (const keyspace of copies) {
      yield* getAnswerTask(snapshot)(keyspace)
      const before = base && findBeforeEdit(base, snapshot, keyspace)
      if (before) yield* getAnswerTask(base)(before)
    }
  }

  const createLens = (index: number, isAppendix: boolean): CodeLens => ({
    span: resolveOrigin(nameSpan),
    ...(isAppendix && { isAppendix }),
    prepare,
    *isShown() {
      if (isSystem) yield* prepare()
      return (isAppendix && !isSystem) || index < copies.filter(hasTitle).length
    },
    get title() {
      return isAppendix ? 'Simulate failure…' : formatTitle(snapshot, listWeakFirst()[index]!, base)
    },
    get command() {
      const keyspace = listWeakFirst()[index]!
      return createSimulation(keyspace, answerForKeyspace(snapshot, keyspace))
    },
  })
  return [...copies.map((_, index) => createLens(index, false)), createLens(0, true)]
}

function formatTitle(snapshot: Snapshot, keyspace: Keyspace, base: Snapshot | undefined): string {
  const { cluster, nameSpan } = keyspace
  const prefix = snapshot.reportingClusters.has(nameSpan.file) ? `${cluster!.name}: ` : ''
  const answer = answerForKeyspace(snapshot, keyspace)
  const before = base && findBeforeEdit(base, snapshot, keyspace)
  return answer ? prefix + summarizeKeyspace(answer, before && answerForKeyspace(base, before)) : ''
}

function findBeforeEdit(base: Snapshot, edited: Snapshot, after: Keyspace): Keyspace | undefined {
  const earlier = followCluster(after.cluster!, edited, base)
  const before = listSimulatedClusters(base)
    .filter(cluster => (hasKnownNodes(cluster) ? cluster.name === earlier?.name : !hasKnownNodes(after.cluster!)))
    .flatMap(({ keyspaces }) => keyspaces)
    .find(({ name, nameSpan }) => name === after.name && nameSpan.file.path === after.nameSpan.file.path)
  const [old, current] = [before && getRingReplication(before), getRingReplication(after)]
  const isEdited = before && old && current && getReplicationKey(old) !== getReplicationKey(current)
  return isEdited ? before : undefined
}
