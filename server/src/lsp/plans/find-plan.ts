/** Finds the plan that a request means, by the code of `foretell plan`: that of the edit, or that of a procedure. */

import { type EditAnswer, planEdit } from '../../core/change-review/edit-plan/plan-edit.ts'
import { type Revision, resumePlan } from '../../core/change-review/edit-plan/resume-plan.ts'
import { describeUndeployedStart } from '../../core/change-review/edit-plan/undeployed-start.ts'
import { ok } from '../../core/control-flow/result.ts'
import type { FileComparer } from '../../core/editor/copied-keys.ts'
import { fillField } from '../../core/editor/fill-field.ts'
import { listPlanFields } from '../../core/editor/plan-fields.ts'
import { editPlanName } from '../../core/format/plan-link.ts'
import type { Surface } from '../../core/format/text.ts'
import type { Cluster } from '../../core/model/cluster/cluster.ts'
import { allProcedures } from '../../core/plans/all-procedures.ts'
import { generatePlan } from '../../core/plans/generate-plan.ts'
import { followPlanCluster, type NamedPlanRequest } from '../../core/plans/named-plan.ts'
import type { PrintablePlan } from '../../core/plans/plan.ts'
import { describePlanError } from '../../core/plans/plan-error.ts'
import type { NewHost, Procedure } from '../../core/plans/procedure.ts'
import { listCandidateProcedures } from '../../core/plans/requests/candidate-procedures.ts'
import { findDataLossQuestion, findNextQuestion } from '../../core/plans/requests/plan-questions.ts'
import { parsePlanRequest } from '../../core/plans/requests/plan-request.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { UndeployedStatement } from '../../core/workspace/workspace-options.ts'
import type { PlanParams, PlanResponse } from '../protocol/plan-requests.ts'
import type { Analysis } from '../session/synced-workspace.ts'
import { identifyFiles, type PlanStarts, type RememberedFiles } from './plan-starts.ts'

export interface PlanInput extends Analysis {
  readonly surface: Surface
  /** A client without pages has neither. */
  readonly starts?: PlanStarts
  readonly remembered?: RememberedFiles
  readonly today?: string
  /** The number of files with unsaved edits. */
  readonly unsaved?: number
  readonly areFilesEqual?: FileComparer
  readonly undeployed?: UndeployedStatement | undefined
}

export interface FoundPlan {
  readonly plan: PrintablePlan
  /** Gives this plan again, also after its steps were committed. */
  readonly params: PlanParams
  /** The files before its first step. */
  readonly start: Snapshot
  readonly named?: NamedPlanRequest
  /** Set if the plan was made from an edit. */
  readonly answer?: EditAnswer
  readonly notes: readonly string[]
  /** About the `values` of `params`, by placeholder. */
  readonly warnings?: Readonly<Record<string, string>>
  /** It may lack steps, because nothing shows where it began. */
  readonly isHalfway?: boolean
}

export type PlanOutcome = FoundPlan | Pick<PlanResponse, 'problem' | 'question'>

const noBaseProblem =
  'Foretell cannot see your edit without the deployed files. Run the command "Compare with Branch…" to select them.'

export function findEditPlan(input: PlanInput, params: PlanParams): PlanOutcome {
  const { snapshot, starts, surface, today } = input
  const { cluster, since } = params
  if (!starts?.base) return { problem: noBaseProblem }

  // Once the edit is committed, its procedure looks back by itself. Any other plan keeps its base.
  const isCommitted = since !== undefined && starts.head !== undefined && since !== starts.head
  const procedure = isCommitted && allProcedures.find(({ name }) => name === params.procedure)
  const resumed = procedure && params.request && resume(input, { procedure, request: params.request }, params)
  if (resumed && 'plan' in resumed) return resumed

  const base = isCommitted ? starts.open(since) : starts.base
  if (!base) return { problem: 'The commit at which this plan starts cannot be read.' }
  const result = planEdit(base.snapshot, snapshot, { cluster, surface, today, baseName: base.name })
  if (!result.ok) return { problem: describePlanError(result.error, 'answers') }

  // What belongs to no cluster is a part of the plan that any of them gets.
  const answer = result.value
  if (answer.plans.length > 1) return { question: askForCluster(answer.plans) }

  const plan = answer.plans[0]!
  return {
    plan,
    answer,
    start: base.snapshot,
    notes: isCommitted ? [`This plan starts at commit ${base.name}.`] : [],
    params: {
      name: editPlanName,
      cluster: snapshot.clusters.length > 1 ? (cluster ?? (plan.cluster || undefined)) : undefined,
      since: isCommitted ? since : starts.head,
      ...findOnlyProcedure(answer),
    },
  }
}

const askForCluster = (plans: readonly PrintablePlan[]): NonNullable<PlanResponse['question']> => ({
  id: 'cluster',
  prompt: 'Your edit changes several clusters. Select one',
  choices: plans.flatMap(({ cluster }) => (cluster === '' ? [] : { value: cluster, label: cluster })),
})

function findOnlyProcedure({ plans: [plan], report }: EditAnswer): Pick<PlanParams, 'procedure' | 'request'> {
  const change = report.review.byCluster.find(({ cluster }) => cluster?.before.name === plan!.cluster)?.cluster
  const [only, other] = (change ? listCandidateProcedures(change) : []).filter(({ name }) => name === plan!.name)
  return only && !other ? { procedure: only.name, request: only.request } : {}
}

export function findProcedurePlan(
  input: PlanInput,
  { procedure, cluster }: { readonly procedure: Procedure; readonly cluster: Cluster },
  params: PlanParams,
): PlanOutcome {
  const { options = '', answers } = params

  // The wizard sends all its answers each time, and gets the next question until none is left.
  const state = answers && findNextQuestion(procedure, cluster, answers)
  if (state && !state.ok) return { problem: state.error }
  if (state && 'question' in state.value) return state.value

  // Without the wizard's answers, the options come in the syntax of the command line.
  const known = state && 'request' in state.value ? state.value.request : params.request
  const request = known ? ok(known) : parsePlanRequest(options)
  if (!request.ok) return { problem: describePlanError(request.error, 'flags') }

  const find = (hosts: readonly NewHost[]): PlanOutcome => {
    const named = { procedure, request: { ...request.value, hosts } }
    const resumed = resume(input, named, { ...params, cluster: cluster.name })
    return 'plan' in resumed ? resumed : startPlan(input, named, cluster, { ...params, ...resumed })
  }

  const { hosts } = request.value
  if (!answers || hosts.every(({ endpoint }) => endpoint === undefined)) return find(hosts)
  const found = find(hosts.map(({ endpoint: _, ...host }) => host))
  return ('plan' in found && enterEndpoints(input.snapshot, found, hosts)) || find(hosts)
}

/**
 * Enters the wizard's endpoints in the fields of a plan that lacks them. So they get the check of a field, and can be
 * corrected there. Returns undefined if one of them has no empty field.
 */
function enterEndpoints(files: Snapshot, found: FoundPlan, hosts: readonly NewHost[]): PlanOutcome | undefined {
  const { fields } = listPlanFields(found.plan, found.start, files, {})
  const findPlannedFiles = () => found.plan.steps.at(-1)?.after?.snapshot
  const values: Record<string, string> = {}
  const warnings: Record<string, string> = {}

  for (const { name, endpoint } of hosts) {
    if (endpoint === undefined) continue
    const field = fields.find(({ host, key, files }) => host === name && key === 'Endpoint' && files === 0)
    if (!field) return undefined

    const filled = fillField(files, { field, value: endpoint }, { findPlannedFiles, values })
    if (!filled.ok) return { problem: filled.error.problem }
    values[field.placeholder] = filled.value.value
    if (filled.value.warning !== undefined) warnings[field.placeholder] = filled.value.warning
  }
  return { ...found, params: { ...found.params, values }, warnings }
}

const toParams = ({ procedure, request }: NamedPlanRequest, cluster: string): PlanParams => ({
  name: procedure.name,
  request,
  cluster,
})

/** If the files have some edits of the plan already, it starts before them. */
function resume(
  { snapshot, starts, remembered, surface, today }: PlanInput,
  named: NamedPlanRequest,
  { cluster, since, files }: PlanParams,
): FoundPlan | Pick<FoundPlan, 'notes'> {
  const walk = (revisions: Iterable<Revision>) => resumePlan(named, snapshot, revisions, { cluster, surface, today })
  const toFound = (answer: EditAnswer, commit: string | undefined, notes: readonly string[]): FoundPlan => {
    const plan = answer.plans[0]!
    const params = { ...toParams(named, cluster ?? plan.cluster), since: commit, files }
    return { plan, answer, named, params, notes, start: answer.report.review.aligned.before }
  }

  const history = starts?.getHistory(since)
  const { answer, start, notes: own = [] } = history ? walk(history.walkBack()) : {}
  const notes = [...own, history?.describeLimit(answer !== undefined) ?? []].flat()
  if (answer) return toFound(answer, starts!.resolve(start!), notes)

  // A page knows where it began, even if a commit has mixed one of its steps with other edits.
  const first = files === undefined ? undefined : remembered?.get(files)
  const commit = !first && since !== undefined && since !== starts?.head ? starts?.open(since) : undefined
  const revision = first ? { name: 'the files before this plan', snapshot: first } : commit
  const begun = revision && walk([revision]).answer
  return begun ? toFound(begun, since, []) : { notes }
}

function startPlan(
  { snapshot, starts, remembered, surface, undeployed }: PlanInput,
  named: NamedPlanRequest,
  cluster: Cluster,
  { answers, request, files, notes }: PlanParams & Pick<FoundPlan, 'notes'>,
): PlanOutcome {
  const result = generatePlan(named.procedure, named.request, { snapshot, cluster }, surface)
  if (!result.ok) {
    // If the plan was rejected because it would lose data, one more question lets the user accept that.
    const question = answers && findDataLossQuestion(result.error)
    const problem = describePlanError(result.error, answers || request ? 'answers' : 'flags')
    return { problem: [problem, ...notes].join(' '), ...(question && { question }) }
  }

  const base = starts?.base
  const isDeployed = base && !undeployed && followPlanCluster(named, base.snapshot, snapshot, cluster.name).ok
  const problem = isDeployed ? describeUndeployedStart(result.value, base, snapshot) : undefined
  if (problem !== undefined) return { problem }

  const current = identifyFiles(snapshot)
  const isHalfway = !isDeployed && files !== undefined && files !== current && !remembered?.get(files)
  remembered?.set(current, snapshot)
  const params = { ...toParams(named, cluster.name), since: starts?.head, files: current }
  return { plan: result.value, named, params, notes, start: snapshot, isHalfway }
}
