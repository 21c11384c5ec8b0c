/** `foretell diff`: what an edit does to running clusters, for a person, a review or a program. */

import { changeMarkdown } from '../core/change-review/change-markdown.ts'
import { type ChangeReport, changeReport } from '../core/change-review/change-report.ts'
import { isUnnoticed, verdictOf } from '../core/change-review/change-rows.ts'
import { jsonForPrograms, textWithoutCommands } from '../core/format/names-as-data.ts'
import { type CommandOptions, parseArguments } from './arguments.ts'
import { isSerious } from './check-request.ts'
import type { Host } from './host.ts'
import { loadWorkspace } from './load-workspace.ts'
import { harmless, layoutFor } from './paint.ts'
import { printChanges } from './print-changes.ts'
import { changesAsJson, type ShownChanges } from './print-changes-json.ts'
import { printGithub } from './print-for-review.ts'
import { printSarif } from './print-sarif.ts'
import { UsageError } from './usage.ts'
import { writeReport } from './write-report.ts'

export async function diff(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('diff', argv)
  const { base, format, 'fail-on': failOn } = values
  const { report, shownPath, missing, incomplete } = comparedWith(base, positionals[0], values, host)
  // Nothing is no comment on a pull request; a person is told where programs do not read.
  const isSilent = isUnnoticed(report) && (format === 'pretty' || format === 'markdown')
  if (isSilent) host.complain(`${verdictOf(report)}\n`)
  const text = isSilent ? '' : printed({ report, base, missing, format }, shownPath, host)
  const unwritten = writeReport(text, values['output-file'], host)
  if (incomplete || unwritten) return 2
  return report.added.some(({ severity }) => isSerious(severity, failOn)) ? 1 : 0
}

/** What the edits of a folder since `base` do. Throws a UsageError where one of the two cannot be opened. */
export function comparedWith(
  base: string,
  folder: string | undefined,
  { cassandra, config }: { readonly cassandra?: string | undefined; readonly config?: string | undefined },
  host: Host,
) {
  const compared = host.compare(base, folder ?? '.')
  if (!compared.ok) throw new UsageError(`--base ${compared.error.path}: ${compared.error.why}`)
  const hosts = compared.value
  const request = { paths: ['.'], cassandra, config }
  const before = loadWorkspace(request, hosts.before)
  const after = loadWorkspace({ ...request, since: before }, hosts.after)
  return {
    base,
    report: changeReport(before.snapshot, after.snapshot, host.today()),
    shownPath: (path: string) => hosts.after.shownPath(after.root, path),
    missing: hosts.missing,
    incomplete: before.incomplete || after.incomplete,
  }
}

interface Printed extends Pick<ShownChanges, 'base' | 'missing'> {
  readonly report: ChangeReport
  readonly format: CommandOptions<'diff'>['format']
}

function printed({ report, base, missing, format }: Printed, shownPath: (path: string) => string, host: Host): string {
  const findings = report.added
  switch (format) {
    case 'json':
      return `${jsonForPrograms(changesAsJson(report, { base, missing, shownPath }))}\n`
    case 'markdown':
      return textWithoutCommands(harmless(changeMarkdown(report, shownPath)))
    case 'sarif':
      return printSarif({
        findings,
        suppressed: [],
        version: host.version,
        isComplete: missing.length === 0,
        shownPath,
      })
    case 'github':
      return printGithub(findings, shownPath)
    case 'pretty':
      return printChanges(report, shownPath, layoutFor(host.terminal))
  }
}
