/** Presents a list of findings by cause. A cause that is not in the list folds nothing. */

import { groupBy } from '../../collections/group-by.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import { severities } from '../../rules/rule.ts'
import type { Finding } from '../finding.ts'
import { isErrorOrWarning } from '../finding.ts'
import { addDetail } from '../revise-finding.ts'
import { foldSharedRoots } from './shared-roots.ts'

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
  if (findings.every(({ causedBy }) => causedBy === undefined)) return foldSharedRoots(findings)
  // The items of a list are folded at their root, where each keeps its sentence.
  const findCause = createCauseLookup(findings)
  const byCause = groupBy(findings, finding => (finding.root?.items?.length ? undefined : findCause(finding)))
  const causes = (byCause.get(undefined) ?? []).map(finding => addConsequences(finding, byCause.get(finding.id)))
  return foldSharedRoots(causes)
}

const getRank = ({ severity }: Finding): number => severities.indexOf(severity)

/** Sorts the most severe finding first. */
export const compareSeverity = (a: Finding, b: Finding): number => getRank(a) - getRank(b)

const maxListed = 5

/** With `since`, the name of a base revision, the consequences are those that a comparison with it found. */
export function addConsequences<F extends Finding>(
  cause: F,
  unsorted: readonly Finding[] | undefined,
  since?: string,
): F {
  if (!unsorted) return cause

  const consequences = unsorted.toSorted(compareSeverity)
  const worst = consequences[0]!
  const severity = severities[Math.min(getRank(cause), getRank(worst))]!

  // Below "A running cluster ignores this edit", a line such as "QUORUM now fails" would read as a contradiction.
  const listed = consequences.filter(({ onlyIfApplied }) => !onlyIfApplied).slice(0, maxListed)
  const label = since === undefined ? 'Consequence' : `Since ${since}`
  const list = `${listed.map(({ headline }) => headline).join('; ')}${consequences.length > maxListed ? '; and more' : ''}`
  const summary = listed.length > 0 && `${since === undefined ? describeConsequences(consequences) : label}: ${list}.`
  const effects = listed.map(({ span, headline }) => ({ span, message: `${label}: ${headline}` }))
  // The headline must explain the color of the underline.
  const addition = since !== undefined && severity !== cause.severity ? `. ${label}: ${worst.headline}` : ''

  const fold = <O extends Pick<Finding, 'headline' | 'detail' | 'related'>>(occurrence: O): O => ({
    ...occurrence,
    severity,
    headline: occurrence.headline + addition,
    ...addDetail(occurrence, summary),
    related: addition ? [] : [...effects, ...occurrence.related],
  })

  const [first, ...others] = cause.occurrences
  return {
    ...fold(cause),
    occurrences: [fold(first), ...others.map(fold)] as const,
    consequences: [...(cause.consequences ?? []), ...consequences],
  }
}

/** For example: `Fixing this also clears 2 failed assertions and 6 other findings`. */
export function describeConsequences(consequences: readonly Finding[]): string {
  if (consequences.every(({ onlyIfApplied }) => onlyIfApplied))
    return `If you apply it with ALTER, it causes ${pluralize(consequences.length, 'finding')}`
  const assertions = consequences.filter(({ effect }) => effect === 'breaks-promise').length
  const others = consequences.length - assertions
  const counts = [
    ...(assertions > 0 ? [pluralize(assertions, 'failed assertion')] : []),
    ...(others > 0 ? [pluralize(others, 'other finding')] : []),
  ]
  return `Fixing this also clears ${formatList(counts)}`
}

/** Makes the findings of a listing root consequences of the most severe one that is listed. */
export function linkListedFindings(findings: readonly Finding[]): readonly Finding[] {
  const listed = findings.filter(({ root }) => root?.items?.length).toSorted(compareSeverity)
  const leads = groupBy(listed, ({ root }) => root!.key)

  return findings.map(finding => {
    const lead = finding.root?.items && leads.get(finding.root.key)?.[0]
    return lead && lead !== finding ? { ...finding, causedBy: lead.id } : finding
  })
}
