/** What a person reads first of a plan: whether clients notice it, what it costs, what is still to be said. */
import { say } from '../format/say.ts'
import { list } from '../format/words.ts'
import type { Plan, PlannedFile, PlannedStep } from './write-plan.ts'

export interface VerdictLine {
  readonly kind: 'good' | 'bad' | 'unknown' | 'to do'
  readonly text: string
}

export function verdictOf({ steps }: Plan): readonly VerdictLine[] {
  const numbered = steps.map((step, at) => ({ ...step, number: at + 1 }))
  const bad = numbered.flatMap(({ number, state }): readonly VerdictLine[] => {
    const fault = state.findings.find(({ severity }) => severity === 'error')
    return [
      ...(state.promise.kept === false
        ? [{ kind: 'bad' as const, text: `Step ${number} costs: ${list(state.promise.says, 3)}.` }]
        : []),
      ...(fault
        ? [{ kind: 'bad' as const, text: `After step ${number} the files have a fault: ${fault.message}` }]
        : []),
    ]
  })
  const open = numbered
    .filter(({ state }) => state.promise.kept === undefined)
    .map(({ number, state }) => ({
      kind: 'unknown' as const,
      text: `After step ${number} it cannot be told ${list(state.promise.says, 3)}.`,
    }))
  return [...bad, ...open, ...(bad.length + open.length === 0 ? [goodLine(steps)] : []), ...toDo(steps)]
}

function goodLine(steps: readonly PlannedStep[]): VerdictLine {
  const [first] = steps
  if (!first || steps.every(({ state }) => state.rows.length === 0))
    return { kind: 'unknown', text: 'No keyspace is described here: what clients notice cannot be told.' }
  const each = steps.length === 1 ? 'After the step' : `After each of the ${steps.length} steps`
  const text = steps.every(({ state }) => state.isSame)
    ? `${each} clients are served as now: ${list(first.state.says, 2)}.`
    : `${each} clients are served, and what survives the loss of any one node now still does.`
  return { kind: 'good', text }
}

function toDo(steps: readonly PlannedStep[]): readonly VerdictLine[] {
  const unready = steps.flatMap(({ holds }, at) => (holds.some(({ holds }) => holds === false) ? [String(at + 1)] : []))
  const missing = [...new Set(steps.flatMap(({ files }) => files.flatMap(placeholdersIn)))].sort()
  const next = steps.findIndex(({ files }) => files.length > 0)
  const written = steps.slice(0, next < 0 ? undefined : next).findLastIndex(({ isWritten }) => isWritten) + 1
  const texts = [
    written > 0 && next > 0 && `The files are as after step ${written}: go on with step ${next + 1}.`,
    written > 0 && next < 0 && 'The files are as after the last step: only what is run may be left.',
    unready.length > 0 && say`[Step|Steps] ${unready} [needs|need] something before [it|them] that is not so yet.`,
    missing.length > 0 && `Fill in: ${list(missing, 12)}.`,
  ]
  return texts.filter(text => text !== false).map(text => ({ kind: 'to do', text }))
}

/** Names in the places that only the operator can fill. */
export function placeholdersIn({ before, text }: PlannedFile): readonly string[] {
  const there = before?.text ?? ''
  const names = text?.match(/\$\{[A-Z][A-Z0-9_]*\}/g) ?? []
  return names.filter(name => !there.includes(name))
}
