/**
 * Which procedure an edit is a step of, and which step it leaves out: each step of the procedure is held against the
 * files before and after the edit. What is only run leaves no trace in files: it is named where it belongs between.
 */

import type { ChangedCluster, Comparison } from '../changes/comparison.ts'
import { sentences } from '../format/say.ts'
import { list } from '../format/words.ts'
import { filesBehind } from '../source/rendered-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { aimsOf, type RecognisedAim } from './aims-of-changes.ts'
import { allProcedures } from './all-procedures.ts'
import type { Situation, Step } from './procedure.ts'
import { requestRows, survivalLines } from './simulated-state.ts'

export interface RecognisedProcedure {
  readonly name: string
  readonly title: string
  /** What the edit is in it, and what it leaves out. */
  readonly why: string
  /** Steps that the edit skips, or takes together with later ones. */
  readonly isOutOfOrder: boolean
  readonly steps: readonly RecognisedStep[]
}

export interface RecognisedStep {
  readonly do: string
  /** `before`: it was so already, or leaves no trace. `missing`: a later one is done. `later`: it follows. */
  readonly state: 'before' | 'done' | 'missing' | 'later'
  /** That it would still write. */
  readonly files: readonly string[]
  readonly holds: readonly string[]
  /** What clients survive with the edit; only of what is done. */
  readonly survives: readonly string[]
}

export function recogniseProcedures(
  before: Snapshot,
  after: Snapshot,
  { clusters }: Pick<Comparison, 'clusters'>,
): readonly RecognisedProcedure[] {
  return clusters.flatMap(change => aimsOf(change).flatMap(aim => recognised(aim, change, before, after) ?? []))
}

function recognised(
  { name, request }: RecognisedAim,
  change: ChangedCluster,
  before: Snapshot,
  after: Snapshot,
): RecognisedProcedure | undefined {
  const was: Situation = { snapshot: before, cluster: change.before }
  const is: Situation = { snapshot: after, cluster: change.after }
  const result = allProcedures.find(kind => kind.name === name)?.plan(request, was)
  if (!result?.ok) return undefined
  const procedure = result.value
  const traces = procedure.steps.map(step => ({ was: filesLeft(step, was), is: filesLeft(step, is) }))
  const isDone = traces.map(trace => trace.was.length > 0 && trace.is.length === 0)
  const stages = stagesOf(procedure.steps)
  const done = new Set(stages.filter((_, at) => isDone[at]))
  if (done.size === 0) return undefined
  const steps = procedure.steps.map((step, at): RecognisedStep => {
    const files = traces[at]!.is
    const state = isDone[at] ? 'done' : stateOf(stages[at]!, done, files.length > 0)
    return {
      do: step.do,
      state,
      files,
      holds: state === 'before' ? [] : (step.holds?.(is) ?? []).map(({ says }) => says),
      survives: state === 'done' ? survivalLines(requestRows(is.cluster)) : [],
    }
  })
  const isOutOfOrder = done.size > 1 || steps.some(({ state }) => state === 'missing')
  return { name, title: procedure.title, why: whyOf(steps, procedure.steps, isOutOfOrder), isOutOfOrder, steps }
}

/** The number of each step's stage: parts of one change are one stage. */
function stagesOf(steps: readonly Step[]): readonly number[] {
  let stage = 0
  return steps.map(({ isPart }, at) => {
    if (!(isPart && steps[at - 1]?.isPart)) stage++
    return stage
  })
}

/** Of a step that the edit does not do; `done` are the stages that it does. */
function stateOf(stage: number, done: ReadonlySet<number>, isOpen: boolean): RecognisedStep['state'] {
  if (stage >= Math.max(...done) || done.has(stage)) return 'later'
  // What is run between two steps cannot have been run when one edit does both.
  return isOpen || stage > Math.min(...done) ? 'missing' : 'before'
}

/** Paths that a step would write in a situation. */
function filesLeft({ edit }: Step, now: Situation): readonly string[] {
  const paths = [...(edit?.(now) ?? [])].flatMap(([path, text]) => {
    const file = now.snapshot.fileAt(path)?.file
    if (file?.text === text) return []
    return file ? filesBehind(file).map(behind => behind.path) : [path]
  })
  return [...new Set(paths)]
}

function whyOf(steps: readonly RecognisedStep[], all: readonly Step[], isOutOfOrder: boolean): string {
  const numbered = steps.map(({ state }, at) => ({ state, number: String(at + 1), step: all[at]! }))
  const of = (wanted: RecognisedStep['state']) => numbered.filter(({ state }) => state === wanted)
  const [done, missing, [next]] = [of('done'), of('missing'), of('later')]
  const number = sayNumbers(done)
  const total = String(steps.length)
  if (missing.length > 0)
    return sentences(
      `This edit does ${number} of ${total} without ${sayNumbers(missing)}:`,
      `${missing[0]!.step.do}. ${missing[0]!.step.outOfOrder}`,
    )
  if (isOutOfOrder)
    return sentences(
      `This edit does ${number} of ${total} at once, and each needs the one before it.`,
      done[0]!.step.outOfOrder,
    )
  const follows = next && `Next: ${next.step.do}.`
  if (steps.length === 1) return 'This edit is its only step.'
  return sentences(`This edit is ${number} of ${total}: ${done[0]!.step.do}.`, follows)
}

/** `step 2`, `steps 2 and 3`, `steps 2 to 7`. */
function sayNumbers(steps: readonly { readonly number: string }[]): string {
  const numbers = steps.map(({ number }) => number)
  const [first = '', last] = [numbers[0], numbers.at(-1)]
  if (numbers.length === 1) return `step ${first}`
  const isRow = numbers.length > 3 && Number(last) - Number(first) === numbers.length - 1
  return `steps ${isRow ? `${first} to ${last}` : list(numbers, 6)}`
}
