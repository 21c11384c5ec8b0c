/**
 * `foretell check`: findings in the files, in the format that is asked for, with an exit status that scripts rely on.
 * The whole workspace is judged, and what concerns the named paths is shown.
 */

import { applyBaseline, baselineProblem, writeBaseline } from '../core/findings/baseline.ts'
import type { Finding } from '../core/findings/finding.ts'
import { needlessBaselineFindings } from '../core/findings/suppressions.ts'
import { textWithoutCommands } from '../core/format/names-as-data.ts'
import { count } from '../core/format/words.ts'
import { writtenAt } from '../core/source/rendered-file.ts'
import { folderOf, type SourceFile } from '../core/source/source-file.ts'
import { failedRuleId } from '../core/workspace/failed-rule.ts'
import { compareByPlace } from '../core/workspace/finding-order.ts'
import { configurationPaths, type Snapshot } from '../core/workspace/snapshot.ts'
import { type CheckRequest, isNamed, isSerious, readRequest } from './check-request.ts'
import type { CheckRun } from './check-run.ts'
import { defaultBaseline } from './command-table.ts'
import { applySafeFixes, type Repair } from './fix-files.ts'
import type { Host } from './host.ts'
import { clustersNamed, type LoadedWorkspace, loadWorkspace } from './load-workspace.ts'
import { printDiff } from './print-diff.ts'
import { printFindings } from './print-findings.ts'
import { UsageError } from './usage.ts'
import { writeReport } from './write-report.ts'

export async function check(words: readonly string[], host: Host): Promise<number> {
  const request = readRequest(words)
  const workspace = await workspaceFor(request, host)
  const isWanted = wantedIn(request, workspace)
  const repair: Repair = request.fix
    ? applySafeFixes(workspace, isWanted, host, !request.diff)
    : { snapshot: workspace.snapshot, fixed: 0, unwritten: 0, changes: [] }
  const shownPath = (path: string) => host.shownPath(workspace.root, path)
  const snapshot = request.diff ? workspace.snapshot : repair.snapshot
  const run: CheckRun = { request, workspace, snapshot, fixed: repair.fixed, host, shownPath }
  const findings = findingsToShow(run, isWanted)
  const text = request.diff ? textWithoutCommands(printDiff(repair.changes, shownPath)) : printFindings(findings, run)
  const unwritten = repair.unwritten + (writeReport(text, request.outputFile, host) ? 1 : 0)
  const empty = nothingToJudge(run)
  if (empty !== undefined) host.complain(`foretell: ${empty}\n`)
  const failed = complainOfFailures(findings, run)
  if (workspace.incomplete || unwritten > 0 || empty !== undefined || failed) return 2
  return findings.some(({ severity }) => isSerious(severity, request.failOn)) ? 1 : 0
}

async function workspaceFor(request: CheckRequest, host: Host): Promise<LoadedWorkspace> {
  const { paths, cassandra, config, isolated, stdinFilename } = request
  const overlay =
    stdinFilename === undefined
      ? undefined
      : { path: host.pathFrom('', stdinFilename), text: await host.standardInput() }
  const withoutBaseline = request.baseline !== undefined || request.updateBaseline
  return loadWorkspace(
    {
      paths,
      cassandra,
      config,
      isolated,
      withoutBaseline,
      withSurroundings: !isolated,
      ...(overlay ? { overlay } : {}),
    },
    host,
  )
}

/** Which findings the paths, `--cluster`, `--select` and `--ignore` leave. */
function wantedIn(
  { select, ignore, cluster }: CheckRequest,
  workspace: LoadedWorkspace,
): (finding: Finding) => boolean {
  const ofCluster = cluster === undefined ? undefined : pathsOfClusters(workspace.snapshot, cluster)
  return ({ rule, places, related }) => {
    if (isNamed(rule, ignore) || (select.length > 0 && !isNamed(rule, select))) return false
    if (!places.some(({ span }) => workspace.isNamed(span.file.path))) return false
    return (
      !ofCluster ||
      places.some(({ span }) => ofCluster.has(span.file.path)) ||
      related.some(({ at }) => ofCluster.has(at.file.path))
    )
  }
}

function pathsOfClusters(snapshot: Snapshot, name: string): ReadonlySet<string> {
  return new Set(
    clustersNamed(snapshot, name).flatMap(cluster => [
      ...cluster.nodes.flatMap(node => node.files.map(file => file.path)),
      ...cluster.keyspaces.map(keyspace => writtenAt(keyspace.statement).file.path),
      ...(cluster.mesh?.ends.map(end => end.file.file.path) ?? []),
    ]),
  )
}

/** What is wanted, less what a baseline knows. */
function findingsToShow(run: CheckRun, isWanted: (finding: Finding) => boolean): readonly Finding[] {
  const { request, snapshot, host, shownPath } = run
  const { baseline } = request
  if (request.updateBaseline) {
    updateBaseline(snapshot.findings, isWanted, run)
    return []
  }
  if (baseline === undefined) return sortedAsShown(snapshot.findings.filter(isWanted), shownPath)
  const known = applyBaseline(snapshot.findings, openBaseline(baseline, host))
  const isPart = !run.workspace.isNamed('') || request.cluster !== undefined || request.select.length > 0
  const needless = isPart ? [] : needlessBaselineFindings(known.needless)
  return sortedAsShown([...known.shown.filter(isWanted), ...needless], shownPath)
}

/** What is not wanted stays as the baseline has it. */
function updateBaseline(
  findings: readonly Finding[],
  isWanted: (finding: Finding) => boolean,
  { request, workspace, host }: CheckRun,
): void {
  const path = request.baseline ?? declaredBaseline(workspace) ?? defaultBaseline
  const root = request.baseline === undefined ? workspace.root : ''
  const refused = request.baseline === undefined ? whyNoBaseline(path, workspace, host) : undefined
  if (refused !== undefined) throw new UsageError(`nothing is written, ${path}: ${refused}`)
  const before = host.readFile(root, path)
  const unknown = before.ok ? applyBaseline(findings, before.value).shown : findings
  const kept = findings.filter(finding => isWanted(finding) || !unknown.includes(finding))
  const failed = host.writeFile(root, path, writeBaseline(kept))
  if (failed) throw new UsageError(`${path}: ${failed.why}`)
  host.complain(`${path} knows ${count(kept.length, 'finding')} now.\n`)
}

/** What a repository names may lead out of it; what the command line names is the operator's. */
function whyNoBaseline(path: string, { root, snapshot }: LoadedWorkspace, host: Host): string | undefined {
  const problems = snapshot.declared.all.flatMap(declared => declared.problems)
  const wrong = problems.find(problem => 'setting' in problem && problem.setting === 'baseline')
  const of = declaredBaselines(snapshot).find(one => one.path === path)
  return wrong && 'detail' in wrong ? wrong.detail : host.whyNotTaken(root, of ? folderOf(of.span.file.path) : '', path)
}

/** A job that judges nothing would be green for ever. */
function nothingToJudge({ request, workspace, snapshot }: CheckRun): string | undefined {
  if (request.allowEmpty) return undefined
  if (configurationPaths(snapshot).some(workspace.isNamed)) return undefined
  const where = request.paths.length === 0 ? 'here' : `in ${request.paths.slice(0, 5).join(', ')}`
  return `nothing to judge ${where}: no configuration of Cassandra or WireGuard (--allow-empty accepts that)`
}

/** Whether a rule or a fix failed; said here where no finding that is shown says it. */
function complainOfFailures(findings: readonly Finding[], { snapshot, workspace, host }: CheckRun): boolean {
  const { failedRules } = snapshot
  const failedFixes = [...new Set([...workspace.snapshot.failedFixes, ...snapshot.failedFixes])]
  if (failedRules.length > 0 && !findings.some(({ rule }) => rule === failedRuleId))
    host.complain(`foretell: ${failedRuleId}: ${failedRules.join(', ')}\n`)
  if (failedFixes.length > 0)
    host.complain(`foretell: internal/fix-failed: no fixes of ${failedFixes.join(', ')}: a fault of Foretell itself\n`)
  return failedRules.length + failedFixes.length > 0
}

const declaredBaselines = ({ declared }: Snapshot) =>
  declared.all.flatMap(({ files }) => files.filter(({ use }) => use === 'baseline'))

function declaredBaseline({ snapshot }: LoadedWorkspace): string | undefined {
  const named = declaredBaselines(snapshot)
  return named.length === 1 ? named[0]!.path : undefined
}

function openBaseline(path: string, host: Host): SourceFile {
  const read = host.readFile('', path)
  if (!read.ok) throw new UsageError(`--baseline ${path}: ${read.error.why}; --update-baseline writes it`)
  const problem = baselineProblem(read.value.text)
  if (problem) throw new UsageError(`--baseline ${path} ${problem}`)
  return read.value
}

/** In the order of the paths that are shown. */
function sortedAsShown(findings: readonly Finding[], shownPath: (path: string) => string): readonly Finding[] {
  const paths = new Set(findings.map(({ span }) => span.file.path))
  const shown = new Map([...paths].map(path => [path, shownPath(path)] as const))
  return [...findings].sort((a, b) => compareByPlace(a, b, path => shown.get(path)!))
}
