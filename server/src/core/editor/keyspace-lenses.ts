/** The code lens of a keyspace. It names the weakest point, and a click opens the map on that failure. */

import { getReplicationKey } from '../analysis/ring/cluster-topology.ts'
import { lazy } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { hasKnownNodes } from '../model/cluster/cluster.ts'
import { formatClusterName } from '../model/cluster/cluster-name.ts'
import { completeKeyspace, listSimulatedClusters } from '../model/cluster/complete-cluster.ts'
import { isSingleNodeWithoutGoal } from '../model/cluster/single-node.ts'
import { getRingReplication } from '../model/keyspace/workload.ts'
import { summarizeKeyspace } from '../reports/keyspace/keyspace-lens.ts'
import type { KeyspaceTolerance } from '../reports/keyspace/level-in-use.ts'
import { answerForKeyspace, listRequestsInUse } from '../reports/keyspace/level-in-use.ts'
import { isWeak } from '../reports/keyspace/weakest-failure.ts'
import { isDeploymentDefault, resolveOrigin } from '../source/rendered-file.ts'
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
  const hasWeakPoint = (keyspace: Keyspace): boolean => {
    const answer = answerForKeyspace(snapshot, keyspace)
    return answer !== undefined && isWeak(answer)
  }
  const shown = keyspaces
    .filter(({ cluster, nameSpan }) => {
      if (!cluster || resolveOrigin(nameSpan).file.path !== path || isDeploymentDefault(nameSpan)) return false
      // A schema that several clusters share has lenses only for the clusters whose findings it shows.
      return !isSingleNodeWithoutGoal(cluster) && reportingClusters.get(nameSpan.file)?.includes(cluster) !== false
    })
    .map(completeKeyspace)
    .filter(({ cluster }) => cluster)
    .filter(keyspace => !keyspace.isSystem || (listRequestsInUse(keyspace).length > 0 && hasWeakPoint(keyspace)))
  return [...groupBy(shown, ({ nameSpan }) => resolveOrigin(nameSpan).start).values()].flatMap(copies => {
    const listWeakFirst = lazy(() => copies.toSorted((a, b) => Number(hasWeakPoint(b)) - Number(hasWeakPoint(a))))
    // Answers are slow in a large cluster, and so is their order. Some editors resolve a lens only once it is visible.
    return copies.map(
      ({ nameSpan }, index): CodeLens => ({
        span: resolveOrigin(nameSpan),
        isSlow: true,
        get title() {
          return formatTitle(snapshot, listWeakFirst()[index]!, base)
        },
        get command() {
          const keyspace = listWeakFirst()[index]!
          return createSimulation(keyspace, answerForKeyspace(snapshot, keyspace))
        },
      }),
    )
  })
}

function formatTitle(snapshot: Snapshot, keyspace: Keyspace, base: Snapshot | undefined): string {
  const { cluster, nameSpan } = keyspace
  const prefix = snapshot.reportingClusters.has(nameSpan.file) ? `${formatClusterName(cluster!.name)}: ` : ''
  const answer = answerForKeyspace(snapshot, keyspace)
  return prefix + (answer ? summarizeKeyspace(answer, base && answerBeforeEdit(base, keyspace)) : 'Simulate failure…')
}

function answerBeforeEdit(base: Snapshot, after: Keyspace): KeyspaceTolerance | undefined {
  const before = listSimulatedClusters(base)
    .filter(cluster => (hasKnownNodes(cluster) ? cluster.name === after.cluster!.name : !hasKnownNodes(after.cluster!)))
    .flatMap(({ keyspaces }) => keyspaces)
    .find(({ name, nameSpan }) => name === after.name && nameSpan.file.path === after.nameSpan.file.path)
  const [old, current] = [before && getRingReplication(before), getRingReplication(after)]
  const isEdited = before && old && current && getReplicationKey(old) !== getReplicationKey(current)
  return isEdited ? answerForKeyspace(base, before) : undefined
}
