/**
 * The steps of the *Plan a Change…* wizard: the cluster, the procedure, and then the questions that the server derives
 * from that procedure. This file does not use the editor's API.
 */
import { editPlanName } from '../../server/src/core/format/plan-link.ts'
import { looksLikeKey } from '../../server/src/core/strings/key-like.ts'
import type { PlanParams, PlanQuestion, PlanResponse } from './server-requests.ts'

export const back = Symbol('back')

export interface WizardPrompt {
  readonly title: string
  readonly question: PlanQuestion
  /** A second line for each choice, by value. It can be searched too. */
  readonly details?: ReadonlyMap<string, string>
  /** The user's earlier answer to this question, or else its suggestion. */
  readonly value: string | undefined
  readonly error: string | undefined
  readonly canGoBack: boolean
}

interface UnfinishedPlan {
  readonly id: string
  readonly title: string
  /** Such as `Step 2 of 3`. */
  readonly progress: string
}

export interface WizardHost {
  request(params: PlanParams): Promise<PlanResponse>
  /** Resolves to undefined if the user cancels. */
  ask(prompt: WizardPrompt): Promise<string | typeof back | undefined>
  /** Explains why there is no plan, and resolves to the button that the user selects. */
  showProblem(problem: string, buttons: readonly string[]): Promise<string | undefined>
  migrateFiles(): Promise<void>
  /** The plans that have steps left. They are listed before the procedures. */
  readonly unfinished: readonly UnfinishedPlan[]
  continuePlan(id: string): void
}

/** Answers by question id. The ids `cluster`, `document` and `procedure` are the wizard's own. */
export type WizardAnswers = Readonly<Record<string, string>>

interface Answer {
  readonly question: PlanQuestion
  readonly value: string
}

interface WizardState {
  readonly history: readonly Answer[]
  /** The answers that were taken back, the latest first. */
  readonly undone: readonly Answer[]
  /** Why the server rejected the latest of them. */
  readonly error?: string
}

const wizardTitle = 'Plan a Change'

/** Listed with the procedures, although it edits the files at once. */
const migration = {
  name: 'migrate-files',
  title: 'Migrate the files to another Cassandra version',
  keywords: 'Renames and removes settings',
}

/** Runs the wizard, and skips the questions that `preset` answers. Resolves to undefined if the user cancels. */
export async function runPlanWizard(host: WizardHost, preset: WizardAnswers): Promise<PlanResponse | undefined> {
  const { clusters } = await host.request(preset.document ? { document: preset.document } : {})
  // An edit may be about a mesh, or about a cluster that is gone.
  const isEdit = preset.procedure === editPlanName
  if (clusters.length === 0 && !isEdit)
    return void (await host.showProblem('No Cassandra cluster was found. Open the folder with its configuration.', []))
  for (let state: WizardState | undefined = { history: [], undone: [] }; state; ) {
    const params = toPlanParams(preset, state)
    if (params.cluster === undefined && clusters.length > 1 && !isEdit) {
      state = await ask(host, state, buildClusterPrompt(clusters))
      continue
    }
    if (params.name === migration.name) return void (await host.migrateFiles())
    if (host.unfinished.some(({ id }) => id === params.name)) return void host.continuePlan(params.name!)

    const response = await host.request(params)
    if (response.page) return response
    state = await (response.problem === undefined
      ? ask(host, state, buildPrompt(response, params, host.unfinished))
      : resolveProblem(host, state, response.problem, response.question))
  }
  return undefined
}

function toPlanParams(preset: WizardAnswers, { history }: WizardState): PlanParams {
  const given = Object.fromEntries(history.map(({ question, value }) => [question.id, value]))
  const { cluster, document, procedure: name, ...answers } = { ...preset, ...given }
  return {
    answers,
    ...(document && { document }),
    ...(cluster === undefined ? {} : { cluster }),
    ...(name === undefined ? {} : { name }),
  }
}

const goBack = ({ history, undone }: WizardState): WizardState => ({
  history: history.slice(0, -1),
  // A refused key must not return to the screen.
  undone: [...history.slice(-1).map(last => (looksLikeKey(last.value) ? { ...last, value: '' } : last)), ...undone],
})

async function ask(host: WizardHost, state: WizardState, prompt: Prompt): Promise<WizardState | undefined> {
  const { history, undone, error } = state
  const earlier = undone.find(({ question }) => question.id === prompt.question.id)?.value ?? prompt.question.suggestion
  const value = await host.ask({ ...prompt, value: earlier, error, canGoBack: history.length > 0 })
  if (value === undefined) return undefined
  if (value === back) return goBack(state)

  // Another procedure asks other things under the same ids, such as `to`.
  const isOtherProcedure = prompt.question.id === 'procedure' && value !== earlier
  return { undone: isOtherProcedure ? [] : undone, history: [...history, { question: prompt.question, value }] }
}

/** `override` is the question with which the user can get the plan despite the problem. */
async function resolveProblem(
  host: WizardHost,
  state: WizardState,
  problem: string,
  override: PlanQuestion | undefined,
): Promise<WizardState | undefined> {
  const last = state.history.at(-1)
  // An error about typed text fits below its input box, where the user can correct it.
  if (last && !last.question.choices && !override) return { ...goBack(state), error: problem }
  const choices = new Map(override?.choices?.map(({ label, value }) => [label ?? value, value]))
  // Back comes first, so that Enter never accepts a loss of data.
  const button = await host.showProblem(problem, [...(last || override ? ['Back'] : []), ...choices.keys()])
  const value = choices.get(button ?? '')
  if (override && value !== undefined)
    return { undone: state.undone, history: [...state.history, { question: override, value }] }
  return last && button === 'Back' ? goBack(state) : undefined
}

type Prompt = Pick<WizardPrompt, 'title' | 'question' | 'details'>

const buildClusterPrompt = (clusters: readonly string[]): Prompt => ({
  title: wizardTitle,
  question: {
    id: 'cluster',
    prompt: 'Select the cluster',
    choices: clusters.map(value => ({ value, label: value })),
  },
})

function buildPrompt(
  { procedures, question }: PlanResponse,
  { name, answers = {} }: PlanParams,
  unfinished: readonly UnfinishedPlan[],
): Prompt {
  const subjects = [answers.keyspace, answers.dc, answers.node].filter(Boolean).join(', ')
  const addSubjects = (title: string) => (subjects === '' ? title : `${title}: ${subjects}`)
  if (question)
    return { title: addSubjects(procedures.find(item => item.name === name)?.title ?? wizardTitle), question }
  const offered = [
    ...procedures.filter(
      ({ isApplicable, selects }) => isApplicable && Object.keys(answers).every(id => selects.includes(id)),
    ),
    ...(subjects === '' ? [migration] : []),
  ]
  return {
    title: addSubjects(wizardTitle),
    question: {
      id: 'procedure',
      prompt: 'Select a change, or search for a term such as replication, bootstrap or failover',
      choices: [
        ...(subjects === '' ? unfinished : []).map(({ id, title, progress }) => ({
          value: id,
          label: `Continue: ${title}`,
          description: progress,
        })),
        ...offered.map(({ name, title }) => ({ value: name, label: title, description: name })),
      ],
    },
    details: new Map(offered.map(({ name, keywords }) => [name, keywords])),
  }
}
