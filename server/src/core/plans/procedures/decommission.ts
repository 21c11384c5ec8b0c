/**
 * Procedure: decommissions a node of a live cluster. The node streams its data to the other nodes, and only then are
 * its files and tunnels removed.
 */

import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { createPlanFileDrafts, type PlanFileDrafts, validateNodesEditable } from '../file-drafts.ts'
import { includesSeed, removeFromSeedLists, removeNodeFiles, removeTunnels } from '../node-removal.ts'
import { nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction, Procedure } from '../procedure.ts'
import { findRfByDatacenter } from '../replication-edits.ts'
import { buildSeedReloadActions } from '../seed-lists.ts'
import { buildTunnelSyncActions } from '../sync-tunnels.ts'

export const decommissionProcedure: Procedure = {
  name: 'decommission',
  summary: 'Remove a live node from the cluster',
  usage: '--node db3',
  plan({ node: name }, state) {
    if (name === undefined) return err('decommission needs --node NAME.')
    const node = state.cluster.nodes.find(candidate => candidate.name === name)
    if (!node) return createUnknownNameError('node', name, state.cluster.nodes)
    const problem = validateNodesEditable(state, [node])
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Decommission node ${name}`,
      rationale: joinSentences(
        'A node that is only shut down stays in the ring as a down node.',
        'Its replicas are unavailable, but consistency levels still count them.',
      ),
      steps: [...(includesSeed(state, [node]) ? [createSeedRemovalStep([node])] : []), createDecommissionStep([node])],
    })
  },
}

const findCurrentNodes = ({ cluster }: PlanClusterState, nodes: readonly Node[]) => {
  const names = new Set(nodes.map(({ name }) => name))
  return cluster.nodes.filter(({ name }) => names.has(name))
}

/** Creates the step that removes the nodes from every seed list. */
export const createSeedRemovalStep = (nodes: readonly Node[]): PlanStep => ({
  title: msg`Remove [node|nodes] ${nodes} from the seed lists`,
  guarantee: 'as before',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    removeFromSeedLists(drafts, state, findCurrentNodes(state, nodes))
    return drafts.contents
  },
  actions: buildSeedReloadActions,
  outOfOrder: joinSentences(
    'Without this step, the seed lists will name nodes that no longer exist.',
    'A node that starts later will fail to start unless it reaches at least one running node.',
  ),
})

/** The additional work when a whole datacenter is decommissioned. */
interface DatacenterRemoval {
  /**
   * Whether the last node must leave although it holds a replica of a keyspace, which nodetool rejects without
   * `--force`. Other datacenters have replicas of that data.
   */
  readonly isForced: boolean
  readonly edit: (drafts: PlanFileDrafts, state: PlanClusterState) => void
  readonly actions: (after: PlanClusterState) => readonly PlanStepAction[]
}

export const createDecommissionStep = (nodes: readonly Node[], removal?: DatacenterRemoval): PlanStep => ({
  title: msg`Decommission [node|nodes] ${nodes}`,
  guarantee: 'any one node',
  preconditions: state => [
    {
      description: 'Every node is up, and no node is joining, leaving or moving.',
      verifyWith: nodetoolCommands.status,
    },
    ...checkRemainingNodes(state.cluster, findCurrentNodes(state, nodes)),
    {
      description: 'The remaining nodes have enough disk space for the data that they take over.',
      verifyWith: nodetoolCommands.status,
    },
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    removeNodeFiles(drafts, state, findCurrentNodes(state, nodes))
    removeTunnels(drafts, state, new Set(nodes.map(({ name }) => name)))
    removal?.edit(drafts, state)
    return drafts.contents
  },
  actions: after => [
    ...buildDecommissionCommands(nodes, removal?.isForced === true),
    {
      kind: 'do',
      instruction: joinSentences(
        msg`Wait until ${code('nodetool status')} no longer lists [node|nodes] ${nodes}.`,
        'Only then stop Cassandra on each decommissioned node and remove its configuration files.',
      ),
    },
    ...buildTunnelSyncActions(after.cluster.mesh?.interfaces ?? [], 'each remaining host'),
    ...(removal?.actions(after) ?? []),
  ],
  outOfOrder: joinSentences(
    'If you remove the configuration files and tunnels of a node before you decommission it,',
    'the node will keep running but cannot hand over its data.',
  ),
})

function buildDecommissionCommands(nodes: readonly Node[], isForced: boolean): readonly PlanStepAction[] {
  const unforced = isForced ? nodes.slice(0, -1) : nodes
  const last = isForced ? nodes.at(-1) : undefined
  const command = nodetoolCommands.decommission
  return [
    ...(unforced.length > 0
      ? [{ kind: 'run' as const, on: msg`[node|nodes] ${unforced}[|, one at a time]`, command }]
      : []),
    ...(last ? [{ kind: 'run' as const, on: `the last node, ${last.name}`, command: `${command} --force` }] : []),
  ]
}

/** Checks that each datacenter keeps at least as many nodes as the highest replication factor in it. */
function checkRemainingNodes(
  { datacenters, keyspaces }: Cluster,
  leaving: readonly Node[],
): readonly PlanPrecondition[] {
  const leavingSet = new Set(leaving)
  return datacenters.flatMap(({ name, nodes }): readonly PlanPrecondition[] => {
    const remaining = nodes.filter(node => !leavingSet.has(node)).length
    if (remaining === nodes.length || remaining === 0) return []
    const maxRf = Math.max(0, ...keyspaces.map(keyspace => findRfByDatacenter(keyspace)?.get(name) ?? 0))
    const description = joinSentences(
      `Datacenter ${name} must keep at least as many nodes as its highest replication factor (RF ${maxRf}).`,
      msg`${remaining} [node|nodes] will remain.`,
    )
    return [{ description, isMet: remaining >= maxRf }]
  })
}
