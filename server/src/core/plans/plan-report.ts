/**
 * Converts a plan to the stable JSON of `foretell plan`. Text and edits that would reveal a secret are replaced by
 * null.
 */
import { toOneBasedRange } from '../source/one-based-range.ts'
import { getPlannedFileChangeKind, type Plan, type PlannedFileChange, type PlannedStep } from './generate-plan.ts'
import { isFreeOfSecrets } from './plan-page.ts'
import { listPlannedFilePlaceholders } from './plan-summary.ts'
import type { PlanStepAction } from './procedure.ts'

export function buildPlanReport({ name, cluster, title, rationale, steps }: Plan) {
  return { version: 1, name, cluster, title, why: rationale, steps: steps.map(toStepJson) }
}

function toStepJson({ title, preconditions, files, actions, guarantee, result, outOfOrder }: PlannedStep) {
  return {
    do: title,
    holds: preconditions.map(({ description, isMet, verifyWith }) => ({
      says: description,
      holds: isMet ?? null,
      ask: verifyWith ?? null,
    })),
    files: files.map(toFileJson),
    actions: actions.map(toActionJson),
    after: {
      promise: guarantee,
      kept: result.guarantee.isMet ?? null,
      because: result.guarantee.reasons,
      says: result.tolerance,
      dataRisks: result.dataRisks,
      rows: result.rows.map(
        ({ keyspace, operation, level, commitLevel, clientDatacenter, smallestFatal, tolerates }) => ({
          keyspace,
          operation,
          level,
          ...(commitLevel === undefined ? {} : { commitLevel }),
          clientDatacenter,
          served: smallestFatal.nodes.size !== 0,
          tolerates,
        }),
      ),
      findings: result.findings.map(({ rule, severity, message, span, id }) => ({
        rule,
        severity,
        message,
        file: span.file.path,
        range: toOneBasedRange(span),
        id,
      })),
    },
    outOfOrder,
  }
}

function toFileJson(file: PlannedFileChange) {
  const { path, before, text, edits } = file
  const change = getPlannedFileChangeKind(file)
  const isPrintable = before ? edits.every(({ newText }) => isFreeOfSecrets(newText)) : isFreeOfSecrets(text ?? '')
  return {
    file: path,
    change,
    fillIn: [...new Set(listPlannedFilePlaceholders(file))],
    ...(change === 'new' ? { text: isPrintable ? text : null } : {}),
    ...(change === 'edited'
      ? { edits: isPrintable ? edits.map(({ span, newText }) => ({ range: toOneBasedRange(span), newText })) : null }
      : {}),
  }
}

function toActionJson(action: PlanStepAction) {
  switch (action.kind) {
    case 'run':
      return { run: action.command, on: action.on }
    case 'cql':
      return { cql: action.statement }
    case 'do':
      return { do: action.instruction }
    case 'restart':
      return { restart: action.batches, ...(action.instruction === undefined ? {} : { do: action.instruction }) }
  }
}
