/** The steps by which nodes leave the cluster: out of the seed lists, then out of the ring and the files. */

import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { listNames } from '../commands/data-commands.ts'
import { getReloadSeedsCommand } from '../commands/operator-commands.ts'
import { isContainer } from '../deployed/platform.ts'
import { createPlanFileDrafts, type PlanFileDrafts } from '../edits/file-drafts.ts'
import { includesSeed, removeFromSeedLists, removeNodeFiles, removeTunnels } from '../edits/node-removal.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { PlanClusterState, PlanStep, PlanStepAction } from '../procedure.ts'
import { buildTunnelSyncActions } from '../tunnels/sync-tunnels.ts'

/** Returns the nodes of the current state that have the same names as `nodes`. */
export function findCurrentNodes({ cluster }: PlanClusterState, nodes: readonly Node[]): readonly Node[] {
  const names = new Set(listNames(nodes))
  return cluster.nodes.filter(({ name }) => names.has(name))
}

/**
 * Builds the action that loads new seed lists without a restart. A running node does not depend on its seeds, and a
 * restart while another node is dead could cause an outage.
 */
export function buildLiveSeedReloadAction({ nodes, version }: Cluster): PlanStepAction {
  const canReload = nodes.every(node => isVersionCertainlySince(node.version, '4.0'))
  const command = canReload ? getReloadSeedsCommand(version.series) : undefined
  const undo = 'Restore the previous seed lists.'
  return command === undefined
    ? {
        kind: 'do',
        instruction: 'Deploy the files, but do not restart. Each node reads its seed list at its next start.',
        undo,
      }
    : {
        kind: 'run',
        purpose: 'reload-seeds',
        on: 'each live node',
        command,
        verify: 'The command prints the new seed list, without the node itself.',
        undo: 'Restore the previous seed lists, and run the command again.',
      }
}

/** Creates the step that removes the nodes from every seed list, or no step if none of them is a seed. */
export function listSeedRemovalSteps(
  start: PlanClusterState,
  nodes: readonly Node[],
  outOfOrder?: string,
): readonly PlanStep[] {
  if (!includesSeed(start, nodes)) return []
  return [
    {
      title: `Remove ${nodes.length > 3 ? 'the leaving nodes' : formatNodes(nodes)} from the seed lists`,
      purpose: 'seeds',
      guarantee: 'as before',
      edit(state) {
        const drafts = createPlanFileDrafts(state)
        removeFromSeedLists(drafts, state, findCurrentNodes(state, nodes))
        return drafts.contents
      },
      actions: ({ cluster }) => [buildLiveSeedReloadAction(cluster)],
      outOfOrder:
        outOfOrder ??
        joinSentences(
          'Without this step, the seed lists will name nodes that no longer exist.',
          'A node may then fail to start if none of its seeds is running.',
        ),
    },
  ]
}

/** Removes the files and tunnels of the nodes. */
export function draftNodeRemoval(state: PlanClusterState, nodes: readonly Node[]): PlanFileDrafts {
  const drafts = createPlanFileDrafts(state)
  removeNodeFiles(drafts, state, findCurrentNodes(state, nodes))
  removeTunnels(drafts, state, new Set(listNames(nodes)))
  return drafts
}

/** Lists what to do once nodes have left the ring. Until then, they need their files and tunnels. */
export function listRetireActions(
  { cluster }: PlanClusterState,
  nodes: readonly Node[],
  areDead: boolean,
): readonly PlanStepAction[] {
  const stop: PlanStepAction = {
    kind: 'do',
    instruction: `Stop Cassandra on ${formatNodes(nodes)}, and disable its automatic start.`,
  }
  // A container that is stopped from the inside is started again. Its deployment removes it instead.
  const needsStop = !areDead && !nodes.every(isContainer)
  return [
    ...(needsStop ? [stop] : []),
    ...buildTunnelSyncActions(cluster.mesh?.interfaces ?? [], 'each remaining host'),
  ]
}

export const earlyFileRemovalWarning: string = joinSentences(
  'If you remove the configuration files and tunnels of a node before you decommission it,',
  'the node will keep running but cannot hand over its data.',
)
