/**
 * `foretell diff`: shows how an edit affects running clusters, formatted for a terminal, a code review or a program.
 */

import { isEmptyChangeReport, summarizeChangeReport } from '../core/change-review/change-groups.ts'
import { renderChangeMarkdown } from '../core/change-review/change-markdown.ts'
import { buildChangeReport, type ChangeReport } from '../core/change-review/change-report.ts'
import { escapeCiCommands, stringifyCiSafeJson } from '../core/format/escape.ts'
import { type CliCommandOptions, parseCliArguments } from './arguments.ts'
import { meetsSeverityThreshold } from './check-request.ts'
import { getCoverageStatus } from './coverage.ts'
import type { CliHost } from './host.ts'
import { loadWorkspace } from './load-workspace.ts'
import { printChanges } from './print-changes.ts'
import { changeReportToJson, type DiffOutputContext } from './print-changes-json.ts'
import { printGithub } from './print-review-formats.ts'
import { printSarif } from './print-sarif.ts'
import { createTerminalLayout, replaceControlCharacters } from './terminal-text.ts'
import { UsageError } from './usage.ts'
import { listInputFileIds, requireSafeOutput, writeReport } from './write-report.ts'

export async function runDiffCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('diff', argv)
  const { base, format, 'fail-on': failOn } = values
  if (values.cluster !== undefined)
    host.writeStderr('foretell: Option --cluster is ignored, because diff always compares all clusters.\n')
  const { report, formatPath, missing, incomplete, listInputIds } = compareDirectoryWithBase(
    base,
    positionals[0],
    values,
    host,
  )
  requireSafeOutput(values['output-file'], listInputIds, host)
  // Empty output means no pull request comment, so the summary goes to standard error, which programs do not read.
  const isSilent =
    isEmptyChangeReport(report) && report.coverage.complete && (format === 'pretty' || format === 'markdown')
  if (isSilent) host.writeStderr(`${summarizeChangeReport(report)}\n`)
  const text = isSilent ? '' : printInFormat({ report, base, missing, format }, formatPath, host)
  // The github format consists of workflow commands, and escapes the text inside them.
  const safeText = format === 'github' ? text : escapeCiCommands(text)
  const writeFailed = writeReport(safeText, values['output-file'], host)
  if (incomplete || writeFailed) return 2
  if (report.added.some(({ severity }) => meetsSeverityThreshold(severity, failOn))) return 1
  return getCoverageStatus(report.coverage, values['require-complete'])
}

/** Compares a directory with `base`. Throws a UsageError if either side cannot be opened. */
export function compareDirectoryWithBase(
  base: string,
  directory: string | undefined,
  { cassandra, config }: { readonly cassandra?: string | undefined; readonly config?: string | undefined },
  host: CliHost,
) {
  const comparison = host.openComparison(base, directory ?? '.')
  if (!comparison.ok) throw new UsageError(`--base ${comparison.error.path}: ${comparison.error.reason}`)
  const hosts = comparison.value
  const request = { paths: ['.'], cassandra, config }
  const before = loadWorkspace(request, hosts.before)
  const after = loadWorkspace({ ...request, previous: before }, hosts.after)
  return {
    base,
    report: buildChangeReport(before.snapshot, after.snapshot, host.today()),
    formatPath: (path: string) => host.formatPath(directory ?? '.', hosts.after.formatPath(after.root, path)),
    missing: hosts.missing,
    listInputIds: () => [...listInputFileIds(before, hosts.before), ...listInputFileIds(after, hosts.after)],
    incomplete: before.incomplete || after.incomplete,
  }
}

interface DiffOutput extends Pick<DiffOutputContext, 'base' | 'missing'> {
  readonly report: ChangeReport
  readonly format: CliCommandOptions<'diff'>['format']
}

function printInFormat(
  { report, base, missing, format }: DiffOutput,
  formatPath: (path: string) => string,
  host: CliHost,
): string {
  const findings = report.added
  switch (format) {
    case 'json':
      return `${stringifyCiSafeJson(changeReportToJson(report, { base, missing, formatPath }))}\n`
    case 'markdown':
      return replaceControlCharacters(renderChangeMarkdown(report, formatPath))
    case 'sarif':
      return printSarif({
        findings,
        suppressed: [],
        version: host.version,
        isComplete: missing.length === 0,
        coverage: report.coverage,
        snapshots: report.snapshots,
        formatPath,
      })
    case 'github':
      return printGithub(findings, report, formatPath)
    case 'pretty':
      return printChanges(report, formatPath, createTerminalLayout(host.terminal))
  }
}
