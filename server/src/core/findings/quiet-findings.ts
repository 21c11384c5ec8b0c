/** Leaves out the infos that tell a reader nothing new. Formats for programs, `--verbose` and `explain` keep them. */

import { groupBy } from '../collections/group-by.ts'
import { type Finding, type FindingOccurrence, isErrorOrWarning } from './finding.ts'

export function dropQuietFindings(findings: readonly Finding[]): readonly Finding[] {
  if (!findings.some(({ quiet }) => quiet)) return findings
  const underlined = groupBy(
    findings.filter(isErrorOrWarning).flatMap(({ occurrences }) => occurrences.map(({ span }) => span)),
    ({ file }) => file.path,
  )
  const isQuiet = ({ quiet, span }: FindingOccurrence) =>
    quiet === 'beside-warning'
      ? underlined.get(span.file.path)?.some(({ start, end }) => start < span.end && span.start < end)
      : quiet === 'always'
  // foretell.yaml may have raised the info to a warning.
  return findings.filter(finding => !finding.quiet || isErrorOrWarning(finding) || !finding.occurrences.every(isQuiet))
}

/** Keeps the findings that the user asked for from being left out, such as those that `--fail-on info` fails on. */
export function revealFindings(
  findings: readonly Finding[],
  isWanted: (finding: Finding) => boolean,
): readonly Finding[] {
  return findings.map(finding => (finding.quiet && isWanted(finding) ? { ...finding, quiet: undefined } : finding))
}
