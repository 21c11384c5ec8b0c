/**
 * `foretell diff`: shows how an edit affects running clusters, formatted for a terminal, a code review or a program.
 */

import {
  formatUnreadNotes,
  formatWithoutBaseNotes,
  isEmptyChangeReport,
  summarizeChangeReport,
} from '../../core/change-review/change-groups.ts'
import { renderChangeMarkdown } from '../../core/change-review/change-markdown.ts'
import type { ChangeReport } from '../../core/change-review/change-report.ts'
import { reviewWithPlans } from '../../core/change-review/edit-plan/refused-changes.ts'
import { getHelp } from '../../core/findings/advice.ts'
import {
  escapeCiCommands,
  escapeControlCharacters,
  quoteShellWord,
  stringifyCiSafeJson,
} from '../../core/format/escape.ts'
import { code } from '../../core/format/message-template.ts'
import { formatUntouchedNotes } from '../../core/reports/coverage-text.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { type CliCommandOptions, parseCliArguments } from '../arguments/arguments.ts'
import { UsageError } from '../arguments/usage.ts'
import { meetsSeverityThreshold } from '../check/check-request.ts'
import { changeReportToJson, type DiffOutputContext } from '../formats/print-changes-json.ts'
import { printConciseFindings } from '../formats/print-ci-formats.ts'
import { printGithub } from '../formats/print-review-formats.ts'
import { printSarif } from '../formats/print-sarif.ts'
import { requireSafeOutput, writeReport } from '../formats/write-report.ts'
import type { CliHost } from '../host.ts'
import { loadRevisions } from '../input/load-revisions.ts'
import { getCoverageStatus, warnAboutCoverage } from '../terminal/coverage.ts'
import { printChanges, printLastNotes } from '../terminal/print-changes.ts'
import { createTerminalLayout, replaceControlCharacters } from '../terminal/terminal-text.ts'

export async function runDiffCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('diff', argv)
  const { format, verbose, 'fail-on': failOn } = values

  const { base, report, formatPath, missing, incomplete, listInputIds } = compareDirectoryWithBase(
    values.base,
    positionals[0],
    values,
    host,
  )
  requireSafeOutput(values['output-file'], listInputIds, host)

  // Empty output means no pull request comment, so the summary goes to standard error, which programs do not read.
  const isSilent =
    isEmptyChangeReport(report) && report.coverage.complete && (format === 'pretty' || format === 'markdown')
  const isProse = !isSilent && (format === 'pretty' || format === 'markdown')
  if (!isProse && format !== 'json') warnBesideOutput(report, isSilent ? 'silent' : format, formatPath, host)
  // In a fresh checkout, a job without --base would otherwise pass without a sign that it compared nothing.
  if (values.base === undefined && isEmptyChangeReport(report))
    host.writeStderr('Only the edits since HEAD were compared. To review commits, use --base.\n')

  const body = isSilent ? '' : printInFormat({ report, base, missing, format, verbose }, formatPath, host)
  const unread = isProse ? formatUnreadNotes(report, formatPath, verbose) : []
  const text = body + printPlanCommand(report, values, positionals, host) + printLastNotes(unread, format, host)
  // The github format consists of workflow commands, and escapes the text inside them.
  const safeText = format === 'github' ? text : escapeCiCommands(text)
  const writeFailed = writeReport(safeText, values['output-file'], host)

  if (incomplete || writeFailed) return 2
  if (report.added.some(({ severity }) => meetsSeverityThreshold(severity, failOn))) return 1
  return getCoverageStatus(report.coverage, values['require-complete'])
}

/** Writes to standard error what the output has no place for. */
function warnBesideOutput(
  report: ChangeReport,
  format: CliCommandOptions<'diff'>['format'] | 'silent',
  formatPath: (path: string) => string,
  host: CliHost,
): void {
  // The concise format lists only new findings, and an edit can be harmful without one.
  if (format === 'silent' || format === 'concise') host.writeStderr(`${summarizeChangeReport(report)}\n`)
  if (format === 'concise') warnAboutCoverage(mapCoveragePaths(report.touched, formatPath), host)

  const notes = [
    ...(format === 'concise' ? formatUntouchedNotes(report) : []),
    ...formatWithoutBaseNotes(report, formatPath),
    ...formatUnreadNotes(report, formatPath),
  ]
  for (const note of notes) host.writeStderr(`${note}\n`)
}

/** A help that names `foretell plan` lacks the base and the folder, and is not shown if its finding is folded. */
function printPlanCommand(
  { added, changes }: ChangeReport,
  { base, format }: CliCommandOptions<'diff'>,
  paths: readonly string[],
  host: CliHost,
): string {
  // Whoever reads a pull request has its branch, which may lack later commits of the base.
  const isBranchPoint = format === 'markdown' && base !== undefined && !base.includes('...') && !host.isFolder?.(base)
  const words = [
    ...(base === undefined ? [] : [`--base ${quoteShellWord(isBranchPoint ? `${base}...` : base)}`]),
    ...paths.map(quoteShellWord),
  ]

  const offers = added.filter(finding => getHelp(finding).plan?.isTyped)
  const hasProcedure =
    changes.some(({ action }) => action.kind === 'procedure') && added.every(({ severity }) => severity !== 'error')
  const isNeeded =
    (format === 'pretty' || format === 'markdown') &&
    (offers.length > 0 ? words.length > 0 || offers.some(({ causedBy }) => causedBy) : hasProcedure)
  return isNeeded
    ? `\nTo get the steps of this edit, run ${code(escapeControlCharacters(['foretell plan', ...words].join(' ')))}.\n`
    : ''
}

/** Compares a directory with a base, which is HEAD by default. Throws a UsageError if either side cannot be opened. */
export function compareDirectoryWithBase(
  requestedBase: string | undefined,
  directory: string | undefined,
  { cassandra, config }: { readonly cassandra?: string | undefined; readonly config?: string | undefined },
  host: CliHost,
) {
  const revisions = loadRevisions(directory, { base: requestedBase, cassandra, config }, host)
  if (!revisions.ok) {
    const { path, reason } = revisions.error
    throw new UsageError(
      requestedBase === undefined
        ? `Cannot compare with HEAD: ${reason}. To compare with a folder, use --base DIR.`
        : `--base ${path}: ${reason}`,
    )
  }

  const { base, current, facts, missing, listInputIds } = revisions.value
  const { formatPath, incomplete } = current
  const report = reviewWithPlans(base.snapshot, current.snapshot, { today: host.today(), facts })
  return { base: base.name, report, formatPath, missing, listInputIds, incomplete }
}

interface DiffOutput extends Pick<DiffOutputContext, 'base' | 'missing'> {
  readonly report: ChangeReport
  readonly format: CliCommandOptions<'diff'>['format']
  readonly verbose: boolean
}

function printInFormat(
  { report, base, missing, format, verbose }: DiffOutput,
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
        savedOutputs: report.savedOutputs,
        formatPath,
      })
    case 'concise':
      return printConciseFindings(findings, formatPath)
    case 'github':
      return printGithub(findings, report, formatPath)
    case 'pretty':
      return printChanges(report, formatPath, createTerminalLayout(host.terminal), verbose)
  }
}
