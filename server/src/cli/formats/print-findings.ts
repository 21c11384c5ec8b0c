/** Prints findings in the format that `--format` selects. */

import { sumBy } from '../../core/collections/lists.ts'
import type { Finding } from '../../core/findings/finding.ts'
import { escapeCiCommands, escapeControlCharacters } from '../../core/format/escape.ts'
import { isClusterCalled, listClustersWithNodes } from '../../core/model/cluster/cluster.ts'
import { describeFirstStart } from '../../core/new-cluster/first-start.ts'
import { addRemedies } from '../../core/remedies/finding-remedies.ts'
import { formatSavedOutputNotes } from '../../core/reports/coverage-text.ts'
import { addUnexplainedErrors } from '../../core/reports/diagnosis/saved-errors.ts'
import { describeUntracedNetworks } from '../../core/reports/mesh/mesh-summary.ts'
import { type Coverage, mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { omitClientNotices } from '../../core/workspace/coverage/coverage.ts'
import { listCheckedPaths, listSavedOutputPaths } from '../../core/workspace/snapshot.ts'
import type { CheckRun } from '../check/check-run.ts'
import { warnAboutCoverage } from '../terminal/coverage.ts'
import { printFixSummary } from '../terminal/print-fix-summary.ts'
import { printPrettyReport } from '../terminal/print-pretty.ts'
import { printConciseFindings, printGitlab, printJunit } from './print-ci-formats.ts'
import { type CheckSummary, printJsonFindings } from './print-json.ts'
import { printGithub, printMarkdownFindings } from './print-review-formats.ts'
import { printSarif } from './print-sarif.ts'

export function printFindings(findings: readonly Finding[], run: CheckRun): string {
  const { format, quiet } = run.request
  const omitsCoverage = ['concise', 'gitlab', 'junit'].includes(format) || (format === 'pretty' && quiet)
  if (omitsCoverage) warnAboutCoverage(mapCoveragePaths(selectCoverage(run), run.formatPath), run.host)
  if (format === 'concise' || format === 'gitlab')
    for (const note of formatSavedOutputNotes(buildSummary(run).savedOutputs, run.formatPath))
      run.host.writeStderr(`foretell: ${escapeControlCharacters(note)}\n`)
  if (format === 'json' || format === 'sarif' || format === 'gitlab') return printInFormat(findings, run)
  // Machine-readable formats keep paths unchanged. The other formats keep each path on one line.
  const text = printInFormat(findings, { ...run, formatPath: path => escapeControlCharacters(run.formatPath(path)) })
  return format === 'github' ? text : escapeCiCommands(text)
}

function printInFormat(findings: readonly Finding[], run: CheckRun): string {
  const { request, snapshot, host, formatPath, workspace } = run
  const summary = buildSummary(run)

  switch (request.format) {
    case 'json':
      return printJsonFindings(findings, summary, host.version, formatPath)
    case 'sarif':
      return printSarif({
        findings: findings.map(addRemedies),
        // GitHub code scanning ignores SARIF's suppressions, and would open an alert for each.
        suppressed: request.includeSuppressed
          ? snapshot.suppressed.filter(({ finding }) => workspace.isRequested(finding.span.file.path))
          : [],
        version: host.version,
        isComplete: !workspace.incomplete && snapshot.failedRules.length === 0,
        coverage: snapshot.coverage,
        savedOutputs: summary.savedOutputs,
        formatPath,
      })
    case 'github':
      return printGithub(findings.map(addRemedies), summary, formatPath)
    case 'gitlab':
      return printGitlab(findings.map(addRemedies), formatPath)
    case 'junit':
      return printJunit(findings.map(addRemedies), request.failOn, summary.savedOutputs, formatPath)
    case 'concise':
      return printConciseFindings(findings, formatPath)
    case 'markdown':
      return printMarkdownFindings(findings, summary, formatPath)
    case 'pretty': {
      const terminal = request.outputFile === undefined ? host.terminal : { colors: false, columns: 100 }
      return printPrettyReport({
        findings,
        ...summary,
        listFixLines: () => printFixSummary(findings, run),
        ...terminal,
        quiet: request.quiet,
        verbose: request.verbose,
        formatPath,
      })
    }
  }
}

/** Programs get the whole coverage, and so does a user who asks for details or for a complete analysis. */
function selectCoverage({ snapshot, request: { format, verbose, requireComplete } }: CheckRun): Coverage {
  const listsAll = format === 'json' || format === 'sarif' || verbose || requireComplete
  return addUnexplainedErrors(snapshot, listsAll ? snapshot.coverage : omitClientNotices(snapshot))
}

function buildSummary(run: CheckRun): CheckSummary {
  const { snapshot, request, workspace } = run
  // The named cluster may have no nodes, or a fix may have renamed it.
  const clusters = listClustersWithNodes(snapshot).filter(cluster =>
    isClusterCalled(cluster, request.cluster ?? cluster.name),
  )
  const checkedPaths = listCheckedPaths(snapshot, workspace.isRequested)
  return {
    files: checkedPaths.length,
    requestedFiles: checkedPaths.filter(path => workspace.isRequested(path)).length,
    nodes: request.isolated ? 0 : sumBy(clusters, cluster => cluster.nodes.length),
    clusters: request.isolated ? 0 : clusters.length,
    coverage: selectCoverage(run),
    savedOutputs: listSavedOutputPaths(clusters),
    untracedNetworks: describeUntracedNetworks(snapshot, workspace.isRequested),
    queries: snapshot.countQueries(workspace.isRequested),
    firstStart: describeFirstStart(snapshot, workspace.options.undeployed, run.formatPath),
  }
}
