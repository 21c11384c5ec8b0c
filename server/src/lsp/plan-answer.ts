/** Answers a procedure for the workspace, and the files of the step that comes next. */
import type { CreateFile, DeleteFile, TextDocumentEdit, WorkspaceEdit } from 'vscode-languageserver'
import { allProcedures } from '../core/plans/all-procedures.ts'
import { planMarkdown } from '../core/plans/plan-markdown.ts'
import { planPage } from '../core/plans/plan-page.ts'
import { planRequestIn } from '../core/plans/plan-request.ts'
import { type PlannedFile, planOf } from '../core/plans/write-plan.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { PlanAnswer, PlanParams } from './custom-requests.ts'
import { toRange, type UriOf } from './to-lsp.ts'

export const noPlan: PlanAnswer = {
  problem: 'The plan failed; see the log of Foretell.',
  procedures: [],
  clusters: [],
  markdown: '',
}

/** Without a name the procedures are listed; a part of a plan that is done already is left behind. */
export function answerPlan(
  snapshot: Snapshot,
  { name, options = '', cluster: wanted }: PlanParams,
  uriOf: UriOf,
): PlanAnswer {
  const listed = {
    procedures: allProcedures.map(({ name, summary, usage }) => ({ name, summary, usage })),
    clusters: snapshot.clusters.map(cluster => cluster.name),
    markdown: '',
  }
  if (name === undefined) return listed
  const kind = allProcedures.find(each => each.name === name)
  const cluster = snapshot.clusters.find(each => wanted === undefined || each.name === wanted)
  if (!kind || !cluster) return { ...listed, problem: kind ? 'No cluster is described here.' : `There is no ${name}.` }
  const request = planRequestIn(options)
  const result = request.ok ? planOf(kind, request.value, { snapshot, cluster }) : request
  if (!result.ok) return { ...listed, problem: result.error }
  const plan = result.value
  const at = plan.steps.findIndex(({ files }) => files.length > 0)
  const next = plan.steps[at]
  const edit = next && editOf(next.files, uriOf)
  return {
    ...listed,
    markdown: planMarkdown(planPage(plan)),
    ...(edit ? { next: { number: at + 1, title: next.do, files: next.files.length, edit } } : {}),
  }
}

/** Undefined where a file has no address in the editor. */
function editOf(files: readonly PlannedFile[], uriOf: UriOf): WorkspaceEdit | undefined {
  const documentChanges: (CreateFile | DeleteFile | TextDocumentEdit)[] = []
  const start = { line: 0, character: 0 }
  for (const { path, before, text, edits } of files) {
    const uri = uriOf(path)
    if (uri === undefined) return undefined
    const textDocument = { uri, version: null }
    if (text === undefined) documentChanges.push({ kind: 'delete', uri })
    else if (before)
      documentChanges.push({ textDocument, edits: edits.map(({ at, newText }) => ({ range: toRange(at), newText })) })
    else
      documentChanges.push(
        { kind: 'create', uri },
        { textDocument, edits: [{ range: { start, end: start }, newText: text }] },
      )
  }
  return { documentChanges }
}
