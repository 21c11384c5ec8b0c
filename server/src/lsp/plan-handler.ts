/** Handler for `foretell/plan`, which returns the plan of a procedure and the file edits of its next step. */

import type { CreateFile, DeleteFile, TextDocumentEdit, WorkspaceEdit } from 'vscode-languageserver'
import { LruCache } from '../core/cache/lru-cache.ts'
import { keepBest } from '../core/collections/lists.ts'
import { escapeControlCharacters, renderMarkdownText } from '../core/format/escape.ts'
import type { Surface } from '../core/format/text.ts'
import { type Cluster, hasKnownNodes } from '../core/model/cluster/cluster.ts'
import { canSimulate } from '../core/model/cluster/complete-cluster.ts'
import { getKnowledge } from '../core/model/cluster/knowledge.ts'
import { allProcedures, describeProcedure } from '../core/plans/all-procedures.ts'
import { selectPlanClusters } from '../core/plans/assumed-nodes.ts'
import { generatePlan } from '../core/plans/generate-plan.ts'
import type { Plan, PlannedFileChange, PlannedStep } from '../core/plans/plan.ts'
import { describePlanError } from '../core/plans/plan-error.ts'
import { renderPlanMarkdown } from '../core/plans/plan-markdown.ts'
import { buildPlanPage } from '../core/plans/plan-page.ts'
import { findDataLossQuestion, findNextQuestion } from '../core/plans/plan-questions.ts'
import { parsePlanRequest } from '../core/plans/plan-request.ts'
import type { Procedure } from '../core/plans/procedure.ts'
import { renderCoverageMarkdown } from '../core/reports/coverage-text.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { PlanParams, PlanResponse, ProcedureItem } from './custom-requests.ts'
import { findStaleProblem } from './stale-files.ts'
import type { Analysis } from './synced-workspace.ts'
import { toLspRange, type UriResolver } from './to-lsp.ts'

export const failedPlanResponse: PlanResponse = {
  problem: 'The plan could not be generated. See the Foretell log for details.',
  procedures: [],
  clusters: [],
  markdown: '',
}

interface StepEdits extends Pick<PlannedStep, 'title' | 'files'> {
  readonly isManual: boolean
}

/**
 * The edits of the plans that the user may be working through, by request. A plan that is generated halfway can lack
 * later steps: once a dead seed is out of the seed lists, nothing shows that its replacement should be a seed again.
 */
export type RecentPlans = LruCache<string, readonly StepEdits[]>

/** Returns the edit of a step if its files are as the plan expects, and the edits of all earlier steps are made. */
function findStepEdit(
  steps: readonly StepEdits[],
  title: string,
  { parsed }: Snapshot,
  toUri: UriResolver,
): PlanResponse['next'] {
  const index = steps.findIndex(step => step.title === title)
  const step = steps[index]
  const isPending = ({ path, before }: PlannedFileChange) => parsed.get(path)?.file.text === before?.text
  if (!step || step.isManual || !step.files.every(isPending)) return undefined
  if (steps.slice(0, index).some(({ files, isManual }) => isManual || files.some(isPending))) return undefined
  const edit = toPlanEdit(step.files, toUri)
  return edit && { number: index + 1, title, files: step.files.length, edit }
}

/** Generates a plan, and the edit of the first step that has one. Without a name, only lists the procedures. */
export function handlePlanRequest(
  analysis: Analysis,
  {
    name,
    options = '',
    answers,
    step,
    cluster: clusterName,
    surface = 'editor',
  }: PlanParams & { readonly surface?: Surface },
  toUri: UriResolver,
  recentPlans: RecentPlans,
): PlanResponse {
  const { snapshot } = analysis
  const procedure = allProcedures.find(candidate => candidate.name === name)
  const clusters = keepBest(snapshot.clusters.filter(canSimulate), hasKnownNodes)
  const named = snapshot.clusters.filter(other => other.name === (clusterName ?? clusters[0]?.name))
  const [cluster] = procedure ? selectPlanClusters(procedure, {}, named) : named

  const listing = {
    procedures: allProcedures.map(procedure => toProcedureItem(procedure, cluster)),
    clusters: clusters.map(cluster => cluster.name),
    markdown: '',
  }
  const problem = findStaleProblem(analysis)
  if (problem) return { ...listing, problem }
  if (name === undefined) return listing

  // A step of a plan that is under way gets its edit from the remembered plan, because a new one may lack the step.
  const key = JSON.stringify([name, clusterName, answers])
  const next = step === undefined ? undefined : findStepEdit(recentPlans.get(key) ?? [], step, snapshot, toUri)
  if (next) return { ...listing, next }

  if (!procedure) return { ...listing, problem: `Unknown procedure "${name}".` }
  if (!cluster) return { ...listing, problem: 'No Cassandra cluster was found.' }

  // Without the wizard's answers, the options come in the syntax of the command line.
  if (!answers) {
    const request = parsePlanRequest(options)
    const result = request.ok ? generatePlan(procedure, request.value, { snapshot, cluster }, surface) : request
    if (!result.ok) return { ...listing, problem: describePlanError(result.error, 'flags') }
    return { ...listing, ...describePlan(result.value, snapshot, toUri) }
  }

  // The wizard sends all its answers each time, and gets the next question until none is left.
  const state = findNextQuestion(procedure, cluster, answers)
  if (!state.ok) return { ...listing, problem: state.error }
  if ('question' in state.value) return { ...listing, question: state.value.question }

  const result = generatePlan(procedure, state.value.request, { snapshot, cluster }, surface)
  if (result.ok && step === undefined)
    recentPlans.set(
      key,
      result.value.steps.map(({ title, files, pendingEdits }) => ({ title, files, isManual: pendingEdits.length > 0 })),
    )
  if (result.ok) return { ...listing, ...describePlan(result.value, snapshot, toUri) }

  // If the plan was rejected because it would lose data, one more question lets the user accept that.
  const question = findDataLossQuestion(result.error)
  return {
    ...listing,
    problem: describePlanError(result.error, 'answers'),
    ...(question ? { question } : {}),
  }
}

/** Generates a plan as a page, for a client that applies no edits. */
export function renderPlanPage(analysis: Analysis, params: PlanParams, surface: Surface): PlanResponse {
  return handlePlanRequest(analysis, { ...params, surface }, () => undefined, new LruCache(1))
}

/** Renders the plan that restarts all nodes, for each cluster. */
export function renderRestartPlans(analysis: Analysis, surface: Surface): string {
  const { clusters } = analysis.snapshot
  const requests = clusters.length > 0 ? clusters.map(({ name }) => ({ cluster: name })) : [{}]
  return requests
    .map(request => renderPlanPage(analysis, { ...request, name: 'rolling-restart' }, surface))
    .map(({ markdown, problem }) => (problem === undefined ? markdown : renderMarkdownText(problem)))
    .join('\n\n')
}

function toProcedureItem(procedure: Procedure, cluster: Cluster | undefined): ProcedureItem {
  const { name, summary, usage, keywords, options, needsMesh, acceptsAssumedNodes } = procedure
  return {
    name,
    summary: describeProcedure(procedure),
    usage,
    title: summary,
    keywords,
    selects: options.flatMap(option =>
      option.key !== 'new' && option.listChoices && !option.isMultiple ? option.key : [],
    ),
    isApplicable:
      cluster && getKnowledge(cluster).hosts !== 'files'
        ? acceptsAssumedNodes === true
        : !needsMesh || cluster?.mesh !== undefined,
  }
}

function describePlan(
  plan: Plan,
  { coverage }: Snapshot,
  toUri: UriResolver,
): Pick<PlanResponse, 'markdown' | 'page' | 'next'> {
  // Applying only a part of a step's edits would leave the files in a state that was not simulated.
  const editableSteps = plan.steps.flatMap(({ files, pendingEdits }, index) =>
    files.length > 0 && pendingEdits.length === 0 ? index + 1 : [],
  )
  const number = plan.steps.findIndex(({ files, pendingEdits }) => files.length + pendingEdits.length > 0) + 1
  const next = plan.steps[number - 1]
  const edit = next && editableSteps.includes(number) ? toPlanEdit(next.files, toUri) : undefined
  const page = buildPlanPage(plan, { isVerbose: true })
  // Commands are copied to a terminal, so they must not hide anything.
  const steps = page.steps.map(step => ({
    ...step,
    lines: step.lines.map(line => ({
      ...line,
      text: escapeControlCharacters(line.text),
      ...(line.diff && { diff: line.diff.map(({ kind, text }) => ({ kind, text: escapeControlCharacters(text) })) }),
    })),
  }))
  return {
    markdown: renderPlanMarkdown(buildPlanPage(plan)) + renderCoverageMarkdown(coverage, plan.surface),
    page: { ...page, steps, editableSteps, coverage },
    ...(next && edit ? { next: { number, title: next.title, files: next.files.length, edit } } : {}),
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
