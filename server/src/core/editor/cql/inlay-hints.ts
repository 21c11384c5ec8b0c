/**
 * Inlay hints for CQL: the total replication factor and the quorum after a replication map, such as `RF 6 = 3 + 3,
 * quorum 4`.
 */

import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import { findCqlProperty } from '../../validation/cql/replication-map.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { InlayHint } from '../editor-types.ts'
import { findCqlFile } from './cursor-context.ts'

/** Returns a hint for the final replication of each keyspace that the file defines. */
export function getCqlInlayHints(snapshot: Snapshot, path: string): readonly InlayHint[] {
  if (!findCqlFile(snapshot, path)) return []
  const hints: InlayHint[] = []
  for (const keyspace of snapshot.keyspaces) {
    const definition = keyspace.statements.find(
      ({ statement }) => statement.span === keyspace.statement && statement.span.file.path === path,
    )
    const map = definition && findCqlProperty(definition.statement.properties, 'replication')?.value
    const text = formatReplicationSummary(keyspace)
    if (!map || !text || hints.some(({ span }) => span.end === map.span.end)) continue
    const span = { file: map.span.file, start: map.span.end, end: map.span.end }
    hints.push({
      span,
      side: 'after',
      text,
      tooltip: `Total replication factor (RF) of keyspace \`${keyspace.name}\`, and how many replicas QUORUM needs.`,
    })
  }
  return hints
}

/** Formats a summary such as `RF 6 = 3 + 3, quorum 4`. Returns undefined if a replication factor is unknown. */
export function formatReplicationSummary(keyspace: Keyspace): string | undefined {
  const { replication } = keyspace
  const factors =
    replication.kind === 'simple'
      ? [knownValue(replication.rf)?.total]
      : [...(getReplicationFactors(keyspace)?.values() ?? [])].map(({ total }) => total)
  if (factors.length === 0) return undefined
  let sum = 0
  for (const rf of factors) {
    if (rf === undefined) return undefined
    sum += rf
  }
  const breakdown = factors.length > 1 ? ` = ${factors.join(' + ')}` : ''
  return `RF ${sum}${breakdown}, quorum ${Math.floor(sum / 2) + 1}`
}
