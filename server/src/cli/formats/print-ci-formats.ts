/** Output formats for CI tools that do not read SARIF: one line per finding, GitLab Code Quality and JUnit XML. */
import { type Finding, formatMessage } from '../../core/findings/finding.ts'
import { stringifyCiSafeJson } from '../../core/format/escape.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { formatSavedOutputNotes } from '../../core/reports/coverage-text.ts'
import type { Severity } from '../../core/rules/rule.ts'
import { toOneBasedRange } from '../../core/source/one-based-range.ts'
import { type CheckRequest, meetsSeverityThreshold } from '../check/check-request.ts'
import { replaceControlCharacters } from '../terminal/terminal-text.ts'

type PathFormatter = (path: string) => string

function formatLocation({ span }: Finding, formatPath: PathFormatter): string {
  const { start } = toOneBasedRange(span)
  return `${formatPath(span.file.path)}:${start.line}:${start.column}`
}

function formatMoreLocations({ occurrences }: Finding): string {
  return occurrences.length > 1 ? ` (and ${pluralize(occurrences.length - 1, 'more location')})` : ''
}

/** Prints one line per finding, as `path:line:column: severity rule headline`. */
export function printConciseFindings(findings: readonly Finding[], formatPath: PathFormatter): string {
  return findings
    .map(finding => {
      const { severity, rule, headline } = finding
      const line = `${formatLocation(finding, formatPath)}: ${severity} ${rule} ${headline}${formatMoreLocations(finding)}`
      return `${replaceControlCharacters(line).replaceAll('\n', ' ')}\n`
    })
    .join('')
}

const gitlabSeverities: { readonly [S in Severity]: string } = {
  error: 'critical',
  warning: 'major',
  info: 'minor',
  hint: 'info',
}

/**
 * Prints a GitLab Code Quality report. Fingerprints are stable when lines move, so a merge request shows only the
 * findings that it introduces.
 */
export function printGitlab(findings: readonly Finding[], formatPath: PathFormatter): string {
  const report = findings.map(finding => ({
    description: `${finding.headline}${formatMoreLocations(finding)}`,
    content: { body: formatMessage(finding) },
    check_name: finding.rule,
    fingerprint: finding.id,
    severity: gitlabSeverities[finding.severity],
    location: { path: formatPath(finding.span.file.path), lines: { begin: toOneBasedRange(finding.span).start.line } },
  }))
  return `${stringifyCiSafeJson(report)}\n`
}

/**
 * Prints a JUnit report. A finding at or above `failOn` is a failed test, and any other is a passed test with output.
 * Tests are named by finding id, because GitLab shows only one of several tests with the same name.
 */
export function printJunit(
  findings: readonly Finding[],
  failOn: CheckRequest['failOn'],
  savedOutputs: readonly string[],
  formatPath: PathFormatter,
): string {
  const isFailure = ({ severity }: Finding) => meetsSeverityThreshold(severity, failOn)
  const tests = findings.map(finding => {
    const { id, headline, severity } = finding
    const text = escapeXml(
      `${formatLocation(finding, formatPath)}${formatMoreLocations(finding)}\n${formatMessage(finding)}`,
    )
    const openingTag = `<testcase name="${escapeXml(id)}" classname="${escapeXml(formatPath(finding.span.file.path))}">`
    const body = isFailure(finding)
      ? `<failure type="${severity}" message="${escapeXml(headline)}">${text}</failure>`
      : `<system-out>${text}</system-out>`
    return `    ${openingTag}${body}</testcase>\n`
  })
  const testCases = tests.length > 0 ? tests : ['    <testcase name="foretell" classname="foretell"/>\n']
  const notes = formatSavedOutputNotes(savedOutputs, formatPath).map(
    note => `    <system-out>${escapeXml(note)}</system-out>\n`,
  )
  const countAttributes = `tests="${testCases.length}" failures="${findings.filter(isFailure).length}"`
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites ${countAttributes}>
  <testsuite name="foretell" ${countAttributes} errors="0" skipped="0">
${[...testCases, ...notes].join('')}  </testsuite>
</testsuites>
`
}

function escapeXml(text: string): string {
  return replaceControlCharacters(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll('\n', '&#10;')
    .replaceAll('##[', '##&#91;')
}
