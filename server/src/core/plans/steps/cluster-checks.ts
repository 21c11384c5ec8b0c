/** Checks and precautions on the running cluster that several procedures share. */

import { joinSentences } from '../../format/message-template.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStepAction } from '../procedure.ts'
import { formatHintCoverage } from '../safety/step-outage.ts'

export const stableRingPrecondition: PlanPrecondition = {
  description: 'Every node is up and normal (UN).',
  verifyWith: nodetoolCommands.status,
}

/** A new node whose clock differs can stay down for its peers, or have its requests dropped. */
export const clockPrecondition: PlanPrecondition = {
  description: 'The clock of each new node is synchronized.',
  verifyWith: 'chronyc tracking',
  topic: 'new-host',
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
  purpose: 'pause-repairs',
  instruction: 'Pause scheduled repairs (cron, Reaper). Pause running Reaper repairs, and wait for others to end.',
  verify: 'On every node, `nodetool tpstats` shows no active or pending tasks in `ValidationExecutor` or `Repair*`.',
  undo: 'Resume the repairs.',
}

/** Describes when a node needs a repair after planned downtime. */
export function describeRepairAfterDowntime(state: PlanClusterState, node: string, subject = `node ${node}`): string {
  const hintCoverage = formatHintCoverage(state, [`node:${node}`])
  return hintCoverage === undefined
    ? `Run \`nodetool repair -full\` on ${subject} afterward, because hints may not cover the writes that it missed.`
    : `If ${subject} was unreachable for more than ${hintCoverage}, run \`nodetool repair -full\` on it once it is up.`
}

const failedStartRemedies = {
  files: 'restore its previous configuration',
  undo: 'follow the Undo on it',
  cause: 'correct the cause',
}

/** What to do about a node that does not start. `cause` is for a step that has no way back. */
export type FailedStartRemedy = keyof typeof failedStartRemedies

/** The Retry of every restart. */
export function describeFailedStart(
  state: PlanClusterState,
  node: string,
  remedy: FailedStartRemedy = 'files',
): string {
  return joinSentences(
    'If a node does not start, restart no other node.',
    `Read its system.log, and ${failedStartRemedies[remedy]}.`,
    describeRepairAfterDowntime(state, node, 'the node'),
  )
}

export const resumeRepairsAction: PlanStepAction = {
  kind: 'do',
  instruction:
    "Resume the repairs. Each table's next repair must end within gc_grace_seconds of the start of its last.",
}
