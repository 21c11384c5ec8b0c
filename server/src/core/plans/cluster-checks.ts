/** Checks and precautions on the running cluster that several procedures share. */

import { joinSentences } from '../format/message-template.ts'
import { nodetoolCommands } from './operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStepAction } from './procedure.ts'
import { formatHintCoverage } from './step-outage.ts'

export const stableRingPrecondition: PlanPrecondition = {
  description: 'Every node is up (UN), and none is joining (UJ), leaving (UL) or moving (UM).',
  verifyWith: nodetoolCommands.status,
}

export const schemaAgreementPrecondition: PlanPrecondition = {
  description: 'All nodes have the same schema version.',
  verifyWith: nodetoolCommands.describeCluster,
}

/**
 * `nodetool netstats` shows a repair only while it streams. The coordinator's pool (`Repair#N` in 3.11, `Repair-Task`
 * since 4.0) is active for the whole repair, and ValidationExecutor while a replica builds its Merkle trees.
 */
export const pauseRepairsAction: PlanStepAction = {
  kind: 'do',
  instruction: joinSentences(
    'Pause scheduled repairs, and wait for running repairs to end, because a repair fails when a replica restarts.',
    'In Reaper, pause both the schedules and the running repairs. Also check for cron jobs.',
  ),
  verify: joinSentences(
    'On every node, `nodetool tpstats` must show no active or pending tasks for `ValidationExecutor`,',
    'or for any pool whose name starts with `Repair`.',
  ),
  undo: 'Resume the repairs.',
}

/** Describes when a node needs a repair after planned downtime. */
export function describeRepairAfterDowntime(state: PlanClusterState, node: string, subject = `node ${node}`): string {
  const hintCoverage = formatHintCoverage(state, [`node:${node}`])
  return hintCoverage === undefined
    ? `Run \`nodetool repair -full\` on ${subject} afterward, because hints may not cover the writes that it missed.`
    : joinSentences(
        `If ${subject} was unreachable for more than ${hintCoverage},`,
        'run `nodetool repair -full` on it after it is up again. Hints do not cover such a long outage.',
      )
}

export const resumeRepairsAction: PlanStepAction = {
  kind: 'do',
  instruction: 'Resume the repairs that you paused.',
  verify: joinSentences(
    'For each table, find when its last repair started.',
    'The next repair must finish by that start time plus gc_grace_seconds.',
  ),
}
