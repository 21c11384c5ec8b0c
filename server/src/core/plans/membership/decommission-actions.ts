/** The decommission of nodes, and the two ways on from one that is interrupted. */

import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { formatDecommission } from '../../simulation/recovery/leaving-nodes.ts'
import { listNames } from '../commands/data-commands.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { PlanStepAction } from '../procedure.ts'
import { listForgetRangesActions } from './streamed-ranges.ts'

interface Decommission {
  readonly nodes: readonly { readonly name: string }[]
  /** Lets the nodes leave although their datacenter then has fewer nodes than a replication factor. */
  readonly isForced: boolean
  /** Names the nodes, if not by their names. */
  readonly on?: string
}

/** Splits nodes that leave in order, of which only the last `forcedCount` need `--force`. No group is empty. */
export function groupByForce<T>(
  nodes: readonly T[],
  forcedCount: number,
): readonly { readonly nodes: readonly T[]; readonly isForced: boolean }[] {
  const unforced = Math.max(0, nodes.length - forcedCount)
  return [
    { nodes: nodes.slice(0, unforced), isForced: false },
    { nodes: nodes.slice(unforced), isForced: true },
  ].filter(group => group.nodes.length > 0)
}

/** Clears the record of every node once, and decommissions the groups in order. An Undo has no Undo to refer to. */
export function listDecommissionActions(
  cluster: Cluster,
  groups: readonly Decommission[],
  { isUndo = false } = {},
): readonly PlanStepAction[] {
  const commands = groups.map(
    ({ nodes, isForced, on = formatNodes(nodes) }): PlanStepAction => ({
      kind: 'run',
      on: `${on}${nodes.length === 1 ? '' : ', one at a time'}`,
      command: formatDecommission(isForced),
      verify: `On another node, ${code(nodetoolCommands.status)} no longer lists it.`,
      retry: describeRetry(cluster, isUndo),
      retryData: [{ kind: 'forget-ranges', record: 'sent' }],
      undo: listWayBack(cluster, listNames(nodes)),
      isIrreversible: true,
      data: { kind: 'decommission', nodes: listNames(nodes), isForced },
    }),
  )
  return [...listForgetRangesActions('sent', cluster.version.series), ...commands]
}

/** Since 6.0, a node that restarts is still leaving. */
const describeAbort = ({ version }: Cluster): string =>
  hasMetadataService(version.series) ? ', and run `nodetool abortdecommission` on it' : ''

/** A lost terminal does not stop a decommission, and 3.11 accepts a second one beside it. */
const describeRetry = (cluster: Cluster, isUndo: boolean): string =>
  joinSentences(
    "If the command fails, keep the node's data, and start the node if it has stopped.",
    `Once ${code(nodetoolCommands.netstats)} on it shows no stream and every node is up,`,
    'clear the record again, and repeat the command. The node may still show as UL.',
    'If another node is dead for good,',
    isUndo
      ? `restart the leaving node${describeAbort(cluster)}. Then replace the dead one.`
      : 'follow the Undo first, and replace that node.',
  )

/** An emptied node that was leaving may join, and then streams from nodes that never got its data. */
function listWayBack(cluster: Cluster, nodes: readonly string[]): readonly PlanStepAction[] {
  const instruction = joinSentences(
    `To bring a node back, stop it, and then check ${code(nodetoolCommands.status)} on another node.`,
    `If it is still listed, keep its data, and start it${describeAbort(cluster)}.`,
    `Once it is UN, run ${code(nodetoolCommands.cleanup)} on the other nodes,`,
    'but not if a node that joined may still lack writes: the others may have their only copy.',
    'Only if it is no longer listed, empty its data directories and add it as a new node.',
  )
  return [{ kind: 'do', instruction, data: { kind: 'start-empty', nodes, isUnlisted: true } }]
}
