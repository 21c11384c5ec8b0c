/** The steps that the removal of a live datacenter and of a dead one have in common. */

import { hasMetadataService, isSince } from '../../catalog/cassandra-version.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { authKeyspaceName, findLoginWorkload } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import { listCmsReplicationFactors } from '../../rules/shared/upgrade-requirements.ts'
import { lostMetadataMajority } from '../../simulation/wording/metadata-service.ts'
import { buildConfirmDeadAction, listDatacenterNodes, listNames } from '../commands/data-commands.ts'
import { getClientStatsCommand, nodetoolCommands } from '../commands/operator-commands.ts'
import { draftClientMove } from '../edits/client-edits.ts'
import { createPlanFileDrafts } from '../edits/file-drafts.ts'
import { removeConfiguredDatacenterLinks, writeWorkloadClients } from '../edits/project-config-edits.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction } from '../procedure.ts'
import {
  findKeyspace,
  findRfByDatacenter,
  getRfIn,
  isMappedTo,
  writeReplicationMigration,
} from '../replication/replication-edits.ts'
import {
  buildAlterAction,
  buildAlterActions,
  chooseUndefinedSystemFactors,
  draftReplication,
  type FactorsByKeyspace,
  keepsAuthReplica,
} from '../replication/replication-steps.ts'
import { checkKeyspacesKnown, listAssumedAuthPreconditions } from '../safety/data-preconditions.ts'
import { listUndoActions } from '../safety/step-actions.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'
import { groupByForce } from './decommission-actions.ts'
import { draftNodeRemoval, listRetireActions } from './leaving-steps.ts'

export interface DatacenterRemoval {
  readonly start: PlanClusterState
  readonly datacenter: string
  /** The datacenter that takes over the clients. */
  readonly successor: string
  readonly nodes: readonly Node[]
  readonly isDead: boolean
}

export const listReplicatedKeyspaces = ({ keyspaces }: Cluster, datacenter: string): readonly Keyspace[] =>
  keyspaces.filter(keyspace => isMappedTo(keyspace, datacenter))

const listRemainingDatacenters = ({ start, datacenter }: DatacenterRemoval) =>
  start.cluster.datacenters.filter(({ name }) => name !== datacenter)

const hasLastingAuthReplica = ({ start: { cluster }, datacenter }: DatacenterRemoval) =>
  keepsAuthReplica(cluster) && isMappedTo(findKeyspace(cluster, authKeyspaceName), datacenter)

export const checkAllKeyspacesKnown = ({ datacenter }: DatacenterRemoval): PlanPrecondition =>
  checkKeyspacesKnown(`that replicates to datacenter ${datacenter}, including system keyspaces`)

export function createMoveClientsStep(removal: DatacenterRemoval): PlanStep {
  const { datacenter, successor, nodes, isDead } = removal

  return {
    title: `Move the clients of datacenter ${datacenter} to ${successor}`,
    purpose: 'clients',
    guarantee: 'as before',
    preconditions: ({ cluster }) => checkSuccessorReplicas(cluster, removal),
    edit(state) {
      const drafts = createPlanFileDrafts(state)
      writeWorkloadClients(drafts, state, ({ clients, failover }) => {
        const remaining = clients.filter(name => name !== datacenter)
        return {
          clients: remaining.length > 0 || clients.length === 0 ? remaining : [successor],
          failover: failover.filter(name => name !== datacenter),
        }
      })
      draftClientMove(drafts, state.cluster, { from: datacenter, to: successor, isPermanent: true })
      return drafts.contents
    },
    actions({ cluster }) {
      const command = getClientStatsCommand(cluster.version.series)
      const move: PlanStepAction = {
        kind: 'do',
        instruction: `In the drivers, set the local datacenter to ${successor} and use its nodes as contact points.`,
      }
      if (isDead) return [move, buildConfirmDeadAction(nodes)]

      const verify =
        command === undefined
          ? `No client is connected to the native transport port of any node of datacenter ${datacenter}.`
          : `On each node of datacenter ${datacenter}, ${code(command)} shows only your own sessions.`
      const undo = joinSentences(
        `In the client drivers, set the local datacenter back to ${datacenter},`,
        'and restore the old contact points.',
      )
      return [{ ...move, verify, undo }]
    },
    outOfOrder: `LOCAL_ONE and LOCAL_QUORUM requests in datacenter ${datacenter} will fail when it has no replicas.`,
  }
}

function checkSuccessorReplicas(
  cluster: Cluster,
  { datacenter, successor }: DatacenterRemoval,
): readonly PlanPrecondition[] {
  const missing = listReplicatedKeyspaces(cluster, datacenter).filter(
    keyspace => !keyspace.isSystem && getRfIn(keyspace, successor) === 0,
  )
  if (missing.length === 0) return []
  return [
    {
      description: joinSentences(
        msg`Datacenter ${successor} has no replicas of [keyspace|keyspaces] ${missing.map(code)}.`,
        'Make sure that the clients that you move do not need that data.',
      ),
    },
  ]
}

/**
 * Computes the replication of the keyspaces without the datacenter. A keyspace that would have no replicas left starts
 * empty in the successor, which only happens if the operator has accepted the loss.
 */
function computeFactorsWithout(
  cluster: Cluster,
  removal: DatacenterRemoval,
  names: readonly string[],
): FactorsByKeyspace {
  const { datacenter, successor } = removal
  const entries = names.flatMap(name => {
    const current = findRfByDatacenter(findKeyspace(cluster, name))
    if (!current) return []
    const factors = new Map([...current].filter(([other, rf]) => other !== datacenter && rf > 0))
    if (factors.size === 0)
      factors.set(successor, Math.min(current.get(datacenter) ?? 1, listDatacenterNodes(cluster, successor).length))
    return [[name, factors] as const]
  })
  return new Map(entries)
}

export function createDropReplicasStep(removal: DatacenterRemoval): PlanStep {
  const { start, datacenter, nodes, isDead } = removal
  const computeFactors = (cluster: Cluster, keyspaces: readonly Keyspace[]): FactorsByKeyspace => {
    const factors = new Map(computeFactorsWithout(cluster, removal, listNames(keyspaces)))
    const auth = factors.get(authKeyspaceName)
    if (auth && hasLastingAuthReplica(removal)) factors.set(authKeyspaceName, new Map([...auth, [datacenter, 1]]))
    return factors
  }

  // By default these keyspaces have up to 3 replicas anywhere in the ring, which would block the last decommissions.
  const blocking = start.cluster.nodes.length - nodes.length < 3 ? ['system_distributed', 'system_traces'] : []
  const systemFactors = chooseUndefinedSystemFactors(start.cluster, blocking, listRemainingDatacenters(removal))

  return {
    title: `Remove datacenter ${datacenter} from the replication of the keyspaces`,
    guarantee: 'any one node',
    preconditions: () => [
      checkAllKeyspacesKnown(removal),
      ...(isDead ? listDeadPreconditions(removal) : [stableRingPrecondition]),
    ],
    edit: state =>
      draftReplication(state, computeFactors(state.cluster, listReplicatedKeyspaces(state.cluster, datacenter))),
    actions: ({ cluster }) =>
      [
        ...[...computeFactors(cluster, listReplicatedKeyspaces(start.cluster, datacenter))].map(([name, factors]) => {
          // The undo keeps a copy that an earlier step has made, because only that copy has the latest writes.
          const before = new Map([...factors, [datacenter, getRfIn(findKeyspace(start.cluster, name), datacenter)!]])
          return buildAlterAction(cluster, name, factors, before)
        }),
        ...buildAlterActions(systemFactors, start.cluster),
      ].map(action => (isDead ? adaptAlterToDeadNodes(action, removal) : action)),
    outOfOrder: joinSentences(
      isDead
        ? 'Until this step is done, QUORUM, EACH_QUORUM and ALL still count the dead replicas.'
        : joinSentences(
            `Without this step, each leaving node streams its data to the remaining nodes of datacenter ${datacenter}.`,
            'In 4.0 and later,',
            '`nodetool decommission` then fails with "Not enough live nodes to maintain replication factor".',
          ),
      hasLastingAuthReplica(removal) &&
        `Keyspace \`system_auth\` must keep a replica in ${datacenter} until the nodes there have left the ring.`,
    ),
  }
}

function listDeadPreconditions({ start: { cluster } }: DatacenterRemoval): readonly PlanPrecondition[] {
  const login = joinSentences(
    'You can log in as a superuser other than `cassandra`.',
    'A login as `cassandra` needs QUORUM, which also counts the dead replicas.',
  )
  const cms: PlanPrecondition = {
    description: `${lostMetadataMajority} Go on only if most of its members are up.`,
    verifyWith: 'nodetool cms describe',
    topic: 'metadata-majority',
  }
  return [
    ...(findLoginWorkload(cluster) ? [{ description: login }] : []),
    ...listAssumedAuthPreconditions(cluster),
    ...(hasMetadataService(cluster.version.series) ? [cms] : []),
  ]
}

/**
 * Before 6.0, cqlsh waits in vain for the dead nodes to agree on the schema. From 4.0 to 5.0, a node that announced its
 * shutdown also blocks ALTER KEYSPACE (validateNoRangeMovements).
 */
function adaptAlterToDeadNodes(action: PlanStepAction, removal: DatacenterRemoval): PlanStepAction {
  const { series } = removal.start.cluster.version
  const undo: readonly PlanStepAction[] = [
    { kind: 'do', instruction: 'Only if the nodes are up again within gc_grace_seconds:' },
    ...listUndoActions([action]),
  ]
  if (hasMetadataService(series)) return { ...action, undo }
  const delay = 'Expect cqlsh to take about 25 s for each statement, and to warn of a "schema version mismatch".'
  const retry = joinSentences(
    'If the dead nodes were shut down cleanly,',
    'the statements fail with "Cannot alter RF while some endpoints are not in normal state".',
    'Then run the `nodetool removenode` commands of this plan first.',
    hasLastingAuthReplica(removal) && 'In that order, skip the statement for `system_auth`. A later step alters it.',
  )
  return { ...action, undo, verify: joinSentences(action.verify, delay), ...(isSince(series, '4.0') && { retry }) }
}

/** Creates the step that moves the cluster metadata service out of the datacenter, in versions that have one. */
export function listCmsSteps(removal: DatacenterRemoval): readonly PlanStep[] {
  const { start, datacenter } = removal
  if (!hasMetadataService(start.cluster.version.series)) return []
  const factors = listCmsReplicationFactors({ ...start.cluster, datacenters: listRemainingDatacenters(removal) })
  return [
    {
      title: `Move the cluster metadata service out of datacenter ${datacenter}`,
      guarantee: 'as before',
      actions: () => [
        {
          kind: 'run',
          on: `one node of datacenter ${removal.successor}`,
          command: `nodetool cms reconfigure ${factors.map(quoteShellWord).join(' ')}`,
          verify: `\`nodetool cms describe\` lists no member in datacenter ${datacenter}.`,
          undo: 'Run `nodetool cms reconfigure` with the previous replication factors.',
        },
      ],
      outOfOrder: joinSentences(
        `Without this step, removing a member of the service fails when datacenter ${datacenter} has too few nodes.`,
        `The error is "There are not enough nodes in ${datacenter} datacenter".`,
      ),
    },
  ]
}

interface LeaveStep extends Pick<PlanStep, 'title' | 'outOfOrder'> {
  /** The last node is a group of its own with `isForced`, if it still has a replica of system_auth. */
  readonly listActions: (groups: readonly { nodes: readonly Node[]; isForced: boolean }[]) => readonly PlanStepAction[]
}

export function createLeaveStep(removal: DatacenterRemoval, { listActions, ...step }: LeaveStep): PlanStep {
  const { datacenter, nodes, isDead } = removal
  const isForced = hasLastingAuthReplica(removal)
  const computeAuthFactors = (cluster: Cluster) =>
    computeFactorsWithout(cluster, removal, isForced ? [authKeyspaceName] : [])
  const forcesLastNode = isForced && (!isDead || hasMetadataService(removal.start.cluster.version.series))
  const groups = groupByForce(nodes, Number(forcesLastNode))

  return {
    ...step,
    guarantee: 'any one node',
    preconditions: () => [
      isDead
        ? {
            description: `Every node outside datacenter ${datacenter} is up (UN).`,
            verifyWith: nodetoolCommands.status,
          }
        : stableRingPrecondition,
    ],
    edit(state) {
      const drafts = draftNodeRemoval(state, nodes)
      writeReplicationMigration(drafts, state, computeAuthFactors(state.cluster))
      removeConfiguredDatacenterLinks(drafts, state, datacenter)
      return drafts.contents
    },
    actions: after => [
      ...listActions(groups),
      ...[...computeAuthFactors(after.cluster)].map(([name, factors]) => ({
        ...buildAlterAction(after.cluster, name, factors, undefined),
        undo: [],
      })),
      ...listRetireActions(after, nodes, isDead),
    ],
  }
}
