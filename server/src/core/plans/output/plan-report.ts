/**
 * Converts a plan to the stable JSON of `foretell plan`. Text and edits that would reveal a secret are replaced by
 * null.
 */

import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { formatMessage } from '../../findings/finding.ts'
import { joinSentences } from '../../format/message-template.ts'
import { toOneBasedRange } from '../../source/one-based-range.ts'
import {
  findRecoveryStep,
  getPlannedFileChangeKind,
  hideAndNote,
  hidePlanValues,
  type PlannedFileChange,
  type PrintablePlan,
  type PrintableStep,
} from '../plan.ts'
import type { PlanStepAction } from '../procedure.ts'
import { hasIrreversibleAction, listUndoActions } from '../safety/step-actions.ts'
import { describeUndo, describeVerification } from './action-wording.ts'
import { type EditDescription, formatEditChange } from './edit-description.ts'
import { addsHiddenLine } from './line-changes.ts'
import { describeOutline, listPlaceholders, summarizePlan } from './plan-summary.ts'
import { describeStepEdits } from './step-edits.ts'

export function buildPlanReport(plan: PrintablePlan) {
  const { name, cluster, title, rationale, notes, steps } = plan
  const edits = describeStepEdits(plan)
  // The simulated tolerance counts dead nodes as up, so it holds only once they are replaced or removed.
  const firstValid = findRecoveryStep(plan)?.index ?? 0
  const report = {
    version: 1,
    name,
    cluster,
    title,
    why: rationale,
    summary: summarizePlan(plan, edits),
    outline: describeOutline(plan),
    notes,
    steps: steps.map((step, index) => ({
      ...toStepJson(step, plan, edits[index]!, index >= firstValid),
      ...omitUndefined({ editState: plan.progress?.states[index] }),
    })),
  }
  return hideAndNote(report, plan)
}

type SingleReport = ReturnType<typeof buildPlanReport>
type JoinedReport = Omit<SingleReport, 'steps'> & { steps: (SingleReport['steps'][number] & { cluster?: string })[] }

/** Joins the reports of several clusters. Each step then names its own. */
export function buildPlansReport(plans: readonly PrintablePlan[]): JoinedReport {
  const reports = plans.map(buildPlanReport)
  if (reports.length === 1) return reports[0]!

  const prefix = (cluster: string, text: string) => (cluster === '' ? text : `Cluster ${cluster}: ${text}`)
  return {
    ...reports[0]!,
    name: 'edit',
    cluster: '',
    title: 'Apply your edit',
    why: '',
    outline: joinSentences(...reports.map(({ cluster, outline }) => outline && prefix(cluster, outline))),
    summary: reports.flatMap(({ cluster, summary }) =>
      summary.map(line => ({ ...line, text: prefix(cluster, line.text) })),
    ),
    notes: unique(reports.flatMap(({ notes }) => notes)),
    steps: reports.flatMap(({ cluster, steps }) => steps.map(step => ({ ...step, cluster }))),
  }
}

function toStepJson(
  step: PrintableStep,
  plan: PrintablePlan,
  edits: readonly EditDescription[],
  hasTolerance: boolean,
) {
  const { title, preconditions, files, actions, guarantee, result, outOfOrder } = step
  return {
    do: title,
    holds: preconditions.map(({ description, isMet, verifyWith }) => ({
      says: description,
      holds: isMet ?? null,
      ask: verifyWith ?? null,
    })),
    files: files.map(file => toFileJson(file, plan)),
    edits: edits.map(({ where, changes, isManual }) => ({
      where,
      changes: changes.map(formatEditChange),
      manual: isManual,
    })),
    actions: actions.map(action => {
      const [verify, undo] = [describeVerification(action, step), describeUndo(action)]
      return {
        ...toActionJson(action),
        ...omitUndefined({ verify }),
        ...(action.retry === undefined ? {} : { retry: action.retry }),
        ...omitUndefined({ undo }),
      }
    }),
    irreversible: hasIrreversibleAction(actions),
    undo: listUndoActions(actions).map(action => ({
      ...toActionJson(action),
      ...omitUndefined({ retry: action.retry }),
    })),
    after: {
      promise: guarantee,
      kept: result.guarantee.isMet ?? null,
      because: result.guarantee.reasons,
      says: hasTolerance ? result.tolerance : [],
      dataRisks: result.dataRisks,
      rows: (hasTolerance ? result.rows : []).map(
        ({ keyspace, operation, level, commitLevel, clientDatacenter, smallestFatal, tolerates }) => ({
          keyspace,
          operation,
          level,
          ...omitUndefined({ commitLevel }),
          clientDatacenter,
          served: smallestFatal.node.size !== 0,
          tolerates,
        }),
      ),
      findings: result.findings.map(finding => ({
        rule: finding.rule,
        severity: finding.severity,
        message: formatMessage(finding),
        file: finding.span.file.path,
        range: toOneBasedRange(finding.span),
        id: finding.id,
      })),
    },
    outOfOrder,
  }
}

function toFileJson(file: PlannedFileChange, plan: PrintablePlan) {
  const { path, before, text, edits } = file
  const change = getPlannedFileChangeKind(file)
  const written = before ? edits.map(({ newText }) => newText) : [text ?? '']
  const isPrintable =
    !addsHiddenLine(before ?? { path, text: '' }, text ?? '') &&
    written.every(each => hidePlanValues(each, plan) === each)
  return {
    file: path,
    change,
    fillIn: unique(listPlaceholders(before?.text ?? '', text ?? '')),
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
      return {
        restart: action.batches,
        ...(action.instruction === undefined ? {} : { do: action.instruction }),
        how: action.method ?? [],
      }
  }
}
