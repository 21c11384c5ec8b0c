/** Prints findings as SARIF 2.1.0, the format that code scanning tools read. */

import type { Log, MultiformatMessageString, Notification, ReportingDescriptor, Result } from 'sarif'
import { unique } from '../../core/collections/lists.ts'
import { expandOccurrences, type Finding, formatMessage } from '../../core/findings/finding.ts'
import type { SuppressedFinding } from '../../core/findings/phases/suppressions.ts'
import { createCauseLookup } from '../../core/findings/views/consequences.ts'
import { encodePathAsUri, stringifyCiSafeJson } from '../../core/format/escape.ts'
import { renderText } from '../../core/format/text.ts'
import { formatExplainCommand, getOnlineUrl, getRuleDocsUrl } from '../../core/help/documentation-url.ts'
import { findRuleById, getDefaultSeverity, renderRulePage } from '../../core/help/rule-page.ts'
import { formatSavedOutputNotes, notAnalyzedHeading } from '../../core/reports/coverage-text.ts'
import type { AnyRule, Fix, Severity } from '../../core/rules/rule.ts'
import type { Coverage } from '../../core/source/not-analyzed.ts'
import { toOneBasedRange } from '../../core/source/one-based-range.ts'
import type { Span } from '../../core/source/span.ts'
import { severityThresholds } from '../arguments/command-table.ts'
import { listPrintableFixes } from './print-json.ts'

const sarifLevels: { readonly [S in Severity]: 'error' | 'warning' | 'note' } = {
  error: 'error',
  warning: 'warning',
  info: 'note',
  hint: 'note',
}

/** GitHub rejects a file with more results in a run. */
const maxResults = 25_000
/** GitHub shows this many related locations of a result, and rejects a file with more than 1,000. */
const maxLocations = 100

export interface SarifReport {
  readonly findings: readonly Finding[]
  readonly suppressed: readonly SuppressedFinding[]
  readonly version: string
  /** Whether every requested path could be read. */
  readonly isComplete: boolean
  readonly coverage: Coverage
  /** The files of saved output that the analysis used. */
  readonly savedOutputs: readonly string[]
  formatPath(path: string): string
}

export function printSarif(report: SarifReport): string {
  const { version, isComplete } = report
  const places = report.findings.flatMap(splitByPlace)
  const findings = keepMostSevere(places)
  const suppressed = report.suppressed.slice(0, maxResults - findings.length)
  const ruleIds = unique([...findings, ...suppressed.map(({ finding }) => finding)].map(({ rule }) => rule)).sort()

  const findCause = createCauseLookup(findings)
  const toIndexedResult = (finding: Finding): Result => ({
    ruleIndex: ruleIds.indexOf(finding.rule),
    ...toSarifResult(finding, findCause(finding), report),
  })

  const informationUri = getOnlineUrl('docs')
  const driver = {
    name: 'foretell',
    semanticVersion: version,
    ...(informationUri === undefined ? {} : { informationUri }),
    rules: ruleIds.map(toSarifRule),
  }

  const log: Log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver },
        invocations: [
          {
            executionSuccessful: isComplete,
            toolExecutionNotifications: toSarifNotifications({ ...report, findings: places }),
          },
        ],
        columnKind: 'utf16CodeUnits',
        results: [
          ...findings.map(toIndexedResult),
          ...suppressed.map(
            ({ finding, isInSource, reason }): Result => ({
              ...toIndexedResult(finding),
              suppressions: [
                { kind: isInSource ? 'inSource' : 'external', ...(reason === '' ? {} : { justification: reason }) },
              ],
            }),
          ),
        ],
      },
    ],
  }
  return `${stringifyCiSafeJson(log)}\n`
}

/**
 * SARIF allows several locations in a result only if they must be corrected together. The first place keeps the id of
 * the finding, and the others add their file to it, so that each has its own fingerprint.
 */
function splitByPlace(finding: Finding): readonly Finding[] {
  const counts = new Map<string, number>()
  return expandOccurrences(finding).map(place => {
    if (place.occurrenceIndex === 0) return place
    const { path } = place.span.file
    counts.set(path, (counts.get(path) ?? 0) + 1)
    return { ...place, id: `${finding.id} at ${path}#${counts.get(path)}` }
  })
}

function keepMostSevere(findings: readonly Finding[]): readonly Finding[] {
  if (findings.length <= maxResults) return findings
  return severityThresholds.flatMap(level => findings.filter(({ severity }) => severity === level)).slice(0, maxResults)
}

function toSarifNotifications({ findings, coverage, savedOutputs, formatPath }: SarifReport): Notification[] {
  const omittedText = `Only the ${maxResults} most severe of ${findings.length} findings are listed.`
  const omitted: Notification[] =
    findings.length > maxResults ? [{ level: 'warning', message: toSarifMessage(omittedText) }] : []
  const notAnalyzed: Notification[] = coverage.notAnalyzed.map(({ file, line, reason }) => ({
    level: 'warning',
    message: toSarifMessage(`${notAnalyzedHeading}: ${reason}`),
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: encodePathAsUri(formatPath(file)) },
          ...(line === undefined ? {} : { region: { startLine: line } }),
        },
      },
    ],
  }))
  const notes = formatSavedOutputNotes(savedOutputs, formatPath).map(
    (text): Notification => ({ level: 'note', message: toSarifMessage(text) }),
  )
  return [...omitted, ...notAnalyzed, ...notes]
}

function toSarifRule(id: string): ReportingDescriptor {
  const rule = findRuleById(id)
  const helpUri = getRuleDocsUrl(id)
  return {
    id,
    shortDescription: { text: rule?.title ?? id },
    fullDescription: { text: rule?.rationale ?? id },
    help: rule ? toSarifHelp(rule) : { text: id },
    ...(helpUri === undefined ? {} : { helpUri }),
    ...(rule ? { defaultConfiguration: { level: sarifLevels[getDefaultSeverity(rule)] } } : {}),
    properties: { certainty: rule?.certainty, effects: rule?.effects },
  }
}

function toSarifHelp(rule: AnyRule): MultiformatMessageString {
  const paragraphs = [
    rule.description,
    rule.rationale,
    renderText(rule.remedy),
    `Details: ${formatExplainCommand(rule.id)}`,
  ]
  return { text: paragraphs.filter(Boolean).join('\n\n'), markdown: renderRulePage(rule) }
}

function toSarifResult(finding: Finding, causedBy: string | undefined, { formatPath }: SarifReport): Result {
  const toUri = (path: string) => encodePathAsUri(formatPath(path))
  const toLocation = (span: Span) => ({
    physicalLocation: { artifactLocation: { uri: toUri(span.file.path) }, region: toSarifRegion(span) },
  })
  const related = finding.related.slice(0, maxLocations).map(({ span, message }, id) => ({
    id,
    ...toLocation(span),
    message: toSarifMessage(message),
  }))
  const fixes = listPrintableFixes(finding).filter(({ edits }) => edits.length > 0)
  return {
    ruleId: finding.rule,
    level: sarifLevels[finding.severity],
    message: toSarifMessage(formatMessage(finding)),
    locations: [toLocation(finding.span)],
    partialFingerprints: { 'foretellId/v1': finding.id },
    ...(related.length > 0 ? { relatedLocations: related } : {}),
    ...(fixes.length > 0 ? { fixes: fixes.map(fix => toSarifFix(fix, toUri)) } : {}),
    properties: { effect: finding.effect, certainty: finding.certainty, ...(causedBy && { causedBy }) },
  }
}

/** In a message, single braces would mark a placeholder (SARIF 2.1.0, section 3.11.5). */
const toSarifMessage = (text: string) => ({ text: text.replaceAll('{', '{{').replaceAll('}', '}}') })

function toSarifRegion(span: Span) {
  const { start, end } = toOneBasedRange(span)
  return { startLine: start.line, startColumn: start.column, endLine: end.line, endColumn: end.column }
}

function toSarifFix({ title, edits }: Fix, toUri: (path: string) => string) {
  const paths = unique(edits.map(({ span }) => span.file.path))
  return {
    description: toSarifMessage(title),
    artifactChanges: paths.map(path => ({
      artifactLocation: { uri: toUri(path) },
      replacements: edits
        .filter(({ span }) => span.file.path === path)
        .map(({ span, newText }) => ({ deletedRegion: toSarifRegion(span), insertedContent: { text: newText } })),
    })),
  }
}
