/** The steps of a plan that protect the reads of clients while new replicas are empty. */

import type { ReadSafeguard } from '../../changes/read-safeguard.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { PlannedStep } from '../plan.ts'
import type { PlanPrecondition, PlanStep, PlanStepAction } from '../procedure.ts'

/** Puts `steps` between a step that restricts reads and one that restores them, if any safeguard needs that. */
export function withRestrictedReads(
  safeguards: readonly ReadSafeguard[],
  purpose: string,
  steps: readonly PlanStep[],
): readonly PlanStep[] {
  const restricted = safeguards.filter(({ restriction }) => restriction !== 'normal')
  if (restricted.length === 0) return steps

  const isLoginOnly = restricted.every(({ keyspace }) => keyspace === authKeyspaceName)
  return [
    {
      title: `${isLoginOnly ? 'Pause logins' : 'Protect client reads'} for ${purpose}`,
      guarantee: 'any one node',
      actions: () =>
        restricted.map(safeguard => ({ ...buildRestrictAction(safeguard), undo: [buildRestoreAction(safeguard)] })),
      outOfOrder: isLoginOnly
        ? 'Without this step, logins and requests can fail until the new replicas have their data.'
        : 'Without this step, empty replicas may answer reads, so existing data will seem to be missing.',
    },
    ...steps,
    {
      title: `${isLoginOnly ? 'Resume logins' : 'Restore client reads'} after ${purpose}`,
      guarantee: 'any one node',
      actions: () =>
        restricted.map(safeguard => ({
          ...buildRestoreAction(safeguard),
          undo: [buildRestrictAction(safeguard, true)],
        })),
      outOfOrder: 'If you do this too early, new replicas may answer reads before they have the data.',
    },
  ]
}

/**
 * Moves an assumption about today's read level before the step that changes that level. After it, an operator who made
 * the assumption true would send reads to empty replicas.
 */
export function moveReadLevelChecks(steps: readonly PlannedStep[]): readonly PlannedStep[] {
  const isCheck = ({ topic }: PlanPrecondition) => topic === 'read-level'
  const preconditions = steps.map(step => step.preconditions)

  let restrictingStep: number | undefined
  for (const [index, step] of steps.entries()) {
    const levels = step.actions.flatMap(({ data }) => (data?.kind === 'restrict-reads' ? data.to : []))
    if (levels.length > 0) restrictingStep = levels.includes('normal') ? undefined : index
    if (restrictingStep === undefined) continue

    const earlier = preconditions[restrictingStep]!
    const isNew = ({ description }: PlanPrecondition) => !earlier.some(other => other.description === description)
    preconditions[index] = step.preconditions.filter(precondition => !isCheck(precondition))
    preconditions[restrictingStep] = [...earlier, ...step.preconditions.filter(isCheck).filter(isNew)]
  }
  return steps.map((step, index) => ({ ...step, preconditions: preconditions[index]! }))
}

function buildRestrictAction(safeguard: ReadSafeguard, isRepeated = false): PlanStepAction {
  const { keyspace, restriction, unsafeLevels } = safeguard
  return {
    kind: 'do',
    instruction: isRepeated && keyspace === authKeyspaceName ? 'Pause logins again.' : describeRestriction(safeguard),
    data: { kind: 'restrict-reads', keyspaces: [keyspace], to: restriction, from: unsafeLevels },
  }
}

function describeRestriction({ keyspace, restriction, unsafeLevels }: ReadSafeguard): string {
  if (keyspace === authKeyspaceName)
    return joinSentences(
      'Open your cqlsh session now, and keep it open.',
      'Until the new replicas of `system_auth` have data, do not start or restart clients.',
      'Stop any client that cannot retry a request.',
    )
  if (restriction === 'paused')
    return joinSentences(
      `Stop the clients that read keyspace ${code(keyspace)},`,
      `because no consistency level is safe during the change.`,
    )
  return joinSentences(
    msg`In the clients, change the reads of keyspace ${code(keyspace)} from ${unsafeLevels} to ${restriction}.`,
    restriction === 'ALL' && 'Reads at ALL fail while any replica is down.',
  )
}

function buildRestoreAction({ keyspace, restriction, unsafeLevels }: ReadSafeguard): PlanStepAction {
  const restore =
    restriction === 'paused'
      ? `Start the clients of keyspace ${code(keyspace)} again.`
      : msg`Change the reads of keyspace ${code(keyspace)} back to ${unsafeLevels}.`
  return {
    kind: 'do',
    instruction: keyspace === authKeyspaceName ? 'Let clients log in again.' : restore,
    data: { kind: 'restrict-reads', keyspaces: [keyspace], to: 'normal' },
  }
}
