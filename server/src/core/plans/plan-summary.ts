/**
 * The summary at the top of a plan: whether clients are affected, which steps reduce failure tolerance, and what the
 * operator still has to provide.
 */
import { joinSentences, msg } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import type { Plan, PlannedFileChange, PlannedStep } from './generate-plan.ts'

export interface PlanSummaryLine {
  readonly kind: 'good' | 'bad' | 'unknown' | 'to do'
  readonly text: string
}

export function summarizePlan({ steps }: Plan): readonly PlanSummaryLine[] {
  const numbered = steps.map((step, index) => ({ ...step, number: index + 1 }))
  const problems = numbered.flatMap(({ number, result }): readonly PlanSummaryLine[] => {
    const error = result.findings.find(({ severity }) => severity === 'error')
    return [
      ...(result.guarantee.isMet === false
        ? [
            {
              kind: 'bad' as const,
              text: `Step ${number} reduces availability. ${joinResults(result.guarantee.reasons)}`,
            },
          ]
        : []),
      ...(error ? [{ kind: 'bad' as const, text: `Step ${number} causes an error. ${error.message}` }] : []),
    ]
  })
  const undecided = numbered
    .filter(({ result }) => result.guarantee.isMet === undefined)
    .map(({ number, result }) => ({
      kind: 'unknown' as const,
      text: `Step ${number} may reduce availability. ${joinResults(result.guarantee.reasons)}`,
    }))
  return [
    ...problems,
    ...undecided,
    ...(problems.length + undecided.length === 0 ? [buildSuccessLine(steps)] : []),
    ...buildToDoLines(steps),
  ]
}

const maxSummaryResults = 2

/** Joins the first sentences of a step's results, and counts the rest. */
function joinResults(sentences: readonly string[]): string {
  const omitted = sentences.length - maxSummaryResults
  return joinSentences(
    ...sentences.slice(0, maxSummaryResults),
    omitted > 0 && msg`${omitted} more [result is|results are] listed below.`,
  )
}

function buildSuccessLine(steps: readonly PlannedStep[]): PlanSummaryLine {
  const [first] = steps
  if (!first || steps.every(({ result }) => result.rows.length === 0))
    return { kind: 'unknown', text: 'The effect on clients is unknown, because the files define no keyspace.' }
  const prefix = steps.length === 1 ? 'After this step' : `After each of the ${steps.length} steps`
  const text = steps.every(({ result }) => result.isUnchanged)
    ? `${prefix}, failure tolerance is the same as now. ${joinResults(first.result.tolerance)}`
    : joinSentences(
        `${prefix}, requests that succeed now will still succeed.`,
        'Requests that now succeed with any one node down will also continue to do so.',
      )
  return { kind: 'good', text }
}

function buildToDoLines(steps: readonly PlannedStep[]): readonly PlanSummaryLine[] {
  const blockedSteps = steps.flatMap(({ preconditions }, index) =>
    preconditions.some(({ isMet }) => isMet === false) ? [String(index + 1)] : [],
  )
  const placeholders = [...new Set(steps.flatMap(({ files }) => files.flatMap(listPlannedFilePlaceholders)))].sort()
  const nextIndex = steps.findIndex(({ files }) => files.length > 0)
  const lastApplied =
    steps.slice(0, nextIndex < 0 ? undefined : nextIndex).findLastIndex(({ isApplied }) => isApplied) + 1
  const texts = [
    lastApplied > 0 &&
      nextIndex > 0 &&
      `The next file edit is in step ${nextIndex + 1}. You may still have to carry out the earlier steps.`,
    lastApplied > 0 && nextIndex < 0 && 'The files need no edits. You may still have to carry out the steps.',
    blockedSteps.length > 0 && msg`A precondition is not met in [step|steps] ${blockedSteps}.`,
    placeholders.length > 0 && `Fill in these placeholders in the files: ${formatList(placeholders, 12)}.`,
  ]
  return texts.filter(text => text !== false).map(text => ({ kind: 'to do', text }))
}

/** Lists the placeholders that a step adds to a file, which only the operator can fill in. */
export function listPlannedFilePlaceholders({ before, text }: PlannedFileChange): readonly string[] {
  const oldText = before?.text ?? ''
  const names = text?.match(/\$\{[A-Z][A-Z0-9_]*\}/g) ?? []
  return names.filter(name => !oldText.includes(name))
}
