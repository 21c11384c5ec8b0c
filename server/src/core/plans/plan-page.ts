/**
 * A plan as people read it, in the terminal and as a checklist: the verdict first, then each step with what must hold
 * before it, what is written and run, and what the cluster survives afterwards. Plain data; faces only lay it out.
 */

import { count, list } from '../format/words.ts'
import { holdsSecret } from '../source/hidden-secret.ts'
import { type VerdictLine, verdictOf } from './plan-verdict.ts'
import type { Action } from './procedure.ts'
import { changeOf, type Plan, type PlannedFile, type PlannedStep } from './write-plan.ts'

export interface PlanLine {
  /** `before`, `files`, `run`, `after`, `else`. */
  readonly label: string
  /** Words, or a command that is copied as it is. */
  readonly kind: 'words' | 'command' | 'to check' | 'holds' | 'fails'
  readonly text: string
}

export interface StepPage {
  readonly do: string
  readonly lines: readonly PlanLine[]
}

export interface PlanPage {
  readonly title: string
  readonly why: string
  readonly verdict: readonly VerdictLine[]
  readonly steps: readonly StepPage[]
}

const mostFiles = 6
const signOfChange = { new: '+', edited: '~', removed: '-' } as const

export function planPage(plan: Plan): PlanPage {
  return {
    title: `${plan.cluster}: ${plan.title.charAt(0).toLowerCase()}${plan.title.slice(1)}`,
    why: plan.why,
    verdict: verdictOf(plan),
    steps: plan.steps.map((_, at) => stepPage(plan.steps, at)),
  }
}

function stepPage(steps: readonly PlannedStep[], at: number): StepPage {
  const step = steps[at]!
  const { holds, files, actions, state, outOfOrder } = step
  return {
    do: step.do,
    lines: [
      ...holds.map(({ says, holds, ask }): PlanLine => {
        const kind = holds ? 'holds' : 'fails'
        return {
          label: 'before',
          kind: holds === undefined ? 'to check' : kind,
          text: ask === undefined ? says : `${says} (${ask})`,
        }
      }),
      ...fileLines(files),
      ...actions.flatMap(actionLines),
      ...stateLines(state, at === 0),
      ...findingLines(steps, at),
      { label: 'else', kind: 'words', text: outOfOrder },
    ],
  }
}

function fileLines(files: readonly PlannedFile[]): readonly PlanLine[] {
  const shown = files.length > mostFiles ? files.slice(0, mostFiles - 1) : files
  const signs = shown.map(file => `${signOfChange[changeOf(file)]} ${file.path}`)
  const left = files.length - shown.length
  return [...signs, ...(left > 0 ? [`and ${count(left, 'more file')}`] : [])].map(text => ({
    label: 'files',
    kind: 'command',
    text,
  }))
}

function actionLines(action: Action): readonly PlanLine[] {
  switch (action.kind) {
    case 'do':
      return [{ label: 'do', kind: 'words', text: action.says }]
    case 'cql':
      return [{ label: 'cql', kind: 'command', text: action.statement }]
    case 'run':
      return [
        { label: 'run', kind: 'words', text: `on ${action.on}:` },
        { label: 'run', kind: 'command', text: action.command },
      ]
    case 'restart': {
      const batches = action.batches.map(batch => list(batch, 8))
      const shown =
        batches.length > 12
          ? [...batches.slice(0, 11), `and ${count(batches.length - 11, 'more batch', 'more batches')}`]
          : batches
      const between = action.says === undefined ? '' : `; ${action.says}`
      return [
        {
          label: 'restart',
          kind: 'words',
          text: `${shown.join(', then ')}: nodetool drain, stop, start, and wait for UN${between}`,
        },
      ]
    }
  }
}

function stateLines({ says, isSame, promise }: PlannedStep['state'], isFirst: boolean): readonly PlanLine[] {
  const survived = isSame && !isFirst && says.length > 0 ? ['clients are served as before'] : says
  const kind = promise.kept === false ? 'fails' : 'to check'
  return [
    ...survived.map((text): PlanLine => ({ label: 'after', kind: 'words', text })),
    ...promise.says.map((text): PlanLine => ({ label: 'after', kind, text })),
  ]
}

/** New findings that stay are told once; of those that a later step settles, the rules and until when. */
function findingLines(steps: readonly PlannedStep[], at: number): readonly PlanLine[] {
  const settledAt = (id: string) => {
    const later = steps.findIndex(({ state }, i) => i > at && !state.findings.some(finding => finding.id === id))
    return later < 0 ? undefined : later + 1
  }
  const lines: PlanLine[] = []
  const passing = new Map<number, Set<string>>()
  const known = new Set(steps[at - 1]?.state.findings.map(({ id }) => id))
  for (const { id, rule, severity, message } of steps[at]!.state.findings) {
    if (known.has(id) && severity !== 'error') continue
    const until = severity === 'error' ? undefined : settledAt(id)
    if (until !== undefined) passing.set(until, (passing.get(until) ?? new Set()).add(rule))
    else if (lines.length < mostFindings)
      lines.push({ label: 'after', kind: severity === 'error' ? 'fails' : 'to check', text: `${rule}: ${message}` })
  }
  for (const [until, rules] of passing)
    lines.push({
      label: 'after',
      kind: 'words',
      text: `until step ${until} foretell check warns of ${list([...rules], 4)}`,
    })
  return lines
}

const mostFindings = 5

/** Whether a text may be printed: what is filled in later is no secret. */
export function isOpenText(text: string): boolean {
  return text.split('\n').every(line => /\$\{[A-Z][A-Z0-9_]*\}/.test(line) || !holdsSecret(line))
}
