/**
 * The variant of remove-datacenter for nodes that are down for good. They cannot be repaired or decommissioned, so the
 * replicas are dropped first, which also makes QUORUM available again.
 */

import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { listRemoveNodeActions } from '../commands/data-commands.ts'
import {
  createDropReplicasStep,
  createLeaveStep,
  createMoveClientsStep,
  type DatacenterRemoval,
  listCmsSteps,
} from '../membership/datacenter-removal.ts'
import { repairAfterRemovalStep, validateDeadNodes } from '../membership/dead-nodes.ts'
import { listSeedRemovalSteps } from '../membership/leaving-steps.ts'
import type { PlanError } from '../plan-error.ts'
import type { PlanOutline, PlanRequest } from '../procedure.ts'

export function planDeadDatacenterRemoval(
  request: PlanRequest,
  removal: DatacenterRemoval,
): Result<PlanOutline, PlanError> {
  const { start, datacenter, nodes } = removal
  const problem = validateDeadNodes(request, start.cluster, nodes)
  if (problem !== undefined) return err(problem)

  return ok({
    title: `Remove the dead datacenter ${datacenter}`,
    rationale: joinSentences(
      `This plan cannot recover writes that reached only datacenter ${datacenter} before it failed.`,
      `If you can start its nodes within gc_grace_seconds of the failure, do that instead, and run ${formatRepair({ on: 'each of them' })}.`,
    ),
    steps: [
      createMoveClientsStep(removal),
      createDropReplicasStep(removal),
      ...listCmsSteps(removal),
      ...listSeedRemovalSteps(start, nodes),
      createLeaveStep(removal, {
        title: `Remove the nodes of datacenter ${datacenter} from the ring`,
        listActions: groups =>
          groups.flatMap(group => listRemoveNodeActions(start.cluster, group.nodes, group.isForced, request.hostIds)),
        outOfOrder: joinSentences(
          'While the dead nodes are in the ring, TRUNCATE fails.',
          // RangeStreamer streams from the replica that gives up the range (cassandra.consistent.rangemovement).
          'A new node cannot join if it takes over a token range from a dead node.',
          'That can happen in any keyspace that uses SimpleStrategy.',
          // MigrationCoordinator.awaitSchemaRequests waits for every schema version in gossip.
          !hasMetadataService(start.cluster.version.series) &&
            'A new node may also time out, because it waits for the old schema version that the dead nodes had.',
        ),
      }),
      repairAfterRemovalStep,
    ],
  })
}
