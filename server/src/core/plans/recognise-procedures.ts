/**
 * Which procedure an edit is a step of, and which step it leaves out: each step of the procedure is held against the
 * files before and after the edit. What is only run leaves no trace in files: it is named where it belongs between.
 */

import type { ChangedCluster, Comparison } from '../changes/comparison.ts'
import { joinSentences } from '../format/say.ts'
import { formatList } from '../format/words.ts'
import { listOriginFiles } from '../source/rendered-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type CandidateProcedure, listCandidateProcedures } from './aims-of-changes.ts'
import { allProcedures } from './all-procedures.ts'
import type { ClusterState, Step } from './procedure.ts'
import { describeClientTolerance, getClientResilienceRows } from './simulated-state.ts'

export interface RecognizedProcedure {
  readonly name: string
  readonly title: string
  /** What the edit is in it, and what it leaves out. */
  readonly explanation: string
  /** Steps that the edit skips, or takes together with later ones. */
  readonly isOutOfOrder: boolean
  readonly steps: readonly RecognizedStep[]
}

export interface RecognizedStep {
  readonly title: string
  /** `before`: it was so already, or leaves no trace. `missing`: a later one is done. `later`: it follows. */
  readonly state: 'before' | 'done' | 'missing' | 'later'
  /** That it would still write. */
  readonly files: readonly string[]
  readonly preconditions: readonly string[]
  /** What clients survive with the edit; only of what is done. */
  readonly tolerance: readonly string[]
}

export function recognizeProcedures(
  before: Snapshot,
  after: Snapshot,
  { clusters }: Pick<Comparison, 'clusters'>,
): readonly RecognizedProcedure[] {
  return clusters.flatMap(change =>
    listCandidateProcedures(change).flatMap(candidate => matchProcedure(candidate, change, before, after) ?? []),
  )
}

function matchProcedure(
  { name, request }: CandidateProcedure,
  change: ChangedCluster,
  before: Snapshot,
  after: Snapshot,
): RecognizedProcedure | undefined {
  const oldState: ClusterState = { snapshot: before, cluster: change.before }
  const newState: ClusterState = { snapshot: after, cluster: change.after }
  const result = allProcedures.find(procedure => procedure.name === name)?.plan(request, oldState)
  if (!result?.ok) return undefined
  const outline = result.value
  const traces = outline.steps.map(step => ({
    pendingBefore: listPendingFiles(step, oldState),
    pendingAfter: listPendingFiles(step, newState),
  }))
  const isDone = traces.map(trace => trace.pendingBefore.length > 0 && trace.pendingAfter.length === 0)
  const stages = assignStages(outline.steps)
  const done = new Set(stages.filter((_, index) => isDone[index]))
  if (done.size === 0) return undefined
  const steps = outline.steps.map((step, index): RecognizedStep => {
    const files = traces[index]!.pendingAfter
    const state = isDone[index] ? 'done' : getStepStatus(stages[index]!, done, files.length > 0)
    return {
      title: step.title,
      state,
      files,
      preconditions:
        state === 'before' ? [] : (step.preconditions?.(newState) ?? []).map(({ description }) => description),
      tolerance: state === 'done' ? describeClientTolerance(getClientResilienceRows(newState.cluster)) : [],
    }
  })
  const isOutOfOrder = done.size > 1 || steps.some(({ state }) => state === 'missing')
  return {
    name,
    title: outline.title,
    explanation: explainMatch(steps, outline.steps, isOutOfOrder),
    isOutOfOrder,
    steps,
  }
}

/** The number of each step's stage: parts of one change are one stage. */
function assignStages(steps: readonly Step[]): readonly number[] {
  let stage = 0
  return steps.map(({ isCombinable }, index) => {
    if (!(isCombinable && steps[index - 1]?.isCombinable)) stage++
    return stage
  })
}

/** Of a step that the edit does not do; `done` are the stages that it does. */
function getStepStatus(stage: number, done: ReadonlySet<number>, hasPendingEdits: boolean): RecognizedStep['state'] {
  if (stage >= Math.max(...done) || done.has(stage)) return 'later'
  // What is run between two steps cannot have been run when one edit does both.
  return hasPendingEdits || stage > Math.min(...done) ? 'missing' : 'before'
}

/** Paths that a step would write in a situation. */
function listPendingFiles({ edit }: Step, state: ClusterState): readonly string[] {
  const paths = [...(edit?.(state) ?? [])].flatMap(([path, text]) => {
    const file = state.snapshot.findFile(path)?.file
    if (file?.text === text) return []
    return file ? listOriginFiles(file).map(source => source.path) : [path]
  })
  return [...new Set(paths)]
}

function explainMatch(steps: readonly RecognizedStep[], definitions: readonly Step[], isOutOfOrder: boolean): string {
  const numbered = steps.map(({ state }, index) => ({ state, number: String(index + 1), step: definitions[index]! }))
  const filterByStatus = (status: RecognizedStep['state']) => numbered.filter(({ state }) => state === status)
  const [done, missing, [next]] = [filterByStatus('done'), filterByStatus('missing'), filterByStatus('later')]
  const doneSteps = formatStepNumbers(done)
  const total = String(steps.length)
  if (missing.length > 0)
    return joinSentences(
      `This edit does ${doneSteps} of ${total} without ${formatStepNumbers(missing)}:`,
      `${missing[0]!.step.title}. ${missing[0]!.step.outOfOrder}`,
    )
  if (isOutOfOrder)
    return joinSentences(
      `This edit does ${doneSteps} of ${total} at once, and each needs the one before it.`,
      done[0]!.step.outOfOrder,
    )
  const nextHint = next && `Next: ${next.step.title}.`
  if (steps.length === 1) return 'This edit is its only step.'
  return joinSentences(`This edit is ${doneSteps} of ${total}: ${done[0]!.step.title}.`, nextHint)
}

/** `step 2`, `steps 2 and 3`, `steps 2 to 7`. */
function formatStepNumbers(steps: readonly { readonly number: string }[]): string {
  const numbers = steps.map(({ number }) => number)
  const [first = '', last] = [numbers[0], numbers.at(-1)]
  if (numbers.length === 1) return `step ${first}`
  const isRange = numbers.length > 3 && Number(last) - Number(first) === numbers.length - 1
  return `steps ${isRange ? `${first} to ${last}` : formatList(numbers, 6)}`
}
