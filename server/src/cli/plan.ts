/** `foretell plan`: generates the steps of a procedure or of the user's edit, and simulates each step. */

import { type EditPlanOptions, planEdit } from '../core/change-review/edit-plan/plan-edit.ts'
import { type ResumedPlan, resumePlan } from '../core/change-review/edit-plan/resume-plan.ts'
import { quoteShellWord } from '../core/format/escape.ts'
import { joinSentences } from '../core/format/message-template.ts'
import { allProcedures } from '../core/plans/all-procedures.ts'
import { findNamedRequest, generateNamedPlan, type NamedPlanRequest } from '../core/plans/named-plan.ts'
import type { Plan } from '../core/plans/plan.ts'
import { describePlanError } from '../core/plans/plan-error.ts'
import { renderPlanMarkdown } from '../core/plans/plan-markdown.ts'
import { buildPlanPage } from '../core/plans/plan-page.ts'
import { buildEmptyPlanReport, buildPlanReport } from '../core/plans/plan-report.ts'
import { describeMissingCluster, renderCoverageMarkdown } from '../core/reports/coverage-text.ts'
import { mapCoveragePaths } from '../core/source/not-analyzed.ts'
import { type CliCommandOptions, parseCliArguments } from './arguments.ts'
import { getCoverageStatus, printCoverage } from './coverage.ts'
import type { CliHost } from './host.ts'
import { loadRevisions, type Revisions } from './load-revisions.ts'
import { type LoadedWorkspace, loadWorkspace, selectClusters } from './load-workspace.ts'
import { printReportJson } from './print-json.ts'
import { printPlan } from './print-plan.ts'
import { printProse } from './print-prose.ts'
import { createTerminalLayout } from './terminal-text.ts'
import { requireOk, UsageError } from './usage.ts'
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
  const result = requireOk(planEdit(base.snapshot, current.snapshot, { ...getEditOptions(values, host), again }))
  if (result.kind === 'plan') return printResult(result.plan, current, values, host)

  const text = joinSentences(
    result.text,
    result.isIdle && `Foretell compared the files in this folder with ${base.name}.`,
    result.isIdle && 'For edits that are committed but not deployed, name the deployed revision with `--base`.',
    result.isIdle && 'To plan a change before you edit, name a procedure from `foretell plan --help`.',
  )
  const report = { ...buildEmptyPlanReport(text), coverage: current.snapshot.coverage }
  host.write(values.format === 'json' ? `${printReportJson(report, current.formatPath)}\n` : printProse(text, host))
  return getStatus(current, values)
}

const getEditOptions = ({ cluster }: Options, host: CliHost): EditPlanOptions => ({ cluster, today: host.today() })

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
  const { plan: started, notes } = findStartedPlan(named, revisions, values, host)

  const folder = revisions?.current ?? loadWorkspace({ ...values, paths: path === undefined ? [] : [path] }, host)
  const plan = addNotes(started ?? planFromFiles(named, folder, values, notes), notes)
  if (!revisions || !values.write) return printResult(plan, folder, values, host)

  const written = writeNextStep(plan, { ...named, cluster: values.cluster }, revisions, host)
  const status = printResult(written.plan, folder, values, host)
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
): Pick<ResumedPlan, 'plan' | 'notes'> {
  if (!revisions) return { plan: undefined, notes: [] }
  const { base, current, walkBack, describeLimit } = revisions
  const options = getEditOptions(values, host)

  if (values.base !== undefined) {
    const result = requireOk(planEdit(base.snapshot, current.snapshot, { ...options, named }))
    return { plan: result.kind === 'plan' ? result.plan : undefined, notes: [] }
  }

  const { plan, notes } = resumePlan(named, current.snapshot, walkBack(), options)
  const limit = describeLimit(plan !== undefined)
  return { plan, notes: limit === undefined ? notes : [...notes, limit] }
}

function planFromFiles(
  named: NamedPlanRequest,
  folder: LoadedWorkspace,
  values: Options,
  notes: readonly string[],
): Plan {
  const { snapshot, formatPath } = folder
  selectClusters(snapshot.clusters, values.cluster)
  if (snapshot.clusters.length === 0)
    throw new UsageError(describeMissingCluster(mapCoveragePaths(snapshot.coverage, formatPath)))

  const plan = generateNamedPlan(named, snapshot, values.cluster)
  if (!plan.ok) throw new UsageError(joinSentences(describePlanError(plan.error, 'flags'), ...notes))
  return plan.value
}

function addNotes(plan: Plan, notes: readonly string[]): Plan {
  if (notes.length === 0) return plan
  const { states = [], lines = [] } = plan.progress ?? {}
  return { ...plan, progress: { states, lines: [...lines, ...notes.map(text => ({ kind: 'to do', text }) as const)] } }
}

function printResult(plan: Plan, folder: LoadedWorkspace, values: Options, host: CliHost): number {
  const { snapshot, formatPath } = folder
  const { format } = values
  const buildPage = () => buildPlanPage(plan, { isVerbose: values.verbose === true })
  const coverage = mapCoveragePaths(snapshot.coverage, formatPath)
  const layout = createTerminalLayout(host.terminal)

  if (format === 'json')
    host.write(`${printReportJson({ ...buildPlanReport(plan), coverage: snapshot.coverage }, formatPath)}\n`)
  else if (format === 'markdown') host.write(renderPlanMarkdown(buildPage()) + renderCoverageMarkdown(coverage))
  else host.write(printPlan(buildPage(), layout) + printCoverage(coverage, layout))

  return getStatus(folder, values)
}

const getStatus = ({ incomplete, snapshot }: LoadedWorkspace, values: Options): number =>
  incomplete ? 2 : getCoverageStatus(snapshot.coverage, values['require-complete'])
