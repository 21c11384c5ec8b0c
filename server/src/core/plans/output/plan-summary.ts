/**
 * The summary at the top of a plan. It starts with the worst step, and says that all is well only if no step has a
 * problem and no request fails with all nodes up. It ends with what the operator still has to provide.
 */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatMessage } from '../../findings/finding.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { capitalize, formatList, pluralize } from '../../format/text-format.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { formatAllClear, formatCoverageWarning } from '../../reports/coverage-text.ts'
import { listGapsAffecting, outageAspects } from '../../source/not-analyzed.ts'
import {
  findRecoveryStep,
  isSimulated,
  type Plan,
  type PlanSummaryLine,
  type PrintablePlan,
  type PrintableStep,
} from '../plan.ts'
import type { PlanPrecondition } from '../procedure.ts'
import { hasIrreversibleAction, listRestartedNodes } from '../safety/step-actions.ts'
import {
  describeClientTolerance,
  describeLostTolerance,
  failsWithAllNodesUp,
  getClientResilienceRows,
  mayFailWithAllNodesUp,
} from '../safety/step-tolerance.ts'
import type { EditChange, EditDescription } from './edit-description.ts'
import { formatNames, formatNodes } from './name-lists.ts'
import { listNextSteps } from './next-steps.ts'

interface StepProblem {
  readonly kind: 'bad' | 'unknown'
  /** `steps` is a phrase such as `steps 2 and 3`, and `title` is the title of the first of those steps. */
  readonly describe: (steps: string, isPlural: boolean, title: string) => string
  readonly listDetails: (step: PrintableStep) => readonly string[]
}

const selectTopic =
  (wanted: PlanPrecondition['topic']): StepProblem['listDetails'] =>
  ({ preconditions }) =>
    preconditions.flatMap(({ topic, description }) => (topic === wanted ? description : []))

/** From the worst to the mildest. */
const stepProblems: readonly StepProblem[] = [
  {
    kind: 'bad',
    describe: (steps, isPlural) => `${steps} ${isPlural ? 'put' : 'puts'} data at risk.`,
    listDetails: ({ result }) => result.dataRisks,
  },
  {
    kind: 'bad',
    describe: (steps, isPlural) => `${steps} ${isPlural ? 'reduce' : 'reduces'} availability.`,
    listDetails: ({ result: { guarantee } }) => (guarantee.isMet === false ? guarantee.reasons : []),
  },
  {
    kind: 'bad',
    describe: (steps, isPlural) => `${steps} ${isPlural ? 'need' : 'needs'} downtime.`,
    listDetails: step =>
      listPausedKeyspaces(step)
        .filter(name => name !== authKeyspaceName)
        .map(name => `The clients that read keyspace ${code(name)} must be stopped.`),
  },
  {
    kind: 'bad',
    describe: steps => `After ${steps}, the configuration has an error.`,
    listDetails: ({ result }) =>
      result.findings.flatMap(finding => (finding.severity === 'error' ? formatMessage(finding) : [])),
  },
  {
    kind: 'bad',
    describe: (steps, isPlural, title) => `A precondition of ${steps}${isPlural ? '' : ` ("${title}")`} is not met.`,
    listDetails: ({ preconditions }) =>
      preconditions.flatMap(({ isMet, description }) => (isMet === false ? description : [])),
  },
  { kind: 'unknown', describe: steps => `${steps} may be impossible.`, listDetails: selectTopic('metadata-majority') },
  {
    kind: 'unknown',
    describe: steps => `${steps} may run out of disk space.`,
    listDetails: selectTopic('low-disk-space'),
  },
  {
    kind: 'unknown',
    describe: steps => `${steps} may reduce availability.`,
    listDetails: ({ result: { guarantee } }) => (guarantee.isMet === undefined ? guarantee.reasons : []),
  },
  {
    kind: 'unknown',
    describe: steps => `${steps} may interrupt clients.`,
    listDetails: ({ preconditions }) =>
      preconditions.flatMap(({ topic, isMet, description }) =>
        topic === 'prediction' && isMet === undefined ? description : [],
      ),
  },
  {
    kind: 'unknown',
    describe: steps => `After ${steps},`,
    listDetails: step =>
      listPausedKeyspaces(step).includes(authKeyspaceName)
        ? ['logins and requests can fail until the new replicas of `system_auth` have their data.']
        : [],
  },
]

function listPausedKeyspaces({ actions }: PrintableStep): readonly string[] {
  return actions.flatMap(({ data }) => (data?.kind === 'restrict-reads' && data.to === 'paused' ? data.keyspaces : []))
}

/** Returns the kind of a step's worst problem, or undefined if it has none. */
export const findStepProblem = (step: PrintableStep): StepProblem['kind'] | undefined =>
  stepProblems.find(({ listDetails }) => listDetails(step).length > 0)?.kind

/** Lists the results of a step that the summary states, so that the step need not repeat them. */
export function listSummarizedResults(step: PrintableStep): readonly string[] {
  return stepProblems.flatMap(({ listDetails }) => unique(listDetails(step)).slice(0, maxSummaryResults))
}

/** Says how long the plan is, and from where it cannot be undone. */
export function describeOutline({ steps, start }: PrintablePlan): string {
  if (steps.length === 0) return ''
  const restarts = [
    ...groupBy(
      steps.flatMap(({ actions }) => listRestartedNodes(actions)),
      name => name,
    ).values(),
  ]
  // A node that goes ahead of the others restarts more often than they do.
  const rounds = Math.min(...restarts.map(({ length }) => length))
  const restartText =
    restarts.length === 0 ? 'no restart' : pluralize(rounds, restarts.length === 1 ? 'restart' : 'rolling restart')
  const noReturn = steps.findIndex(({ actions }) => hasIrreversibleAction(actions)) + 1
  // A step that is not simulated may restart nodes, or change data, in ways that the plan does not know.
  const isKnown = start !== undefined && steps.every(({ purpose }) => purpose !== 'statements')
  const needs =
    start || steps.every(({ actions }) => actions.every(({ kind }) => kind !== 'do')) ? ` and needs ${restartText}` : ''
  return joinSentences(
    `This plan has ${pluralize(steps.length, 'step')}${needs}.`,
    noReturn > 0 ? `Step ${noReturn} is the point of no return.` : isKnown && 'Every step can be undone.',
  )
}

export function summarizePlan(
  plan: PrintablePlan,
  edits: readonly (readonly EditDescription[])[],
): readonly PlanSummaryLine[] {
  const problems = summarizeProblems(plan)
  if (!isSimulated(plan)) return [...problems, ...(plan.progress?.lines.filter(({ kind }) => kind === 'to do') ?? [])]

  const warning = formatCoverageWarning(plan.start.snapshot.coverage)
  const lines = [...problems, ...describeOnlyNodeOutage(plan)]
  const results =
    lines.length === 0
      ? [buildSuccessLine(plan)]
      : [...lines, ...(warning ? [{ kind: 'unknown' as const, text: warning }] : [])]

  // A line with a check mark names the loss itself.
  const loss = results[0]!.kind === 'good' ? '' : describeLoss(plan, 'This plan')
  const placeholders = listNewPlaceholders(edits.flat())
  const toDo = `Fill in ${formatNames(placeholders)} in the edits.`
  return [
    ...results,
    ...(loss === '' ? [] : [{ kind: 'to do' as const, text: loss }]),
    ...(plan.progress?.lines.filter(({ kind }) => kind === 'to do') ?? []),
    ...listReadLevelChanges(plan),
    ...listDeadNodeWarnings(plan),
    ...(placeholders.length > 0 ? [{ kind: 'to do' as const, text: toDo }] : []),
    ...listNextSteps(plan).map(text => ({ kind: 'to do' as const, text })),
  ]
}

/** No order of steps avoids this outage, so it is no problem of the plan. */
function describeOnlyNodeOutage({ steps }: Plan): readonly PlanSummaryLine[] {
  const [name] = steps.flatMap(({ actions, after }) =>
    hasExactlyOneNode(after.cluster) ? listRestartedNodes(actions) : [],
  )
  return name
    ? [{ kind: 'to do', text: `Requests fail while node ${name} restarts, because it is the only node.` }]
    : []
}

/** Lists what takes the check mark away, the certain problems first. */
function summarizeProblems(plan: PrintablePlan): readonly PlanSummaryLine[] {
  const steps = omitNamedResults(plan)
  const ofEdit = plan.progress?.lines ?? []
  const lines = [
    ...ofEdit.filter(({ kind }) => kind === 'bad'),
    ...stepProblems.flatMap(problem => summarizeProblem(problem, steps)),
    ...(isSimulated(plan) ? summarizeFailingRequests(plan) : []),
    ...ofEdit.filter(({ kind }) => kind !== 'bad' && kind !== 'to do'),
  ]
  return lines.toSorted((a, b) => Number(b.kind === 'bad') - Number(a.kind === 'bad'))
}

/** Leaves out the results of the steps that the lines about the user's edit state already. */
function omitNamedResults(plan: PrintablePlan): readonly PrintableStep[] {
  const { steps, progress } = plan
  const losses = progress?.namesLosses && isSimulated(plan) ? listLosses(plan) : []

  return steps.map(step => {
    const { guarantee, findings } = step.result
    const result = {
      ...step.result,
      guarantee: { ...guarantee, reasons: guarantee.reasons.filter(reason => !losses.includes(reason)) },
      findings: findings.filter(({ id }) => !progress?.namedFindings?.has(id)),
    }
    return { ...step, result }
  })
}

const failureChecks = [
  { kind: 'bad', isFailing: failsWithAllNodesUp },
  { kind: 'unknown', isFailing: mayFailWithAllNodesUp },
] as const

/**
 * A guarantee only compares a step with the state before it, so it holds for a request that fails today too. Such a
 * request counts if the plan leaves it failing, or if the result of a step names it.
 */
function summarizeFailingRequests({ start, steps }: Plan): readonly PlanSummaryLine[] {
  const rows = [getClientResilienceRows(start.cluster), ...steps.map(({ result }) => result.rows)]

  return failureChecks.flatMap(({ kind, isFailing }) => {
    const failing = rows.map(stepRows => describeClientTolerance(stepRows, isFailing))
    const isNew = (text: string, number: number) => number > 0 && !failing[number - 1]!.includes(text)
    const first = failing.findIndex((texts, number) => texts.some(text => isNew(text, number)))
    // The step that breaks a request has its own line.
    if (steps[first - 1]?.result.guarantee.isMet === false) return []

    const remaining = failing.at(-1)!
    if (remaining.length === 0 && first < 0) return []
    const text =
      remaining.length > 0
        ? startWith(first < 0 ? 'Before and after this plan' : 'After this plan', remaining)
        : startWith(`After step ${first}`, failing[first]!)
    return { kind, text }
  })
}

/** Names the failures that the cluster tolerates today, and not after the plan. Empty if the steps name them all. */
function describeLoss(plan: Plan, subject: string): string {
  const stated = plan.steps.flatMap(({ result }) => result.guarantee.reasons)
  const others = plan.progress?.namesLosses ? [] : listLosses(plan).filter(text => !stated.includes(text))
  return others.length === 0 ? '' : `${subject} lowers the failure tolerance. ${joinSentences(...others)}`
}

const listLosses = ({ start, steps }: Plan): readonly string[] =>
  describeLostTolerance(getClientResilienceRows(start.cluster), steps.at(-1)!.result.rows)

function startWith(time: string, sentences: readonly string[]): string {
  const text = joinSentences(...sentences)
  return `${time}, ${text.charAt(0).toLowerCase()}${text.slice(1)}`
}

/** Lists the consistency levels that the plan asks the clients to read at. */
function listReadLevelChanges({ steps }: Plan): readonly PlanSummaryLine[] {
  const changes = steps.flatMap(({ actions }, index) =>
    actions.flatMap(({ data }) => (data?.kind === 'restrict-reads' ? { ...data, number: index + 1 } : [])),
  )
  return changes.flatMap(({ keyspaces, to, number }): readonly PlanSummaryLine[] => {
    if (to === 'normal' || to === 'paused') return []
    const end = changes.find(other => other.number > number && other.keyspaces[0] === keyspaces[0])!.number
    const text = `From step ${number} until step ${end}, clients must read keyspace ${code(keyspaces[0]!)} at ${to}.`
    return [{ kind: 'to do', text }]
  })
}

function listDeadNodeWarnings(plan: Plan): readonly PlanSummaryLine[] {
  const recovery = findRecoveryStep(plan)
  if (!recovery) return []
  const { index, deadNodes } = recovery
  const outcome = plan.steps[index]!.actions.some(({ data }) => data?.kind === 'replace') ? 'replaced' : 'removed'
  const text = joinSentences(
    `Do not stop or restart another node until step ${index + 1} has ${outcome} ${formatNodes(deadNodes)}.`,
    'One more failure may make requests fail.',
  )
  return [{ kind: 'to do', text }]
}

/** Builds one line for each distinct problem. Steps with the same problem share a line. */
function summarizeProblem({ kind, describe, listDetails }: StepProblem, steps: readonly PrintableStep[]) {
  const stepsByText = new Map<string, string[]>()
  for (const [index, step] of steps.entries()) {
    const text = joinResults(unique(listDetails(step)))
    if (text !== '') addToGroup(stepsByText, text, String(index + 1))
  }
  return [...stepsByText].map(([text, numbers]): PlanSummaryLine => {
    const isPlural = numbers.length > 1
    const subject = `${isPlural ? 'steps' : 'step'} ${formatList(numbers, numbers.length)}`
    const { title } = steps[Number(numbers[0]) - 1]!
    return { kind, text: `${capitalize(describe(subject, isPlural, title))} ${text}` }
  })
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

function buildSuccessLine(plan: Plan): PlanSummaryLine {
  const { steps, start } = plan
  if (steps.every(({ result }) => result.rows.length === 0))
    return { kind: 'unknown', text: 'The effect on clients is unknown, because the files define no keyspace.' }
  const { coverage } = start.snapshot
  const text = formatAllClear({ kind: 'safe-plan', claim: describeSuccess(plan) }, coverage)
  return { kind: isVerified(plan) ? 'good' : 'unknown', text }
}

const isVerified = ({ start }: Plan): boolean => listGapsAffecting(start.snapshot.coverage, outageAspects).length === 0

function describeSuccess(plan: Plan): string {
  const { steps } = plan
  const loss = describeLoss(plan, 'But this plan')
  if (findRecoveryStep(plan)) return joinSentences('After this plan, all nodes are up.', loss)

  // The user's statements and release are not simulated.
  const end = steps.findIndex(
    ({ purpose, result }) =>
      (purpose === 'statements' || purpose === 'clients') &&
      result.guarantee.isMet === undefined &&
      result.guarantee.reasons.length === 0,
  )
  const subject = end > 0 ? `Before step ${end + 1}, requests` : 'Requests'
  return joinSentences(
    steps.every(({ result }) => result.isUnchanged)
      ? `${subject} keep working, and tolerate the same failures as today.`
      : `${subject} keep working, and those that tolerate 1 node failure still do.`,
    loss,
  )
}

/** Lists the placeholders that the edits add, which only the operator can fill in. */
function listNewPlaceholders(edits: readonly EditDescription[]): readonly string[] {
  const changes = edits.flatMap(edit => edit.changes)
  const getNewText = (change: EditChange) =>
    change.kind === 'value' ? change.to : change.kind !== 'removed' && change.text
  const removed = changes.flatMap(change => (change.kind === 'removed' ? change.text : []))
  return unique(listPlaceholders(removed.join('\n'), changes.map(getNewText).join('\n')))
}

/** Lists the placeholders that only the new text has. */
export function listPlaceholders(oldText: string, newText: string): readonly string[] {
  return (newText.match(/\$\{[A-Z][A-Z0-9_]*\}/g) ?? []).filter(name => !oldText.includes(name))
}
