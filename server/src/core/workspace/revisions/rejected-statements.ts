/** Reconciles what `check` and the change rules say about a CQL statement that Cassandra rejects. */

import { lazy } from '../../cache/memoize.ts'
import type { RejectionLookup } from '../../changes/schema/find-rejection.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Finding, RawFinding } from '../../findings/finding.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Snapshot } from '../snapshot.ts'

/** A suppressed finding does not count, because its author says that the statement works. */
export function createRejectionLookup(snapshot: Snapshot): RejectionLookup {
  const getByPath = lazy(() => {
    const rejections = snapshot.findings
      .flatMap(({ occurrences }) => occurrences)
      .filter(({ rule, effect }) =>
        effect === 'refuses' ? rule !== 'cql/duplicate-version' : rule === 'cql/name-not-created',
      )
    // This rule has one finding for all statements that need a feature.
    const places = rejections.flatMap(({ rule, span, severity, related }) =>
      [{ span }, ...(rule === 'cql/feature-switched-off' ? related : [])].map(place => ({
        span: place.span,
        severity,
      })),
    )
    return groupBy(places, ({ span }) => span.file.path)
  })
  return statement => {
    const { file, start, end } = resolveOrigin(statement)
    const inside =
      getByPath()
        .get(file.path)
        ?.filter(({ span }) => span.start >= start && span.start < end) ?? []
    const certain = inside.find(({ severity }) => severity === 'error')
    const span = (certain ?? inside[0])?.span
    return span && { reason: 'reported', subject: '', span, isCertain: certain !== undefined, isWithinScript: false }
  }
}

const schemaRules: ReadonlySet<string> = new Set(['cql/schema-rejected', 'cql/name-not-created'])

function getPlace({ span }: RawFinding): string {
  const { file, start } = resolveOrigin(span)
  return `${start} ${file.path}`
}

/** Keeps one finding for a conflict that both report, and none if a comment suppresses that of `check`. */
export function mergeRejections(
  changeFindings: readonly RawFinding[],
  stateFindings: readonly Finding[],
  { suppressed }: Snapshot,
): readonly [readonly RawFinding[], readonly Finding[]] {
  const isConflict = ({ rule }: RawFinding) => rule === 'change/statement-rejected'
  const conflicts = new Set(changeFindings.filter(isConflict).map(getPlace))
  const accepted = new Set(
    suppressed.flatMap(({ finding }) => (schemaRules.has(finding.rule) ? getPlace(finding) : [])),
  )
  return [
    changeFindings.filter(finding => !isConflict(finding) || !accepted.has(getPlace(finding))),
    stateFindings.filter(
      ({ rule, occurrences }) => !schemaRules.has(rule) || !occurrences.every(other => conflicts.has(getPlace(other))),
    ),
  ]
}
