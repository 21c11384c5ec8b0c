/** Restarts that clients do not notice: which nodes may be down together, and how it is done. */

import { formatList } from '../format/words.ts'
import type { Node } from '../model/node/node.ts'
import { getRestartPlan } from '../reports/restart-plan.ts'
import { createFileDrafts, type FileDrafts } from './file-drafts.ts'
import { nodetool } from './operator-commands.ts'
import type { ClusterState, Precondition, Step, StepAction } from './procedure.ts'

/** Batches of the cluster as it is in this situation, with these nodes alone; none without any. */
export function listRestartBatches({ cluster }: ClusterState, nodes: readonly Node[]): readonly (readonly string[])[] {
  const names = new Set<string>(nodes.map(({ name }) => name))
  return getRestartPlan(cluster)
    .batches.map(batch => batch.filter(name => names.has(name)))
    .filter(batch => batch.length > 0)
}

export function buildRestartActions(
  state: ClusterState,
  nodes: readonly Node[],
  instruction?: string,
): readonly StepAction[] {
  const batches = listRestartBatches(state, nodes)
  return batches.length === 0
    ? []
    : [{ kind: 'restart', batches, ...(instruction === undefined ? {} : { instruction }) }]
}

/** What must be so before nodes go down one after another. */
export function listRestartPreconditions({ cluster }: ClusterState): readonly Precondition[] {
  const { interruptedWorkloads } = getRestartPlan(cluster)
  const stated = interruptedWorkloads.filter(({ login }) => login !== 'assumed')
  const affected = [
    ...new Set(stated.map(({ keyspace, level, login }) => (login ? 'logins' : `${keyspace} at ${level}`))),
  ]
  const loginCheck = {
    description: 'system_auth has enough replicas for logins while a node is down; no file states them',
  }
  return [
    { description: 'every node is up: UN in the first column', verifyWith: nodetool.status },
    affected.length === 0
      ? { description: 'clients go on while any one batch is down', isMet: true }
      : { description: `clients go on while a node is down, but for ${formatList(affected, 4)}`, isMet: false },
    ...(stated.length < interruptedWorkloads.length ? [loginCheck] : []),
  ]
}

/** What differs between steps that write settings of nodes and restart them batch by batch. */
export interface RollingChange extends Pick<Step, 'title' | 'outOfOrder' | 'isCombinable'> {
  readonly preconditions?: readonly Precondition[]
  readonly write: (drafts: FileDrafts, state: ClusterState) => void
  /** After the restarts. */
  readonly finalActions?: readonly StepAction[]
}

export const createRollingStep = ({ preconditions = [], write, finalActions = [], ...step }: RollingChange): Step => ({
  ...step,
  guarantee: 'as before',
  restartsNodes: true,
  preconditions: () => preconditions,
  edit(state) {
    const drafts = createFileDrafts(state)
    write(drafts, state)
    return drafts.contents
  },
  actions: state => [...buildRestartActions(state, state.cluster.nodes), ...finalActions],
})
