/** Turns the paths and edits in the panel's answers into the URIs and edits of the editor. */

import type { WorkspaceEdit } from 'vscode-languageserver'
import { memoize } from '../core/cache/memoize.ts'
import { unique } from '../core/collections/lists.ts'
import type { WhatIfResponse, WhatIfResult } from '../core/reports/what-if/ask-what-if.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { TextEdit } from '../core/source/text-edit.ts'
import { computeChecksum } from '../core/strings/checksum.ts'
import { toWorkspaceEdit, type UriResolver } from './to-lsp.ts'

export interface WhatIfEditorResponse extends WhatIfResponse {
  /** The fix of the answer's first fault. */
  readonly fix?: FaultFix
  /** The fixes of all faults that show one, by id. */
  readonly fixes?: Readonly<Record<string, FaultFix | undefined>>
}

export interface FaultFix {
  readonly edit: WorkspaceEdit
  /** The edit must not be applied to a file whose text has another checksum. */
  readonly files: readonly { readonly uri: string; readonly checksum: number }[]
}

export function toWhatIfResponse({ fixEdits, ...response }: WhatIfResult, toUri: UriResolver): WhatIfEditorResponse {
  const { answer } = response
  if (!answer) return response

  const addUri = <Place extends { readonly file: string }>(place: Place) => ({ ...place, uri: toUri(place.file) })
  const statements = answer.statements?.map(addUri)
  const faults = answer.faults?.map(fault => ({ ...fault, places: fault.places.map(addUri) }))
  const fixes = Object.fromEntries([...(fixEdits ?? [])].map(([id, edits]) => [id, toFaultFix(edits, toUri)]))
  const fix = faults?.[0] && fixes[faults[0].id]
  return {
    ...response,
    answer: { ...answer, ...(statements && { statements }), ...(faults && { faults }) },
    ...(fix && { fix }),
    ...(fixEdits?.size && { fixes }),
  }
}

const getChecksum = memoize(({ text }: SourceFile) => computeChecksum(text))

function toFaultFix(edits: readonly TextEdit[], toUri: UriResolver): FaultFix | undefined {
  const edit = toWorkspaceEdit(edits, toUri)
  const files = unique(edits.map(({ span }) => span.file))
  return edit && { edit, files: files.map(file => ({ uri: toUri(file.path)!, checksum: getChecksum(file) })) }
}
