/**
 * Generates a plan by applying a procedure to a copy of the workspace, one step at a time. After each step, the
 * simulator computes the failures that client requests tolerate, and the rules report new findings. Every claim about a
 * step is computed from that step's files.
 */

import type { ResilienceRow } from '../analysis/cut-sets/resilience-rows.ts'
import { describeDataRisks } from '../changes/data-risks.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import type { Finding } from '../findings/finding.ts'
import { computeLineEdits } from '../source/line-diff.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { TextEdit } from '../source/text-edit.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { checkDataSafety } from './data-safety.ts'
import type {
  PlanClusterState,
  PlanPrecondition,
  PlanRequest,
  PlanStep,
  PlanStepAction,
  Procedure,
} from './procedure.ts'
import { listRestartPreconditions } from './rolling-restart.ts'
import { mapRenderedContentsToSources } from './source-edits.ts'
import {
  describeClientTolerance,
  evaluateStepGuarantee,
  getClientResilienceRows,
  type StepGuaranteeResult,
} from './step-tolerance.ts'

export interface Plan {
  readonly name: string
  readonly cluster: string
  readonly title: string
  readonly rationale: string
  readonly steps: readonly PlannedStep[]
}

export interface PlannedStep {
  readonly title: string
  readonly preconditions: readonly PlanPrecondition[]
  readonly files: readonly PlannedFileChange[]
  /** True if the step edits files and they already have the intended content. */
  readonly isApplied: boolean
  readonly actions: readonly PlanStepAction[]
  readonly guarantee: PlanStep['guarantee']
  readonly outOfOrder: string
  readonly result: PlanStepResult
  /** The state with the edits of this step and of all earlier steps. */
  readonly after: PlanClusterState
}

/** A file that a step changes. `before` is undefined for a new file, and `text` is undefined for a deleted file. */
export interface PlannedFileChange {
  readonly path: string
  readonly before: SourceFile | undefined
  readonly text: string | undefined
  /** The edits that turn `before` into `text`. */
  readonly edits: readonly TextEdit[]
}

export function getPlannedFileChangeKind({ before, text }: PlannedFileChange): 'new' | 'edited' | 'removed' {
  if (!before) return 'new'
  return text === undefined ? 'removed' : 'edited'
}

export interface PlanStepResult {
  readonly rows: readonly ResilienceRow[]
  /** Describes the failures that client requests tolerate. */
  readonly tolerance: readonly string[]
  /** Whether `tolerance` is the same as after the previous step. */
  readonly isUnchanged: boolean
  readonly guarantee: StepGuaranteeResult
  /** Errors and warnings that the cluster's files did not have before the procedure. */
  readonly findings: readonly Finding[]
  /** Describes how the step can lose data or let reads miss it, the worst risk first. Empty if the step is safe. */
  readonly dataRisks: readonly string[]
}

export function generatePlan(procedure: Procedure, request: PlanRequest, start: PlanClusterState): Result<Plan> {
  const result = procedure.plan(request, start)
  if (!result.ok) return result
  const outline = result.value
  const steps: PlannedStep[] = []
  let state = start
  for (const step of outline.steps) {
    const planned = applyStep(step, state, start)
    if (!planned.ok) return planned
    steps.push(planned.value)
    state = planned.value.after
  }
  const dataRisks = checkDataSafety(start, steps).map(describeDataRisks)
  return ok({
    name: procedure.name,
    cluster: start.cluster.name,
    title: outline.title,
    rationale: outline.rationale,
    steps: steps.map((step, index) => ({ ...step, result: { ...step.result, dataRisks: dataRisks[index]! } })),
  })
}

function applyStep(step: PlanStep, before: PlanClusterState, start: PlanClusterState): Result<PlannedStep> {
  const written = mapRenderedContentsToSources(before.snapshot, step.edit?.(before) ?? new Map())
  if (!written.ok) return err(`Cannot generate the edits for step "${step.title}". ${written.error}`)
  const contents = written.value
  const files = [...contents].flatMap(([path, text]): readonly PlannedFileChange[] => {
    const file = before.snapshot.parsed.get(path)?.file
    if (file?.text === text) return []
    return [{ path, before: file, text, edits: file && text !== undefined ? computeLineEdits(file, text) : [] }]
  })
  const snapshot = files.length === 0 ? before.snapshot : before.snapshot.withTexts(contents)
  const cluster = findSameCluster(before, snapshot)
  if (!cluster)
    return err(`After step "${step.title}", the files would no longer describe cluster ${before.cluster.name}.`)
  const after = { snapshot, cluster }
  const [oldRows, newRows] = [getClientResilienceRows(before.cluster), getClientResilienceRows(cluster)]
  const tolerance = describeClientTolerance(newRows)
  return ok({
    title: step.title,
    preconditions: [
      ...(step.preconditions?.(before) ?? []),
      ...(step.restartsNodes ? listRestartPreconditions(before) : []),
    ],
    files,
    isApplied: step.edit !== undefined && files.length === 0,
    actions: step.actions?.(after) ?? [],
    guarantee: step.guarantee,
    outOfOrder: step.outOfOrder,
    result: {
      rows: newRows,
      tolerance,
      isUnchanged: tolerance.join('\n') === describeClientTolerance(oldRows).join('\n'),
      guarantee: evaluateStepGuarantee(step.guarantee, oldRows, newRows),
      findings: listNewFindings(start.snapshot, snapshot),
      // Filled in when all steps are known.
      dataRisks: [],
    },
    after,
  })
}

function findSameCluster({ cluster }: PlanClusterState, { clusters }: Snapshot) {
  return clusters.find(({ name }) => name === cluster.name) ?? (clusters.length === 1 ? clusters[0] : undefined)
}

/**
 * Lists the errors and warnings that only `after` has. Findings are compared by id, so a moved line or a different
 * message is still the same finding.
 */
function listNewFindings(before: Snapshot, after: Snapshot): readonly Finding[] {
  if (before === after) return []
  const oldIds = new Set(before.findings.map(({ id }) => id))
  return after.findings.filter(
    ({ id, severity }) => (severity === 'error' || severity === 'warning') && !oldIds.has(id),
  )
}
