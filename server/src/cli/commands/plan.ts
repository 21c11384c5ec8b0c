/** `foretell plan`: generates the steps of a procedure or of the user's edit, and simulates each step. */

import { formatUnreadNotes, formatWithoutBaseNotes } from '../../core/change-review/change-groups.ts'
import type { EditPlanOptions } from '../../core/change-review/edit-plan/edit-plan-options.ts'
import { type EditAnswer, planEdit } from '../../core/change-review/edit-plan/plan-edit.ts'
import { type ResumedPlan, resumePlan } from '../../core/change-review/edit-plan/resume-plan.ts'
import type { Result } from '../../core/control-flow/result.ts'
import { escapeControlCharacters, quoteShellWord } from '../../core/format/escape.ts'
import { code, joinSentences } from '../../core/format/message-template.ts'
import { allProcedures } from '../../core/plans/all-procedures.ts'
import { findNamedRequest, generateNamedPlan, type NamedPlanRequest } from '../../core/plans/named-plan.ts'
import { buildJoinedPages } from '../../core/plans/output/joined-pages.ts'
import { renderPlanMarkdown } from '../../core/plans/output/plan-markdown.ts'
import { isSimulated, type PrintablePlan } from '../../core/plans/plan.ts'
import { describePlanError, type PlanError } from '../../core/plans/plan-error.ts'
import { describeMissingCluster, renderCoverageMarkdown } from '../../core/reports/coverage-text.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { type CliCommandOptions, parseCliArguments } from '../arguments/arguments.ts'
import { requireOk, UsageError } from '../arguments/usage.ts'
import { planToJson, printReportJson } from '../formats/print-json.ts'
import type { CliHost } from '../host.ts'
import { loadRevisions, type Revisions } from '../input/load-revisions.ts'
import { type LoadedWorkspace, loadWorkspace, selectClusters } from '../input/load-workspace.ts'
import { getCoverageStatus, printCoverage } from '../terminal/coverage.ts'
import { printLastNotes, printStop } from '../terminal/print-changes.ts'
import { printPlan } from '../terminal/print-plan.ts'
import { createTerminalLayout } from '../terminal/terminal-text.ts'
import { writeNextStep } from './write-step.ts'

type Options = CliCommandOptions<'plan'>

export async function runPlanCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('plan', argv)
  const [name, path] = positionals
  const isProcedure = allProcedures.some(procedure => procedure.name === name)
  if (name === undefined || (!isProcedure && path === undefined && host.isFolder?.(name)))
    return planOwnEdit(name, values, host)
  return planProcedure(requireOk(findNamedRequest(name, values)), path, values, host)
}

const procedureOptions = ['write', 'to', 'dc', 'node', 'keyspace', 'new', 'dead', 'accept-data-loss'] as const

function planOwnEdit(path: string | undefined, values: Options, host: CliHost): number {
  const stray = procedureOptions.find(option => [values[option] || []].flat().length > 0)
  if (stray) throw new UsageError(`Option --${stray} needs a procedure. \`foretell plan --help\` lists them.`)

  const revisions = requireRevisions(path, values, host)
  const { base, current } = revisions
  if (values.cluster !== undefined)
    selectClusters([...current.snapshot.clusters, ...base.snapshot.clusters], values.cluster)

  const files = [
    ...(path === undefined ? [] : [quoteShellWord(path)]),
    ...(['config', 'cassandra'] as const).flatMap(key =>
      values[key] ? `--${key} ${quoteShellWord(values[key])}` : [],
    ),
  ]
  const again = {
    files,
    base: `--base ${quoteShellWord(revisions.lastingName)}`,
    isBaseGiven: values.base !== undefined,
  }
  const answer = requirePlan(
    planEdit(base.snapshot, current.snapshot, { ...getEditOptions(revisions, values, host), again }),
  )
  const hints = [
    `Foretell compared the files with ${base.name}.`,
    'For edits that are committed but not deployed, name the deployed revision with `--base`.',
    'To plan a change before you edit, name a procedure from `foretell plan --help`.',
  ]
  const notes = [
    ...(answer.isIdle ? [joinSentences(...hints)] : []),
    ...formatWithoutBaseNotes(answer.report, current.formatPath),
  ]
  return printAnswer(addNotes(answer, notes, describeSideBase(revisions)), current, values, host)
}

function requirePlan<T>(result: Result<T, PlanError>, notes: readonly string[] = []): T {
  if (result.ok) return result.value
  throw new UsageError(joinSentences(describePlanError(result.error, 'flags'), ...notes))
}

const getEditOptions = ({ base, facts }: Revisions, { cluster }: Options, host: CliHost): EditPlanOptions => ({
  cluster,
  facts,
  baseName: base.name,
  today: host.today(),
})

/** Such a plan would also undo the commits that only the base has. */
const describeSideBase = ({ base, isBaseBesideHead }: Revisions): string | undefined =>
  isBaseBesideHead()
    ? `${base.name} has commits that your branch lacks, so this plan also undoes them. For only your own edits, use ${code(`--base ${quoteShellWord(`${base.name}...`)}`)}.`
    : undefined

function requireRevisions(path: string | undefined, values: Options, host: CliHost): Revisions {
  const revisions = loadRevisions(path, { ...values, forgivesHead: true }, host)
  if (revisions.ok) return revisions.value

  const { reason } = revisions.error
  if (values.base !== undefined) throw new UsageError(`--base ${values.base}: ${reason}`)
  throw new UsageError(
    values.write
      ? `Option --write needs committed files, but ${reason}, so make the edits by hand.`
      : `Foretell cannot see your edit, because ${reason}, so name a folder with the deployed files with --base DIR, or a procedure from \`foretell plan --help\`.`,
  )
}

function planProcedure(named: NamedPlanRequest, path: string | undefined, values: Options, host: CliHost): number {
  const needsGit = values.write || values.base !== undefined
  const revisions = needsGit ? requireRevisions(path, values, host) : findRevisions(path, values, host)
  const { answer: started, notes } = findStartedPlan(named, revisions, values, host)

  const folder = revisions?.current ?? loadWorkspace({ ...values, paths: path === undefined ? [] : [path] }, host)
  const answer = addNotes(
    started ?? planFromFiles(named, folder, values, notes),
    notes,
    revisions && describeSideBase(revisions),
  )
  if (!revisions || !values.write) return printAnswer(answer, folder, values, host)

  const written = writeNextStep(answer.plans[0]!, { ...named, cluster: values.cluster }, revisions, host)
  const status = printAnswer({ ...answer, plans: [written.plan] }, folder, values, host)
  // The message comes last, because a plan is longer than the screen.
  if (values.format === 'pretty') host.write(`\n${written.message}`)
  else host.writeStderr(written.message)
  return status
}

/** A file of saved output, or a folder outside Git, has no earlier revision. */
function findRevisions(path: string | undefined, values: Options, host: CliHost): Revisions | undefined {
  const folder = path ?? '.'
  if (host.pipedInput || !host.isFolder?.(folder) || host.findRepositoryRoot('', folder) === undefined) return undefined
  const revisions = loadRevisions(path, { ...values, forgivesHead: true }, host)
  return revisions.ok ? revisions.value : undefined
}

/** Plans from the revision at which the procedure began, if the files have some of its edits. */
function findStartedPlan(
  named: NamedPlanRequest,
  revisions: Revisions | undefined,
  values: Options,
  host: CliHost,
): ResumedPlan {
  if (!revisions) return { answer: undefined, notes: [] }
  const { base, current, walkBack, describeLimit } = revisions
  const options = getEditOptions(revisions, values, host)
  if (values.base !== undefined)
    return { answer: requirePlan(planEdit(base.snapshot, current.snapshot, { ...options, named })), notes: [] }

  const { answer, notes } = resumePlan(named, current.snapshot, walkBack(), options)
  const limit = describeLimit(answer !== undefined)
  return { answer, notes: limit === undefined ? notes : [...notes, limit] }
}

function planFromFiles(
  named: NamedPlanRequest,
  folder: LoadedWorkspace,
  values: Options,
  notes: readonly string[],
): PlanAnswer {
  const { snapshot, formatPath } = folder
  selectClusters(snapshot.clusters, values.cluster)
  if (snapshot.clusters.length === 0)
    throw new UsageError(describeMissingCluster(mapCoveragePaths(snapshot.coverage, formatPath)))

  return { plans: [requirePlan(generateNamedPlan(named, snapshot, values.cluster), notes)] }
}

/** Without a `report`, the plan is for files that do not have its edits. */
type PlanAnswer = Pick<EditAnswer, 'plans'> & Partial<EditAnswer> & { readonly warning?: string | undefined }

/** Adds lines to the summary of the first plan. The `warning` comes before all others. */
function addNotes(answer: PlanAnswer, notes: readonly string[], warning: string | undefined): PlanAnswer {
  if (notes.length === 0 && warning === undefined) return answer
  const plan = answer.plans[0]!
  const lines = [
    ...(warning === undefined ? [] : [{ kind: 'bad', text: warning } as const]),
    ...(plan.progress?.lines ?? []),
    ...notes.map(text => ({ kind: 'to do', text }) as const),
  ]
  const progress = { states: [], ...plan.progress, lines }
  return { ...answer, warning, plans: answer.plans.with(0, { ...plan, progress }) }
}

function printAnswer(answer: PlanAnswer, folder: LoadedWorkspace, values: Options, host: CliHost): number {
  const { plans, report, fails } = answer
  const { snapshot, formatPath, incomplete } = folder
  const coverage = report?.coverage ?? snapshot.coverage
  const unread = report?.unread ?? []

  if (values.format === 'json') {
    const json = {
      ...planToJson(plans, report?.added ?? [], coverage),
      ...(unread.length > 0 && { notRead: unread.map(formatPath) }),
    }
    host.write(`${printReportJson(json, formatPath)}\n`)
  } else {
    const notes = formatUnreadNotes({ unread }, formatPath, values.verbose)
    host.write(printText(answer, folder, values, host) + printLastNotes(notes, values.format, host))
  }

  if (incomplete) return 2
  return fails ? 1 : getCoverageStatus(coverage, values['require-complete'])
}

function printText(
  { plans, report, stopping = [], stopped = [], warning }: PlanAnswer,
  folder: LoadedWorkspace,
  values: Options,
  host: CliHost,
): string {
  const { snapshot, formatPath, root } = folder
  const isVerbose = values.verbose === true
  const layout = createTerminalLayout(host.terminal)

  // A simulation also rests on the files that the edit leaves alone.
  const gaps = report && !plans.some(isSimulated) ? report.touched : (report?.coverage ?? snapshot.coverage)
  const coverage = mapCoveragePaths(gaps, formatPath)
  const place = root === '' ? [] : [`The paths in this plan start at ${escapeControlCharacters(formatPath(''))}.`]
  const buildPages = (shown: readonly PrintablePlan[]) =>
    buildJoinedPages(
      shown.map(plan => ({ ...plan, notes: [...plan.notes, ...(plan.steps.length > 0 ? place : [])] })),
      isVerbose,
    )

  if (values.format === 'markdown')
    return buildPages(plans).map(renderPlanMarkdown).join('\n') + renderCoverageMarkdown(coverage)

  // The first plan stands for the clusters that an error stops.
  const stop =
    report && stopping.length > 0
      ? [printStop({ report, stopping, stopped, warning }, formatPath, layout, isVerbose)]
      : []
  const texts = buildPages(plans.slice(stop.length)).map(page => printPlan(page, layout))
  return [...stop, ...texts].join('\n') + (texts.length > 0 ? printCoverage(coverage, layout) : '')
}
