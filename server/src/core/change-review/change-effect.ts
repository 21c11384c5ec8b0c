/** When a change takes effect. It follows from what the change needs, and is only for showing and ordering changes. */

import type { ChangeAction } from '../changes/change-action.ts'
import type { ClusterChanges } from '../changes/list-changes.ts'
import { isMeshChange } from '../changes/mesh-changes.ts'
import { needsTunnelRestart } from '../plans/tunnels/tunnel-steps.ts'
import type { ReviewedChange } from './change-actions.ts'

/**
 * The ways in which a change takes effect, most severe first:
 * - `refused`: the node will not start.
 * - `loses-data`: the node starts without its data.
 * - `ordered`: nodes, clients or datacenters must follow in a specific order.
 * - `moves-data`: data has to be streamed.
 * - `restart`: at the next start.
 * - `live`: immediately, through a command.
 * - `ignored`: never, on a node that has already joined.
 */
export const changeEffects = ['refused', 'loses-data', 'ordered', 'moves-data', 'restart', 'live', 'ignored'] as const
export type ChangeEffect = (typeof changeEffects)[number]

const effectByAction: { readonly [K in ChangeAction['kind']]: ChangeEffect } = {
  none: 'ignored',
  statement: 'live',
  command: 'live',
  restart: 'restart',
  release: 'restart',
  procedure: 'ordered',
  manual: 'ordered',
  refused: 'refused',
}

export function getEffect(change: ReviewedChange): ChangeEffect {
  const { kind, need, data, action, schemaChange } = change
  if (data) return data === 'lost' ? 'loses-data' : 'moves-data'
  if (schemaChange?.action === 'rejected' && !schemaChange.isCertain) return 'ignored'

  if (isMeshChange(change)) {
    if (need.kind === 'command' && need.tunnel === 'with-peer') return 'ordered'
    return change.edits.some(needsTunnelRestart) ? 'restart' : 'live'
  }

  // Only the action knows the command of a setting, and the work that its restart needs.
  const own = (kind === 'setting' || kind === 'java-option') && need.kind === 'restart' ? action : need
  return own.kind === 'restart' && own.work !== undefined ? 'loses-data' : effectByAction[own.kind]
}

/** Lists each change once, most severe first. Changes with the same effect are in file order. */
export function sortChanges(parts: readonly ClusterChanges<ReviewedChange>[]): readonly ReviewedChange[] {
  const changes = removeRepeatedSchemaChanges(parts.flatMap(part => part.changes))
  return changeEffects.flatMap(effect => changes.filter(change => getEffect(change) === effect))
}

function removeRepeatedSchemaChanges(changes: readonly ReviewedChange[]): readonly ReviewedChange[] {
  const seen = new Set<string>()
  return changes.filter(({ kind, key, nodes, span, before, after }) => {
    const identity = JSON.stringify([kind, key, before, after, span.file.path, span.start])
    return nodes.length > 0 || (!seen.has(identity) && seen.add(identity))
  })
}
