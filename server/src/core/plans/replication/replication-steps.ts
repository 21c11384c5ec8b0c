/** The steps that procedures build replication changes from: a repair, and a migration with its ALTER statements. */

import { hasTransientReplicas } from '../../analysis/ring/cluster-topology.ts'
import { findSystemKeyspace, hasReplicationBehavior, replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { assessWrittenChange, findUnknownReaders } from '../../changes/safe-replication.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatCleanup, formatRepair } from '../../format/nodetool-phrases.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { type RfByDatacenter, toFactors } from '../../model/keyspace/plain-factors.ts'
import { buildRepairAction, buildReplicaRepairAction } from '../commands/data-commands.ts'
import { createPlanFileDrafts } from '../edits/file-drafts.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction } from '../procedure.ts'
import { noRepairPrecondition } from '../safety/data-preconditions.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'
import { buildAlterStatement, findKeyspace, writeReplicationMigration } from './replication-edits.ts'

export type FactorsByKeyspace = ReadonlyMap<string, RfByDatacenter>

/** Creates a step that repairs the keyspaces, or no step if there are none. */
export function listRepairSteps(keyspaces: readonly string[], title: string, outOfOrder: string): readonly PlanStep[] {
  if (keyspaces.length === 0) return []
  return [
    {
      title,
      guarantee: 'as before',
      preconditions: () => [stableRingPrecondition, noRepairPrecondition],
      actions: ({ cluster }) => keyspaces.map(name => buildRepairAction(cluster, name)),
      outOfOrder,
    },
  ]
}

export function draftReplication(
  state: PlanClusterState,
  factors: ReadonlyMap<string, RfByDatacenter | number>,
): ReadonlyMap<string, string | undefined> {
  const drafts = createPlanFileDrafts(state)
  writeReplicationMigration(drafts, state, factors)
  return drafts.contents
}

/**
 * Builds the statement that gives a keyspace its new replication. `before` is the replication right before the
 * statement, if known. Going back to an older one could drop replicas that an earlier step has added.
 */
export function buildAlterAction(
  cluster: Cluster,
  name: string,
  factors: RfByDatacenter | number,
  before: RfByDatacenter | number | undefined,
): PlanStepAction {
  return {
    ...buildAlterStatement(name, factors),
    verify: schemaAgreementCheck,
    undo:
      before === undefined
        ? `Run ${formatRepair({ keyspace: name })}. Restore the previous replication with ALTER KEYSPACE, and repair again.`
        : listAlterUndo(cluster, name, factors, before),
  }
}

/** Returns a replication as the numbers that `buildAlterAction` takes, unless they would lose transient replicas. */
export function findAlterableFactors(cluster: Cluster, name: string): RfByDatacenter | number | undefined {
  const keyspace = findKeyspace(cluster, name)
  const replication = keyspace && getRingReplication(keyspace)
  return replication && !hasTransientReplicas(replication) ? toFactors(replication) : undefined
}

/** Builds an ALTER statement for each keyspace. Its undo restores the replication in `start`. */
export function buildAlterActions(factors: FactorsByKeyspace, start: Cluster): readonly PlanStepAction[] {
  return [...factors].map(([name, rfs]) => buildAlterAction(start, name, rfs, findAlterableFactors(start, name)))
}

const restoredReplicasWarning: PlanStepAction = {
  kind: 'do',
  instruction: 'Until the repair below ends, reads from the restored replicas can miss data.',
}

/** The undo has the repairs of the reverse change. A datacenter that gets its first replicas has an undo of its own. */
function listAlterUndo(
  cluster: Cluster,
  name: string,
  factors: RfByDatacenter | number,
  before: RfByDatacenter | number,
): readonly PlanStepAction[] {
  const back = assessWrittenChange({ keyspace: name, cluster, from: factors, to: before })
  if (typeof factors !== 'number' && typeof before !== 'number' && back.raises.length === 0) {
    const [added] = [...factors].find(([datacenter, rf]) => rf > 0 && !before.get(datacenter)) ?? []
    if (added !== undefined) return listFirstReplicasUndo(cluster, name, before, added)
  }

  const repair = (replication: RfByDatacenter | number) =>
    buildReplicaRepairAction(cluster, name, typeof replication === 'number' ? undefined : replication)
  const statement = buildAlterStatement(name, before)

  // A datacenter that has lost its replicas still has its data, and is repaired instead of rebuilt.
  const repairsFirst = back.repairsFirst && !back.raises.some(({ isFirst }) => isFirst)
  const addsReplicas = back.movesReplicas || back.raises.length > 0
  return [
    ...(repairsFirst ? [repair(factors)] : []),
    ...(addsReplicas ? [restoredReplicasWarning, statement, repair(before)] : [statement]),
  ]
}

function listFirstReplicasUndo(
  cluster: Cluster,
  name: string,
  before: RfByDatacenter,
  added: string,
): readonly PlanStepAction[] {
  const cleanup = joinSentences(
    `If you try again after more than gc_grace_seconds, first run ${formatCleanup({ on: `each node of datacenter ${added}` })},`,
    'or deleted data can come back.',
  )
  return [
    buildAlterStatement(name, keepsAuthReplica(cluster, name) ? new Map([...before, [added, 1]]) : before),
    { kind: 'do', instruction: cleanup },
  ]
}

/** In 4.1 and later, Cassandra rejects a replication of system_auth that omits a datacenter with nodes. */
export const keepsAuthReplica = ({ version }: Cluster, keyspace = authKeyspaceName): boolean =>
  keyspace === authKeyspaceName && hasReplicationBehavior('system-auth-names-every-datacenter', version.series)

/** Lists the keyspaces whose data a plan must keep. The other system keyspaces hold traces and repair history. */
export const filterDurableKeyspaces = (names: Iterable<string>): readonly string[] =>
  [...names].filter(name => name === authKeyspaceName || !replicatedSystemKeyspaces.includes(name))

/** Returns a replication for each of the named system keyspaces that the files do not define. */
export function chooseUndefinedSystemFactors(
  cluster: Cluster,
  names: readonly string[],
  datacenters: readonly Datacenter[],
): FactorsByKeyspace {
  const entries = names
    .filter(name => !findKeyspace(cluster, name))
    .map(name => {
      const rf = name === authKeyspaceName ? 3 : findSystemKeyspace(name, cluster.version.series)!.defaultRf!
      return [name, new Map(datacenters.map(({ name, nodes }) => [name, Math.min(rf, nodes.length)]))] as const
    })
  return new Map(entries)
}

/** States the assumption about keyspaces that may have readers whose consistency level no file shows. */
export function listAssumedReadPreconditions(cluster: Cluster, names: Iterable<string>): readonly PlanPrecondition[] {
  const undeclared = [...names].filter(name => findUnknownReaders(cluster, name) !== 'none')
  if (undeclared.length === 0) return []

  const hasKnownReaders = undeclared.some(name => findUnknownReaders(cluster, name) === 'some')
  const readers = hasKnownReaders ? 'Any clients that are not analyzed' : 'Clients'
  const description = joinSentences(
    `${readers} read ${formatNodes(undeclared.map(code), 'keyspace')} at LOCAL_QUORUM.`,
    'Other levels, such as ONE, may read only empty replicas.',
    'If clients use such a level, list it under `workloads` in foretell.yaml, and plan again.',
  )
  return [{ description, topic: 'read-level' }]
}

export const schemaAgreementCheck = '`nodetool describecluster` shows one schema version for all live nodes.'
