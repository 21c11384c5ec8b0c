/**
 * Lists all differences between two revisions, with one entry per cause, in the order that is most useful to a
 * reviewer.
 */

import { memoize } from '../cache/memoize.ts'
import { getSettingActivation, type SettingActivation } from '../catalog/setting-activation.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import type { Node } from '../model/node/node.ts'
import type { ChangeEffect, RevisionChange } from './change.ts'
import { changeEffects } from './change.ts'
import { listChangedInterfaces } from './changed-interfaces.ts'
import type { ChangedCluster, ModelComparison } from './comparison.ts'
import type { BeforeAfter } from './match-by-keys.ts'
import { listJvmOptionChanges, listTableOptionChanges, listWireGuardChanges } from './option-changes.ts'
import { findSavedStateConflicts, type SavedStateConflict } from './saved-state.ts'
import { listSettingChanges, type SettingChange } from './setting-changes.ts'

/** Lists all changes, most severe first. Changes with the same effect are in file order. */
export const listRevisionChanges: (comparison: ModelComparison) => readonly RevisionChange[] = memoize(comparison => {
  const changes = [
    ...comparison.clusters.flatMap(listClusterChanges),
    ...mergeIdenticalChanges(comparison.templates.flatMap(listNodeChanges)),
  ]
  return changeEffects.flatMap(effect => changes.filter(change => change.takesEffect === effect))
})

/** Lists the changes of one cluster. A change that several nodes share is listed once. */
export const listClusterChanges: (cluster: ChangedCluster) => readonly RevisionChange[] = memoize(cluster => [
  ...mergeIdenticalChanges(cluster.nodes.flatMap(listNodeChanges)),
  ...cluster.added.map(node => createMembershipChange('node-added', node)),
  ...cluster.removed.map(node => createMembershipChange('node-removed', node)),
  ...listKeyspaceChanges(cluster),
  ...mergeIdenticalChanges(listChangedInterfaces(cluster).flatMap(listWireGuardChanges)),
])

function createMembershipChange(kind: 'node-added' | 'node-removed', node: Node): RevisionChange {
  const isAdded = kind === 'node-added'
  return {
    kind,
    nodes: [node],
    key: node.name,
    before: isAdded ? undefined : node.name,
    after: isAdded ? node.name : undefined,
    takesEffect: 'moves-data',
    span: node.span,
    side: isAdded ? 'after' : 'before',
  }
}

function listNodeChanges(pair: BeforeAfter<Node>): readonly RevisionChange[] {
  if (pair.before === pair.after) return []
  const conflicts = findSavedStateConflicts(pair)
  const settings = listSettingChanges(pair).map(change => {
    const conflict = conflicts.find(({ fact }) => fact === change.name)
    return toSettingChange(pair.after, change, conflict)
  })
  const locations = conflicts.flatMap(conflict =>
    conflict.fact === 'datacenter' || conflict.fact === 'rack' ? [toLocationChange(pair.after, conflict)] : [],
  )
  return [...diffVersion(pair), ...locations, ...settings, ...listJvmOptionChanges(pair)]
}

function toSettingChange(node: Node, change: SettingChange, conflict: SavedStateConflict | undefined): RevisionChange {
  const activation = getSettingActivation(node.version.series, change.name)
  return {
    kind: 'setting',
    nodes: [node],
    key: change.name,
    before: change.before,
    after: change.after,
    takesEffect: conflict ? getConflictEffect(conflict) : getSettingEffect(activation),
    ...(activation.command === undefined ? {} : { command: activation.command }),
    span: change.span,
    side: change.side,
  }
}

/** A setting that is checked against the node's saved state has no effect if it does not conflict with that state. */
const getSettingEffect = ({ when: effect }: SettingActivation): ChangeEffect =>
  effect === 'saved' ? 'ignored' : effect

function getConflictEffect({ reaction }: SavedStateConflict): ChangeEffect {
  switch (reaction) {
    case 'refuses':
      return 'refused'
    case 'starts-empty':
      return 'loses-data'
    case 'keeps':
      return 'ignored'
    case 'accepted':
      return 'moves-data'
  }
}

function toLocationChange(node: Node, conflict: SavedStateConflict): RevisionChange {
  return {
    kind: 'place',
    nodes: [node],
    key: conflict.fact,
    before: conflict.saved,
    after: conflict.configured,
    takesEffect: getConflictEffect(conflict),
    ...(conflict.override === undefined ? {} : { override: conflict.override }),
    span: conflict.span ?? node.span,
    side: 'after',
  }
}

function diffVersion({ before, after }: BeforeAfter<Node>): readonly RevisionChange[] {
  if (!before.version.stated || !after.version.stated || before.version.series === after.version.series) return []
  return [
    {
      kind: 'release',
      nodes: [after],
      key: 'release',
      before: before.version.series,
      after: after.version.series,
      takesEffect: 'ordered',
      span: after.span,
      side: 'after',
    },
  ]
}

function listKeyspaceChanges({ keyspaces }: ChangedCluster): readonly RevisionChange[] {
  const createChange = (kind: 'keyspace-added' | 'keyspace-removed', keyspace: Keyspace): RevisionChange => {
    const isAdded = kind === 'keyspace-added'
    const text = formatKeyspaceReplication(keyspace)
    return {
      kind,
      nodes: [],
      key: keyspace.name,
      before: isAdded ? undefined : text,
      after: isAdded ? text : undefined,
      takesEffect: isAdded ? 'live' : 'ignored',
      span: keyspace.nameSpan,
      side: isAdded ? 'after' : 'before',
    }
  }
  return [
    ...keyspaces.pairs.flatMap(diffReplication),
    ...keyspaces.pairs.flatMap(listTableOptionChanges),
    ...keyspaces.added.map(keyspace => createChange('keyspace-added', keyspace)),
    ...keyspaces.removed.map(keyspace => createChange('keyspace-removed', keyspace)),
  ]
}

function diffReplication({ before, after }: BeforeAfter<Keyspace>): readonly RevisionChange[] {
  const oldText = formatKeyspaceReplication(before)
  const newText = formatKeyspaceReplication(after)
  if (oldText === undefined || newText === undefined || oldText === newText) return []
  return [
    {
      kind: 'replication',
      nodes: [],
      key: after.name,
      before: oldText,
      after: newText,
      takesEffect: 'moves-data',
      span: after.replication.span,
      side: 'after',
    },
  ]
}

/** Formats the replication as `ams: 3, fra: 3` or `3 (SimpleStrategy)`. Returns undefined if it is unknown. */
export function formatKeyspaceReplication(keyspace: Keyspace): string | undefined {
  const { replication } = keyspace
  const formatRf = ({ total, transient }: { readonly total: number; readonly transient: number }) =>
    transient === 0 ? String(total) : `${total}/${transient}`
  switch (replication.kind) {
    case 'simple':
      return replication.rf.kind === 'known' ? `${formatRf(replication.rf.value)} (SimpleStrategy)` : undefined
    case 'network-topology': {
      const factors = getReplicationFactors(keyspace)
      return (
        factors &&
        [...factors]
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([name, factor]) => `${name}: ${formatRf(factor)}`)
          .join(', ')
      )
    }
    case 'local':
      return 'local'
    case 'unrecognised':
      return undefined
  }
}

/** Merges identical changes on several nodes into one change, which keeps the span of the first. */
function mergeIdenticalChanges(changes: readonly RevisionChange[]): readonly RevisionChange[] {
  const byCause = new Map<string, RevisionChange & { readonly nodes: Node[] }>()
  for (const change of changes) {
    const { kind, key, before, after, takesEffect, side } = change
    const cause = JSON.stringify([kind, key, before ?? null, after ?? null, takesEffect, side])
    const existing = byCause.get(cause)
    if (existing) existing.nodes.push(...change.nodes)
    else byCause.set(cause, { ...change, nodes: [...change.nodes] })
  }
  return [...byCause.values()]
}
