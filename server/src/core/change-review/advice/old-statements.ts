/** A statement of the base has already run. If Cassandra would reject it after an edit, that concerns new clusters. */

import { listEdits, type ModelComparison } from '../../changes/comparison.ts'
import type { ModelRevision } from '../../changes/model-revision.ts'
import { unique } from '../../collections/lists.ts'
import { qualify } from '../../findings/advice.ts'
import type { Finding, FindingOccurrence } from '../../findings/finding.ts'
import { addDetail, reviseFinding } from '../../findings/revise-finding.ts'
import { text } from '../../format/text.ts'
import { listScriptedOperations, type ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'

export function markOldStatements(added: readonly Finding[], comparison: ModelComparison): readonly Finding[] {
  const isRejection = ({ rule, effect }: FindingOccurrence): boolean =>
    effect === 'refuses' && !rule.startsWith('change/') && !rule.startsWith('migration/')
  if (!added.some(isRejection)) return added

  const statements = listOldStatements(comparison)
  const isAboutOld = (occurrence: FindingOccurrence): boolean =>
    isRejection(occurrence) && statements.some(statement => containsStart(statement, occurrence.span))

  // An edit of the statements that have run can break the later ones, and then it has broken the scripts itself.
  const rewritesHistory = listEdits(comparison).some(({ schemaChanges }) =>
    schemaChanges.some(({ action, skippedBecause }) => action === 'deleted' || skippedBecause !== undefined),
  )

  return added.map(finding => {
    if (!finding.occurrences.some(isAboutOld)) return finding
    const revised = reviseFinding(finding, occurrence => (isAboutOld(occurrence) ? limitToNewClusters(occurrence) : {}))
    const isOnlyOld = finding.occurrences.every(isAboutOld) && !finding.related.some(({ span }) => isNew(span))
    if (!isOnlyOld) return revised

    const severity = finding.severity === 'error' && !rewritesHistory ? 'warning' : finding.severity
    return reviseFinding(revised, () => ({ effect: 'breaks-later', severity }))
  })

  /** One finding can stand for several statements, such as all that need a feature. */
  function isNew(span: Span): boolean {
    return listEdits(comparison).some(({ schemaChanges }) =>
      schemaChanges.some(({ operation }) => containsStart(resolveOrigin(operation.span), span)),
    )
  }
}

const containsStart = ({ file, start, end }: Span, span: Span): boolean =>
  file === span.file && start <= span.start && span.start < end

function listOldStatements(comparison: ModelComparison): readonly Span[] {
  const edited = new Set(
    listEdits(comparison).flatMap(({ schemaChanges }) => schemaChanges.map(({ operation }) => operation.span)),
  )
  const identify = ({ keyspace, span }: ScriptedOperation): string => `${keyspace} ${getSpanText(span)}`
  const deployed = new Set(listOperations(comparison.before).map(identify))

  // A cluster that the edit adds has run nothing, even if it shares its scripts with another.
  const firstRuns = new Set(comparison.addedClusters.flatMap(({ schemas }) => schemas))
  return listOperations(comparison.after)
    .filter(operation => !edited.has(operation.span) && !firstRuns.has(operation.script))
    .flatMap(operation => (deployed.has(identify(operation)) ? resolveOrigin(operation.span) : []))
}

function listOperations({ parsed, renderedFiles, clusters }: ModelRevision): readonly ScriptedOperation[] {
  const files = [...parsed.values(), ...renderedFiles].flatMap(file => (file.kind === 'cql' ? [file] : []))
  return unique([...files, ...clusters.flatMap(({ schemas }) => schemas)]).flatMap(listScriptedOperations)
}

function limitToNewClusters(occurrence: FindingOccurrence): Partial<Finding> {
  const headline = 'This statement has already run, but after this edit it fails on a new cluster'
  const details = addDetail(
    { detail: text`${occurrence.headline}.` },
    occurrence.detail,
    'A script that runs it again can fail too, even with IF NOT EXISTS.',
  )
  return {
    headline,
    ...details,
    ...qualify(occurrence, { limit: 'That does not change the schema of a running cluster' }),
  }
}
