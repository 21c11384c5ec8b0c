/** Inlay hints for CQL: what the level in use needs, after a replication map, such as `LOCAL_QUORUM needs 2 of 3`. */

import { detachFromEmptyCluster, type Keyspace } from '../../model/cluster/cluster.ts'
import { findLevelInUse, renderLevelMath, summarizeLevelNeeds } from '../../reports/level-in-use.ts'
import { computeSingleFailureTolerance } from '../../simulation/tolerance/keyspace-survival.ts'
import { findCqlProperty } from '../../validation/cql/replication-map.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { InlayHint } from '../editor-types.ts'
import { findCqlFile } from './cursor-context.ts'

/** Returns a hint for the final replication of each keyspace that the file defines. */
export function getCqlInlayHints(snapshot: Snapshot, path: string): readonly InlayHint[] {
  if (!findCqlFile(snapshot, path)) return []
  const hints: InlayHint[] = []
  for (const keyspace of snapshot.keyspaces.map(detachFromEmptyCluster)) {
    const definition = keyspace.statements.find(
      ({ statement }) => statement.span === keyspace.statement && statement.span.file.path === path,
    )
    const map = definition && findCqlProperty(definition.statement.properties, 'replication')?.value
    if (!map || keyspace.isSystem || hints.some(({ span }) => span.end === map.span.end)) continue
    const needs = describeNeeds(keyspace)
    if (needs)
      hints.push({ span: { file: map.span.file, start: map.span.end, end: map.span.end }, side: 'after', ...needs })
  }
  return hints
}

function describeNeeds(keyspace: Keyspace): Pick<InlayHint, 'text' | 'tooltip'> | undefined {
  const survival = computeSingleFailureTolerance(keyspace)
  if (!survival.ok) return undefined
  const inUse = findLevelInUse(keyspace, survival.value)
  return inUse && { text: summarizeLevelNeeds(inUse), tooltip: renderLevelMath(inUse, survival.value) }
}
