/** What the procedures for dead nodes have in common: the check for lost data, and the final repair. */

import { getReplicaLayout } from '../../changes/replica-layout.ts'
import { advanceReplicaStates, createReplicaStates } from '../../changes/replica-states.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName, findLoginWorkload } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import { buildRepairAction, listNames } from '../commands/data-commands.ts'
import type { PlanError } from '../plan-error.ts'
import type { PlanRequest, PlanStep } from '../procedure.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'

/** Returns an error if the dead nodes have the only replica of some data, and the operator has not agreed. */
export function validateDeadNodes(
  request: PlanRequest,
  cluster: Cluster,
  dead: readonly Node[],
): PlanError | undefined {
  if (dead.length === cluster.nodes.length)
    return 'No node would be left to stream the data from. Restore the cluster from its disks or from a backup.'
  const layout = getReplicaLayout(cluster)
  const { risks } = advanceReplicaStates(createReplicaStates(layout), layout, [
    { kind: 'replace', nodes: listNames(dead) },
  ])
  const lost = risks.flatMap(({ kind, keyspace }) => (kind === 'data-lost' ? keyspace : []))
  if (lost.length === 0 || request.acceptsDataLoss) return undefined
  const losesOnlyRoles = lost.every(name => name === authKeyspaceName)
  return {
    kind: 'data-loss',
    reason: joinSentences(
      `This would lose data,`,
      msg`because [keyspace|keyspaces] ${lost.map(code)} [has|have] token ranges with no replica except on ${dead}.`,
      losesOnlyRoles &&
        !findLoginWorkload(cluster) &&
        'It holds only roles and permissions, so the loss is harmless if authentication is disabled.',
      'If the disks are intact, start Cassandra on them again instead.',
    ),
    afterward: losesOnlyRoles
      ? 'If you use roles, create the missing ones again afterward.'
      : 'Restore the data from a backup afterward.',
  }
}

export const repairAfterRemovalStep: PlanStep = {
  title: 'Repair the remaining nodes',
  guarantee: 'as before',
  preconditions: () => [stableRingPrecondition],
  actions: ({ cluster }) => [buildRepairAction(cluster)],
  outOfOrder: 'Until the repair is done, a quorum read may miss writes that a dead node acknowledged.',
  hasCaution: true,
}
