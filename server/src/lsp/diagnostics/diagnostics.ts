/** Converts findings to LSP diagnostics, grouped by file. */

import type { Diagnostic } from 'vscode-languageserver'
import { memoize } from '../../core/cache/memoize.ts'
import { getProblemKey } from '../../core/change-review/fold-changes.ts'
import { addToGroup, groupBy } from '../../core/collections/group-by.ts'
import type { RuleUrlResolver } from '../../core/editor/document-links.ts'
import { expandMarkedOccurrences, type Finding, type FindingAtOccurrence } from '../../core/findings/finding.ts'
import { addConsequences, foldConsequences } from '../../core/findings/views/consequences.ts'
import { offsetToPosition } from '../../core/source/line-index.ts'
import type { Span } from '../../core/source/span.ts'
import { compareByLocation } from '../../core/workspace/checks/finding-order.ts'
import { getUnderlinedSpan, toDiagnostic, type UriResolver } from '../protocol/to-lsp.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { foldChoice } from './choices.ts'

/** Lists findings as an editor shows them: consequences folded, and one entry for each marked occurrence. */
export const listProblems = (findings: readonly Finding[]): readonly FindingAtOccurrence[] =>
  foldConsequences(findings).flatMap(expandMarkedOccurrences)

/** Adds what the last comparison folded under a finding. Without any, a committed choice becomes a hint. */
export function addChanges(session: LanguageServerSession, finding: FindingAtOccurrence): FindingAtOccurrence {
  const folded = session.changes?.folded.get(getProblemKey(finding))
  return folded ? addConsequences(finding, folded, session.base?.name) : foldChoice(session, finding)
}

export function groupDiagnosticsByUri(
  findings: readonly FindingAtOccurrence[],
  toUri: UriResolver,
  getDocsUrl: RuleUrlResolver,
): ReadonlyMap<string, readonly Diagnostic[]> {
  const byUri = new Map<string, FindingAtOccurrence[]>()
  for (const finding of findings) {
    const uri = toUri(finding.span.file.path)
    if (uri === undefined) continue
    addToGroup(byUri, uri, finding)
  }
  return new Map([...byUri].map(([uri, fileFindings]) => [uri, toDiagnostics(fileFindings, toUri, getDocsUrl)]))
}

/** Lists the findings of one file that touch a range, with their span or with their underline. */
export function listFindingsInRange(
  findings: readonly FindingAtOccurrence[],
  range: Pick<Span, 'start' | 'end'>,
): readonly FindingAtOccurrence[] {
  return findings.filter(
    ({ span }) => span.start <= range.end && Math.max(span.end, getUnderlinedSpan(span).end) >= range.start,
  )
}

/**
 * Converts the findings of one file. They are sorted by position, so that their order does not depend on other files.
 */
export function toDiagnostics(
  findings: readonly FindingAtOccurrence[],
  toUri: UriResolver,
  getDocsUrl: RuleUrlResolver,
): readonly Diagnostic[] {
  return mergeSharedRows(findings).map(finding => toDiagnostic(finding, toUri, getDocsUrl))
}

const isInSeveralFiles = memoize((occurrences: Finding['occurrences']): boolean =>
  occurrences.some(({ span }) => span.file.path !== occurrences[0].span.file.path),
)

/**
 * Sorts the findings of one file. A mistake that several files share gets one row in each, and so do two such mistakes
 * of one rule on one line, like two wrong seeds.
 */
export function mergeSharedRows(findings: readonly FindingAtOccurrence[]): readonly FindingAtOccurrence[] {
  const sorted = findings.toSorted((a, b) => compareByLocation(a, b))
  const getLine = ({ span }: FindingAtOccurrence): number => offsetToPosition(span.file, span.start).line
  const byId = groupBy(sorted, ({ id }) => id)
  const rows = groupBy(sorted, finding =>
    isInSeveralFiles(finding.occurrences)
      ? `${finding.rule} ${finding.severity} ${getLine(byId.get(finding.id)![0]!)}`
      : finding,
  )
  return [...rows.values()].map(group => {
    const first = group[0]!
    if (group.length === 1) return first
    const { end } = group.findLast(other => getLine(other) === getLine(first))!.span
    return {
      ...first,
      span: { ...first.span, end },
      headline: `${first.headline} (and ${group.length - 1} more in this file)`,
    }
  })
}
