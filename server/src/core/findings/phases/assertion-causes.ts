/**
 * Shows the weak RF that fails an assertion, although the assertion supersedes its finding. It is shown only together
 * with that assertion, so whatever hides the assertion hides it too.
 */

import type { Finding, RawFinding } from '../finding.ts'

const isFailedAssertion = ({ rule }: RawFinding): boolean => rule === 'assertions/failed'

/** Applies `supersede`, and adds the findings that locate a cause and that only failed assertions supersede. */
export function keepAssertionCauses(
  findings: readonly RawFinding[],
  supersede: (findings: readonly RawFinding[]) => readonly RawFinding[],
): readonly RawFinding[] {
  const shown = supersede(findings)
  if (!shown.some(isFailedAssertion) || !findings.some(({ locatesCause }) => locatesCause)) return shown
  const goals = new Set(shown.map(({ goal }) => goal))
  const causes = supersede(findings.filter(finding => !isFailedAssertion(finding))).filter(
    ({ locatesCause, goal }) => locatesCause && !goals.has(goal),
  )
  return [...shown, ...causes.map(finding => ({ ...finding, needsAssertion: true as const }))]
}

/** Drops those of the added findings whose assertions are hidden. */
export function dropHiddenAssertionCauses(findings: readonly Finding[]): readonly Finding[] {
  const keyspaces = new Set(findings.filter(isFailedAssertion).map(({ entities }) => entities[0]))
  return findings.filter(({ needsAssertion, entities }) => !needsAssertion || keyspaces.has(entities[0]))
}
