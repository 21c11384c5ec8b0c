/**
 * The human-readable form of a plan, for the terminal and the Markdown checklist. The summary comes first. Each step
 * then lists its preconditions, the files to edit, the commands to run, and the failures that the cluster tolerates
 * afterwards. A page is plain data, which the front ends only lay out.
 */

import { code, joinSentences } from '../format/message-template.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { containsSecret } from '../source/redact-secrets.ts'
import { getPlannedFileChangeKind, type Plan, type PlannedFileChange, type PlannedStep } from './generate-plan.ts'
import { type PlanSummaryLine, summarizePlan } from './plan-summary.ts'
import type { PlanStepAction } from './procedure.ts'

export interface PlanLine {
  readonly label: 'Before' | 'Files' | 'Do' | 'CQL' | 'Run' | 'Restart' | 'After' | 'Risk'
  /** `text` is prose, and a `command` is meant to be copied verbatim. The other kinds give the status of a check. */
  readonly kind: 'text' | 'command' | 'to check' | 'holds' | 'fails'
  readonly text: string
}

export interface PlanStepPage {
  readonly title: string
  readonly lines: readonly PlanLine[]
}

export interface PlanPage {
  readonly title: string
  readonly rationale: string
  readonly summary: readonly PlanSummaryLine[]
  readonly steps: readonly PlanStepPage[]
}

const maxListedFiles = 6
const changeSymbols = { new: '+', edited: '~', removed: '-' } as const

export function buildPlanPage(plan: Plan): PlanPage {
  return {
    title: `Cluster ${plan.cluster}: ${plan.title.charAt(0).toLowerCase()}${plan.title.slice(1)}`,
    rationale: plan.rationale,
    summary: summarizePlan(plan),
    steps: plan.steps.map((_, index) => buildStepPage(plan.steps, index)),
  }
}

function buildStepPage(steps: readonly PlannedStep[], index: number): PlanStepPage {
  const step = steps[index]!
  const { preconditions, files, actions, result, outOfOrder } = step
  return {
    title: step.title,
    lines: [
      ...preconditions.map(({ description, isMet, verifyWith }): PlanLine => {
        const kind = isMet ? 'holds' : 'fails'
        return {
          label: 'Before',
          kind: isMet === undefined ? 'to check' : kind,
          text: joinSentences(
            isMet === false && 'Not met:',
            description,
            verifyWith !== undefined && `Check with ${code(verifyWith)}.`,
          ),
        }
      }),
      ...buildFileLines(files),
      ...actions.flatMap(buildActionLines),
      ...buildResultLines(result, index === 0),
      ...buildFindingLines(steps, index),
      { label: 'Risk', kind: 'text', text: outOfOrder },
    ],
  }
}

function buildFileLines(files: readonly PlannedFileChange[]): readonly PlanLine[] {
  const shown = files.length > maxListedFiles ? files.slice(0, maxListedFiles - 1) : files
  const entries = shown.map(file => `${changeSymbols[getPlannedFileChangeKind(file)]} ${file.path}`)
  const omitted = files.length - shown.length
  return [...entries, ...(omitted > 0 ? [`and ${pluralize(omitted, 'more file')}`] : [])].map(text => ({
    label: 'Files',
    kind: 'command',
    text,
  }))
}

function buildActionLines(action: PlanStepAction): readonly PlanLine[] {
  switch (action.kind) {
    case 'do':
      return [{ label: 'Do', kind: 'text', text: action.instruction }]
    case 'cql':
      return [{ label: 'CQL', kind: 'command', text: action.statement }]
    case 'run':
      return [
        { label: 'Run', kind: 'text', text: `On ${action.on}:` },
        { label: 'Run', kind: 'command', text: action.command },
      ]
    case 'restart': {
      const batches = action.batches.map(batch => formatList(batch, 8))
      const shown =
        batches.length > 12
          ? [...batches.slice(0, 11), `and ${pluralize(batches.length - 11, 'more batch', 'more batches')}`]
          : batches
      const text = joinSentences(
        `${shown.join(', then ')}.`,
        action.instruction,
        action.batches.flat().length === 1 ? 'On that node,' : 'On each of these nodes,',
        'run `nodetool drain`, stop Cassandra, start it again, and wait until the node is up (UN).',
      )
      return [{ label: 'Restart', kind: 'text', text }]
    }
  }
}

function buildResultLines(
  { tolerance, isUnchanged, guarantee }: PlannedStep['result'],
  isFirst: boolean,
): readonly PlanLine[] {
  const texts = isUnchanged && !isFirst && tolerance.length > 0 ? ['Failure tolerance is unchanged.'] : tolerance
  const kind = guarantee.isMet === false ? 'fails' : 'to check'
  return [
    ...texts.map((text): PlanLine => ({ label: 'After', kind: 'text', text })),
    ...guarantee.reasons.map((text): PlanLine => ({ label: 'After', kind, text })),
  ]
}

/**
 * Lists the new findings after a step. A finding that persists is shown once. For findings that a later step resolves,
 * only the rules and the number of that step are shown.
 */
function buildFindingLines(steps: readonly PlannedStep[], index: number): readonly PlanLine[] {
  const findResolvingStep = (id: string) => {
    const laterIndex = steps.findIndex(
      ({ result }, i) => i > index && !result.findings.some(finding => finding.id === id),
    )
    return laterIndex < 0 ? undefined : laterIndex + 1
  }
  const lines: PlanLine[] = []
  const rulesByResolvingStep = new Map<number, Set<string>>()
  const previousIds = new Set(steps[index - 1]?.result.findings.map(({ id }) => id))
  for (const { id, rule, severity, message } of steps[index]!.result.findings) {
    if (previousIds.has(id) && severity !== 'error') continue
    const resolvingStep = severity === 'error' ? undefined : findResolvingStep(id)
    if (resolvingStep !== undefined)
      rulesByResolvingStep.set(resolvingStep, (rulesByResolvingStep.get(resolvingStep) ?? new Set()).add(rule))
    else if (lines.length < maxListedFindings)
      lines.push({ label: 'After', kind: severity === 'error' ? 'fails' : 'to check', text: `${message} (${rule})` })
  }
  for (const [resolvingStep, rules] of rulesByResolvingStep)
    lines.push({
      label: 'After',
      kind: 'text',
      text: `Until step ${resolvingStep}, ${code('foretell check')} will report ${formatList([...rules], 4)}.`,
    })
  return lines
}

const maxListedFindings = 5

/** Returns true if a text contains no secret. A placeholder that is filled in later is not a secret. */
export function isFreeOfSecrets(text: string): boolean {
  return text.split('\n').every(line => /\$\{[A-Z][A-Z0-9_]*\}/.test(line) || !containsSecret(line))
}
