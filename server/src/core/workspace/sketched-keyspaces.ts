/** The keyspaces that the editor shows on their sketch, because no file has their nodes. */

import { memoize } from '../cache/memoize.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { countReplicas, isDevelopmentKeyspace } from '../model/sketch/sketch-keyspaces.ts'
import type { Snapshot } from './snapshot.ts'

export const listSketchedKeyspaces = memoize(({ sketches }: Snapshot): readonly Keyspace[] =>
  sketches.flatMap(({ keyspaces }) =>
    keyspaces.filter(keyspace => countReplicas(keyspace) && !isDevelopmentKeyspace(keyspace)),
  ),
)

/** Returns a keyspace in its sketch, if it has one. Where scripts define it differently, that at `path` decides. */
export function toSketchedKeyspace(snapshot: Snapshot, keyspace: Keyspace, path: string): Keyspace {
  const copies = keyspace.cluster ? [] : listSketchedKeyspaces(snapshot).filter(({ name }) => name === keyspace.name)
  return (
    copies.find(({ statement }) => statement.file.path === path) ??
    copies.find(({ statement }) => statement === keyspace.statement) ??
    keyspace
  )
}
