/** A statement that has already run does not stop an upgrade, so its rejection is about new clusters. */

import type { ClusterEdit, ModelComparison } from '../changes/comparison.ts'
import type { Finding, FindingOccurrence } from '../findings/finding.ts'
import { addDetail, reviseFinding, withHelp } from '../findings/revise-finding.ts'
import { text } from '../format/text.ts'
import { listScriptedOperations } from '../model/keyspace/scripted-operations.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'

export function markOldStatements(
  added: readonly Finding[],
  { clusters, outsideClusters }: ModelComparison,
): readonly Finding[] {
  const statements = listOldStatements([...clusters, outsideClusters])
  const isAboutOld = ({ rule, effect, span }: FindingOccurrence): boolean =>
    effect === 'refuses' &&
    !rule.startsWith('change/') &&
    !rule.startsWith('migration/') &&
    statements.some(({ file, start, end }) => file === span.file && start <= span.start && span.start < end)

  return added.map(finding =>
    finding.occurrences.some(isAboutOld)
      ? reviseFinding(finding, occurrence => (isAboutOld(occurrence) ? limitToNewClusters(occurrence) : {}))
      : finding,
  )
}

function listOldStatements(edits: readonly ClusterEdit[]): readonly Span[] {
  const edited = new Set(edits.flatMap(({ schemaChanges }) => schemaChanges.map(({ operation }) => operation.span)))
  return edits
    .flatMap(({ upgrades }) => upgrades)
    .filter(({ span }) => span)
    .flatMap(({ scripts }) => scripts.flatMap(listScriptedOperations))
    .flatMap(({ span }) => (edited.has(span) ? [] : resolveOrigin(span)))
}

function limitToNewClusters(occurrence: FindingOccurrence): Partial<Finding> {
  const headline = `${occurrence.headline}, so this statement fails on a new cluster`
  const details = addDetail(occurrence, 'A script that runs it again can fail too, even with IF NOT EXISTS.')
  const help = text`${occurrence.helpText}. That does not change the schema of a running cluster`
  return { headline, ...details, ...withHelp({ headline, ...details }, help) }
}
