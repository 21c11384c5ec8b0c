/** Turns the paths and edits in the panel's answers into the URIs and edits of the editor. */

import type { WhatIfResponse, WhatIfResult } from '../../core/reports/what-if/ask-what-if.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'
import { toFixEdit } from '../edits/compute-edit.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'

export interface WhatIfEditorResponse extends WhatIfResponse {
  /** The fix of the answer's first fault. */
  readonly fix?: ComputedEdit
  /** The fixes of all faults that show one, by id. */
  readonly fixes?: Readonly<Record<string, ComputedEdit | undefined>>
}

export function toWhatIfResponse({ faultFixes, ...response }: WhatIfResult, toUri: UriResolver): WhatIfEditorResponse {
  const { answer } = response
  if (!answer) return response

  const addUri = <Place extends { readonly file: string }>(place: Place) => ({ ...place, uri: toUri(place.file) })
  const statements = answer.statements?.map(addUri)
  const faults = answer.faults?.map(fault => ({ ...fault, places: fault.places.map(addUri) }))
  // The editor opens the first file of a fix.
  const fixes = Object.fromEntries(
    [...(faultFixes ?? [])].map(([id, fix]) => [id, toFixEdit(fix, fix.edits[0]!.span.file.path, toUri)?.edit]),
  )
  const fix = faults?.[0] && fixes[faults[0].id]
  return {
    ...response,
    answer: { ...answer, ...(statements && { statements }), ...(faults && { faults }) },
    ...(fix && { fix }),
    ...(faultFixes?.size && { fixes }),
  }
}
