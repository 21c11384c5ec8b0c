/** Which losses break a keyspace before an edit and after it: only what differs. */

import {
  type ResilienceRow,
  resilienceRows,
  type UnitKind,
  unitKinds,
} from '../analysis/cut-sets/smallest-fatal-set.ts'
import type { KeyspaceView } from '../analysis/failure/cluster-view.ts'
import { replicationKey } from '../analysis/ring/cluster-shape.ts'
import { memo } from '../cache/memo.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { commitLevelOf } from '../simulation/workload-requests.ts'
import type { ChangedCluster } from './comparison.ts'
import { isPlacedAlike, viewAfter } from './saved-tokens.ts'

export interface ResilienceChange {
  readonly keyspace: string
  readonly operation: string
  readonly level: string
  readonly clientDatacenter: string
  readonly unit: UnitKind
  /** How many must be lost to break it; 0: nothing, null: no number of them does. */
  readonly before: number | null
  readonly after: number | null
  /** Without tokens a size is that of the worst ring. */
  readonly isExact: boolean
}

export const resilienceChanges: (change: ChangedCluster) => readonly ResilienceChange[] = memo(change => {
  const was = projectCluster(change.before)
  const view = viewAfter(change)
  const keyspaces = projectCluster(change.after).keyspaces
  const isSameNetwork = change.before.mesh === change.after.mesh
  const isSamePlace = isSameNetwork && isPlacedAlike(was.view, view)
  const names = new Set(
    change.keyspaces.pairs
      .map(({ after }) => after.name as string)
      .filter(name => !isSamePlace || placedAs(was.keyspaces, name) !== placedAs(keyspaces, name)),
  )
  if (names.size === 0) return []
  const filter = { keyspaces: [...names] }
  const before = new Map(
    resilienceRows(was.view, was.keyspaces, filter)
      .filter(isUsual)
      .map(row => [keyOf(row), row]),
  )
  return resilienceRows(view, keyspaces, filter)
    .filter(isUsual)
    .flatMap(row => {
      const old = before.get(keyOf(row))
      return old ? unitKinds.flatMap(unit => differenceIn(unit, old, row)) : []
    })
})

function placedAs(keyspaces: readonly KeyspaceView[], name: string): string | undefined {
  const found = keyspaces.find(keyspace => keyspace.name === name)
  return found && replicationKey(found.replication)
}

const keyOf = ({ keyspace, operation, level, clientDatacenter }: ResilienceRow) =>
  JSON.stringify([keyspace, operation, level, clientDatacenter])

/** Of lightweight transactions those that commit at the level that goes with theirs. */
const isUsual = ({ operation, level, commitLevel }: ResilienceRow) =>
  commitLevel === commitLevelOf(operation, level).commitLevel

function differenceIn(unit: UnitKind, old: ResilienceRow, row: ResilienceRow): readonly ResilienceChange[] {
  const [was, is] = [old.smallestFatal[unit], row.smallestFatal[unit]]
  if (was.atLeast !== undefined || is.atLeast !== undefined || was.size === is.size) return []
  const { keyspace, operation, level, clientDatacenter } = row
  const isExact = was.basis === 'exact' && is.basis === 'exact'
  return [{ keyspace, operation, level, clientDatacenter, unit, before: was.size, after: is.size, isExact }]
}
