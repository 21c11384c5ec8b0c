/** Handler for `foretell/fillValue`, which checks a value from a plan's page, and returns the edit that writes it. */

import * as z from 'zod/mini'
import { fillValue, missingKeys } from '../core/editor/missing-values.ts'
import { getAnalysis } from './analysis.ts'
import type { FillValueResponse } from './plan-requests.ts'
import type { LanguageServerSession } from './session-state.ts'
import { findStaleProblem } from './stale-files.ts'
import { toWorkspaceEdit } from './to-lsp.ts'

export const failedFillResponse = { problem: 'The value was not written. See the Foretell log for details.' }

const optionalText = z.optional(z.string())
const paramsSchema = z.object({
  field: z.object({ placeholder: z.string(), key: z.enum(missingKeys), host: z.string(), oldKey: optionalText }),
  value: z.string(),
  previous: optionalText,
  partner: optionalText,
})

export function handleFillValue(session: LanguageServerSession, params: unknown): FillValueResponse {
  const entered = paramsSchema.safeParse(params).data
  if (!entered) return { problem: 'The request needs a field of a plan, and a value.' }

  const analysis = getAnalysis(session)
  const problem = findStaleProblem(analysis)
  if (problem) return { problem }

  const filled = fillValue(analysis.snapshot, entered)
  if (!filled.ok) return { problem: filled.error }
  const { value, edits } = filled.value
  const edit = edits.length > 0 ? toWorkspaceEdit(edits, session.main.toUri) : undefined
  return { value, ...(edit && { edit }) }
}
