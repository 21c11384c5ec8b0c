/** Findings for programs that read no SARIF: a line each, GitLab's code quality report, JUnit's test report. */
import type { Finding } from '../core/findings/finding.ts'
import { jsonForPrograms } from '../core/format/names-as-data.ts'
import { count } from '../core/format/words.ts'
import type { Severity } from '../core/rules/rule.ts'
import { rangeOf } from '../core/source/range-from-one.ts'
import type { CheckRequest } from './check-request.ts'
import { thresholds } from './command-table.ts'
import { harmless } from './paint.ts'

type ShownPath = (path: string) => string

function placeOf({ span }: Finding, shownPath: ShownPath): string {
  const { start } = rangeOf(span)
  return `${shownPath(span.file.path)}:${start.line}:${start.column}`
}

function furtherPlaces({ places }: Finding): string {
  return places.length > 1 ? ` (and ${count(places.length - 1, 'more place')})` : ''
}

/** `path:line:column: severity rule message`, a line for each finding. */
export function printConcise(findings: readonly Finding[], shownPath: ShownPath): string {
  return findings
    .map(finding => {
      const { severity, rule, message } = finding
      const line = `${placeOf(finding, shownPath)}: ${severity} ${rule} ${message}${furtherPlaces(finding)}`
      return `${harmless(line).replaceAll('\n', ' ')}\n`
    })
    .join('')
}

const weightInGitlab: { readonly [S in Severity]: string } = {
  error: 'critical',
  warning: 'major',
  info: 'minor',
  hint: 'info',
}

/** A finding keeps its fingerprint when lines move, so that a merge request shows only what it brings. */
export function printGitlab(findings: readonly Finding[], shownPath: ShownPath): string {
  const report = findings.map(finding => ({
    description: `${finding.message}${furtherPlaces(finding)}`,
    check_name: finding.rule,
    fingerprint: finding.id,
    severity: weightInGitlab[finding.severity],
    location: { path: shownPath(finding.span.file.path), lines: { begin: rangeOf(finding.span).start.line } },
  }))
  return `${jsonForPrograms(report)}\n`
}

/** What fails the command is a failed test, and the rest are tests that passed and have something to say. */
export function printJunit(findings: readonly Finding[], failOn: CheckRequest['failOn'], shownPath: ShownPath): string {
  const isFailure = ({ severity }: Finding) =>
    failOn !== 'never' && thresholds.indexOf(severity) <= thresholds.indexOf(failOn)
  const tests = findings.map(finding => {
    const { rule, message, severity } = finding
    const text = escapeXml(`${placeOf(finding, shownPath)}${furtherPlaces(finding)}\n${message}`)
    const head = `<testcase name="${rule}" classname="${escapeXml(shownPath(finding.span.file.path))}">`
    const body = isFailure(finding)
      ? `<failure type="${severity}" message="${escapeXml(message)}">${text}</failure>`
      : `<system-out>${text}</system-out>`
    return `    ${head}${body}</testcase>\n`
  })
  const all = tests.length > 0 ? tests : ['    <testcase name="foretell" classname="foretell"/>\n']
  const numbers = `tests="${all.length}" failures="${findings.filter(isFailure).length}"`
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites ${numbers}>
  <testsuite name="foretell" ${numbers} errors="0" skipped="0">
${all.join('')}  </testsuite>
</testsuites>
`
}

function escapeXml(text: string): string {
  return harmless(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll('\n', '&#10;')
    .replaceAll('##[', '##&#91;')
}
