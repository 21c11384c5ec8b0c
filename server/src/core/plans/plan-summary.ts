/**
 * The summary at the top of a plan: whether clients are affected, which steps reduce failure tolerance, and what the
 * operator still has to provide.
 */
import { msg } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import type { Plan, PlannedFile, PlannedStep } from './generate-plan.ts'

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
        ? [{ kind: 'bad' as const, text: `Step ${number} costs: ${formatList(result.guarantee.reasons, 3)}.` }]
        : []),
      ...(error
        ? [{ kind: 'bad' as const, text: `After step ${number} the files have a fault: ${error.message}` }]
        : []),
    ]
  })
  const undecided = numbered
    .filter(({ result }) => result.guarantee.isMet === undefined)
    .map(({ number, result }) => ({
      kind: 'unknown' as const,
      text: `After step ${number} it cannot be told ${formatList(result.guarantee.reasons, 3)}.`,
    }))
  return [
    ...problems,
    ...undecided,
    ...(problems.length + undecided.length === 0 ? [buildSuccessLine(steps)] : []),
    ...buildToDoLines(steps),
  ]
}

function buildSuccessLine(steps: readonly PlannedStep[]): PlanSummaryLine {
  const [first] = steps
  if (!first || steps.every(({ result }) => result.rows.length === 0))
    return { kind: 'unknown', text: 'No keyspace is described here: what clients notice cannot be told.' }
  const prefix = steps.length === 1 ? 'After the step' : `After each of the ${steps.length} steps`
  const text = steps.every(({ result }) => result.isUnchanged)
    ? `${prefix} clients are served as now: ${formatList(first.result.tolerance, 2)}.`
    : `${prefix} clients are served, and what survives the loss of any one node now still does.`
  return { kind: 'good', text }
}

function buildToDoLines(steps: readonly PlannedStep[]): readonly PlanSummaryLine[] {
  const blockedSteps = steps.flatMap(({ preconditions }, index) =>
    preconditions.some(({ isMet }) => isMet === false) ? [String(index + 1)] : [],
  )
  const placeholders = [...new Set(steps.flatMap(({ files }) => files.flatMap(listNewPlaceholders)))].sort()
  const nextIndex = steps.findIndex(({ files }) => files.length > 0)
  const lastApplied =
    steps.slice(0, nextIndex < 0 ? undefined : nextIndex).findLastIndex(({ isApplied }) => isApplied) + 1
  const texts = [
    lastApplied > 0 && nextIndex > 0 && `The files are as after step ${lastApplied}: go on with step ${nextIndex + 1}.`,
    lastApplied > 0 && nextIndex < 0 && 'The files are as after the last step: only what is run may be left.',
    blockedSteps.length > 0 &&
      msg`[Step|Steps] ${blockedSteps} [needs|need] something before [it|them] that is not so yet.`,
    placeholders.length > 0 && `Fill in: ${formatList(placeholders, 12)}.`,
  ]
  return texts.filter(text => text !== false).map(text => ({ kind: 'to do', text }))
}

/** Lists the placeholders that a step adds to a file, which only the operator can fill in. */
export function listNewPlaceholders({ before, text }: PlannedFile): readonly string[] {
  const oldText = before?.text ?? ''
  const names = text?.match(/\$\{[A-Z][A-Z0-9_]*\}/g) ?? []
  return names.filter(name => !oldText.includes(name))
}
