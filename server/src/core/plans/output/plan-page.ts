/**
 * The human-readable form of a plan, for the terminal, Markdown and the editor. The summary and the outline come first.
 * Each step then lists its preconditions, its work, its simulated result, and last of all its undo. A text that the
 * summary or an earlier step has is not repeated. A page is plain data, which the front ends only lay out.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatHelp } from '../../findings/finding.ts'
import type { FilledValues } from '../../format/fill-values.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import {
  findRecoveryStep,
  hideAndNote,
  type PlanSummaryLine,
  type PrintablePlan,
  type PrintableStep,
  type StepEditState,
} from '../plan.ts'
import type { PlanPrecondition } from '../procedure.ts'
import { hasIrreversibleAction } from '../safety/step-actions.ts'
import { describeClientTolerance, getClientResilienceRows } from '../safety/step-tolerance.ts'
import { fillEdit } from './edit-description.ts'
import { formatClusters } from './name-lists.ts'
import { describeOutline, findStepProblem, listSummarizedResults, summarizePlan } from './plan-summary.ts'
import { describeStepEdits } from './step-edits.ts'
import { buildUndoLines, buildWorkLines, type PlanLine } from './work-lines.ts'

export type { PlanLine }

export interface PlanStepPage {
  readonly title: string
  /** The kind of the step's worst problem, which the summary describes. */
  readonly problem?: 'bad' | 'unknown'
  readonly isIrreversible?: boolean
  readonly lines: readonly PlanLine[]
}

export interface PlanPage {
  readonly title: string
  readonly summary: readonly PlanSummaryLine[]
  /** The number of steps and restarts, and the point of no return. */
  readonly outline: string
  /** Empty if it is only background, and the page is not verbose. */
  readonly rationale: string
  readonly notes: readonly string[]
  readonly steps: readonly PlanStepPage[]
  /** Whether the steps include the preconditions that are met, and the reasons for their order. */
  readonly isVerbose: boolean
}

interface PageOptions {
  readonly isVerbose?: boolean
  /** They take the place of their placeholders in the edits. */
  readonly values?: FilledValues
}

export function buildPlanPage(plan: PrintablePlan, { isVerbose = false, values = {} }: PageOptions = {}): PlanPage {
  const edits = describeStepEdits(plan).map(ofStep => ofStep.map(edit => fillEdit(edit, values)))
  const firstRestart = plan.steps.findIndex(({ actions }) => actions.some(({ kind }) => kind === 'restart'))
  const steps = plan.steps.map((step, index): PlanStepPage => {
    const problem = findStepProblem(step)
    const state = (plan.progress?.isNamed && plan.progress.states[index]) || 'open'
    return {
      title: step.title + titleSuffixes[state],
      ...(problem && { problem }),
      isIrreversible: hasIrreversibleAction(step.actions),
      lines: [
        ...buildPreconditionLines(plan.steps, index, isVerbose),
        ...buildWorkLines(step, edits[index]!, index > firstRestart ? firstRestart + 1 : undefined),
        ...buildResultLines(plan, index, isVerbose),
        ...((isVerbose || step.hasCaution) && step.outOfOrder !== ''
          ? [{ label: 'Risk', kind: 'text', text: step.outOfOrder } as const]
          : []),
        ...buildUndoLines(step, edits[index]!),
      ],
    }
  })
  const page: PlanPage = {
    title: formatPlanTitle(plan.cluster === '' ? [] : [plan.clusterLabel ?? plan.cluster], plan.title),
    summary: summarizePlan(plan, edits),
    outline: describeOutline(plan),
    rationale: plan.isRationaleBackground && !isVerbose ? '' : plan.rationale,
    notes: plan.notes,
    steps: shortenRepeatedLines(steps),
    isVerbose,
  }
  return hideAndNote(page, plan)
}

export const formatPlanTitle = (clusters: readonly string[], title: string): string =>
  clusters.length === 0 ? title : `${formatClusters(clusters)}: ${title.charAt(0).toLowerCase()}${title.slice(1)}`

const titleSuffixes: { readonly [S in StepEditState]: string } = {
  open: '',
  'partly made': ' (its edit is partly made)',
  made: ' (its edit is made)',
  overtaken: '',
}

function formatPrecondition({ description, isMet, verifyWith }: PlanPrecondition): string {
  return joinSentences(
    isMet === false && 'Not met:',
    description,
    verifyWith !== undefined && `Check with ${code(verifyWith)}.`,
  )
}

/** Lists the preconditions of a step. If it has all the manual checks of an earlier step, it refers to that step. */
function buildPreconditionLines(
  steps: readonly PrintableStep[],
  index: number,
  isVerbose: boolean,
): readonly PlanLine[] {
  const isShown = ({ isMet, verifyWith }: PlanPrecondition) => isVerbose || isMet !== true || verifyWith !== undefined
  const listTexts = (stepIndex: number, status: boolean | undefined) => {
    // These hold until the end of the plan, so only the first step that needs them shows them.
    const isEstablished = ({ topic, description }: PlanPrecondition) =>
      steps
        .slice(0, stepIndex)
        .flatMap(({ preconditions }) => preconditions.filter(other => other.topic === topic))
        .some(
          other =>
            topic === 'paused-repairs' ||
            topic === 'manual-rollout' ||
            (topic === 'once' && other.description === description),
        )
    const selected = steps[stepIndex]!.preconditions.filter(
      item => item.isMet === status && isShown(item) && !isEstablished(item),
    )
    return unique(selected.map(formatPrecondition))
  }

  const listRepeatable = (stepIndex: number) => {
    const lasting = steps[stepIndex]!.preconditions.filter(({ topic }) =>
      ['paused-repairs', 'manual-rollout', 'once'].includes(topic ?? ''),
    )
    return listTexts(stepIndex, undefined).filter(text => !lasting.map(formatPrecondition).includes(text))
  }

  const earlier = [...steps.keys()].slice(0, index)
  const checks = listTexts(index, undefined)
  const [repeated] = earlier
    .map(i => ({ number: i + 1, texts: listRepeatable(i) }))
    .filter(({ texts }) => texts.join().length > maxRepeatedLength && texts.every(text => checks.includes(text)))
    .sort((a, b) => b.texts.length - a.texts.length)
  const met = listTexts(index, true).filter(text => !earlier.some(i => listTexts(i, true).includes(text)))

  const toLines = (kind: PlanLine['kind'], texts: readonly string[]) =>
    texts.map((text): PlanLine => ({ label: 'Before', kind, text }))
  return [
    ...toLines('fails', listTexts(index, false)),
    ...toLines('to check', repeated ? [`Repeat the checks of step ${repeated.number}.`] : []),
    ...toLines(
      'to check',
      referToEarlierChecks(
        checks.filter(text => !repeated?.texts.includes(text)),
        steps,
        index,
      ),
    ),
    ...toLines('holds', met),
  ]
}

/** Of the checks that an earlier step has too, only the commands are repeated. */
function referToEarlierChecks(
  texts: readonly string[],
  steps: readonly PrintableStep[],
  index: number,
): readonly string[] {
  const findEarlier = (text: string) =>
    steps.slice(0, index).flatMap(({ preconditions }, at) => {
      const command = preconditions.find(other => formatPrecondition(other) === text)?.verifyWith
      return command === undefined ? [] : { command, number: at + 1 }
    })[0]

  const references = [
    ...groupBy(
      texts.flatMap(text => findEarlier(text) ?? []),
      ({ number }) => number,
    ),
  ].map(
    ([number, checks]) =>
      `Check ${formatList(unique(checks.map(({ command }) => code(command))), checks.length)} again, as in step ${number}.`,
  )
  return [...texts.filter(text => !findEarlier(text)), ...references]
}

/** A text this short is quicker to read again than to look up. */
const maxRepeatedLength = 60

/** Replaces a long Verify, Retry or Risk text, or a whole Restart or Undo, by a reference to the step that has it. */
function shortenRepeatedLines(steps: readonly PlanStepPage[]): readonly PlanStepPage[] {
  const firstSteps = new Map<string, number>()
  return steps.map((step, index) => {
    const lines = step.lines.flatMap((line, position): readonly PlanLine[] => {
      const { label } = line
      const alike = step.lines.filter(other => other.label === label)
      const start = step.lines.indexOf(alike[0]!)
      const isWhole = isWholeBlock(step.lines, alike)
      const text = isWhole ? alike.map(part => part.text).join(' ') : line.text
      if (!isShortened(label, isWhole) || text.length <= maxRepeatedLength) return [line]
      const first = firstSteps.get(`${label} ${text}`) ?? index + 1
      if (first <= index)
        return isWhole && position > start ? [] : [{ label, kind: 'text', text: `As in step ${first}.` }]
      firstSteps.set(`${label} ${text}`, first)
      return [line]
    })
    return { ...step, lines }
  })
}

const isShortened = (label: PlanLine['label'], isWhole: boolean): boolean =>
  isWhole || ['Verify', 'Retry', 'Risk'].includes(label)

/** An Undo or a Restart counts as one text, unless other lines interrupt it. */
function isWholeBlock(lines: readonly PlanLine[], alike: readonly PlanLine[]): boolean {
  const start = lines.indexOf(alike[0]!)
  return ['Undo', 'Restart'].includes(alike[0]!.label) && alike.every((line, offset) => lines[start + offset] === line)
}

/** Lists what the step changes for data and clients, except for what the summary says. */
function buildResultLines(plan: PrintablePlan, index: number, isVerbose: boolean): readonly PlanLine[] {
  const step = plan.steps[index]!
  const { tolerance, guarantee, dataRisks } = step.result
  // The simulated tolerance counts dead nodes as up, so it holds only once they are replaced or removed.
  const first = findRecoveryStep(plan)?.index ?? 0
  const initial = plan.start && !isVerbose ? describeClientTolerance(getClientResilienceRows(plan.start.cluster)) : []
  const earlier = plan.steps
    .slice(first, index)
    .map(({ result }) => result.tolerance)
    .findLast(({ length }) => length > 0)
  const isToday = tolerance.join() === initial.join()
  const news = index < first ? [] : tolerance.filter(text => !(earlier ?? initial).includes(text))
  const summarized = listSummarizedResults(step)
  const toLines = (kind: PlanLine['kind'], texts: readonly string[]) =>
    texts.filter(text => !summarized.includes(text)).map((text): PlanLine => ({ label: 'After', kind, text }))
  return [
    ...toLines('fails', dataRisks),
    ...toLines('text', isToday && news.length > 0 ? ['Requests tolerate the same failures as today.'] : news),
    ...toLines(guarantee.isMet === false ? 'fails' : 'to check', guarantee.reasons),
    ...buildFindingLines(plan, index),
  ]
}

/**
 * Lists the new findings after a step. A finding that persists is shown once. For findings that a later step resolves,
 * only the rules and the number of that step are shown.
 */
function buildFindingLines({ steps, surface, progress }: PrintablePlan, index: number): readonly PlanLine[] {
  const findResolvingStep = (id: string) => {
    const laterIndex = steps.findIndex(
      ({ result, after }, i) =>
        i > index && ![...result.findings, ...(after?.snapshot.findings ?? [])].some(finding => finding.id === id),
    )
    return laterIndex < 0 ? undefined : laterIndex + 1
  }
  const lines: PlanLine[] = []
  const headlinesByResolvingStep = new Map<number, Map<string, string>>()
  const previousIds = new Set(steps[index - 1]?.result.findings.map(({ id }) => id))
  for (const finding of steps[index]!.result.findings) {
    const { id, rule, severity, headline } = finding
    if (previousIds.has(id) || progress?.namedFindings?.has(id)) continue
    const resolvingStep = severity === 'error' ? undefined : findResolvingStep(id)
    const text = joinSentences(`${headline}.`, `${formatHelp(finding, surface)}.`)
    if (resolvingStep !== undefined)
      headlinesByResolvingStep.set(
        resolvingStep,
        (headlinesByResolvingStep.get(resolvingStep) ?? new Map()).set(rule, `"${headline}"`),
      )
    else if (lines.length < maxListedFindings)
      lines.push({ label: 'After', kind: severity === 'error' ? 'fails' : 'to check', text })
  }
  for (const [resolvingStep, headlineByRule] of headlinesByResolvingStep)
    lines.push({
      label: 'After',
      kind: 'text',
      text: `Until step ${resolvingStep}, expect Foretell to report ${formatList([...headlineByRule.values()], 4)}.`,
    })
  return lines
}

const maxListedFindings = 5
