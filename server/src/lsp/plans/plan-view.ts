/** Turns a plan into what its tab shows, with the values that are known in place of their placeholders. */

import { unique } from '../../core/collections/lists.ts'
import { describeCopiedKeys } from '../../core/editor/copied-keys.ts'
import { getKnownValues, listPlanFields } from '../../core/editor/plan-fields.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import type { FilledValues } from '../../core/format/fill-values.ts'
import { renderPlanMarkdown } from '../../core/plans/output/plan-markdown.ts'
import { buildPlanPage, type PlanStepPage } from '../../core/plans/output/plan-page.ts'
import { hidePlanValues, isSimulated } from '../../core/plans/plan.ts'
import { renderCoverageMarkdown } from '../../core/reports/coverage-text.ts'
import { getSpanText } from '../../core/source/span.ts'
import { computeChecksum } from '../../core/strings/checksum.ts'
import type { PlanParams, PlanResponse, StepView } from '../protocol/plan-requests.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'
import type { FoundPlan, PlanInput } from './find-plan.ts'
import { findNextEdit, listStepEdits } from './plan-edits.ts'

const halfwayProblem = 'The files have changed, and without Git, nothing shows which of its edits they have.'

export function describePlan(
  found: FoundPlan,
  { snapshot, starts, areFilesEqual }: PlanInput,
  { values: given, document }: PlanParams,
  toUri: UriResolver,
): Partial<PlanResponse> {
  const { plan, answer, params, notes } = found
  const entered = { ...given, ...params.values }
  const { fields, privateKeys } = listPlanFields(plan, found.start, snapshot, entered)
  const values = getKnownValues(fields)
  const next = findNextEdit(found, { snapshot, toUri, values })
  if (found.isHalfway) return { problem: halfwayProblem, ...next }

  const built = buildPlanPage(plan, { values })
  const copied = areFilesEqual ? describeCopiedKeys(found.start, snapshot, areFilesEqual) : []
  const summary = [
    ...copied.map(text => ({ kind: 'bad', text }) as const),
    ...built.summary,
    ...notes.map(text => ({ kind: 'to do', text }) as const),
  ]
  const page = { ...built, summary }
  const edits = listStepEdits(plan)
  const steps = page.steps.map((step, index): StepView => {
    const { title, hasCaution, outOfOrder } = plan.steps[index]!
    return {
      ...escapeLines(step),
      title: hidePlanValues(title, plan),
      key: identifyStep(found, index, values),
      isEditable: edits[index]!.files.length > 0 && !edits[index]!.isManual,
      reason: hasCaution ? '' : hidePlanValues(outOfOrder, plan),
    }
  })

  // A simulation also rests on the files that the edit leaves alone.
  const coverage = answer && !isSimulated(plan) ? answer.report.touched : (answer?.report ?? snapshot).coverage
  const place = snapshot.clusters.length > 1 && plan.cluster !== '' ? ` (${plan.cluster})` : ''
  const isEarlier = found.named && params.since !== undefined && params.since !== starts?.head
  return {
    markdown: renderPlanMarkdown(page) + renderCoverageMarkdown(coverage, plan.surface),
    params: { ...params, ...(document !== undefined && { document }) },
    page: {
      ...page,
      name: plan.title + place,
      isProcedure: isSimulated(plan),
      steps,
      fields: fields.map(field => ({ ...field, warning: found.warnings?.[field.placeholder] })),
      privateKeys,
      coverage,
      ...(isEarlier && starts?.head !== undefined && { newStart: starts.head }),
    },
    ...next,
  }
}

/** Commands are copied to a terminal, so they must not hide anything. */
const escapeLines = (step: PlanStepPage): PlanStepPage => ({
  ...step,
  lines: step.lines.map(line => ({
    ...line,
    text: escapeControlCharacters(line.text),
    ...(line.diff && { diff: line.diff.map(({ kind, text }) => ({ kind, text: escapeControlCharacters(text) })) }),
  })),
})

/** A step has the same words whatever values it deploys. With other values, it has to be done again. */
function identifyStep({ plan }: FoundPlan, index: number, entered: FilledValues): string {
  const { title, files, deployed = [] } = plan.steps[index]!
  const isWritten = (value: string): boolean => files.some(({ text }) => text?.includes(value))

  // A named plan writes its own edits, so only what the user enters can change.
  const values =
    plan.progress?.isNamed || !plan.progress
      ? Object.entries(entered)
          .flatMap(([placeholder, value]) => (isWritten(placeholder) || isWritten(value) ? value : []))
          .sort()
      : deployed.map(({ key, after, span }) => `${key} ${after ?? getSpanText(span)}`)
  return values.length > 0 ? `${title} ${computeChecksum(unique(values).join('\n'))}` : title
}
