/** Rolling restarts in plans. Nodes restart in batches that can be down together without affecting clients. */

import { code, joinSentences } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import type { Node } from '../model/node/node.ts'
import { getRestartPlan } from '../reports/restart-plan.ts'
import { createPlanFileDrafts, type PlanFileDrafts } from './file-drafts.ts'
import { nodetoolCommands } from './operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction } from './procedure.ts'

/** Returns the cluster's restart batches in the given state, restricted to `nodes`. Empty batches are omitted. */
export function listRestartBatches(
  { cluster }: PlanClusterState,
  nodes: readonly Node[],
): readonly (readonly string[])[] {
  const names = new Set<string>(nodes.map(({ name }) => name))
  return getRestartPlan(cluster)
    .batches.map(batch => batch.filter(name => names.has(name)))
    .filter(batch => batch.length > 0)
}

export function buildRestartActions(
  state: PlanClusterState,
  nodes: readonly Node[],
  instruction?: string,
): readonly PlanStepAction[] {
  const batches = listRestartBatches(state, nodes)
  return batches.length === 0
    ? []
    : [{ kind: 'restart', batches, ...(instruction === undefined ? {} : { instruction }) }]
}

/** Lists the preconditions of a rolling restart. */
export function listRestartPreconditions({ cluster }: PlanClusterState): readonly PlanPrecondition[] {
  const { interruptedWorkloads } = getRestartPlan(cluster)
  const stated = interruptedWorkloads.filter(({ login }) => login !== 'assumed')
  const affected = [
    ...new Set(
      stated.map(({ keyspace, level, login }) => (login ? 'logins' : `keyspace ${code(keyspace)} at ${level}`)),
    ),
  ]
  const loginCheck = {
    description: joinSentences(
      'Keyspace `system_auth` has enough replicas for logins while a node is down.',
      'Foretell cannot check this, because your files do not state its replication.',
    ),
  }
  return [
    { description: 'Every node is up (UN).', verifyWith: nodetoolCommands.status },
    affected.length === 0
      ? {
          description:
            'Foretell predicts that client requests will succeed while any one batch of nodes is restarting.',
          isMet: true,
        }
      : {
          description: joinSentences(
            'Client requests must succeed while any one node is down.',
            `A restart will interrupt ${formatList(affected, 4)}.`,
          ),
          isMet: false,
        },
    ...(stated.length < interruptedWorkloads.length ? [loginCheck] : []),
  ]
}

/** The parts that vary between steps that write node settings and then restart the nodes in batches. */
export interface RollingChange extends Pick<PlanStep, 'title' | 'outOfOrder' | 'isCombinable'> {
  readonly preconditions?: readonly PlanPrecondition[]
  readonly write: (drafts: PlanFileDrafts, state: PlanClusterState) => void
  /** Actions to take after the restarts. */
  readonly finalActions?: readonly PlanStepAction[]
}

export const createRollingStep = ({
  preconditions = [],
  write,
  finalActions = [],
  ...step
}: RollingChange): PlanStep => ({
  ...step,
  guarantee: 'as before',
  restartsNodes: true,
  preconditions: () => preconditions,
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    write(drafts, state)
    return drafts.contents
  },
  actions: state => [...buildRestartActions(state, state.cluster.nodes), ...finalActions],
})
