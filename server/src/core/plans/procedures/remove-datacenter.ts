/**
 * Procedure: removes a datacenter from a live cluster. Clients are moved first, then the replicas are dropped, and the
 * nodes are decommissioned last.
 */

import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import { createFileDrafts, type FileDrafts, validateNodesEditable } from '../file-drafts.ts'
import { includesSeed } from '../node-removal.ts'
import { getClientStatsCommand, nodetool } from '../operator-commands.ts'
import type { ClusterState, Procedure, Step } from '../procedure.ts'
import { removeDatacenterLinks, writeWorkloadClients } from '../project-config-edits.ts'
import { buildAlterAction, findRfByDatacenter, writeReplication } from '../replication-edits.ts'
import { createDecommissionStep, createSeedRemovalStep } from './decommission.ts'

export const removeDatacenter: Procedure = {
  name: 'remove-datacenter',
  summary: 'take a datacenter out, without a copy or a client lost',
  usage: '--dc frankfurt',
  plan({ datacenter, to }, state) {
    const { datacenters } = state.cluster
    if (datacenter === undefined) return err('remove-datacenter needs --dc NAME')
    const names = datacenters.map(({ name }) => name as string)
    const nodes = datacenters.find(({ name }) => name === datacenter)?.nodes
    if (!nodes) return err(formatUnknownName('datacenter', datacenter, names))
    const others = names.filter(name => name !== datacenter)
    const [successor = undefined] = to === undefined ? others : others.filter(name => name === to)
    if (successor === undefined) return err(`no datacenter is left for the clients of ${datacenter}`)
    const problem = validateNodesEditable(state, nodes)
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Take the datacenter ${datacenter} out`,
      rationale:
        'Nodes or files that go first leave a datacenter that levels still count: QUORUM waits for copies that nobody has.',
      steps: [
        createMoveClientsStep(datacenter, successor),
        createRepairStep(datacenter, successor),
        createDropReplicasStep(datacenter),
        ...(includesSeed(state, nodes) ? [createSeedRemovalStep(nodes)] : []),
        createDecommissionStep(nodes, {
          isForced: requiresAuthEverywhere(state),
          edit(drafts, current) {
            writeDatacenterRf(drafts, current, datacenter, () => 0)
            removeDatacenterLinks(drafts, current, datacenter)
          },
          actions: ({ cluster }) =>
            requiresAuthEverywhere(state)
              ? cluster.keyspaces.flatMap(keyspace =>
                  keyspace.name === 'system_auth' ? (buildAlterAction(keyspace) ?? []) : [],
                )
              : [],
        }),
      ],
    })
  },
}

const createMoveClientsStep = (datacenter: string, successor: string): Step => ({
  title: `Send the clients of ${datacenter} to ${successor}`,
  guarantee: 'as before',
  edit(state) {
    const drafts = createFileDrafts(state)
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
    const on = `each node of ${datacenter}, until only your own sessions are left`
    return [
      {
        kind: 'do',
        instruction: `Point clients at nodes of ${successor}, and name ${successor} as the local datacenter of their drivers.`,
      },
      ...(command === undefined ? [] : [{ kind: 'run' as const, on, command }]),
    ]
  },
  outOfOrder: `LOCAL_ONE and LOCAL_QUORUM fail in ${datacenter} from the moment on at which no keyspace names it.`,
})

const createRepairStep = (datacenter: string, successor: string): Step => ({
  title: `Bring the last writes of ${datacenter} over`,
  guarantee: 'as before',
  actions: state =>
    listReplicatedKeyspaces(state, datacenter).map(({ name }) => ({
      kind: 'run',
      on: `each node of ${successor}, one after another`,
      command: nodetool.repair(name),
    })),
  outOfOrder: `What only ${datacenter} took, hints that expired among it, is lost with its copies.`,
})

const listReplicatedKeyspaces = ({ cluster }: ClusterState, datacenter: string) =>
  cluster.keyspaces.filter(keyspace => (findRfByDatacenter(keyspace)?.get(datacenter) ?? 0) > 0)

/** In 4.1 and later, system_auth must be replicated to every datacenter that has nodes. */
const requiresAuthEverywhere = ({ cluster }: ClusterState) =>
  hasReplicationBehavior('system-auth-names-every-datacenter', cluster.version.series)

/**
 * Sets each keyspace's replication factor in the datacenter to the result of `getRf`. Zero removes the datacenter from
 * the replication map.
 */
function writeDatacenterRf(
  drafts: FileDrafts,
  state: ClusterState,
  datacenter: string,
  getRf: (name: string) => number,
): void {
  const changed = listReplicatedKeyspaces(state, datacenter).map(keyspace => {
    const factors = [...findRfByDatacenter(keyspace)!].filter(([name]) => name !== datacenter)
    const rf = getRf(keyspace.name)
    return [keyspace, new Map(rf > 0 ? [...factors, [datacenter, rf]] : factors)] as const
  })
  writeReplication(drafts, state, new Map(changed))
}

const createDropReplicasStep = (datacenter: string): Step => ({
  title: `Keep no copies in ${datacenter}`,
  guarantee: 'any one node',
  edit(state) {
    const drafts = createFileDrafts(state)
    writeDatacenterRf(drafts, state, datacenter, name =>
      name === 'system_auth' && requiresAuthEverywhere(state) ? 1 : 0,
    )
    return drafts.contents
  },
  actions: state => [
    ...state.cluster.keyspaces.flatMap(keyspace => buildAlterAction(keyspace) ?? []),
    {
      kind: 'do',
      instruction: joinSentences(
        `Take ${datacenter} out of the maps of every other keyspace that names it, too: DESCRIBE SCHEMA tells.`,
        requiresAuthEverywhere(state) &&
          `system_auth keeps one copy there: it must name every datacenter that has nodes.`,
      ),
    },
  ],
  outOfOrder: joinSentences(
    `A node of ${datacenter} that leaves while keyspaces name it gives its data to the others there,`,
    'until nodetool refuses: Not enough live nodes to maintain replication factor.',
  ),
})
