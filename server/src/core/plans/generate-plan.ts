/**
 * Generates a plan by applying a procedure to a copy of the workspace, one step at a time. After each step, the
 * simulator computes the failures that client requests tolerate, and the rules report new findings. Every claim about a
 * step is computed from that step's files.
 */

import { describeDataRisks } from '../changes/data-risks.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import type { Finding } from '../findings/finding.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { applyStepEdit } from './apply-step-edit.ts'
import { resumeRepairsAction } from './cluster-checks.ts'
import { noRepairPrecondition } from './data-preconditions.ts'
import { checkDataSafety } from './data-safety.ts'
import { adaptPlanToDeployment, adaptRequestToDeployment, enableOverrides } from './deployed/adapt-plan.ts'
import type { Plan, PlannedStep } from './plan.ts'
import type { NewHost, PlanClusterState, PlanRequest, PlanStep, Procedure } from './procedure.ts'
import { listRestartPreconditions } from './rolling-restart.ts'
import { generateSnapshotPlan } from './snapshot/snapshot-plan.ts'
import { checkNodesCanStart } from './step-startup.ts'
import { describeClientTolerance, evaluateStepGuarantee, getClientResilienceRows } from './step-tolerance.ts'

export type { Plan }

export function generatePlan(procedure: Procedure, request: PlanRequest, initial: PlanClusterState): Result<Plan> {
  if (!initial.cluster.observed) return generateFromFiles(procedure, request, initial)
  return generateSnapshotPlan(procedure.name, request, initial, (...input) => generateFromFiles(procedure, ...input))
}

function generateFromFiles(procedure: Procedure, request: PlanRequest, initial: PlanClusterState): Result<Plan> {
  const start = enableOverrides(initial)
  const adapted = adaptRequestToDeployment(procedure.name, request, start)
  if (!adapted.ok) return adapted
  const result = procedure.plan(adapted.value, start)
  if (!result.ok) return result
  const outline = result.value
  const steps: PlannedStep[] = []
  let state = start
  for (const step of outline.steps) {
    const planned = applyStep(step, state, start, adapted.value.hosts)
    if (!planned.ok) return planned
    steps.push(planned.value)
    state = planned.value.after
  }
  const dataRisks = checkDataSafety(start, steps).map(describeDataRisks)
  const plan = adaptPlanToDeployment({
    name: procedure.name,
    cluster: start.cluster.name,
    title: outline.title,
    rationale: outline.rationale,
    notes: [],
    start,
    steps: steps.map((step, index) => ({ ...step, result: { ...step.result, dataRisks: dataRisks[index]! } })),
  })
  return plan.ok ? ok(resumePausedRepairs(plan.value)) : plan
}

/** A plan that asks for paused repairs ends by resuming them, because deleted data comes back if they stay paused. */
function resumePausedRepairs(plan: Plan): Plan {
  const last = plan.steps.at(-1)
  if (!last || !plan.steps.some(({ preconditions }) => preconditions.includes(noRepairPrecondition))) return plan
  return { ...plan, steps: [...plan.steps.slice(0, -1), { ...last, actions: [...last.actions, resumeRepairsAction] }] }
}

function applyStep(
  step: PlanStep,
  before: PlanClusterState,
  start: PlanClusterState,
  hosts: readonly NewHost[],
): Result<PlannedStep> {
  const applied = applyStepEdit(before, step.edit?.(before) ?? new Map(), hosts)
  if (!applied.ok) return err(`After step "${step.title}", ${applied.error}`)
  const { files, pendingEdits, after } = applied.value
  const { snapshot, cluster } = after
  const [oldRows, newRows] = [getClientResilienceRows(before.cluster), getClientResilienceRows(cluster)]
  const actions = step.actions?.(after) ?? []
  const tolerance = describeClientTolerance(newRows)
  return ok({
    title: step.title,
    preconditions: [
      ...(step.preconditions?.(before) ?? []),
      ...(step.restartsNodes ? listRestartPreconditions(before) : []),
      ...checkNodesCanStart(actions, start, after),
    ],
    files,
    pendingEdits,
    actions,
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

/** The plans that cause these findings have the user update the clients, but do not edit their files. */
const manualClientRules: ReadonlySet<string> = new Set(['client/wrong-port', 'client/tls-mismatch'])

/**
 * Lists the errors and warnings that only `after` has. Findings are compared by id, so a moved line or a different
 * message is still the same finding.
 */
function listNewFindings(before: Snapshot, after: Snapshot): readonly Finding[] {
  if (before === after) return []
  const oldIds = new Set(before.findings.map(({ id }) => id))
  return after.findings.filter(
    ({ id, rule, severity }) =>
      (severity === 'error' || severity === 'warning') && !oldIds.has(id) && !manualClientRules.has(rule),
  )
}
