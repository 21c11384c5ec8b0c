/**
 * Procedure: removes a datacenter from a live cluster. Keyspaces that only it has are copied first. Then the clients
 * move, the replicas are repaired and dropped, and the nodes are decommissioned last.
 */

import { findAbandonedData } from '../../changes/abandoned-data.ts'
import { findReadSafeguard } from '../../changes/read-safeguard.ts'
import { getReplicaLayout } from '../../changes/replica-layout.ts'
import { listReplicationRisks } from '../../changes/replication-risks.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import { listWorkloadConfigs } from '../../model/client/client-workloads.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import { buildRebuildAction, listDatacenterNodes, listNames } from '../commands/data-commands.ts'
import { validateNodesEditable } from '../edits/file-drafts.ts'
import { refuseAbandonedKeyspaces } from '../membership/abandoned-keyspaces.ts'
import {
  checkAllKeyspacesKnown,
  createDropReplicasStep,
  createLeaveStep,
  createMoveClientsStep,
  type DatacenterRemoval,
  listCmsSteps,
  listReplicatedKeyspaces,
} from '../membership/datacenter-removal.ts'
import { listDecommissionActions } from '../membership/decommission-actions.ts'
import { earlyFileRemovalWarning, listSeedRemovalSteps } from '../membership/leaving-steps.ts'
import { listForgetRangesActions } from '../membership/streamed-ranges.ts'
import { sortNaturally } from '../output/name-lists.ts'
import { createValueError, type PlanError } from '../plan-error.ts'
import type { PlanClusterState, PlanOutline, PlanRequest, PlanStep, Procedure } from '../procedure.ts'
import { withRestrictedReads } from '../replication/read-restrictions.ts'
import { findKeyspace, findRfByDatacenter, getRfIn, isMappedTo } from '../replication/replication-edits.ts'
import {
  buildAlterActions,
  draftReplication,
  type FactorsByKeyspace,
  filterDurableKeyspaces,
  listAssumedReadPreconditions,
  listRepairSteps,
} from '../replication/replication-steps.ts'
import { createDatacenterOption, successorOption } from '../requests/procedure-options.ts'
import { listOversizedSimpleKeyspaces } from '../safety/data-preconditions.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'
import { planDeadDatacenterRemoval } from './remove-dead-datacenter.ts'

export const removeDatacenterProcedure: Procedure = {
  name: 'remove-datacenter',
  summary: 'Move the clients of a datacenter away, and remove it',
  optionHint: 'Add --dead if its nodes are permanently down',
  usage: '--dc frankfurt [--to amsterdam] [--dead]',
  keywords: 'decommission, retire, region, shrink, lost datacenter',
  options: [
    createDatacenterOption('Select the datacenter to remove'),
    {
      key: 'dead',
      prompt: 'Select the state of its nodes',
      listChoices: () => [
        { value: 'no', label: 'The nodes are running' },
        { value: 'yes', label: 'The nodes are permanently down' },
      ],
    },
    successorOption,
  ],
  members: 'removes',
  // Naming the next step would lead to the decommission of the only nodes that have the data.
  showsProgress: ({ keyspaces }) =>
    !keyspaces.pairs.some(pair => listReplicationRisks(pair).some(({ kind }) => kind === 'data-lost')),
  plan(request, state) {
    const removal = resolveRemoval(request, state)
    if (!removal.ok) return removal
    return request.isDead ? planDeadDatacenterRemoval(request, removal.value) : planLiveRemoval(request, removal.value)
  },
}

function resolveRemoval(
  { datacenter, to, isDead = false, ignoresAssumptions }: PlanRequest,
  start: PlanClusterState,
): Result<DatacenterRemoval, PlanError> {
  const { cluster } = start
  if (datacenter === undefined) return err('remove-datacenter needs --dc NAME.')
  const names = listNames(cluster.datacenters)
  if (!names.includes(datacenter)) return err(formatUnknownName('datacenter', datacenter, names))

  const affected = cluster.keyspaces.filter(
    keyspace => isMappedTo(keyspace, datacenter) || findAbandonedData(keyspace)?.factors.has(datacenter),
  )
  const refusal = !isDead && !ignoresAssumptions && refuseAbandonedKeyspaces(affected)
  if (refusal) return err(refusal)

  const joining = findJoiningNodes(cluster).datacenters
  const countShared = (name: string) =>
    listReplicatedKeyspaces(cluster, datacenter).filter(keyspace => isMappedTo(keyspace, name)).length
  const countBarred = (name: string) =>
    listReplicatedKeyspaces(cluster, datacenter).filter(keyspace => !mayStoreIn(keyspace, name)).length
  const [successor] = names
    .filter(name => name !== datacenter && !joining.has(name) && (to === undefined || name === to))
    .toSorted((a, b) => countBarred(a) - countBarred(b) || countShared(b) - countShared(a))
  if (successor === undefined)
    return err(
      to === undefined
        ? `The clients of ${datacenter} cannot move, because no other datacenter has data.`
        : createValueError(
            to,
            `Expected another datacenter of this cluster, with data, for the clients of ${datacenter}.`,
          ),
    )

  const unknown = cluster.keyspaces.filter(
    keyspace => !findRfByDatacenter(keyspace) && getRingReplication(keyspace)?.kind !== 'simple',
  )
  if (unknown.length > 0 && !ignoresAssumptions)
    return err(
      joinSentences(
        msg`The replication of [keyspace|keyspaces] ${unknown.map(code)} is unknown or has transient replicas,`,
        `so Foretell cannot tell whether datacenter ${datacenter} has the only replicas.`,
        'Add an ALTER KEYSPACE statement with the current replication to your schema files.',
      ),
    )

  const nodes = sortNaturally(listDatacenterNodes(cluster, datacenter))
  const problem = validateNodesEditable(start, nodes)
  return problem === undefined ? ok({ start, datacenter, successor, nodes, isDead }) : err(problem)
}

function planLiveRemoval(request: PlanRequest, removal: DatacenterRemoval): Result<PlanOutline, PlanError> {
  const { start, datacenter, successor, nodes } = removal
  const { cluster } = start

  const remaining = cluster.nodes.length - nodes.length
  const oversized = listOversizedSimpleKeyspaces(cluster, remaining)
  if (oversized.length > 0 && !request.ignoresAssumptions)
    return err(
      joinTexts(
        msg`[Keyspace|Keyspaces] ${oversized.map(code)} [uses|use] SimpleStrategy`,
        msg`with more replicas than the ${remaining} [node that remains|nodes that remain].`,
        text`Run ${mentionPlan('change-strategy')} first.`,
      ),
    )

  return ok({
    title: `Remove datacenter ${datacenter}`,
    isRationaleBackground: true,
    rationale: 'The replicas go before the nodes. Otherwise, QUORUM would wait for replicas that no longer exist.',
    steps: [
      ...listCopySteps(removal),
      createMoveClientsStep(removal),
      ...listRepairSteps(
        filterDurableKeyspaces(listNames(listReplicatedKeyspaces(cluster, datacenter))),
        `Repair, so that ${successor} has the latest writes from datacenter ${datacenter}`,
        joinSentences(
          `Without the repair, writes that reached only datacenter ${datacenter} will be lost.`,
          `This includes writes whose hints have expired.`,
        ),
      ),
      createDropReplicasStep(removal),
      ...listCmsSteps(removal),
      ...listSeedRemovalSteps(start, nodes),
      createLeaveStep(removal, {
        title: `Decommission the nodes of datacenter ${datacenter}`,
        listActions: groups => listDecommissionActions(cluster, groups),
        outOfOrder: earlyFileRemovalWarning,
      }),
    ],
  })
}

/** Adds the successor to the keyspaces that have no other replicas, or whose clients move there. */
function chooseCopiedFactors({ start: { cluster }, datacenter, successor }: DatacenterRemoval): FactorsByKeyspace {
  const joining = findJoiningNodes(cluster).datacenters
  const entries = listReplicatedKeyspaces(cluster, datacenter).flatMap(keyspace => {
    const isElsewhere = cluster.datacenters.some(
      ({ name }) => name !== datacenter && !joining.has(name) && isMappedTo(keyspace, name),
    )
    const clientsMove = listWorkloadConfigs(cluster).some(
      ({ keyspace: name, clients }) =>
        name === keyspace.name && clients.length > 0 && clients.every(client => client === datacenter),
    )
    if (isMappedTo(keyspace, successor) || (isElsewhere && !clientsMove)) return []
    const rf = Math.min(getRfIn(keyspace, datacenter)!, listDatacenterNodes(cluster, successor).length)
    return [[keyspace.name as string, new Map([...findRfByDatacenter(keyspace)!, [successor, rf]])] as const]
  })
  return new Map(entries)
}

function listCopySteps(removal: DatacenterRemoval): readonly PlanStep[] {
  const { start, datacenter, successor } = removal
  const factors = chooseCopiedFactors(removal)
  const names = [...factors.keys()]
  if (names.length === 0) return []

  const copyStep: PlanStep = {
    title: msg`Copy [keyspace|keyspaces] ${names} to datacenter ${successor}`,
    guarantee: 'any one node',
    preconditions: () => [
      stableRingPrecondition,
      checkAllKeyspacesKnown(removal),
      {
        description: joinSentences(
          msg`No client in datacenter ${successor} reads [keyspace|keyspaces] ${names.map(code)}`,
          `before the rebuild is done.`,
        ),
      },
      ...listAssumedReadPreconditions(start.cluster, names),
    ],
    edit: state =>
      draftReplication(
        state,
        new Map([...factors].filter(([name]) => !isMappedTo(findKeyspace(state.cluster, name), successor))),
      ),
    actions: ({ cluster }) => [
      ...buildAlterActions(factors, start.cluster),
      ...listForgetRangesActions('received', cluster.version.series),
      ...names.map(name => buildRebuildAction(cluster, successor, datacenter, name)),
    ],
    outOfOrder: joinSentences(
      msg`Datacenter ${successor} has no replicas of [keyspace|keyspaces] ${names.map(code)}.`,
      `Without this step, data that exists only in datacenter ${datacenter} will be lost.`,
    ),
  }

  const layout = getReplicaLayout(start.cluster)
  return [
    ...listRepairSteps(
      filterDurableKeyspaces(names),
      msg`Repair [keyspace|keyspaces] ${names} before [it is|they are] copied`,
      joinSentences(
        'A rebuild copies each token range from only one replica.',
        'Without the repair, the copy will lack any writes that the source replica has missed.',
      ),
    ),
    ...withRestrictedReads(
      names.map(name => findReadSafeguard(layout, name, [factors.get(name)!])),
      'the copy',
      [copyStep],
    ),
  ]
}
