/** A keyspace that an edit creates, or that its script drops first, has no data, so its helps give only the edit. */

import { listEdits, type ModelComparison } from '../changes/comparison.ts'
import type { Finding, FindingOccurrence } from '../findings/finding.ts'
import { reviseFinding } from '../findings/revise-finding.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { listScriptedOperations } from '../model/keyspace/scripted-operations.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import { giveOnlyEdit } from './first-start/undeployed-findings.ts'
import { stateHarms } from './fix-harms/state-harms.ts'

export function markNewKeyspaces(added: readonly Finding[], comparison: ModelComparison): readonly Finding[] {
  const recreated = listEdits(comparison).flatMap(({ keyspaces }) => keyspaces.recreated.map(({ after }) => after))
  const statements = [...listCreatedKeyspaces(comparison), ...recreated]
    .flatMap(keyspace => keyspace.statements)
    .map(({ statement }) => resolveOrigin(statement.span))
  const isAboutNew = ({ span }: FindingOccurrence): boolean =>
    statements.some(({ file, start, end }) => file === span.file && start <= span.start && span.start < end)

  const reduce = (occurrence: FindingOccurrence): Partial<Finding> => {
    const unstated = occurrence.unstated ?? occurrence
    const reduced = { ...unstated, ...giveOnlyEdit(unstated, () => unstated.fixes()) }
    return { ...reduced, unstated: reduced }
  }
  return added.map(finding =>
    finding.occurrences.every(isAboutNew) ? stateHarms(reviseFinding(finding, reduce)) : finding,
  )
}

/** A keyspace exists if the base shows it in any way: by a statement, in saved output or in foretell.yaml. */
function listCreatedKeyspaces({ before, clusters, outsideClusters }: ModelComparison): readonly Keyspace[] {
  const created = [...clusters, outsideClusters]
    .flatMap(({ keyspaces }) => keyspaces.added)
    .filter(({ isSystem, statements }) => !isSystem && statements[0]?.statement.kind === 'create-keyspace')
  if (created.length === 0) return []

  // A CREATE KEYSPACE may only be new to the files, which the tables of the base would show.
  const scripts = [...before.parsed.values()].flatMap(file => (file.kind === 'cql' ? [file] : []))
  const used = new Set(scripts.flatMap(listScriptedOperations).map(({ keyspace }) => keyspace))
  return created.filter(({ name }) => !used.has(name))
}
