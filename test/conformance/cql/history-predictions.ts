/** Foretell's results for a generated history. `letters` has what a node said of each statement. */
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { expandOccurrences, type Finding } from '../../../server/src/core/findings/finding.ts'
import { findAll } from '../../unit/rules/rule-results.ts'

function findRejections(scripts: readonly string[], series: VersionSeries): readonly Finding[] {
  const files = scripts.map((text, i) => `#- migrations/V${i + 1}__step.cql\n${text}`)
  return findAll([`#- cassandra: ${series}`, ...files].join('\n'))
    .flatMap(expandOccurrences)
    .filter(({ rule, effect }) => effect === 'refuses' || rule === 'cql/name-not-created')
}

const listAccepted = (statements: readonly string[], letters: string): readonly string[] =>
  statements.flatMap((statement, i) => (letters[i] === 'a' ? `${statement};` : []))

/** Checks the accepted statements, once with a script for each and once with three in a script. */
export function listFalseRejections(
  statements: readonly string[],
  letters: string,
  series: VersionSeries,
): readonly string[] {
  const accepted = listAccepted(statements, letters)
  const grouped = accepted.flatMap((_, i) => (i % 3 === 0 ? accepted.slice(i, i + 3).join('\n') : []))
  return [accepted, grouped]
    .flatMap(scripts => findRejections(scripts, series))
    .map(({ span, headline }) => `${span.file.text.trim()} (${headline})`)
}

/** Appends each rejected statement to the accepted ones before it. */
export function countReportedRejections(statements: readonly string[], letters: string, series: VersionSeries): number {
  return statements.filter((statement, i) => {
    if (letters[i] === 'a') return false
    const scripts = [...listAccepted(statements.slice(0, i), letters), `${statement};`]
    return findRejections(scripts, series).some(({ span }) => span.file.path.includes(`V${scripts.length}__`))
  }).length
}
