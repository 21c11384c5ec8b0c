/** Findings in the format that is asked for. */
import type { Finding } from '../core/findings/finding.ts'
import { nameOnOneLine, textWithoutCommands } from '../core/format/names-as-data.ts'
import { configurationPaths } from '../core/workspace/snapshot.ts'
import type { CheckRun } from './check-run.ts'
import { clustersNamed } from './load-workspace.ts'
import { printConcise, printGitlab, printJunit } from './print-for-pipelines.ts'
import { printGithub, printMarkdown } from './print-for-review.ts'
import { printJson, type Summary } from './print-json.ts'
import { printPretty } from './print-pretty.ts'
import { printSarif } from './print-sarif.ts'

export function printFindings(findings: readonly Finding[], run: CheckRun): string {
  const { format } = run.request
  if (format === 'json' || format === 'sarif' || format === 'gitlab') return printed(findings, run)
  // Programs get paths as they are, people on one line.
  const text = printed(findings, { ...run, shownPath: path => nameOnOneLine(run.shownPath(path)) })
  return format === 'github' ? text : textWithoutCommands(text)
}

function printed(findings: readonly Finding[], run: CheckRun): string {
  const { request, snapshot, fixed, host, shownPath, workspace } = run
  const summary = summaryOf(run)
  switch (request.format) {
    case 'json':
      return printJson(findings, summary, host.version, shownPath)
    case 'sarif':
      return printSarif({
        findings,
        suppressed: snapshot.suppressed.filter(({ finding }) => workspace.isNamed(finding.span.file.path)),
        version: host.version,
        isComplete: !workspace.incomplete && snapshot.failedRules.length === 0,
        shownPath,
      })
    case 'github':
      return printGithub(findings, shownPath)
    case 'gitlab':
      return printGitlab(findings, shownPath)
    case 'junit':
      return printJunit(findings, request.failOn, shownPath)
    case 'concise':
      return printConcise(findings, shownPath)
    case 'markdown':
      return printMarkdown(findings, summary, shownPath)
    case 'pretty': {
      const terminal = request.outputFile === undefined ? host.terminal : { colours: false, columns: 100 }
      return printPretty({ findings, ...summary, fixed, ...terminal, quiet: request.quiet, shownPath })
    }
  }
}

function summaryOf({ snapshot, request, workspace }: CheckRun): Summary {
  const clusters = clustersNamed(snapshot, request.cluster)
  const judged = configurationPaths(snapshot)
  return {
    files: judged.length,
    named: judged.filter(path => workspace.isNamed(path)).length,
    nodes: request.isolated ? 0 : clusters.reduce((sum, cluster) => sum + cluster.nodes.length, 0),
    clusters: request.isolated ? 0 : clusters.length,
  }
}
