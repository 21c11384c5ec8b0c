/**
 * Recognizes the procedure that an edit is a step of, and the steps that the edit skips.
 *
 * A step that only runs commands leaves no trace in the files, so its status is inferred from its position between the
 * other steps.
 */

import { lazy } from '../../cache/memoize.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import { mayHoldData } from '../../changes/skipped-bootstraps.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { mapTasks, runToCompletion, type Task } from '../../control-flow/task.ts'
import { joinSentences } from '../../format/message-template.ts'
import { renderText } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { copyCluster } from '../../model/cluster/copy-cluster.ts'
import { isNameBeingAdded } from '../../model/cluster/marked-new.ts'
import { collectSeedNodes } from '../../model/cluster/seed-map.ts'
import { getNodeDatacenter } from '../../model/node/node.ts'
import { getProcedure } from '../../plans/all-procedures.ts'
import { enableOverrides } from '../../plans/deployed/adapt-plan.ts'
import { applyStepEdit } from '../../plans/edits/apply-step-edit.ts'
import type { PlanClusterState, PlanRequest, PlanStep } from '../../plans/procedure.ts'
import { type CandidateProcedure, listCandidateProcedures } from '../../plans/requests/candidate-procedures.ts'
import { describeClientTolerance, getClientResilienceRows } from '../../plans/safety/step-tolerance.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { createEdit, type Difference, getPath } from './differences.ts'
import { type AppliedStep, listReachedSteps, matchSteps } from './match-steps.ts'

export interface RecognizedProcedure {
  readonly name: string
  readonly title: string
  /** Describes which steps the edit performs, and which it skips. */
  readonly explanation: string
  /** Whether the edit skips steps, or combines steps with later ones. */
  readonly isOutOfOrder: boolean
  readonly steps: readonly RecognizedStep[]
  /** Returns the files with the edits of the remaining steps, unless there are none or they cannot be written. */
  readonly getEndState: () => Snapshot | undefined
}

export interface RecognizedStep {
  readonly title: string
  /**
   * The status of the step with respect to the edit.
   * - `before`: it was already done, or it leaves no trace in the files.
   * - `done`: the edit performs it, or a part of it.
   * - `missing`: it is not done, but a later step is.
   * - `later`: it is still to come.
   */
  readonly state: 'before' | 'done' | 'missing' | 'later'
  /** The files that the step would still change. */
  readonly files: readonly string[]
  readonly preconditions: readonly string[]
  /** The failures that client requests tolerate after the edit. Empty unless the step is `done`. */
  readonly tolerance: readonly string[]
}

type Request = Pick<CandidateProcedure, 'name' | 'request'>

/** Further candidates of one procedure would be similar. */
const maxCandidatesPerProcedure = 3

export function* recognizeProcedures(
  before: Snapshot,
  after: Snapshot,
  change: ChangedCluster,
): Task<readonly RecognizedProcedure[]> {
  const candidates = [...groupBy(listCandidateProcedures(change), ({ name }) => name).values()]
    .flatMap(alike => alike.slice(0, maxCandidatesPerProcedure))
    .filter(candidate => isApplicable(candidate, change))
    .map(({ name, request }): Request => ({ name, request: { ...request, ignoresAssumptions: true } }))
    .concat(listLeavingDatacenters(change))
  const recognized = yield* mapTasks(candidates, candidate => matchProcedure(candidate, change, before, after))
  return recognized.flatMap(procedure => procedure ?? [])
}

/** Before the nodes of a datacenter leave, and after its data has, the plan takes them out of the seed lists. */
function listLeavingDatacenters({ before, after }: ChangedCluster): readonly Request[] {
  const hasSeed = (cluster: Cluster, name: string): boolean =>
    [...(collectSeedNodes(cluster, cluster.nodes) ?? [])].some(seed => getNodeDatacenter(seed) === name)
  return after.datacenters
    .filter(({ name }) =>
      [before, after].every(cluster => !mayHoldData(cluster, name) && !isNameBeingAdded(cluster, name)),
    )
    .filter(({ name }) => hasSeed(before, name) && !hasSeed(after, name))
    .map(({ name }) => ({ name: 'remove-datacenter', request: { hosts: [], datacenter: name } }))
}

/** Checks whether the files can show how far the procedure has come. */
function isApplicable({ name, request }: Request, change: ChangedCluster): boolean {
  const { isRunByOperator, showsProgress } = getProcedure(name)
  return (
    !(isRunByOperator && change.before.nodes.every(isOperatorManaged)) && (showsProgress?.(change, request) ?? true)
  )
}

function* matchProcedure(
  { name, request }: Request,
  change: ChangedCluster,
  before: Snapshot,
  after: Snapshot,
): Task<RecognizedProcedure | undefined> {
  const typed = { snapshot: after, change }
  const start = omitOldKeyspaces(enableOverrides({ snapshot: before, cluster: change.before, typed }))
  const newState = omitOldKeyspaces({ snapshot: after, cluster: change.after, typed })
  const result = getProcedure(name).plan(request, start)
  const applied = result.ok && (yield* applySteps(result.value.steps, start, request))
  if (!applied) return recognizeWithoutSteps({ name, request }, change)

  const outline = result.value
  const match = yield* matchSteps(start.snapshot, applied, createEdit(before, after, change.before))
  // Seed lists that name the new nodes from the start take nothing away that the steps before them need.
  const isDone = listReachedSteps(match).map(
    (isReached, index) => isReached && !(outline.steps[index]!.purpose === 'seeds' && change.added.length > 0),
  )
  const stages = assignStages(outline.steps)
  const done = new Set(stages.filter((_, index) => isDone[index]))
  if (done.size === 0) return undefined

  const steps = outline.steps.map((step, index): RecognizedStep => {
    const files = isDone[index] ? [] : listEditedFiles(applied[index]!, match.changes[index]!)
    const state = getStepStatus(index, stages, isDone, match.states[index] !== undefined)
    return {
      title: step.title,
      state,
      files,
      preconditions:
        state === 'before'
          ? []
          : (step.preconditions?.(newState) ?? []).map(({ description }) => renderText(description)),
      // It simulates every keyspace, and the editor does not show it.
      get tolerance() {
        return state === 'done' ? describeClientTolerance(getClientResilienceRows(newState.cluster)) : []
      },
    }
  })

  const isOutOfOrder = done.size > 1 || steps.some(({ state }) => state === 'missing')
  // A plan that is refused still shows a wrong order, but must not invite its next step.
  if (!isOutOfOrder && !getProcedure(name).plan({ ...request, ignoresAssumptions: false }, start).ok) return undefined

  return {
    name,
    title: outline.title,
    explanation: explainMatch(steps, outline.steps, isOutOfOrder, match.states.indexOf('partly made')),
    isOutOfOrder,
    steps,
    getEndState: lazy(() => {
      const rest = runToCompletion(applySteps(outline.steps.slice(isDone.lastIndexOf(true) + 1), newState, request))
      const end = rest?.at(-1)?.after.snapshot
      return end === after ? undefined : end
    }),
  }
}

/** The steps cannot be written for every layout, such as nodes that share their files. A wrong order may still show. */
function recognizeWithoutSteps({ name, request }: Request, change: ChangedCluster): RecognizedProcedure | undefined {
  const disorder = getProcedure(name).findDisorder?.(change, request)
  return disorder && { ...disorder, name, isOutOfOrder: true, steps: [], getEndState: () => undefined }
}

/** A plan alters a keyspace that only saved output has without a file, so old output cannot show that it did not. */
function omitOldKeyspaces(state: PlanClusterState): PlanClusterState {
  const { cluster } = state
  const keyspaces = cluster.keyspaces.filter(({ isObserved }) => !isObserved)
  const isKept = keyspaces.length === cluster.keyspaces.length || cluster.observed?.areMembersPresent
  return isKept ? state : { ...state, cluster: copyCluster(cluster, { keyspaces }) }
}

/** Makes the edits of the steps, one after the other. Returns undefined if one of them cannot be made. */
function* applySteps(
  steps: readonly PlanStep[],
  start: PlanClusterState,
  { hosts }: PlanRequest,
): Task<readonly AppliedStep[] | undefined> {
  const applied: AppliedStep[] = []
  for (const { edit } of steps) {
    yield 'recognizing procedures'
    const state = omitOldKeyspaces(applied.at(-1)?.after ?? start)
    const result = applyStepEdit(state, edit?.(state) ?? new Map(), hosts)
    if (!result.ok) return undefined
    applied.push(result.value)
  }
  return applied
}

/** Assigns a stage number to each step. Consecutive combinable steps share a stage. */
function assignStages(steps: readonly PlanStep[]): readonly number[] {
  let stage = 0
  return steps.map(({ isCombinable }, index) => {
    if (!(isCombinable && steps[index - 1]?.isCombinable)) stage++
    return stage
  })
}

function getStepStatus(
  index: number,
  stages: readonly number[],
  isDone: readonly boolean[],
  hasPendingEdits: boolean,
): RecognizedStep['state'] {
  const [first, last] = [isDone.indexOf(true), isDone.lastIndexOf(true)]
  if (isDone[index]) return 'done'
  if (index > last) return 'later'

  // The steps of one stage may come in any order, and the base may have some of them.
  if (stages[index] === stages[first] || stages[index] === stages[last]) return hasPendingEdits ? 'later' : 'before'
  // If one edit performs two steps, the commands between them cannot have been run.
  return hasPendingEdits || index > first ? 'missing' : 'before'
}

/** An edit that cannot be written to a template is named by the place of the value. */
const listEditedFiles = ({ files }: AppliedStep, changes: readonly Difference[]): readonly string[] =>
  unique(files.length > 0 ? files.map(({ path }) => path) : changes.map(getPath))

function explainMatch(
  steps: readonly RecognizedStep[],
  definitions: readonly PlanStep[],
  isOutOfOrder: boolean,
  partlyMade: number,
): string {
  const numbered = steps.map(({ state }, index) => ({ state, number: String(index + 1), step: definitions[index]! }))
  const filterByStatus = (status: RecognizedStep['state']) => numbered.filter(({ state }) => state === status)
  const [done, missing, [next]] = [filterByStatus('done'), filterByStatus('missing'), filterByStatus('later')]
  const doneSteps = formatStepNumbers(done)
  const total = String(steps.length)
  const describeStep = ({ number, step }: (typeof numbered)[number]) => `step ${number} ("${step.title}")`
  if (missing.length > 0)
    return joinSentences(
      `This edit performs ${doneSteps} of ${total} but skips ${formatStepNumbers(missing)}.`,
      `Step ${missing[0]!.number} is "${missing[0]!.step.title}".`,
      missing[0]!.step.outOfOrder,
    )
  if (isOutOfOrder)
    return joinSentences(
      `This edit is unsafe because it combines ${doneSteps} of ${total}.`,
      `Finish ${describeStep(done[0]!)} before you start ${describeStep(done.at(-1)!)}.`,
      done[0]!.step.outOfOrder,
    )

  // Naming the next step would invite it too early.
  if (partlyMade >= 0) return `This edit performs only a part of ${describeStep(numbered[partlyMade]!)}.`

  const nextHint = next && `The next step is "${next.step.title}".`
  if (steps.length === 1) return 'This edit is the only step of the procedure.'
  const firstTitle = `"${done[0]!.step.title}"`
  const detail = done.length === 1 ? ` (${firstTitle})` : `, starting with ${firstTitle}`
  return joinSentences(`This edit performs ${doneSteps} of ${total}${detail}.`, nextHint)
}

/** Formats step numbers: `step 2`, `steps 2 and 3`, `steps 2 to 7`. */
function formatStepNumbers(steps: readonly { readonly number: string }[]): string {
  const numbers = steps.map(({ number }) => number)
  const [first = '', last] = [numbers[0], numbers.at(-1)]
  if (numbers.length === 1) return `step ${first}`
  const isRange = numbers.length > 3 && Number(last) - Number(first) === numbers.length - 1
  return `steps ${isRange ? `${first} to ${last}` : formatList(numbers, 6)}`
}
