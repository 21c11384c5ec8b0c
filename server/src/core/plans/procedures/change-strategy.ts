/**
 * Procedure: moves keyspaces from SimpleStrategy to NetworkTopologyStrategy. With several racks or datacenters, the
 * statement assigns token ranges to other nodes without streaming them.
 */

import { getReplicaLayout } from '../../changes/replica-layout.ts'
import { assessReplicationChange, type ReplicationSafety } from '../../changes/safe-replication.ts'
import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import { type Cluster, type Datacenter, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { buildCleanupAction, buildRepairAction, listNames } from '../commands/data-commands.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { createValueError } from '../plan-error.ts'
import type { PlanPrecondition, PlanStep, Procedure } from '../procedure.ts'
import { withRestrictedReads } from '../replication/read-restrictions.ts'
import { findKeyspace, findRfByDatacenter } from '../replication/replication-edits.ts'
import {
  buildAlterActions,
  draftReplication,
  type FactorsByKeyspace,
  filterDurableKeyspaces,
  listAssumedReadPreconditions,
  listRepairSteps,
} from '../replication/replication-steps.ts'
import { listKeyspacesQuery } from '../safety/data-preconditions.ts'
import { checkNodeCount } from '../steps/assumed-nodes.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'

export const changeStrategyProcedure: Procedure = {
  name: 'change-strategy',
  summary: 'Move keyspaces from SimpleStrategy to NetworkTopologyStrategy',
  optionHint: '--to sets the RF per datacenter',
  usage: '[--keyspace shop] [--to 3]',
  keywords: 'replication strategy, ALTER KEYSPACE, NTS, system_auth',
  options: [
    {
      key: 'keyspace',
      prompt: 'Select the keyspace',
      ifOmitted: 'All keyspaces that use SimpleStrategy',
      listChoices: cluster => [...listSimpleKeyspaces(cluster).keys()].map(value => ({ value })),
      withoutChoices: 'No keyspace in the files uses SimpleStrategy.',
    },
    {
      key: 'to',
      prompt: 'Select or enter the replication factor per datacenter',
      ifOmitted: 'Derive it from the current replication factor',
      example: '3',
    },
  ],
  acceptsAssumedNodes: true,
  // Its steps differ only in their commands.
  showsProgress: () => false,
  plan({ keyspace, to }, { cluster }) {
    const simple = listSimpleKeyspaces(cluster)
    if (keyspace !== undefined && !simple.has(keyspace))
      return findKeyspace(cluster, keyspace)
        ? err(`Keyspace ${code(keyspace)} does not use SimpleStrategy with a known replication factor.`)
        : createUnknownNameError('keyspace', keyspace, cluster.keyspaces)
    if (simple.size === 0) return err('No keyspace in the files uses SimpleStrategy.')
    if (to !== undefined && !/^[1-9]\d{0,2}$/.test(to))
      return err(createValueError(to, 'Expected a replication factor from 1 to 999.'))
    const problem = validateDatacentersKnown(cluster)
    if (problem !== undefined) return err(problem)
    const selected = [...simple].filter(([name]) => keyspace === undefined || name === keyspace)
    const factors = spreadFactors(new Map(selected.map(([name, rf]) => [name, Number(to ?? rf)])), cluster.datacenters)
    const moves = assessMoves(cluster, factors)
    const cleaned = moves.flatMap(safety => (safety.needsCleanup ? safety.keyspace : []))
    return ok({
      title: msg`Move [keyspace|keyspaces] ${[...factors.keys()]} to NetworkTopologyStrategy`,
      rationale:
        moves.length === 0
          ? 'In this cluster, both strategies choose the same replicas, so no data moves.'
          : joinSentences(
              'NetworkTopologyStrategy chooses replicas by datacenter and rack, so other nodes can become replicas.',
              'The new replicas lack the existing data until you run a repair.',
              'Every datacenter gets replicas, because each one may currently hold the only replica of some data.',
            ),
      steps: [...listStrategySteps(cluster, factors), ...(cleaned.length > 0 ? [createCleanupStep(cleaned)] : [])],
    })
  },
}

/** Returns the RF to keep for each SimpleStrategy keyspace. A `system_auth` that the files do not define gets RF 3. */
export function listSimpleKeyspaces(cluster: Cluster): ReadonlyMap<string, number> {
  const entries = cluster.keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    return replication?.kind === 'simple' ? [[keyspace.name as string, replication.rf.total] as const] : []
  })
  return new Map([...entries, ...(isAuthAssumed(cluster) ? [[authKeyspaceName, 3] as const] : [])])
}

const isAuthAssumed = (cluster: Cluster) =>
  getReplicaLayout(cluster).keyspaces.get(authKeyspaceName)?.isAssumed === true

/** A datacenter that the new replication omits would take its data with it. */
export function validateDatacentersKnown({
  nodesWithoutDatacenter: unknown,
  datacenters,
}: Cluster): string | undefined {
  if (datacenters[0]?.name === unnamedDatacenter)
    return 'No file names the datacenters. Add the output of `nodetool status`.'
  if (unknown.length === 0 && datacenters.length > 0) return undefined
  return joinSentences(
    `Cannot choose the replication for NetworkTopologyStrategy,`,
    msg`because the datacenter of [node|nodes] ${unknown} is unknown.`,
  )
}

/** Gives each keyspace its RF in every datacenter, limited by the number of nodes. */
export function spreadFactors(
  rfByKeyspace: ReadonlyMap<string, number>,
  datacenters: readonly Datacenter[],
): FactorsByKeyspace {
  const spread = (rf: number) =>
    new Map(datacenters.map(({ name, nodes }) => [name as string, Math.min(rf, nodes.length)]))
  return new Map([...rfByKeyspace].map(([name, rf]) => [name, spread(rf)]))
}

/** Assesses the keyspaces whose replicas may be on other nodes afterward. */
function assessMoves(cluster: Cluster, factors: FactorsByKeyspace): readonly ReplicationSafety[] {
  return filterDurableKeyspaces(factors.keys())
    .map(keyspace =>
      assessReplicationChange({ keyspace, cluster, from: getSimpleRf(cluster, keyspace), to: factors.get(keyspace)! }),
    )
    .filter(({ movesReplicas }) => movesReplicas)
}

function getSimpleRf(cluster: Cluster, keyspace: string): number {
  const replication = getReplicaLayout(cluster).keyspaces.get(keyspace)?.replication
  return replication?.kind === 'simple' ? replication.rf.total : 0
}

/** Lists the steps that change the strategy of the keyspaces. The old replicas keep their data until a cleanup. */
export function listStrategySteps(start: Cluster, factors: FactorsByKeyspace): readonly PlanStep[] {
  if (factors.size === 0) return []

  const moves = assessMoves(start, factors)
  const [moved, safeguards] = [moves.map(({ keyspace }) => keyspace), moves.map(({ reads }) => reads)]
  const alterStep: PlanStep = {
    title: msg`Switch [keyspace|keyspaces] ${[...factors.keys()]} to NetworkTopologyStrategy`,
    guarantee: 'any one node',
    preconditions: () => [
      ...(getPreparation(start).hasAssumedNodes ? checkDatacenters(start, factors) : []),
      stableRingPrecondition,
      ...(factors.has(authKeyspaceName) && isAuthAssumed(start) ? [checkDefaultAuth(start)] : []),
      ...listAssumedReadPreconditions(start, moved),
    ],
    edit(state) {
      const pending = [...factors].filter(([name]) => !findRfByDatacenter(findKeyspace(state.cluster, name)))
      return draftReplication(state, new Map(pending))
    },
    actions: ({ cluster }) => [
      ...buildAlterActions(factors, start),
      // Logins wait for the repair of system_auth, so it comes first.
      ...moved
        .toSorted((a, b) => Number(b === authKeyspaceName) - Number(a === authKeyspaceName))
        .map(name => buildRepairAction(cluster, name)),
    ],
    outOfOrder: joinSentences(
      'SimpleStrategy ignores datacenters.',
      'If you add a datacenter before this step, its nodes can become replicas without having the data.',
      moved.length > 0 && 'After the ALTER KEYSPACE statement, some replicas are empty until the repair ends.',
    ),
  }

  return [
    ...listRepairSteps(
      moves.flatMap(({ keyspace, repairsFirst }) => (repairsFirst ? keyspace : [])),
      'Repair before the strategy changes',
      joinSentences(
        'For each token range, only one of the current replicas is certain to remain a replica.',
        'Without the repair, any writes that it has missed may be lost.',
      ),
    ),
    ...withRestrictedReads(safeguards, 'the strategy change', [alterStep]),
  ]
}

function checkDatacenters(cluster: Cluster, factors: FactorsByKeyspace): readonly PlanPrecondition[] {
  const names = listNames(cluster.datacenters)
  const description = `The cluster has no datacenter but ${formatList(names, names.length)}. Any other would lose its data.`
  return [
    { description, verifyWith: nodetoolCommands.status },
    ...names.map(name =>
      checkNodeCount(cluster, Math.max(...[...factors.values()].map(rfs => rfs.get(name) ?? 0)), name),
    ),
  ]
}

const checkDefaultAuth = (cluster: Cluster): PlanPrecondition => ({
  description: joinSentences(
    `Keyspace \`system_auth\`, which your files do not define, still uses SimpleStrategy with RF ${getSimpleRf(cluster, authKeyspaceName)}.`,
    'If not, add its ALTER KEYSPACE statement to your schema files and plan again.',
  ),
  query: listKeyspacesQuery,
})

const createCleanupStep = (keyspaces: readonly string[]): PlanStep => ({
  title: 'Clean up the old replicas',
  guarantee: 'as before',
  preconditions: () => [{ description: 'The repair has succeeded on every node.' }],
  actions: ({ cluster }) => keyspaces.map(name => buildCleanupAction(cluster.nodes, 'each node', name)),
  outOfOrder: joinSentences(
    'A cleanup before the repair can leave some data on a single replica.',
    'Without a cleanup, the moved data still uses disk space on the old replicas.',
  ),
})
