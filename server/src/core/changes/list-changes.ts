/** Everything that differs between two models, one entry for each cause, in the order in which a reviewer needs it. */

import { memo } from '../cache/memo.ts'
import { type TakingUp, takingUpOf } from '../catalog/taking-effect.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { factorsOf } from '../model/keyspace/factors.ts'
import type { Node } from '../model/node/node.ts'
import type { Change, TakesEffect } from './change.ts'
import { takingEffect } from './change.ts'
import { changedEnds } from './changed-ends.ts'
import type { ChangedCluster, Comparison } from './comparison.ts'
import { javaChanges, tableChanges, wireGuardChanges } from './other-changes.ts'
import type { Pair } from './pair-up.ts'
import { type SavedStateConflict, savedStateConflicts } from './saved-state.ts'
import { type SettingChange, settingChanges } from './setting-changes.ts'

/** The worst first; within one class in the order of the files. */
export const changesOf: (comparison: Comparison) => readonly Change[] = memo(comparison => {
  const all = [
    ...comparison.clusters.flatMap(changesOfCluster),
    ...oncePerCause(comparison.templates.flatMap(changesOfNode)),
  ]
  return takingEffect.flatMap(when => all.filter(change => change.takesEffect === when))
})

/** Changes of one cluster, each once for all nodes that have it. */
export const changesOfCluster: (cluster: ChangedCluster) => readonly Change[] = memo(cluster => [
  ...oncePerCause(cluster.nodes.flatMap(changesOfNode)),
  ...cluster.added.map(node => ofNode('node-added', node)),
  ...cluster.removed.map(node => ofNode('node-removed', node)),
  ...changesOfKeyspaces(cluster),
  ...oncePerCause(changedEnds(cluster).flatMap(wireGuardChanges)),
])

function ofNode(kind: 'node-added' | 'node-removed', node: Node): Change {
  const isAdded = kind === 'node-added'
  return {
    kind,
    nodes: [node],
    key: node.name,
    before: isAdded ? undefined : node.name,
    after: isAdded ? node.name : undefined,
    takesEffect: 'moves-data',
    at: node.span,
    side: isAdded ? 'after' : 'before',
  }
}

function changesOfNode(pair: Pair<Node>): readonly Change[] {
  if (pair.before === pair.after) return []
  const conflicts = savedStateConflicts(pair)
  const ofSettings = settingChanges(pair).map(change => {
    const conflict = conflicts.find(({ fact }) => fact === change.name)
    return settingChange(pair.after, change, conflict)
  })
  const ofPlace = conflicts.flatMap(conflict =>
    conflict.fact === 'datacenter' || conflict.fact === 'rack' ? [placeChange(pair.after, conflict)] : [],
  )
  return [...releaseChange(pair), ...ofPlace, ...ofSettings, ...javaChanges(pair)]
}

function settingChange(node: Node, change: SettingChange, conflict: SavedStateConflict | undefined): Change {
  const taking = takingUpOf(node.release.line, change.name)
  return {
    kind: 'setting',
    nodes: [node],
    key: change.name,
    before: change.before,
    after: change.after,
    takesEffect: conflict ? effectOf(conflict) : whenTaken(taking),
    ...(taking.command === undefined ? {} : { command: taking.command }),
    at: change.at,
    side: change.side,
  }
}

/** What is compared with the data and does not differ from them changes nothing. */
const whenTaken = ({ when }: TakingUp): TakesEffect => (when === 'saved' ? 'ignored' : when)

function effectOf({ answer }: SavedStateConflict): TakesEffect {
  switch (answer) {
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

function placeChange(node: Node, conflict: SavedStateConflict): Change {
  return {
    kind: 'place',
    nodes: [node],
    key: conflict.fact,
    before: conflict.saved,
    after: conflict.written,
    takesEffect: effectOf(conflict),
    ...(conflict.override === undefined ? {} : { override: conflict.override }),
    at: conflict.at ?? node.span,
    side: 'after',
  }
}

function releaseChange({ before, after }: Pair<Node>): readonly Change[] {
  if (!before.release.stated || !after.release.stated || before.release.line === after.release.line) return []
  return [
    {
      kind: 'release',
      nodes: [after],
      key: 'release',
      before: before.release.line,
      after: after.release.line,
      takesEffect: 'ordered',
      at: after.span,
      side: 'after',
    },
  ]
}

function changesOfKeyspaces({ keyspaces }: ChangedCluster): readonly Change[] {
  const whole = (kind: 'keyspace-added' | 'keyspace-removed', keyspace: Keyspace): Change => {
    const isAdded = kind === 'keyspace-added'
    const text = replicationText(keyspace)
    return {
      kind,
      nodes: [],
      key: keyspace.name,
      before: isAdded ? undefined : text,
      after: isAdded ? text : undefined,
      takesEffect: isAdded ? 'live' : 'ignored',
      at: keyspace.nameSpan,
      side: isAdded ? 'after' : 'before',
    }
  }
  return [
    ...keyspaces.pairs.flatMap(replicationChange),
    ...keyspaces.pairs.flatMap(tableChanges),
    ...keyspaces.added.map(keyspace => whole('keyspace-added', keyspace)),
    ...keyspaces.removed.map(keyspace => whole('keyspace-removed', keyspace)),
  ]
}

function replicationChange({ before, after }: Pair<Keyspace>): readonly Change[] {
  const was = replicationText(before)
  const is = replicationText(after)
  if (was === undefined || is === undefined || was === is) return []
  return [
    {
      kind: 'replication',
      nodes: [],
      key: after.name,
      before: was,
      after: is,
      takesEffect: 'moves-data',
      at: after.replication.span,
      side: 'after',
    },
  ]
}

/** `ams: 3, fra: 3`, `3 anywhere`; undefined where it is not known. */
export function replicationText(keyspace: Keyspace): string | undefined {
  const { replication } = keyspace
  const shown = ({ total, transient }: { readonly total: number; readonly transient: number }) =>
    transient === 0 ? String(total) : `${total}/${transient}`
  switch (replication.kind) {
    case 'simple':
      return replication.factor.kind === 'known' ? `${shown(replication.factor.value)} anywhere` : undefined
    case 'network-topology': {
      const factors = factorsOf(keyspace)
      return (
        factors &&
        [...factors]
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([name, factor]) => `${name}: ${shown(factor)}`)
          .join(', ')
      )
    }
    case 'local':
      return 'local'
    case 'unrecognised':
      return undefined
  }
}

/** What several nodes have alike is one change of all of them, at its first place. */
function oncePerCause(changes: readonly Change[]): readonly Change[] {
  const causes = new Map<string, Change & { readonly nodes: Node[] }>()
  for (const change of changes) {
    const { kind, key, before, after, takesEffect, side } = change
    const cause = JSON.stringify([kind, key, before ?? null, after ?? null, takesEffect, side])
    const there = causes.get(cause)
    if (there) there.nodes.push(...change.nodes)
    else causes.set(cause, { ...change, nodes: [...change.nodes] })
  }
  return [...causes.values()]
}
