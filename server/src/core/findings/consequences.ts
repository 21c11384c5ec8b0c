/** Presents a list of findings by cause. A cause that is not in the list folds nothing. */

import { groupBy } from '../collections/group-by.ts'
import { joinSentences } from '../format/message-template.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { severities } from '../rules/rule.ts'
import type { Finding } from './finding.ts'
import { isErrorOrWarning } from './finding.ts'

/** Returns a function that gives the id of a finding's cause, if that is among these findings. */
export function createCauseLookup(findings: readonly Finding[]): (finding: Finding) => string | undefined {
  const ids = new Set(findings.map(({ id }) => id))
  return ({ causedBy }) => (causedBy !== undefined && ids.has(causedBy) ? causedBy : undefined)
}

/** Drops each inferred finding whose errors and warnings are all hidden, because it has no reason of its own. */
export function dropIdleCauses(findings: readonly Finding[]): readonly Finding[] {
  const causes = new Set(findings.filter(isErrorOrWarning).map(({ causedBy }) => causedBy))
  return findings.filter(({ isInferred, id }) => !isInferred || causes.has(id))
}

/** Replaces each cause and its consequences with one finding, which has the highest severity among them. */
export function foldConsequences(findings: readonly Finding[]): readonly Finding[] {
  if (findings.every(({ causedBy }) => causedBy === undefined)) return findings
  const byCause = groupBy(findings, createCauseLookup(findings))
  return (byCause.get(undefined) ?? []).map(finding => addConsequences(finding, byCause.get(finding.id)))
}

const maxListed = 5

export function addConsequences<F extends Finding>(cause: F, unsorted: readonly Finding[] | undefined): F {
  if (!unsorted) return cause
  const getRank = ({ severity }: Finding) => severities.indexOf(severity)
  const consequences = unsorted.toSorted((a, b) => getRank(a) - getRank(b))
  const severity = severities[Math.min(getRank(cause), getRank(consequences[0]!))]!
  const listed = consequences.slice(0, maxListed)
  const list = `${listed.map(({ headline }) => headline).join('; ')}${consequences.length > maxListed ? '; and more' : ''}`
  const effects = listed.map(({ span, headline }) => ({ span, message: `Consequence: ${headline}` }))
  const fold = <O extends Pick<Finding, 'detail' | 'related'>>(occurrence: O): O => ({
    ...occurrence,
    severity,
    detail: joinSentences(occurrence.detail, `${describeConsequences(consequences)}: ${list}.`),
    related: [...effects, ...occurrence.related],
  })
  const [first, ...others] = cause.occurrences
  return { ...fold(cause), occurrences: [fold(first), ...others.map(fold)], consequences }
}

/** For example: `This also causes 2 failed assertions and 6 other findings`. */
export function describeConsequences(consequences: readonly Finding[]): string {
  const assertions = consequences.filter(({ effect }) => effect === 'breaks-promise').length
  const others = consequences.length - assertions
  const counts = [
    ...(assertions > 0 ? [pluralize(assertions, 'failed assertion')] : []),
    ...(others > 0 ? [pluralize(others, 'other finding')] : []),
  ]
  return `This also causes ${formatList(counts)}`
}
