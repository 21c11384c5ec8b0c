/**
 * A value that may be meant is a problem only while it is new. Once it is committed, it stands: the editor shows it as
 * a hint, and gives each cluster one row for those that no comment explains. Without a comparison, the files count as
 * committed as they were opened.
 */

import { memoize } from '../../core/cache/memoize.ts'
import { getLineKey } from '../../core/change-review/change-groups.ts'
import { getProblemKey } from '../../core/change-review/fold-changes.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { keepBest } from '../../core/collections/lists.ts'
import { createEntityResolver } from '../../core/findings/entity-names.ts'
import type { FindingAtOccurrence, RawFinding } from '../../core/findings/finding.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { getOriginPath, resolveOrigin } from '../../core/source/rendered-file.ts'
import type { Span } from '../../core/source/span.ts'
import { hasUserComment } from '../../core/workspace/mending/user-comments.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

const listSpans = ({ span, sharedBy = [] }: RawFinding): readonly Span[] => [span, ...sharedBy.map(line => line.span)]

/** Neither key has a line number, a comment or a list of hosts, all of which may change. */
const identifyPlace = ({ choice }: RawFinding, span: Span): string => `${getOriginPath(span)} ${choice?.key}`
const identifyValue = (finding: RawFinding, span: Span): string =>
  `${identifyPlace(finding, span)}\n${finding.choice?.values}`

/** Lists the keys of all choices and of their places. Deleting a suppression leaves its choice standing. */
const listChoices = memoize(({ findings, suppressed }: Snapshot): ReadonlySet<string> => {
  const all = [...findings, ...suppressed.map(({ finding }) => finding)].flatMap(({ occurrences }) => occurrences)
  const keys = all
    .filter(({ choice }) => choice)
    .flatMap(finding =>
      listSpans(finding).flatMap(span => [identifyPlace(finding, span), identifyValue(finding, span)]),
    )
  return new Set(keys)
})

/** A file outside the folders has no others to be quiet about. */
function getCommitted({ base, choices, viewed }: LanguageServerSession): ReadonlySet<string> | undefined {
  if (viewed) return undefined
  return base ? listChoices(base.workspace.snapshot()) : choices?.opened
}

function isStanding(session: LanguageServerSession, finding: RawFinding): boolean {
  if (!finding.choice || finding.severity !== 'info') return false
  return getCommitted(session)?.has(identifyValue(finding, finding.span)) ?? false
}

/** The fixes of such a finding give a host the value of the others. That is a way back only where all had agreed. */
export function wouldUndoChoice(session: LanguageServerSession, finding: RawFinding): boolean {
  const { choice } = finding
  if (!choice) return false

  const committed = getCommitted(session)
  return (
    listSpans(finding).some(span => committed?.has(identifyPlace(finding, span))) ||
    (session.changes?.waysBack ?? []).some(({ key, hasDiffered }) => hasDiffered && key === choice.key)
  )
}

const isExplained = memoize((span: Span): boolean => hasUserComment(resolveOrigin(span)))

/** Chooses the row of each cluster among the `problems` of a full pass. */
export function chooseRows(
  session: LanguageServerSession,
  snapshot: Snapshot,
  problems: readonly FindingAtOccurrence[],
): void {
  if (session.viewed) return
  const rows = new Map<string, number>()
  session.choices = { opened: session.choices?.opened ?? listChoices(snapshot), rows }

  const unexplained = problems.filter(finding => isStanding(session, finding) && !listSpans(finding).some(isExplained))
  if (unexplained.length === 0) return

  const { findCluster } = createEntityResolver(snapshot)
  for (const group of groupBy(unexplained, ({ entities }) => findCluster(entities[0]!)).values()) {
    // A difference may be a mistake, so it comes before a heap that is only large.
    const [row] = keepBest(group, ({ rule }) => rule !== 'jvm/large-heap')
    rows.set(getProblemKey(row!), new Set(group.map(({ span }) => getLineKey(span))).size - 1)
  }
}

/** Makes a standing choice a hint, unless it is the row of its cluster. */
export function foldChoice(session: LanguageServerSession, finding: FindingAtOccurrence): FindingAtOccurrence {
  if (!isStanding(session, finding)) return finding
  const others = session.choices?.rows.get(getProblemKey(finding))
  if (others === undefined) return { ...finding, severity: 'hint' }

  const advice =
    others === 0
      ? 'If that is intended, a comment above the line clears this notice'
      : `If that is intended, a comment above the line clears it. ${pluralize(others, 'more line needs', 'more lines need')} one too`
  return { ...finding, headline: `${finding.headline}. ${advice}` }
}
