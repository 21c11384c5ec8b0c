/** Rolling restarts in plans. Nodes restart in batches that can be down together without affecting clients. */

import { formatList } from '../format/text-format.ts'
import type { Node } from '../model/node/node.ts'
import { getRestartPlan } from '../reports/restart-plan.ts'
import { createFileDrafts, type FileDrafts } from './file-drafts.ts'
import { nodetool } from './operator-commands.ts'
import type { ClusterState, Precondition, Step, StepAction } from './procedure.ts'

/** Returns the cluster's restart batches in the given state, restricted to `nodes`. Empty batches are omitted. */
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

/** Lists the preconditions of a rolling restart. */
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

/** The parts that vary between steps that write node settings and then restart the nodes in batches. */
export interface RollingChange extends Pick<Step, 'title' | 'outOfOrder' | 'isCombinable'> {
  readonly preconditions?: readonly Precondition[]
  readonly write: (drafts: FileDrafts, state: ClusterState) => void
  /** Actions to take after the restarts. */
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
