/** Runs the data-safety check of plans on a replication change that no repair or rebuild accompanies. */

import { getRingReplication } from '../model/client/workload.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import type { DataRisk } from './data-risks.ts'
import type { BeforeAfter } from './match-by-keys.ts'
import { getReplicaLayout, type ReplicaLayout } from './replica-layout.ts'
import { advanceReplicaStates, createReplicaStates } from './replica-states.ts'

const unknownRing: ReplicaLayout = {
  datacenterByNode: new Map(),
  isComplete: false,
  isPlacementSameInBothStrategies: false,
  joiningDatacenters: new Set(),
  keyspaces: new Map(),
}

/** Both revisions are placed on the nodes of either, because other rules report the nodes that join and leave. */
export function listReplicationRisks({ before, after }: BeforeAfter<Keyspace>): readonly DataRisk[] {
  const [oldLayout, newLayout] = [getLayout(before), getLayout(after)]
  const datacenterByNode = new Map([...oldLayout.datacenterByNode, ...newLayout.datacenterByNode])
  const initial = createReplicaStates({ ...oldLayout, datacenterByNode })
  return advanceReplicaStates(initial, { ...newLayout, datacenterByNode }).risks
}

function getLayout(keyspace: Keyspace): ReplicaLayout {
  const layout = keyspace.cluster ? getReplicaLayout(keyspace.cluster) : unknownRing
  const replication = getRingReplication(keyspace)
  const entry =
    layout.keyspaces.get(keyspace.name) ?? (replication && { replication, isAssumed: false, reads: [], writes: [] })
  return { ...layout, keyspaces: new Map(entry ? [[keyspace.name, entry]] : []) }
}
