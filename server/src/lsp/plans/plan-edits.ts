/** The file edits of a plan's steps, as workspace edits for the files as they are now. */

import type { CreateFile, DeleteFile, TextDocumentEdit } from 'vscode-languageserver'
import { listBegunFiles } from '../../core/change-review/edit-plan/begun-files.ts'
import { draftNextStep } from '../../core/change-review/edit-plan/next-step.ts'
import { type FilledValues, fillValues } from '../../core/format/fill-values.ts'
import { isStepMade, type PlannedFileChange, type PlannedStep, type PrintablePlan } from '../../core/plans/plan.ts'
import { replaceChangedLines } from '../../core/source/text-edit.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'
import { listChecksums } from '../edits/compute-edit.ts'
import type { PlanResponse } from '../protocol/plan-requests.ts'
import { toLspRange, type UriResolver } from '../protocol/to-lsp.ts'
import type { FoundPlan } from './find-plan.ts'

interface StepEdits extends Pick<PlannedStep, 'title' | 'files'> {
  /** Applying only a part of a step's edits would leave the files in a state that was not simulated. */
  readonly isManual: boolean
}

interface EditTarget {
  readonly snapshot: Snapshot
  readonly toUri: UriResolver
  readonly values: FilledValues
}

/** Lists the edits that are left to make, for each step. */
export function listStepEdits({ steps, progress }: PrintablePlan): readonly StepEdits[] {
  const { states = [] } = progress ?? {}
  const isDone = (index: number) => isStepMade(states[index])

  return steps.map(({ title, files, pendingEdits, shownEdits }, index) => {
    // A step may only deploy what the user has typed.
    if (isDone(index) || shownEdits?.every(({ isDeployment }) => isDeployment))
      return { title, files: [], isManual: false }
    return { title, files, isManual: pendingEdits.length > 0 }
  })
}

const changedFilesProblem =
  'The files have changed since this plan was made. If they do not have these edits yet, make them by hand.'

/** Returns the edit of the first open step. If the user has changed its files, it is drafted again on those. */
export function findNextEdit({ plan, named }: FoundPlan, target: EditTarget): Pick<PlanResponse, 'next' | 'noEdit'> {
  const steps = listStepEdits(plan)
  const index = steps.findIndex(({ files, isManual }) => isManual || files.length > 0)
  const step = steps[index]
  if (!step) return { noEdit: 'The files have these edits already.' }
  if (step.isManual) return { noEdit: `Finish step ${index + 1} first. The files do not have its edits yet.` }

  // A step that finishes the file of a copied host ends its errors.
  const { snapshot, values } = target
  const begun = listBegunFiles(plan.steps[index]!, snapshot).map(({ path }) => path)
  if (plan.progress?.lines.some(({ kind }) => kind === 'bad') && begun.length === 0)
    return { noEdit: 'First fix what the top of this page marks with ✗.' }

  const fill = (text: string | undefined) => text && fillValues(text, values)
  const isPending = ({ path, before, text }: PlannedFileChange) => {
    const current = snapshot.parsed.get(path)?.file.text
    return (plan.start?.typed && begun.includes(path)) || [before?.text, text].some(own => fill(own) === fill(current))
  }
  const draftAgain = () => {
    const drafted = named && plan.progress && draftNextStep(plan, named, snapshot, plan.cluster)
    return drafted?.ok && drafted.value.index === index ? drafted.value.files : undefined
  }

  const files = step.files.every(isPending) ? step.files : draftAgain()
  const edit = files && toPlanEdit(files, target, `Step ${index + 1}: ${step.title}`)
  return edit
    ? { next: { number: index + 1, title: step.title, files: files.length, edit } }
    : { noEdit: changedFilesProblem }
}

/** Returns undefined if a file has no URI. */
function toPlanEdit(files: readonly PlannedFileChange[], target: EditTarget, label: string): ComputedEdit | undefined {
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
      if (current.text === filled) continue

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

  const existing = files.flatMap(({ path }) => snapshot.parsed.get(path)?.file ?? [])
  return { documentChanges, checksums: listChecksums(existing, toUri), annotation: { label, needsConfirmation: true } }
}
