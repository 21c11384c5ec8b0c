/** Turns the paths and edits in the panel's answers into the URIs and edits of the editor. */

import type { WhatIfResponse, WhatIfResult } from '../core/reports/what-if/ask-what-if.ts'
import type { ComputedEdit } from './compute-edit.ts'
import { toWorkspaceEdit } from './compute-edit.ts'
import type { UriResolver } from './to-lsp.ts'

export interface WhatIfEditorResponse extends WhatIfResponse {
  /** The fix of the answer's first fault. */
  readonly fix?: ComputedEdit
  /** The fixes of all faults that show one, by id. */
  readonly fixes?: Readonly<Record<string, ComputedEdit | undefined>>
}

export function toWhatIfResponse({ fixEdits, ...response }: WhatIfResult, toUri: UriResolver): WhatIfEditorResponse {
  const { answer } = response
  if (!answer) return response

  const addUri = <Place extends { readonly file: string }>(place: Place) => ({ ...place, uri: toUri(place.file) })
  const statements = answer.statements?.map(addUri)
  const faults = answer.faults?.map(fault => ({ ...fault, places: fault.places.map(addUri) }))
  const fixes = Object.fromEntries([...(fixEdits ?? [])].map(([id, edits]) => [id, toWorkspaceEdit(edits, toUri)]))
  const fix = faults?.[0] && fixes[faults[0].id]
  return {
    ...response,
    answer: { ...answer, ...(statements && { statements }), ...(faults && { faults }) },
    ...(fix && { fix }),
    ...(fixEdits?.size && { fixes }),
  }
}
