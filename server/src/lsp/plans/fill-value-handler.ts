/** Handler for `foretell/fillValue`, which checks a value from a plan's page, and returns the edit that writes it. */

import { fillField } from '../../core/editor/fill-field.ts'
import { firstStartPlanName } from '../../core/format/plan-link.ts'
import { toWorkspaceEdit } from '../edits/compute-edit.ts'
import type { FillValueResponse } from '../protocol/plan-requests.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'
import { findStaleProblem } from '../requests/stale-files.ts'
import type { PlanInput } from './find-plan.ts'
import { findPlan } from './plan-handler.ts'
import { parseFillParams } from './plan-params.ts'

export const failedFillResponse = { problem: 'The value was not written. See the Foretell log for details.' }

export function handleFillValue(input: PlanInput, given: unknown, toUri: UriResolver): FillValueResponse {
  const params = parseFillParams(given)
  if (!params) return { problem: 'The request needs a field of a plan, and a value.' }
  const problem = findStaleProblem(input)
  if (problem) return { problem }

  const isFirstStart = params.plan.name === firstStartPlanName
  const findPlannedFiles = () => {
    const outcome = isFirstStart ? {} : findPlan(input, params.plan)
    return 'plan' in outcome ? outcome.plan.steps.at(-1)?.after?.snapshot : undefined
  }
  const filled = fillField(input.snapshot, params, {
    findPlannedFiles,
    values: params.plan.values ?? {},
    hasAllEndpoints: isFirstStart,
  })
  if (!filled.ok) return filled.error

  const { edits, ...accepted } = filled.value
  const edit = edits.length > 0 ? toWorkspaceEdit(edits, toUri) : undefined
  return { ...accepted, ...(edit && { edit }) }
}
