/** The file edits of a plan's steps, as workspace edits for the files as they are now. */

import type { CreateFile, DeleteFile, TextDocumentEdit, WorkspaceEdit } from 'vscode-languageserver'
import type { LruCache } from '../core/cache/lru-cache.ts'
import { type FilledValues, fillValues } from '../core/format/fill-values.ts'
import type { PlannedFileChange, PlannedStep, PrintablePlan } from '../core/plans/plan.ts'
import { replaceChangedLines } from '../core/source/text-edit.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { PlanResponse } from './plan-requests.ts'
import { toLspRange, type UriResolver } from './to-lsp.ts'

export interface StepEdits extends Pick<PlannedStep, 'title' | 'files'> {
  /** Applying only a part of a step's edits would leave the files in a state that was not simulated. */
  readonly isManual: boolean
}

/**
 * The edits of the plans that the user may be working through, by request. A plan that is generated halfway can lack
 * later steps: once a dead seed is out of the seed lists, nothing shows that its replacement should be a seed again.
 */
export type RecentPlans = LruCache<string, readonly StepEdits[]>

export interface EditTarget {
  readonly snapshot: Snapshot
  readonly toUri: UriResolver
  readonly values: FilledValues
}

/** Lists the edits that are left to make, for each step. */
export function listStepEdits({ steps, progress }: PrintablePlan): readonly StepEdits[] {
  const { states = [], lines = [] } = progress ?? {}
  const isDone = (index: number) => states[index] === 'made' || states[index] === 'overtaken'
  const hasWrongEdit = lines.some(({ kind }) => kind === 'bad')

  return steps.map(({ title, files, pendingEdits }, index) => {
    if (isDone(index)) return { title, files: [], isManual: false }
    return { title, files, isManual: pendingEdits.length > 0 || (files.length > 0 && hasWrongEdit) }
  })
}

/** Returns the edit of a step if its files are as the plan expects, and the edits of all earlier steps are made. */
export function findStepEdit(steps: readonly StepEdits[], index: number, target: EditTarget): PlanResponse['next'] {
  const { snapshot, values } = target
  const fill = (text: string | undefined) => text && fillValues(text, values)
  const isPending = ({ path, before }: PlannedFileChange) =>
    fill(snapshot.parsed.get(path)?.file.text) === fill(before?.text)

  const step = steps[index]
  if (!step || step.isManual || step.files.length === 0 || !step.files.every(isPending)) return undefined
  if (steps.slice(0, index).some(({ files, isManual }) => isManual || files.some(isPending))) return undefined
  const edit = toPlanEdit(step.files, target)
  return edit && { number: index + 1, title: step.title, files: step.files.length, edit }
}

/** Returns undefined if a file has no URI. */
function toPlanEdit(files: readonly PlannedFileChange[], target: EditTarget): WorkspaceEdit | undefined {
  const { snapshot, toUri, values } = target
  const documentChanges: (CreateFile | DeleteFile | TextDocumentEdit)[] = []
  const start = { line: 0, character: 0 }

  for (const { path, before, text, edits: planned } of files) {
    const uri = toUri(path)
    if (uri === undefined) return undefined
    const textDocument = { uri, version: null }
    const current = snapshot.parsed.get(path)?.file
    const filled = fillValues(text ?? '', values)

    if (text === undefined) documentChanges.push({ kind: 'delete', uri })
    else if (current) {
      // A value moves the text after it, so the planned ranges no longer fit.
      const edits = current.text === before?.text && filled === text ? planned : [replaceChangedLines(current, filled)]
      const lspEdits = edits.map(({ span, newText }) => ({ range: toLspRange(span), newText }))
      documentChanges.push({ textDocument, edits: lspEdits })
    } else
      documentChanges.push(
        { kind: 'create', uri },
        { textDocument, edits: [{ range: { start, end: start }, newText: filled }] },
      )
  }
  return { documentChanges }
}
