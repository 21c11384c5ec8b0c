/**
 * `foretell check`: reports findings in the requested format, with an exit status that scripts rely on.
 *
 * The whole workspace is analyzed, but only findings in the given paths are shown.
 */

import { unique } from '../../core/collections/lists.ts'
import type { Finding } from '../../core/findings/finding.ts'
import { dropHiddenAssertionCauses } from '../../core/findings/phases/assertion-causes.ts'
import { reportUnusedBaselineEntries } from '../../core/findings/phases/suppressions.ts'
import { dropIdleCauses, foldConsequences } from '../../core/findings/views/consequences.ts'
import { escapeCiCommands, escapeControlCharacters } from '../../core/format/escape.ts'
import { joinSentences } from '../../core/format/message-template.ts'
import { describeFirstStart } from '../../core/new-cluster/first-start.ts'
import { addUnexplainedErrors } from '../../core/reports/diagnosis/saved-errors.ts'
import { emptyWorkspaceHelp } from '../../core/reports/document.ts'
import { getOriginPath } from '../../core/source/rendered-file.ts'
import { compareByLocation } from '../../core/workspace/checks/finding-order.ts'
import { internalErrorRuleId } from '../../core/workspace/checks/internal-error-findings.ts'
import { listMendableClusters } from '../../core/workspace/mending/mending-scope.ts'
import { listCheckedPaths, listConfigurationPaths, type Snapshot } from '../../core/workspace/snapshot.ts'
import { createLogInputError } from '../commands/explain.ts'
import { printConciseFindings } from '../formats/print-ci-formats.ts'
import { printFixesAsUnifiedDiff } from '../formats/print-diff.ts'
import { printFindings } from '../formats/print-findings.ts'
import { listInputFileIds, requireSafeOutput, writeReport } from '../formats/write-report.ts'
import type { CliHost } from '../host.ts'
import { stdinPath } from '../host.ts'
import { type LoadedWorkspace, loadWorkspace, markUndeployed, selectClusters } from '../input/load-workspace.ts'
import { getCoverageStatus } from '../terminal/coverage.ts'
import { printFixSummary } from '../terminal/print-fix-summary.ts'
import { runWithProgress } from '../terminal/progress.ts'
import { applyStoredBaseline, readBaseline, updateBaseline } from './baseline-file.ts'
import { type CheckRequest, matchesRuleSelector, meetsSeverityThreshold, parseCheckRequest } from './check-request.ts'
import type { CheckRun } from './check-run.ts'
import { applyFixes, type FixResult } from './fix-files.ts'

export async function runCheckCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const request = parseCheckRequest(argv)
  const workspace = await loadCheckWorkspace(request, host)
  rejectLogFile(request, workspace, host)

  const baselineId = request.baseline === undefined ? undefined : host.getFileId('', request.baseline)
  requireSafeOutput(
    request.outputFile,
    () => [...listInputFileIds(workspace, host), ...(baselineId ? [baselineId] : [])],
    host,
  )

  const isSelected = createFindingFilter(request, workspace)
  runWithProgress(workspace.workspace.check(), 'Running rules', host)
  const fixResult: FixResult = request.fix
    ? applyFixes(request, workspace, isSelected, host)
    : { snapshot: workspace.snapshot, fixCount: 0, failedWrites: 0, changes: [] }

  const formatPath = (path: string) => host.formatPath(workspace.root, path)
  // With --diff, the fixes were made only in memory, so the findings are those of the files as they are.
  const snapshot = request.diff || !request.fix ? workspace.snapshot : workspace.narrow(fixResult.snapshot)
  const { fixCount, mending } = fixResult
  const run: CheckRun = { request, workspace, snapshot, fixCount, mending, host, formatPath }
  const findings = selectFindings(run, isSelected)
  const emptyError = checkForEmptyRun(run)

  // On a terminal, the error says all that the report would.
  const isRepeated =
    emptyError !== undefined &&
    isEmptyWorkspace(snapshot) &&
    findings.length === 0 &&
    request.format === 'pretty' &&
    request.outputFile === undefined
  const report = () => (isRepeated ? '' : printFindings(findings, run))
  const text = request.diff ? escapeCiCommands(printFixesAsUnifiedDiff(fixResult.changes, formatPath)) : report()
  // The pretty report counts the fixes itself. Other formats and a patch do not, so standard error does.
  if (request.fix && (request.diff ? text === '' || mending : request.format !== 'pretty') && !request.quiet)
    host.writeStderr(`${printFixSummary(findings, run).join('\n')}\n`)
  if (request.diff && mending && !request.quiet)
    host.writeStderr(printRemainingErrors(fixResult.snapshot, isSelected, run))
  const failedWrites = fixResult.failedWrites + (writeReport(text, request.outputFile, host) ? 1 : 0)

  if (emptyError !== undefined) host.writeStderr(`foretell: ${emptyError}\n`)
  const hasInternalErrors = reportInternalErrors(findings, run)

  // A run that could not do its job ends with 2, whatever it found. Findings come next, and coverage last.
  if (workspace.incomplete || failedWrites > 0 || emptyError !== undefined || hasInternalErrors) return 2
  if (findings.some(({ severity }) => meetsSeverityThreshold(severity, request.failOn))) return 1
  const firstStart = describeFirstStart(snapshot, workspace.options.undeployed, formatPath)
  if (firstStart?.isBlocked && meetsSeverityThreshold('error', request.failOn)) return 1
  return getCoverageStatus(addUnexplainedErrors(snapshot, snapshot.coverage), request.requireComplete)
}

/** A patch does not show what would still stop the first start. */
function printRemainingErrors(fixed: Snapshot, isSelected: (finding: Finding) => boolean, run: CheckRun): string {
  const errors = foldConsequences(fixed.findings.filter(isSelected)).filter(({ severity }) => severity === 'error')
  return escapeCiCommands(printConciseFindings(errors, path => escapeControlCharacters(run.formatPath(path))))
}

async function loadCheckWorkspace(request: CheckRequest, host: CliHost): Promise<LoadedWorkspace> {
  const { paths, cassandra, config, isolated, stdinFilename } = request
  const overlay =
    stdinFilename === undefined
      ? undefined
      : { path: host.toRootRelativePath('', stdinFilename), ...(await host.readStdin()) }
  const skipBaseline = request.baseline !== undefined || request.updateBaseline
  const loaded = loadWorkspace(
    { paths, cassandra, config, isolated, skipBaseline, isCheck: true, ...(overlay && { overlay }) },
    host,
  )
  return request.notDeployed ? markUndeployed(loaded, request.cluster) : loaded
}

/** Throws a UsageError with the diagnosis if the only path is a log. */
function rejectLogFile({ paths, allowEmpty }: CheckRequest, workspace: LoadedWorkspace, host: CliHost): void {
  const { snapshot, root } = workspace
  if (paths.length !== 1 || allowEmpty || listCheckedPaths(snapshot, workspace.isRequested).some(workspace.isRequested))
    return
  const file = snapshot.parsed.get(host.toRootRelativePath(root, paths[0]!))?.file
  const error = file && createLogInputError(paths[0]!, file.text, host)
  if (error) throw error
}

/** Returns a predicate for the findings that the paths, `--cluster`, `--select` and `--ignore` select. */
function createFindingFilter(
  { select, ignore, cluster }: CheckRequest,
  workspace: LoadedWorkspace,
): (finding: Finding) => boolean {
  const clusterPaths = cluster === undefined ? undefined : collectClusterPaths(workspace.snapshot, cluster)
  return ({ rule, occurrences, related }) => {
    if (matchesRuleSelector(rule, ignore) || (select.length > 0 && !matchesRuleSelector(rule, select))) return false
    if (!occurrences.some(({ span }) => workspace.isRequested(span.file.path))) return false
    return (
      !clusterPaths ||
      occurrences.some(({ span }) => clusterPaths.has(span.file.path)) ||
      related.some(({ span }) => clusterPaths.has(span.file.path))
    )
  }
}

function collectClusterPaths(snapshot: Snapshot, name: string): ReadonlySet<string> {
  return new Set(
    selectClusters(listMendableClusters(snapshot), name).flatMap(cluster => [
      ...cluster.nodes.flatMap(node => node.files.map(file => file.path)),
      ...cluster.keyspaces.map(keyspace => getOriginPath(keyspace.statement)),
      ...(cluster.mesh?.interfaces.map(iface => iface.file.file.path) ?? []),
    ]),
  )
}

/**
 * Returns the selected findings that the baseline does not hide. With `--update-baseline`, writes the baseline instead
 * and returns none.
 */
function selectFindings(run: CheckRun, isSelected: (finding: Finding) => boolean): readonly Finding[] {
  const { request, snapshot, host, formatPath } = run
  const { baseline } = request
  // An ignored finding is no reason to report its cause.
  const findings = dropIdleCauses(snapshot.findings.filter(({ rule }) => !matchesRuleSelector(rule, request.ignore)))
  const isIdle = (finding: Finding) => finding.isInferred && !findings.includes(finding)
  const isShown = (finding: Finding) => isSelected(finding) && !isIdle(finding)
  if (request.updateBaseline) {
    updateBaseline(run.workspace.workspace.snapshot().findings, isSelected, run)
    return []
  }
  if (baseline === undefined) return sortByDisplayPath(snapshot.findings.filter(isShown), formatPath)
  const baselineResult = applyStoredBaseline(snapshot.findings, readBaseline(baseline, host), run)
  const isPartialRun = !run.workspace.isRequested('') || request.cluster !== undefined || request.select.length > 0
  const unusedEntries = isPartialRun ? [] : reportUnusedBaselineEntries(baselineResult.unused)
  return sortByDisplayPath(
    [...dropHiddenAssertionCauses(baselineResult.shown).filter(isShown), ...unusedEntries],
    formatPath,
  )
}

const isEmptyWorkspace = (snapshot: Snapshot): boolean =>
  snapshot.coverage.complete && listConfigurationPaths(snapshot).length === 0

/** Returns an error message if there is nothing to check, because such a CI job would always pass. */
function checkForEmptyRun({ request, workspace, snapshot }: CheckRun): string | undefined {
  if (request.allowEmpty) return undefined
  const otherPaths = snapshot.coverage.notAnalyzed.flatMap(({ file, otherDatabase }) => (otherDatabase ? file : []))
  if ([...listCheckedPaths(snapshot, workspace.isRequested), ...otherPaths].some(workspace.isRequested))
    return undefined
  const paths = request.paths.slice(0, 5).map(path => (path === stdinPath ? 'standard input' : path))
  const location = paths.length === 0 ? 'the working directory' : paths.join(', ')
  const problem = snapshot.coverage.complete
    ? 'No Cassandra or WireGuard configuration was found'
    : 'No configuration could be analyzed'
  return joinSentences(
    `${problem} in ${location}. Use --allow-empty if that is expected.`,
    isEmptyWorkspace(snapshot) && emptyWorkspaceHelp,
  )
}

/** Returns whether a rule or a fix crashed. Prints an error unless a displayed finding already reports it. */
function reportInternalErrors(findings: readonly Finding[], { snapshot, workspace, host }: CheckRun): boolean {
  const { failedRules } = snapshot
  const failedFixes = unique([...workspace.snapshot.failedFixes, ...snapshot.failedFixes])
  if (failedRules.length > 0 && !findings.some(({ rule }) => rule === internalErrorRuleId))
    host.writeStderr(
      `foretell: ${internalErrorRuleId}: The results are incomplete because of a bug in Foretell. ` +
        `These checks crashed: ${failedRules.join(', ')}\n`,
    )
  if (failedFixes.length > 0)
    host.writeStderr(
      'foretell: internal/fix-failed: Some fixes are missing because of a bug in Foretell. ' +
        `The fixes of these rules crashed: ${failedFixes.join(', ')}\n`,
    )
  return failedRules.length + failedFixes.length > 0
}

/** Sorts findings by their displayed paths. */
function sortByDisplayPath(findings: readonly Finding[], formatPath: (path: string) => string): readonly Finding[] {
  const paths = new Set(findings.map(({ span }) => span.file.path))
  const displayPaths = new Map([...paths].map(path => [path, formatPath(path)] as const))
  return [...findings].sort((a, b) => compareByLocation(a, b, path => displayPaths.get(path)!))
}
