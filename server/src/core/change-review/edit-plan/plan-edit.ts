/**
 * The plan of an edit: the steps that take a running cluster from a base revision to the user's files. It is generated
 * from the base by the usual procedures, and the user's files are then compared with each step.
 */

import { unique } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { nameCommand } from '../../format/commands.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { renderOn, type Surface, text } from '../../format/text.ts'
import { capitalize } from '../../format/text-format.ts'
import { getNodeFilePaths } from '../../model/node/node.ts'
import { generateNamedPlan, type NamedPlanRequest } from '../../plans/named-plan.ts'
import type { Plan, PlanSummaryLine } from '../../plans/plan.ts'
import { describePlanError, type PlanError } from '../../plans/plan-error.ts'
import { formatPlanRequest } from '../../plans/plan-request.ts'
import { joinSavedOutputPlans } from '../../plans/saved-output/saved-output-plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildChangeReport } from '../change-report.ts'
import { withAlignedOutput } from './align-edit.ts'
import { type Chain, chainProcedures, listOpenEdits } from './chain-procedures.ts'
import { type ComparedPlan, compareWithSteps, type Edit } from './compare-steps.ts'
import {
  compareStates,
  type Difference,
  hasNoEffect,
  listComparedClusters,
  listDifferences,
  needsOnlyRestart,
  needsStep,
} from './differences.ts'
import { reviewEdit } from './edit-findings.ts'
import { listConditions } from './other-readings.ts'
import {
  describeReleases,
  describeStepless,
  describeTypedKeys,
  describeUnmatched,
  formatEdits,
  toDo,
  unknownCommandsLine,
} from './progress-lines.ts'
import { listReleases, listStepStates } from './step-states.ts'

export interface EditPlanOptions {
  /** Without it, the edit decides which procedures are needed. */
  readonly named?: NamedPlanRequest | undefined
  readonly cluster?: string | undefined
  readonly surface?: Surface
  /** A `YYYY-MM-DD` date, which decides whether a suppression has expired. */
  readonly today?: string | undefined
  /** The arguments that select the same files, and the same base, in a later `foretell plan`. */
  readonly again?: { readonly files: readonly string[]; readonly base: string; readonly isBaseGiven: boolean }
}

export type EditPlan =
  | { readonly kind: 'plan'; readonly plan: Plan }
  /** The edit needs no steps. `isIdle` is set if it does nothing to a cluster. */
  | { readonly kind: 'none'; readonly text: string; readonly isIdle: boolean }

/** Fails with the reason if the edit needs steps that Foretell cannot give. */
export function planEdit(base: Snapshot, edited: Snapshot, options: EditPlanOptions = {}): Result<EditPlan> {
  return withAlignedOutput(
    base,
    edited,
    (...aligned) => planAlignedEdit(...aligned, options),
    result => (result.ok && result.value.kind === 'plan' ? result.value.plan : undefined),
  )
}

function planAlignedEdit(base: Snapshot, edited: Snapshot, options: EditPlanOptions): Result<EditPlan> {
  const { named, surface = 'terminal' } = options
  if (named) {
    const plan = generateNamedPlan(named, base, options.cluster, surface)
    if (!plan.ok) return err(describeError(plan.error, options))
    const edit = createEdit(base, edited, plan.value.cluster)
    return ok({ kind: 'plan', plan: addProgress([compareWithSteps(plan.value, edit)], edit, options) })
  }

  const selected = selectEditedCluster(base, edited, options)
  if (!selected.ok) return selected
  const edit = createEdit(base, edited, selected.value?.name ?? '')

  const fatal = edit.differences.filter(({ change }) => change.nodes.length > 0 && isFatal(change))
  if (fatal.length > 0) return refuse([`A node with data cannot take your edit of ${formatEdits(fatal)}.`], options)

  const chain: Chain = selected.value
    ? chainProcedures(edit, { snapshot: base, cluster: selected.value }, surface)
    : { parts: [], restarted: [], refusals: [] }
  return chain.parts.length > 0
    ? ok({ kind: 'plan', plan: joinChain(chain, edit, options) })
    : explainNoPlan(chain, edit, options)
}

export const createEdit = (base: Snapshot, edited: Snapshot, cluster: string): Edit => ({
  base,
  edited,
  cluster,
  differences: listDifferences(base, edited, cluster),
})

const isFatal = ({ takesEffect }: Difference['change']) => takesEffect === 'refused' || takesEffect === 'loses-data'

const describeError = (error: PlanError, { surface }: EditPlanOptions): string =>
  describePlanError(error, surface === 'editor' ? 'answers' : 'flags')

function refuse(reasons: readonly string[], { surface = 'terminal' }: EditPlanOptions): Result<never> {
  const review = renderOn(surface, text`Before you deploy it, review it with ${nameCommand('diff')}.`)
  return err(joinSentences('Foretell has no plan for this edit.', ...reasons, review))
}

/** Returns the cluster of the base that the edit changes. */
function selectEditedCluster(base: Snapshot, edited: Snapshot, { cluster: name }: EditPlanOptions) {
  const clusters = listComparedClusters(compareStates(base, edited))
  if (name !== undefined) {
    const named = clusters.find(({ before, after }) => before.name === name || after.name === name)
    return named ? ok(named.before) : err(`The base has no cluster ${name}, so no running cluster is changed.`)
  }

  const isEdited = ({ before }: (typeof clusters)[number]) =>
    listDifferences(base, edited, before.name).some(
      difference =>
        difference.unit.kind !== 'file' &&
        !hasNoEffect(difference) &&
        (difference.unit.kind !== 'keyspace' || before.keyspaces.some(other => other.name === difference.unit.name)),
    )
  const changed = clusters.length === 1 ? clusters : clusters.filter(isEdited)
  const names = changed.map(({ after }) => after.name).join(', ')
  return changed.length > 1
    ? err(`The edit changes several clusters. Choose one with --cluster: ${names}`)
    : ok(changed[0]?.before)
}

function explainNoPlan({ refusals }: Chain, edit: Edit, options: EditPlanOptions): Result<EditPlan> {
  const lines = reviewFiles(edit, [], options)
  const unplaced = edit.differences.filter(other => needsStep(other) && !needsOnlyRestart(other))
  const problems = [
    ...(unplaced.length > 0 ? [`No procedure covers your edit of ${formatEdits(unplaced)}.`] : []),
    ...lines.filter(({ kind }) => kind !== 'to do').map(line => line.text),
  ]
  if (problems.length > 0 || edit.differences.some(needsStep))
    return refuse([...problems, ...refusals.map(error => describeError(error, options))], options)

  const notes = [...describeStepless(edit.differences), ...lines].map(line => line.text)
  const start =
    notes.length > 0 ? 'The edit needs no plan.' : 'There is nothing to do, because no edit changes a running cluster.'
  return ok({ kind: 'none', text: joinSentences(start, ...notes), isIdle: notes.length === 0 })
}

function joinChain({ parts, restarted, refusals }: Chain, edit: Edit, options: EditPlanOptions): Plan {
  const plan = addProgress(parts, edit, options, restarted)
  const { lines, states } = plan.progress!
  const firstRestart = plan.steps.length - parts.at(-1)!.plan.steps.length + 2
  const isComplete = lines.every(({ kind }) => kind === 'to do')
  const reasons = isComplete ? [] : unique(refusals.map(error => describeError(error, options)))

  // Once the edit is committed, only a named procedure looks back by itself.
  const { again, cluster } = options
  const [{ candidate }, second] = [parts[0]!, parts[1]]
  const isNamed = !second && restarted.length === 0
  const selection = joinSentences(
    isNamed && formatPlanRequest(candidate.name, candidate.request),
    (!isNamed || again?.isBaseGiven) && again?.base,
  )
  const several = edit.edited.clusters.length > 1 && `--cluster ${quoteShellWord(cluster ?? edit.cluster)}`
  const command = again && code(joinSentences('foretell plan', selection, ...again.files, several))

  return {
    ...plan,
    progress: {
      states,
      lines: [
        ...lines,
        ...reasons.map(toDo),
        ...(restarted.length > 0
          ? [
              toDo(
                `Deploy your edit of ${formatEdits(restarted)} to each node just before it restarts, from step ${firstRestart} on.`,
              ),
            ]
          : []),
        ...parts.flatMap(part => listConditions(part.candidate, plan.surface)).map(toDo),
        ...(command ? [toDo(`To get this plan again, run ${command}.`)] : []),
      ],
    },
  }
}

/** Joins the plans, and compares them with the user's files. `settled` are the edits that need no further step. */
export function addProgress(
  parts: readonly ComparedPlan[],
  edit: Edit,
  options: EditPlanOptions,
  settled: readonly Difference[] = [],
): Plan {
  const plan = joinPlans(
    parts.map(part => part.plan),
    edit,
  )
  const releases = listReleases(parts)

  // A later procedure may have the value that an earlier one lacks.
  const isReached = ({ id }: Difference) =>
    parts.some(part => part.matched.some(other => other.id === id)) || settled.some(other => other.id === id)
  const unmatched = parts
    .flatMap(part => part.unmatched)
    .filter(other => !isReached(other) && !isSetLater(other, parts))
  const open = listOpenEdits(edit, parts).filter(other => !isReached(other))

  const lines = [
    ...describeOpenEdits(open, unmatched),
    ...reviewFiles(edit, parts, options),
    ...describeReleases(
      plan,
      releases.filter(({ difference }) => !unmatched.some(({ unitId }) => unitId === difference.unitId)),
    ),
    ...describeTypedKeys(parts),
    ...describeStepless(open, 'after the last step'),
    ...(releases.length > 0 ? [unknownCommandsLine] : []),
  ]
  return { ...plan, progress: { states: listStepStates(parts, releases, edit), lines } }
}

/** A setting of a new node is no edit of the base, but a later procedure may set it on all nodes. */
const isSetLater = ({ id }: Difference, parts: readonly ComparedPlan[]): boolean =>
  parts.some(({ changes, gaps }) =>
    changes.some((step, index) => step.some(other => other.id === id) && !gaps[index]!.some(gap => gap.id === id)),
  )

function describeOpenEdits(open: readonly Difference[], unmatched: readonly Difference[]): readonly PlanSummaryLine[] {
  const wrong = unmatched.filter(({ change }) => change.kind !== 'stated')
  const unplaced = open.filter(other => needsStep(other) && !wrong.some(({ id }) => id === other.id))
  return [
    ...(wrong.length > 0 ? [{ kind: 'bad', text: describeUnmatched(wrong) } as const] : []),
    ...(unplaced.length > 0
      ? [
          {
            kind: 'unknown',
            text: `No step covers your edit of ${formatEdits(unplaced)}. Do not deploy it with this plan.`,
          } as const,
        ]
      : []),
  ]
}

function reviewFiles(
  edit: Edit,
  parts: readonly ComparedPlan[],
  { today }: EditPlanOptions,
): readonly PlanSummaryLine[] {
  const { base, edited, cluster } = edit
  const comparison = compareStates(base, edited)
  const listPaths = (isOwn: boolean) =>
    new Set(
      comparison.clusters
        .filter(({ before }) => (cluster === '' ? isOwn : (before.name === cluster) === isOwn))
        .flatMap(({ after }) => [
          ...after.nodes.flatMap(node => [...getNodeFilePaths(node)]),
          ...after.schemas.map(({ file }) => file.path),
        ]),
    )
  const [own, others] = [listPaths(true), listPaths(false)]

  const whole = [...comparison.addedClusters, ...comparison.removedClusters]
  const warning = msg`No step covers [cluster|clusters] ${whole}, which your edit adds or removes as a whole.`
  return [
    ...(whole.length > 0 ? [{ kind: 'unknown', text: warning } as const] : []),
    ...reviewEdit(buildChangeReport(base, edited, today), edit, parts, path => others.has(path) && !own.has(path)),
  ]
}

function joinPlans(plans: readonly Plan[], { base, cluster }: Edit): Plan {
  const [first, second] = [plans[0]!, plans[1]]
  if (!second) return first

  const observed = base.clusters.find(other => other.name === cluster && other.observed)
  const titles = plans.map(({ title }) => title.charAt(0).toLowerCase() + title.slice(1))
  const warnings = plans.filter(({ isRationaleBackground }) => !isRationaleBackground)
  return {
    ...first,
    name: 'edit',
    title: capitalize(titles.join(', then ')),
    rationale: joinSentences(...unique((warnings.length > 0 ? warnings : plans).map(({ rationale }) => rationale))),
    isRationaleBackground: warnings.length === 0,
    notes: unique(plans.flatMap(({ notes }) => notes)),
    steps: observed ? joinSavedOutputPlans(plans, observed) : plans.flatMap(({ steps }) => steps),
  }
}
