/**
 * Procedure: removes a datacenter from a live cluster. Clients are moved first, then the replicas are dropped, and the
 * nodes are decommissioned last.
 */

import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import { createPlanFileDrafts, type PlanFileDrafts, validateNodesEditable } from '../file-drafts.ts'
import { includesSeed } from '../node-removal.ts'
import { getClientStatsCommand, nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanStep, Procedure } from '../procedure.ts'
import { removeConfiguredDatacenterLinks, writeWorkloadClients } from '../project-config-edits.ts'
import { buildAlterKeyspaceAction, findRfByDatacenter, writeReplicationFactors } from '../replication-edits.ts'
import { createDecommissionStep, createSeedRemovalStep } from './decommission.ts'

export const removeDatacenterProcedure: Procedure = {
  name: 'remove-datacenter',
  summary: 'Move the clients of a datacenter away, and remove it',
  usage: '--dc frankfurt',
  plan({ datacenter, to }, state) {
    const { datacenters } = state.cluster
    if (datacenter === undefined) return err('remove-datacenter needs --dc NAME.')
    const names = datacenters.map(({ name }) => name as string)
    const nodes = datacenters.find(({ name }) => name === datacenter)?.nodes
    if (!nodes) return err(formatUnknownName('datacenter', datacenter, names))
    const others = names.filter(name => name !== datacenter)
    const [successor = undefined] = to === undefined ? others : others.filter(name => name === to)
    if (successor === undefined)
      return err(
        to === undefined
          ? `There is no other datacenter for the clients of ${datacenter}.`
          : `Invalid --to "${to}". Expected another datacenter of this cluster for the clients of ${datacenter}.`,
      )
    const problem = validateNodesEditable(state, nodes)
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Remove datacenter ${datacenter}`,
      rationale: joinSentences(
        'Remove the datacenter from the replication of every keyspace before you remove its nodes.',
        'If you remove its nodes or their configuration first, QUORUM will wait for replicas that no longer exist.',
      ),
      steps: [
        createMoveClientsStep(datacenter, successor),
        createRepairStep(datacenter, successor),
        createDropReplicasStep(datacenter),
        ...(includesSeed(state, nodes) ? [createSeedRemovalStep(nodes)] : []),
        createDecommissionStep(nodes, {
          isForced: requiresAuthEverywhere(state),
          edit(drafts, current) {
            writeDatacenterRf(drafts, current, datacenter, () => 0)
            removeConfiguredDatacenterLinks(drafts, current, datacenter)
          },
          actions: ({ cluster }) =>
            requiresAuthEverywhere(state)
              ? cluster.keyspaces.flatMap(keyspace =>
                  keyspace.name === 'system_auth' ? (buildAlterKeyspaceAction(keyspace) ?? []) : [],
                )
              : [],
        }),
      ],
    })
  },
}

const createMoveClientsStep = (datacenter: string, successor: string): PlanStep => ({
  title: `Move the clients of datacenter ${datacenter} to ${successor}`,
  guarantee: 'as before',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeWorkloadClients(drafts, state, ({ clients, failover }) => {
      const remaining = clients.filter(name => name !== datacenter)
      return {
        clients: remaining.length > 0 || clients.length === 0 ? remaining : [successor],
        failover: failover.filter(name => name !== datacenter),
      }
    })
    return drafts.contents
  },
  actions: ({ cluster }) => {
    const command = getClientStatsCommand(cluster.version.series)
    const on = `each node of datacenter ${datacenter}, until only your own sessions are left`
    return [
      {
        kind: 'do',
        instruction: `In the drivers, set the local datacenter to ${successor} and use its nodes as contact points.`,
      },
      ...(command === undefined ? [] : [{ kind: 'run' as const, on, command }]),
    ]
  },
  outOfOrder: `LOCAL_ONE and LOCAL_QUORUM requests in datacenter ${datacenter} will fail once it has no replicas.`,
})

const createRepairStep = (datacenter: string, successor: string): PlanStep => ({
  title: `Repair, so that ${successor} has the last writes of datacenter ${datacenter}`,
  guarantee: 'as before',
  actions: state =>
    listReplicatedKeyspaces(state, datacenter).map(({ name }) => ({
      kind: 'run',
      on: `each node of datacenter ${successor}, one at a time`,
      command: nodetoolCommands.repair(name),
    })),
  outOfOrder: joinSentences(
    `Without the repair, writes that reached only datacenter ${datacenter} will be lost.`,
    'This includes writes whose hints have expired.',
  ),
})

const listReplicatedKeyspaces = ({ cluster }: PlanClusterState, datacenter: string) =>
  cluster.keyspaces.filter(keyspace => (findRfByDatacenter(keyspace)?.get(datacenter) ?? 0) > 0)

/** In 4.1 and later, system_auth must be replicated to every datacenter that has nodes. */
const requiresAuthEverywhere = ({ cluster }: PlanClusterState) =>
  hasReplicationBehavior('system-auth-names-every-datacenter', cluster.version.series)

/**
 * Sets each keyspace's replication factor in the datacenter to the result of `getRf`. Zero removes the datacenter from
 * the replication map.
 */
function writeDatacenterRf(
  drafts: PlanFileDrafts,
  state: PlanClusterState,
  datacenter: string,
  getRf: (name: string) => number,
): void {
  const changed = listReplicatedKeyspaces(state, datacenter).map(keyspace => {
    const factors = [...findRfByDatacenter(keyspace)!].filter(([name]) => name !== datacenter)
    const rf = getRf(keyspace.name)
    return [keyspace, new Map(rf > 0 ? [...factors, [datacenter, rf]] : factors)] as const
  })
  writeReplicationFactors(drafts, state, new Map(changed))
}

const createDropReplicasStep = (datacenter: string): PlanStep => ({
  title: `Remove datacenter ${datacenter} from the replication of the keyspaces`,
  guarantee: 'any one node',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeDatacenterRf(drafts, state, datacenter, name =>
      name === 'system_auth' && requiresAuthEverywhere(state) ? 1 : 0,
    )
    return drafts.contents
  },
  actions: state => [
    ...state.cluster.keyspaces.flatMap(keyspace => buildAlterKeyspaceAction(keyspace) ?? []),
    {
      kind: 'do',
      instruction: joinSentences(
        `Also remove datacenter ${datacenter} from the replication of every other keyspace.`,
        '`DESCRIBE SCHEMA` lists the keyspaces.',
        requiresAuthEverywhere(state) &&
          joinSentences(
            `The exception is keyspace ${code('system_auth')}, which needs replicas in every datacenter with nodes.`,
            `Keep its RF at 1 in ${datacenter}.`,
          ),
      ),
    },
  ],
  outOfOrder: joinSentences(
    `Without this step, keyspaces still have replicas in datacenter ${datacenter}.`,
    'Each leaving node then streams its data to the remaining nodes of that datacenter.',
    'In 4.0 and later, `nodetool decommission` fails once too few nodes would remain.',
    'The error is "Not enough live nodes to maintain replication factor".',
  ),
})
