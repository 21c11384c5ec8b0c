/**
 * A procedure carried out on a copy of the workspace, step by step: after each one the simulator says what the clients'
 * requests survive, and the rules what is new. Nothing is claimed of a step that was not computed on its files.
 */

import type { ResilienceRow } from '../analysis/cut-sets/smallest-fatal-set.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import type { Finding } from '../findings/finding.ts'
import { editsTo } from '../source/changed-lines.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { Action, Condition, PlanRequest, ProcedureKind, Situation, Step } from './procedure.ts'
import { restartConditions } from './rolling-restart.ts'
import { type PromiseAnswer, promiseKept, requestRows, survivalLines } from './simulated-state.ts'
import { throughDeclarations } from './through-declarations.ts'

export interface Plan {
  readonly name: string
  readonly cluster: string
  readonly title: string
  readonly why: string
  readonly steps: readonly PlannedStep[]
}

export interface PlannedStep {
  readonly do: string
  readonly holds: readonly Condition[]
  readonly files: readonly PlannedFile[]
  /** It writes files, and they are so already. */
  readonly isWritten: boolean
  readonly actions: readonly Action[]
  readonly promise: Step['promise']
  readonly outOfOrder: string
  readonly state: StateAfter
  /** The workspace with the files of this step and of all before it. */
  readonly after: Situation
}

/** A file that a step writes; `before` is missing of a new one, `text` of one that goes. */
export interface PlannedFile {
  readonly path: string
  readonly before: SourceFile | undefined
  readonly text: string | undefined
  /** Of `before`. */
  readonly edits: readonly TextEdit[]
}

export function changeOf({ before, text }: PlannedFile): 'new' | 'edited' | 'removed' {
  if (!before) return 'new'
  return text === undefined ? 'removed' : 'edited'
}

export interface StateAfter {
  readonly rows: readonly ResilienceRow[]
  /** What clients' requests survive. */
  readonly says: readonly string[]
  /** As after the step before. */
  readonly isSame: boolean
  readonly promise: PromiseAnswer
  /** Errors and warnings that the cluster's files did not have before the procedure. */
  readonly findings: readonly Finding[]
}

export function planOf(kind: ProcedureKind, request: PlanRequest, start: Situation): Result<Plan> {
  const result = kind.plan(request, start)
  if (!result.ok) return result
  const procedure = result.value
  const steps: PlannedStep[] = []
  let now = start
  for (const step of procedure.steps) {
    const planned = carriedOut(step, now, start)
    if (!planned.ok) return planned
    steps.push(planned.value)
    now = planned.value.after
  }
  return ok({ name: kind.name, cluster: start.cluster.name, title: procedure.title, why: procedure.why, steps })
}

function carriedOut(step: Step, before: Situation, start: Situation): Result<PlannedStep> {
  const written = throughDeclarations(before.snapshot, step.edit?.(before) ?? new Map())
  if (!written.ok) return err(`the step "${step.do}" cannot be written: ${written.error}`)
  const texts = written.value
  const files = [...texts].flatMap(([path, text]): readonly PlannedFile[] => {
    const file = before.snapshot.parsed.get(path)?.file
    if (file?.text === text) return []
    return [{ path, before: file, text, edits: file && text !== undefined ? editsTo(file, text) : [] }]
  })
  const snapshot = files.length === 0 ? before.snapshot : before.snapshot.withTexts(texts)
  const cluster = clusterAfter(before, snapshot)
  if (!cluster) return err(`the files of the step "${step.do}" would describe no cluster ${before.cluster.name}`)
  const after = { snapshot, cluster }
  const [was, is] = [requestRows(before.cluster), requestRows(cluster)]
  const says = survivalLines(is)
  return ok({
    do: step.do,
    holds: [...(step.holds?.(before) ?? []), ...(step.restarts ? restartConditions(before) : [])],
    files,
    isWritten: step.edit !== undefined && files.length === 0,
    actions: step.actions?.(after) ?? [],
    promise: step.promise,
    outOfOrder: step.outOfOrder,
    state: {
      rows: is,
      says,
      isSame: says.join('\n') === survivalLines(was).join('\n'),
      promise: promiseKept(step.promise, was, is),
      findings: newFindings(start.snapshot, snapshot),
    },
    after,
  })
}

function clusterAfter({ cluster }: Situation, { clusters }: Snapshot) {
  return clusters.find(({ name }) => name === cluster.name) ?? (clusters.length === 1 ? clusters[0] : undefined)
}

/** By identity: moved lines and other words are the same finding. */
function newFindings(before: Snapshot, after: Snapshot): readonly Finding[] {
  if (before === after) return []
  const known = new Set(before.findings.map(({ id }) => id))
  return after.findings.filter(({ id, severity }) => (severity === 'error' || severity === 'warning') && !known.has(id))
}
