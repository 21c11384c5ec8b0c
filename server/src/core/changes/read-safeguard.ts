/**
 * What protects the reads of clients while new replicas are empty. The data-safety check is run on the change with ever
 * stronger safeguards, and the weakest that passes is chosen.
 */

import { type ConsistencyLevel, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { compareLevels } from '../analysis/requests/level-order.ts'
import type { RingReplication } from '../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../cache/memoize.ts'
import { unique } from '../collections/lists.ts'
import { type RfByDatacenter, toRingReplication } from '../model/keyspace/plain-factors.ts'
import type { DataOperation, ReadRestriction } from './data-operation.ts'
import type { DataRisk } from './data-risks.ts'
import { createKeyspaceReplicas } from './keyspace-replicas.ts'
import { listRequiredReplicas, sumReplicas } from './replica-holders.ts'
import type { KeyspaceLayout, ReplicaLayout } from './replica-layout.ts'
import { advanceReplicaStates, createReplicaStates } from './replica-states.ts'

export interface ReadSafeguard {
  readonly keyspace: string
  readonly needsRepairFirst: boolean
  readonly restriction: ReadRestriction
  /** The consistency levels that are unsafe without the restriction. */
  readonly unsafeLevels: readonly ConsistencyLevel[]
}

/** Finds the safeguard for a keyspace that goes through `stages`, each of which ends with its new replicas filled. */
export function findReadSafeguard(
  layout: ReplicaLayout,
  name: string,
  stages: readonly (RfByDatacenter | number)[],
): ReadSafeguard {
  const keyspace = layout.keyspaces.get(name)
  if (!keyspace) return { keyspace: name, needsRepairFirst: false, restriction: 'normal', unsafeLevels: [] }

  const withReplication = (replication: RingReplication): ReplicaLayout => ({
    ...layout,
    keyspaces: new Map([[name, { ...keyspace, replication }]]),
  })
  const repair: DataOperation = { kind: 'repair', keyspaces: [], nodes: [...layout.datacenterByNode.keys()] }
  const runStages = (to: ReadRestriction, repairsFirst: boolean): readonly DataRisk[] => {
    const start = withReplication(keyspace.replication)
    const preparation = [...(repairsFirst ? [repair] : []), { kind: 'restrict-reads', keyspaces: [], to } as const]
    let { states } = advanceReplicaStates(createReplicaStates(start), start, preparation)
    return stages.flatMap(factors => {
      const transition = advanceReplicaStates(states, withReplication(toRingReplication(factors)), [repair])
      states = transition.states
      return transition.risks
    })
  }
  const listRisks = memoizeWithKey(runStages, (to, repairsFirst) => [layout, to, repairsFirst])

  const unsafeLevels = unique(listRisks('normal', true).flatMap(({ access }) => access?.level ?? []))
  const replications = [keyspace.replication, ...stages.map(toRingReplication)]
  const replacements = listReplacementLevels(layout, keyspace, unsafeLevels).filter(level =>
    replications.every(replication => canServe(layout, { ...keyspace, replication }, level, unsafeLevels)),
  )
  const candidates = ['normal' as const, ...replacements]
  const restriction = candidates.find(to => listRisks(to, true).length === 0) ?? 'paused'

  // Only the unsafe levels are replaced. The others stay, and may still need the repair.
  const staysAtRisk = ({ access }: DataRisk): boolean => access !== undefined && !unsafeLevels.includes(access.level)
  const needsRepairFirst =
    listRisks(restriction, false).length > 0 ||
    (restriction !== 'normal' && restriction !== 'paused' && listRisks('normal', false).some(staysAtRisk))
  return { keyspace: name, needsRepairFirst, restriction, unsafeLevels }
}

/**
 * Lists the levels that the clients could use instead, the weakest first. None is weaker than one that it replaces.
 * Clients cannot choose the level of logins.
 */
function listReplacementLevels(
  { datacenterByNode }: ReplicaLayout,
  { reads, replication }: KeyspaceLayout,
  unsafeLevels: readonly ConsistencyLevel[],
): readonly ConsistencyLevel[] {
  if (reads.some(({ origin }) => origin === 'login')) return []

  const hasLocalReplicas =
    replication.kind === 'simple'
      ? new Set(datacenterByNode.values()).size === 1
      : reads.every(({ datacenter }) => (replication.rfByDatacenter.get(datacenter)?.total ?? 0) > 0)
  const levels = ['LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'ALL'] as const
  return levels
    .filter(to => hasLocalReplicas || !isLocalLevel(to))
    .filter(to => unsafeLevels.every(level => compareLevels({ level, to }) >= 0))
}

/** A level is no replacement if it needs more replicas than there are, as where an RF exceeds the nodes. */
function canServe(
  layout: ReplicaLayout,
  keyspace: KeyspaceLayout,
  level: ConsistencyLevel,
  replaced: readonly ConsistencyLevel[],
): boolean {
  const { counts } = createKeyspaceReplicas(keyspace, layout)
  return keyspace.reads
    .filter(read => replaced.includes(read.level))
    .flatMap(read => listRequiredReplicas({ ...read, level }, keyspace.replication, counts))
    .every(({ groups, count }) => count <= sumReplicas(counts, groups))
}
