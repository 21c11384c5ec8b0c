/** Decides when the comparison turns the status bar red. An error in the files is in Problems, and needs no alarm. */

import type { ChangeGroup, ChangeReportRow } from '../../core/change-review/change-groups.ts'
import { offsetToPosition, shareLine } from '../../core/source/line-index.ts'
import type { Span } from '../../core/source/span.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { CompareResponse } from '../protocol/custom-requests.ts'
import { getLastGoodAnalysis } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

export function findAlarm(
  session: LanguageServerSession,
  snapshot: Snapshot,
  groups: readonly ChangeGroup[],
): CompareResponse['alarm'] {
  const harmful = groups.filter(({ kind }) => kind === 'refused' || kind === 'loses-data')
  // A file that does not parse seems to have lost its settings.
  if (harmful.length === 0 || getLastGoodAnalysis(session).staleFiles.size > 0) return undefined

  // A half-typed value, such as `endpoint_snitch: Goss`, is an error by itself.
  const hasError = (span: Span): boolean =>
    snapshot.getFileFindings(span.file.path).some(other => other.severity === 'error' && shareLine(other.span, span))
  const ordinary = new Set(snapshot.findings.map(({ id }) => id))
  const isAlarming = ({ finding, span }: ChangeReportRow): boolean =>
    !(finding && ordinary.has(finding.id)) && !hasError(span)

  const group = harmful.find(({ rows }) => rows.some(isAlarming))
  if (!group) return undefined

  const { typing } = session
  if (typing) typing.holdsBack = true
  const lines = group.rows
    .filter(isAlarming)
    .map(({ span }) => `${offsetToPosition(span.file, span.start).line} ${span.file.path}`)
  return { title: group.title, edits: new Set(lines).size, isEarly: typing !== undefined }
}
