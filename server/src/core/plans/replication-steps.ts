/** The steps that procedures build replication changes from: a repair, and a migration with its ALTER statements. */

import { findSystemKeyspace, replicatedSystemKeyspaces } from '../catalog/cql-replication.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import type { Cluster, Datacenter } from '../model/cluster/cluster.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import { getWorkloads } from '../model/keyspace/workload.ts'
import { stableRingPrecondition } from './cluster-checks.ts'
import { buildRepairAction } from './data-commands.ts'
import { noRepairPrecondition } from './data-preconditions.ts'
import { createPlanFileDrafts } from './file-drafts.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction } from './procedure.ts'
import { buildAlterAction, findKeyspace, type RfByDatacenter, writeReplicationMigration } from './replication-edits.ts'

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
  factors: FactorsByKeyspace,
): ReadonlyMap<string, string | undefined> {
  const drafts = createPlanFileDrafts(state)
  writeReplicationMigration(drafts, state, factors)
  return drafts.contents
}

/** Builds an ALTER statement for each keyspace. Its undo restores the replication in `start`. */
export function buildAlterActions(factors: FactorsByKeyspace, start: Cluster): readonly PlanStepAction[] {
  return [...factors].map(([name, rfs]) => buildAlterAction(name, rfs, findKeyspace(start, name)))
}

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

/** States the assumption about keyspaces whose read consistency level foretell.yaml does not declare. */
export function listAssumedReadPreconditions(cluster: Cluster, names: Iterable<string>): readonly PlanPrecondition[] {
  const undeclared = [...names].filter(name => {
    const keyspace = findKeyspace(cluster, name)
    return keyspace && getWorkloads(keyspace).some(({ config }) => config?.read === undefined)
  })
  if (undeclared.length === 0) return []
  const description = joinSentences(
    msg`Clients read [keyspace|keyspaces] ${undeclared.map(code)} at LOCAL_QUORUM, as this plan assumes.`,
    'At other consistency levels, such as ONE, a read may be answered only by empty replicas.',
    'If clients use another level, declare it under `workloads` in foretell.yaml and run the plan again.',
  )
  return [{ description }]
}
