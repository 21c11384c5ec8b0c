/** Converts the edits of the core to those that send-edit.ts takes to the client. */

import {
  type ChangeAnnotation,
  type CodeAction,
  CodeActionKind,
  type Diagnostic,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import { lazy, memoize } from '../../core/cache/memoize.ts'
import { addToGroup } from '../../core/collections/group-by.ts'
import { unique } from '../../core/collections/lists.ts'
import type { QuickFix } from '../../core/editor/editor-types.ts'
import { pluralize } from '../../core/format/text-format.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import type { TextEdit } from '../../core/source/text-edit.ts'
import { computeChecksum } from '../../core/strings/checksum.ts'
import { toTextEdit, type UriResolver } from '../protocol/to-lsp.ts'

/** An edit as it was computed. It is applied through the server's command for that (see send-edit.ts). */
export interface ComputedEdit extends Pick<WorkspaceEdit, 'changes' | 'documentChanges'> {
  /** The checksums of the texts that it was computed for, by URI. */
  readonly checksums?: Readonly<Record<string, number>>
  /** Describes the whole edit, and may ask for a preview. */
  readonly annotation?: ChangeAnnotation
}

const getChecksum = memoize(({ text }: SourceFile): number => computeChecksum(text))

/** Each of the files must have a URI. */
export const listChecksums = (files: readonly SourceFile[], toUri: UriResolver): Readonly<Record<string, number>> =>
  Object.fromEntries(files.map(file => [toUri(file.path)!, getChecksum(file)]))

/** Returns undefined if one of the edited files has no URI. */
export function toWorkspaceEdit(
  edits: readonly TextEdit[],
  toUri: UriResolver,
  annotation?: ChangeAnnotation,
): ComputedEdit | undefined {
  const changes = new Map<string, ReturnType<typeof toTextEdit>[]>()
  for (const edit of edits) {
    const uri = toUri(edit.span.file.path)
    if (uri === undefined) return undefined
    addToGroup(changes, uri, toTextEdit(edit))
  }

  // Most code actions are only listed, and one may edit a thousand files.
  const getChecksums = lazy(() => listChecksums(unique(edits.map(({ span }) => span.file)), toUri))
  return {
    changes: Object.fromEntries(changes),
    get checksums() {
      return getChecksums()
    },
    ...(annotation && { annotation }),
  }
}

/**
 * Converts a fix that is offered in the file at `path`. Undo restores only that file, so the title counts the others,
 * and a fix that is not safe goes through the editor's preview.
 */
export function toFixEdit(
  { title, edits, safe }: Pick<QuickFix, 'title' | 'edits' | 'safe'>,
  path: string,
  toUri: UriResolver,
): { readonly title: string; readonly edit: ComputedEdit } | undefined {
  const others = unique(edits.map(({ span }) => span.file.path)).filter(other => other !== path).length
  const edit = toWorkspaceEdit(
    edits,
    toUri,
    others > 0 && !safe ? { label: title, needsConfirmation: true } : undefined,
  )
  return edit && { title: others > 0 ? `${title} – edits ${pluralize(others, 'other file')}` : title, edit }
}

export function toCodeAction(
  fix: QuickFix,
  diagnostics: readonly Diagnostic[],
  { file, toUri }: { readonly file: SourceFile; readonly toUri: UriResolver },
): CodeAction | undefined {
  // A suppression names the file that it goes into.
  const converted = toFixEdit(fix, fix.purpose === 'suppress' ? fix.edits[0]!.span.file.path : file.path, toUri)
  if (!converted) return undefined
  return {
    ...converted,
    kind: fix.purpose === 'refactor' ? CodeActionKind.RefactorRewrite : CodeActionKind.QuickFix,
    ...(diagnostics.length ? { diagnostics: [...diagnostics] } : {}),
    ...(fix.preferred ? { isPreferred: true } : {}),
  }
}
