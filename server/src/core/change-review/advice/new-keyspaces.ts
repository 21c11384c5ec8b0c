/** A keyspace that an edit creates, or that its script drops first, has no data, so its helps give only the edit. */

import { listEdits, type ModelComparison } from '../../changes/comparison.ts'
import { type Finding, type FindingOccurrence, listFixes } from '../../findings/finding.ts'
import { reviseFinding } from '../../findings/revise-finding.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { giveOnlyEdit } from '../../workspace/first-start/undeployed-findings.ts'
import { stateHarms } from '../../workspace/fix-harms/state-harms.ts'

export function markNewKeyspaces(added: readonly Finding[], comparison: ModelComparison): readonly Finding[] {
  const statements = listEdits(comparison)
    .flatMap(({ keyspaces }) => [...keyspaces.added, ...keyspaces.recreated.map(({ after }) => after)])
    .filter(({ isSystem }) => !isSystem)
    .flatMap(keyspace => keyspace.statements)
    .map(({ statement }) => resolveOrigin(statement.span))
  const isAboutNew = ({ span }: FindingOccurrence): boolean =>
    statements.some(({ file, start, end }) => file === span.file && start <= span.start && span.start < end)

  const reduce = (occurrence: FindingOccurrence): Partial<Finding> => {
    const unstated = occurrence.unstated ?? occurrence
    const changes = giveOnlyEdit(occurrence, () => listFixes(unstated))
    return { ...changes, unstated: { ...unstated, isUndeployed: true } }
  }
  return added.map(finding =>
    finding.occurrences.every(isAboutNew) ? stateHarms(reviseFinding(finding, reduce)) : finding,
  )
}
