/** Findings as SARIF 2.1.0, as code scanning reads it. */
import type { Log, ReportingDescriptor, Result } from 'sarif'
import type { Finding } from '../core/findings/finding.ts'
import type { SuppressedFinding } from '../core/findings/suppressions.ts'
import { jsonForPrograms, pathAsUri } from '../core/format/names-as-data.ts'
import { docsOf, documentationAddress } from '../core/help/documentation-address.ts'
import { defaultSeverity, ruleNamed } from '../core/help/rule-page.ts'
import type { Fix, Severity } from '../core/rules/rule.ts'
import { rangeOf } from '../core/source/range-from-one.ts'
import type { Span } from '../core/source/span.ts'
import { fixesToShow } from './print-json.ts'

const levels: { readonly [S in Severity]: 'error' | 'warning' | 'note' } = {
  error: 'error',
  warning: 'warning',
  info: 'note',
  hint: 'note',
}

export interface SarifReport {
  readonly findings: readonly Finding[]
  readonly suppressed: readonly SuppressedFinding[]
  readonly version: string
  /** Everything that was named could be read. */
  readonly isComplete: boolean
  shownPath(path: string): string
}

export function printSarif(report: SarifReport): string {
  const { findings, suppressed, version, isComplete } = report
  const ids = [...new Set([...findings, ...suppressed.map(({ finding }) => finding)].map(({ rule }) => rule))].sort()
  const resultOf = (finding: Finding): Result => ({
    ruleIndex: ids.indexOf(finding.rule),
    ...sarifResult(finding, report),
  })
  const driver = {
    name: 'foretell',
    semanticVersion: version,
    informationUri: documentationAddress,
    rules: ids.map(sarifRule),
  }
  const log: Log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver },
        invocations: [{ executionSuccessful: isComplete }],
        columnKind: 'utf16CodeUnits',
        results: [
          ...findings.map(resultOf),
          ...suppressed.map(
            ({ finding, isInSource, reason }): Result => ({
              ...resultOf(finding),
              suppressions: [
                { kind: isInSource ? 'inSource' : 'external', ...(reason === '' ? {} : { justification: reason }) },
              ],
            }),
          ),
        ],
      },
    ],
  }
  return `${jsonForPrograms(log)}\n`
}

function sarifRule(id: string): ReportingDescriptor {
  const rule = ruleNamed(id)
  return {
    id,
    shortDescription: { text: rule?.title ?? id },
    fullDescription: { text: rule?.why ?? id },
    help: { text: rule?.remedy ?? id },
    helpUri: docsOf(id),
    ...(rule ? { defaultConfiguration: { level: levels[defaultSeverity(rule)] } } : {}),
    properties: { certainty: rule?.certainty, effects: rule?.effects },
  }
}

/** Code scanning shows the first place; the others follow it. */
function sarifResult(finding: Finding, { shownPath }: SarifReport): Result {
  const uriOf = (path: string) => pathAsUri(shownPath(path))
  const place = (span: Span) => ({
    physicalLocation: { artifactLocation: { uri: uriOf(span.file.path) }, region: regionOf(span) },
  })
  const related = finding.related.map(({ at, message }, id) => ({ id, ...place(at), message: { text: message } }))
  const fixes = fixesToShow(finding).filter(({ edits }) => edits.length > 0)
  return {
    ruleId: finding.rule,
    level: levels[finding.severity],
    message: { text: finding.message },
    locations: finding.places.map(({ span }) => place(span)),
    partialFingerprints: { 'foretellId/v1': finding.id },
    ...(related.length > 0 ? { relatedLocations: related } : {}),
    ...(fixes.length > 0 ? { fixes: fixes.map(fix => sarifFix(fix, uriOf)) } : {}),
    properties: { effect: finding.effect, certainty: finding.certainty },
  }
}

function regionOf(span: Span) {
  const { start, end } = rangeOf(span)
  return { startLine: start.line, startColumn: start.column, endLine: end.line, endColumn: end.column }
}

function sarifFix({ title, edits }: Fix, uriOf: (path: string) => string) {
  const paths = [...new Set(edits.map(({ at }) => at.file.path))]
  return {
    description: { text: title },
    artifactChanges: paths.map(path => ({
      artifactLocation: { uri: uriOf(path) },
      replacements: edits
        .filter(({ at }) => at.file.path === path)
        .map(({ at, newText }) => ({ deletedRegion: regionOf(at), insertedContent: { text: newText } })),
    })),
  }
}
