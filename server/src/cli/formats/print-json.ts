/** JSON output of `foretell check`, version 1. Scripts rely on this format, so any change to it needs a new version. */

import { type Finding, formatHelp, formatMessage, listFixes } from '../../core/findings/finding.ts'
import { createCauseLookup } from '../../core/findings/views/consequences.ts'
import { stringifyCiSafeJson } from '../../core/format/escape.ts'
import { renderText } from '../../core/format/text.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { getRuleDocsLocation } from '../../core/help/documentation-url.ts'
import type { QueryCount } from '../../core/model/client/checked-statements.ts'
import type { FirstStart } from '../../core/new-cluster/first-start.ts'
import { buildPlansReport } from '../../core/plans/output/plan-report.ts'
import type { PrintablePlan } from '../../core/plans/plan.ts'
import { addRemedies } from '../../core/remedies/finding-remedies.ts'
import { reportRemedy } from '../../core/remedies/reported-remedies.ts'
import type { Fix } from '../../core/rules/rule.ts'
import { type Coverage, mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { toOneBasedRange } from '../../core/source/one-based-range.ts'
import { redactLine } from '../../core/source/redact-secrets.ts'
import type { Span } from '../../core/source/span.ts'
import { writesHiddenValue } from '../../core/workspace/quoting/quoted-lines.ts'

export interface CheckSummary {
  /** The number of files that were analyzed. */
  readonly files: number
  /** The number of analyzed files that are in the requested paths. */
  readonly requestedFiles: number
  readonly nodes: number
  readonly clusters: number
  readonly coverage: Coverage
  /** The files of saved output that the analysis used. */
  readonly savedOutputs: readonly string[]
  /** A sentence about the networks behind WireGuard gateways in which no node is known. */
  readonly untracedNetworks?: string | undefined
  /** The queries in the source files of the requested paths. */
  readonly queries?: QueryCount
  /** Set for a cluster that has never run, if it has no error. */
  readonly firstStart?: FirstStart | undefined
}

type PathFormatter = (path: string) => string

export function printJsonFindings(
  findings: readonly Finding[],
  summary: CheckSummary,
  version: string,
  formatPath: PathFormatter,
): string {
  return `${stringifyCiSafeJson(buildCheckReport(findings, summary, version, formatPath))}\n`
}

export type CheckReport = ReturnType<typeof buildCheckReport>

/** Builds the object that `foretell check --format json` prints. */
export function buildCheckReport(
  findings: readonly Finding[],
  { files, nodes, clusters, coverage, savedOutputs, queries, firstStart }: Omit<CheckSummary, 'requestedFiles'>,
  version: string,
  formatPath: PathFormatter,
) {
  const countSeverity = (severity: string) => findings.filter(finding => finding.severity === severity).length
  return {
    version: 1 as const,
    tool: { name: 'foretell', version },
    summary: {
      files,
      nodes,
      clusters,
      errors: countSeverity('error'),
      warnings: countSeverity('warning'),
      infos: countSeverity('info'),
      hints: countSeverity('hint'),
    },
    findings: findingsToJson(findings, formatPath),
    coverage: mapCoveragePaths(coverage, formatPath),
    ...(queries?.found ? { queries: { found: queries.found, checked: queries.checked } } : {}),
    ...(savedOutputs.length > 0 && { snapshot: { files: savedOutputs.map(formatPath) } }),
    ...(firstStart && { firstStart }),
  }
}

export function findingsToJson(findings: readonly Finding[], formatPath: PathFormatter) {
  const findCause = createCauseLookup(findings)
  return findings.map(finding => findingToJson(finding, findCause(finding), formatPath))
}

function findingToJson(reported: Finding, causedBy: string | undefined, formatPath: PathFormatter) {
  const finding = addRemedies(reported)
  const toLocation = (span: Span) => ({ file: formatPath(span.file.path), range: toOneBasedRange(span) })

  return {
    rule: finding.rule,
    severity: finding.severity,
    effect: finding.effect,
    certainty: finding.certainty,
    headline: finding.headline,
    detail: renderText(finding.detail),
    help: formatHelp(finding),
    message: formatMessage(finding),
    ...toLocation(finding.span),
    ...(finding.occurrences.length > 1
      ? { places: finding.occurrences.slice(1).map(({ span, headline }) => ({ ...toLocation(span), headline })) }
      : {}),
    related: finding.related.map(({ span, message }) => ({
      ...toLocation(span),
      message,
    })),
    ...(finding.omittedRelated && { omittedRelated: finding.omittedRelated }),
    docs: getRuleDocsLocation(finding.rule),
    id: finding.id,
    ...(causedBy !== undefined && { causedBy }),
    about: finding.names(),
    fixes: listPrintableFixes(finding).map(({ title, safe, caveat, caution, edits }) => ({
      title,
      safe,
      ...(caveat && caveat.conditions.length > 0 && { conditions: caveat.conditions }),
      ...(caution && { caution }),
      edits: edits.map(({ span, newText }) => ({ ...toLocation(span), newText })),
    })),
    ...(finding.remedies && { remedies: finding.remedies.map(reportRemedy) }),
  }
}

/** The line that a fix writes for the public key of a peer, in WireGuard files and in netplan. */
export const publicKeyLinePattern = /^\s*(?:PublicKey\s*=|- keys: \{ public: )/

/**
 * Returns the fixes whose text may be printed. A fix that would repeat a secret is available only through `--fix` and
 * the editor.
 */
export function listPrintableFixes(finding: Finding): readonly Fix[] {
  const hasNoSecret = (line: string) => publicKeyLinePattern.test(line) || redactLine(line) === line
  return listFixes(finding).filter(({ edits }) =>
    edits.every(edit => edit.newText.split('\n').every(hasNoSecret) && !writesHiddenValue(edit)),
  )
}

/**
 * Describes what was analyzed, and how many files were requested if they are only a part of it. For example: `3 files
 * (workspace: 14 files, 6 nodes, 1 cluster)`.
 */
export function describeCheckScope({ files, requestedFiles, nodes, clusters }: CheckSummary): string {
  const counts = [
    pluralize(files, 'file'),
    nodes > 0 && pluralize(nodes, 'node'),
    clusters > 0 && pluralize(clusters, 'cluster'),
  ]
  const totals = counts.filter(Boolean).join(', ')
  return requestedFiles === files ? totals : `${pluralize(requestedFiles, 'file')} (workspace: ${totals})`
}

export function describeEmptyCheck({ complete }: Coverage): string {
  return complete ? 'No Cassandra or WireGuard configuration was found.' : 'No configuration could be analyzed.'
}

/** Serializes a report as JSON, and makes each `file` path relative to the working directory. */
export function printReportJson(report: unknown, formatPath: (path: string) => string): string {
  return stringifyCiSafeJson(report, (key, value) =>
    key === 'file' && typeof value === 'string' ? formatPath(value) : value,
  )
}

export type PlanReport = ReturnType<typeof planToJson>

/** `findings` are those that the edit brings. Paths are left as they are. */
export function planToJson(plans: readonly PrintablePlan[], findings: readonly Finding[], coverage: Coverage) {
  return { ...buildPlansReport(plans), findings: findingsToJson(findings, path => path), coverage }
}
