/** Handler for `foretell/plan`, which returns the plan of a procedure or an edit, and the edits of its next step. */

import { keepBest } from '../../core/collections/lists.ts'
import { listPlanFields } from '../../core/editor/plan-fields.ts'
import { renderMarkdownText } from '../../core/format/escape.ts'
import { editPlanName, firstStartPlanName } from '../../core/format/plan-link.ts'
import type { Surface } from '../../core/format/text.ts'
import { type Cluster, hasKnownNodes } from '../../core/model/cluster/cluster.ts'
import { canSimulate } from '../../core/model/cluster/complete-cluster.ts'
import { getKnowledge } from '../../core/model/cluster/knowledge.ts'
import { allProcedures, describeProcedure } from '../../core/plans/all-procedures.ts'
import type { Procedure } from '../../core/plans/procedure.ts'
import { selectPlanClusters } from '../../core/plans/steps/assumed-nodes.ts'
import { hasEdits } from '../../core/reports/what-if/ask-what-if.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { PlanParams, PlanResponse, ProcedureItem } from '../protocol/plan-requests.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'
import { findStaleProblem } from '../requests/stale-files.ts'
import type { Analysis } from '../session/synced-workspace.ts'
import { findEditPlan, findProcedurePlan, type PlanInput, type PlanOutcome } from './find-plan.ts'
import { buildFirstStartPage } from './first-start-page.ts'
import { describePlan } from './plan-view.ts'

export const failedPlanResponse: PlanResponse = {
  problem: 'The plan could not be generated. See the Foretell log for details.',
  procedures: [],
  clusters: [],
  markdown: '',
}

const editItem: ProcedureItem = {
  name: editPlanName,
  summary: 'Deploy the edits that you have made',
  title: 'Deploy the edits that you have made',
  usage: '',
  keywords: 'the steps for your changes to the files',
  selects: [],
  isApplicable: true,
}

const listClusters = ({ clusters }: Snapshot): readonly Cluster[] =>
  keepBest(clusters.filter(canSimulate), hasKnownNodes)

function selectProcedure(snapshot: Snapshot, params: PlanParams) {
  const procedure = allProcedures.find(({ name }) => name === params.name)
  const name = params.cluster ?? listClusters(snapshot)[0]?.name
  const named = snapshot.clusters.filter(other => other.name === name)
  const [cluster] = procedure ? selectPlanClusters(procedure, {}, named) : named
  return { procedure, cluster }
}

/** Generates a plan, and the edit of the first step that has one. Without a name, only lists the procedures. */
export function handlePlanRequest(input: PlanInput, params: PlanParams, toUri: UriResolver): PlanResponse {
  const { snapshot, starts } = input
  const { cluster } = selectProcedure(snapshot, params)
  const listing = {
    procedures: [
      ...(starts?.base && hasEdits(starts.base.snapshot, snapshot) ? [editItem] : []),
      ...allProcedures.map(procedure => toProcedureItem(procedure, cluster)),
    ],
    clusters: listClusters(snapshot).map(({ name }) => name),
    markdown: '',
  }

  const problem = findStaleProblem(input)
  if (problem) return { ...listing, problem }
  if (params.name === undefined) return listing

  const { page, ...response } = buildResponse(input, params, toUri)
  return { ...listing, ...response, ...(page && { page: input.unsaved ? { ...page, unsaved: input.unsaved } : page }) }
}

function buildResponse(input: PlanInput, params: PlanParams, toUri: UriResolver): Partial<PlanResponse> {
  if (params.name === firstStartPlanName) return buildFirstStartPage(input.snapshot, input.undeployed)

  const outcome = findPlan(input, params)
  if ('plan' in outcome) return describePlan(outcome, input, params, toUri)

  // The page keeps its earlier steps, but its fields must follow the files.
  const start = params.files === undefined ? undefined : input.remembered?.get(params.files)
  const base = start ?? input.starts?.base?.snapshot
  const fields = base ? listPlanFields({ steps: [] }, base, input.snapshot, {}).fields : []
  return { ...outcome, ...(fields.length > 0 && { fields }) }
}

export function findPlan(input: PlanInput, params: PlanParams): PlanOutcome {
  if (params.name === editPlanName) return findEditPlan(input, params)

  const { procedure, cluster } = selectProcedure(input.snapshot, params)
  if (!procedure) return { problem: `Unknown procedure "${params.name}".` }
  if (!cluster) return { problem: 'No Cassandra cluster was found.' }
  return findProcedurePlan(input, { procedure, cluster }, params)
}

/** Generates a plan as a page, for a client that applies no edits. */
export function renderPlanPage(analysis: Analysis, params: PlanParams, surface: Surface): PlanResponse {
  return handlePlanRequest({ ...analysis, surface }, params, () => undefined)
}

/** Renders the plan that restarts all nodes, for each cluster. */
export function renderRestartPlans(analysis: Analysis): string {
  const { clusters } = analysis.snapshot
  const requests = clusters.length > 0 ? clusters.map(({ name }) => ({ cluster: name })) : [{}]
  return requests
    .map(request => renderPlanPage(analysis, { ...request, name: 'rolling-restart' }, 'terminal'))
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
