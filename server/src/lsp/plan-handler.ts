/** Handler for `foretell/plan`, which returns the plan of a procedure and the file edits of its next step. */

import type { CreateFile, DeleteFile, TextDocumentEdit, WorkspaceEdit } from 'vscode-languageserver'
import { allProcedures } from '../core/plans/all-procedures.ts'
import { generatePlan } from '../core/plans/generate-plan.ts'
import type { PlannedFileChange } from '../core/plans/plan.ts'
import { renderPlanMarkdown } from '../core/plans/plan-markdown.ts'
import { buildPlanPage } from '../core/plans/plan-page.ts'
import { parsePlanRequest } from '../core/plans/plan-request.ts'
import { renderCoverageMarkdown } from '../core/reports/coverage-text.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { PlanParams, PlanResponse } from './custom-requests.ts'
import { toLspRange, type UriResolver } from './to-lsp.ts'

export const failedPlanResponse: PlanResponse = {
  problem: 'The plan could not be generated. See the Foretell log for details.',
  procedures: [],
  clusters: [],
  markdown: '',
}

/** Generates a plan, and the edit of the first step that has one. Without a name, only lists the procedures. */
export function handlePlanRequest(
  snapshot: Snapshot,
  { name, options = '', cluster: clusterName }: PlanParams,
  toUri: UriResolver,
): PlanResponse {
  const listing = {
    procedures: allProcedures.map(({ name, summary, usage }) => ({ name, summary, usage })),
    clusters: snapshot.clusters.map(cluster => cluster.name),
    markdown: '',
  }
  if (name === undefined) return listing
  const procedure = allProcedures.find(candidate => candidate.name === name)
  const cluster = snapshot.clusters.find(candidate => clusterName === undefined || candidate.name === clusterName)
  if (!procedure || !cluster)
    return { ...listing, problem: procedure ? 'No Cassandra cluster was found.' : `Unknown procedure "${name}".` }
  const request = parsePlanRequest(options)
  const result = request.ok ? generatePlan(procedure, request.value, { snapshot, cluster }) : request
  if (!result.ok) return { ...listing, problem: result.error }
  const plan = result.value
  const nextIndex = plan.steps.findIndex(({ files, pendingEdits }) => files.length + pendingEdits.length > 0)
  const next = plan.steps[nextIndex]
  // Applying only a part of a step's edits would leave the files in a state that was not simulated.
  const edit = next?.pendingEdits.length === 0 ? toPlanEdit(next.files, toUri) : undefined
  return {
    ...listing,
    markdown: renderPlanMarkdown(buildPlanPage(plan)) + renderCoverageMarkdown(snapshot.coverage),
    ...(next && edit ? { next: { number: nextIndex + 1, title: next.title, files: next.files.length, edit } } : {}),
  }
}

/** Converts planned files to a workspace edit. Returns undefined if a file has no URI. */
function toPlanEdit(files: readonly PlannedFileChange[], toUri: UriResolver): WorkspaceEdit | undefined {
  const documentChanges: (CreateFile | DeleteFile | TextDocumentEdit)[] = []
  const start = { line: 0, character: 0 }
  for (const { path, before, text, edits } of files) {
    const uri = toUri(path)
    if (uri === undefined) return undefined
    const textDocument = { uri, version: null }
    if (text === undefined) documentChanges.push({ kind: 'delete', uri })
    else if (before)
      documentChanges.push({
        textDocument,
        edits: edits.map(({ span, newText }) => ({ range: toLspRange(span), newText })),
      })
    else
      documentChanges.push(
        { kind: 'create', uri },
        { textDocument, edits: [{ range: { start, end: start }, newText: text }] },
      )
  }
  return { documentChanges }
}
