/** The title of a keyspace's lens after an edit of its replication: `LOCAL_QUORUM tolerates 1 node → 0`. */

import { getReplicationKey } from '../analysis/ring/cluster-topology.ts'
import { msg } from '../format/message-template.ts'
import { pluralize } from '../format/text-format.ts'
import { hasKnownNodes, type Keyspace } from '../model/cluster/cluster.ts'
import { listSimulatedClusters } from '../model/cluster/complete-cluster.ts'
import { findLevelInUse, listRequestsInUse } from '../reports/level-in-use.ts'
import { computeSingleFailureTolerance } from '../simulation/tolerance/keyspace-survival.ts'
import { toCutSets } from '../simulation/tolerance/tolerance.ts'
import { computeListedTolerance } from '../simulation/tolerance/tolerance-rows.ts'
import { markAssumedNodes } from '../simulation/wording/assumed-node-messages.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** Returns undefined if as many nodes may be down as in the base, or if one of the numbers is not known. */
export function describeToleranceEdit(base: Snapshot, after: Keyspace): string | undefined {
  const before = listSimulatedClusters(base)
    .filter(cluster => (hasKnownNodes(cluster) ? cluster.name === after.cluster!.name : !hasKnownNodes(after.cluster!)))
    .flatMap(({ keyspaces }) => keyspaces)
    .find(({ name, nameSpan }) => name === after.name && nameSpan.file.path === after.nameSpan.file.path)
  if (!before) return undefined
  const [old, current] = [computeSingleFailureTolerance(before), computeSingleFailureTolerance(after)]
  if (!old.ok || !current.ok || current.value.unknown.length > 0) return undefined
  if (getReplicationKey(old.value.replication) === getReplicationKey(current.value.replication)) return undefined
  const level = findLevelInUse(after, current.value)?.level
  const [from, to] = [before, after].map(keyspace => {
    const requests = listRequestsInUse(keyspace).filter(request => request.level === level)
    const { size } = toCutSets(computeListedTolerance({ cluster: keyspace.cluster! }, requests, 'node'))
    // A size of 0 means that requests fail with all nodes up, which the ordinary title says.
    return size ? size - 1 : undefined
  })
  if (from === undefined || to === undefined || from === to) return undefined
  return msg`${level} tolerates ${pluralize(from, 'node')} → ${to}${markAssumedNodes(after.cluster)}`
}
