/** Findings as JSON, version 1: the contract that scripts rely on. A change of it is a new version. */

import type { Finding } from '../core/findings/finding.ts'
import { stringifyCiSafeJson } from '../core/format/names-as-data.ts'
import { pluralize } from '../core/format/words.ts'
import { getRuleDocsUrl } from '../core/help/documentation-address.ts'
import type { Fix } from '../core/rules/rule.ts'
import { redactLine } from '../core/source/hidden-secret.ts'
import { toOneBasedRange } from '../core/source/range-from-one.ts'
import type { Span } from '../core/source/span.ts'

export interface CheckSummary {
  /** Judged, and how many of them were named. */
  readonly files: number
  readonly requestedFiles: number
  readonly nodes: number
  readonly clusters: number
}

type PathFormatter = (path: string) => string

export function printJson(
  findings: readonly Finding[],
  summary: CheckSummary,
  version: string,
  formatPath: PathFormatter,
): string {
  return `${stringifyCiSafeJson(buildCheckReport(findings, summary, version, formatPath))}\n`
}

export type CheckReport = ReturnType<typeof buildCheckReport>

/** What `foretell check --format json` prints, as an object. */
export function buildCheckReport(
  findings: readonly Finding[],
  { files, nodes, clusters }: Omit<CheckSummary, 'requestedFiles'>,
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
    findings: findings.map(finding => findingToJson(finding, formatPath)),
  }
}

export function findingToJson(finding: Finding, formatPath: PathFormatter) {
  const toLocation = (span: Span) => ({ file: formatPath(span.file.path), range: toOneBasedRange(span) })
  return {
    rule: finding.rule,
    severity: finding.severity,
    effect: finding.effect,
    certainty: finding.certainty,
    message: finding.message,
    ...toLocation(finding.span),
    ...(finding.occurrences.length > 1
      ? { places: finding.occurrences.slice(1).map(({ span }) => toLocation(span)) }
      : {}),
    related: finding.related.map(({ span, message }) => ({
      ...toLocation(span),
      message,
    })),
    docs: getRuleDocsUrl(finding.rule),
    id: finding.id,
    about: finding.names(),
    fixes: listPrintableFixes(finding).map(({ title, safe, edits }) => ({
      title,
      safe,
      edits: edits.map(({ span, newText }) => ({ ...toLocation(span), newText })),
    })),
  }
}

/** Programs get the text of a fix; one that would write a secret again is applied by `--fix` and the editor alone. */
export function listPrintableFixes(finding: Finding): readonly Fix[] {
  const hasNoSecret = (line: string) => /^\s*PublicKey\s*=/.test(line) || redactLine(line) === line
  return finding.fixes().filter(({ edits }) => edits.every(({ newText }) => newText.split('\n').every(hasNoSecret)))
}

/** `3 files, judged with 14 files, 6 nodes, 1 cluster`: what is shown may be a part of what was judged. */
export function describeCheckScope({ files, requestedFiles, nodes, clusters }: CheckSummary): string {
  const counts = [
    pluralize(files, 'file'),
    nodes > 0 && pluralize(nodes, 'node'),
    clusters > 0 && pluralize(clusters, 'cluster'),
  ]
  const totals = counts.filter(Boolean).join(', ')
  return requestedFiles === files ? totals : `${pluralize(requestedFiles, 'file')}, judged with ${totals}`
}
