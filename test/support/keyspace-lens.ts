/** The code lens of a keyspace, for tests that compare it with other answers. */

import type { CodeLens } from '../../server/src/core/editor/editor-types.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { getCodeLenses } from './code-lenses.ts'

/** Finds the lens above a keyspace, by default the first. */
export function findKeyspaceLens(snapshot: Snapshot, name: string = snapshot.keyspaces[0]!.name): CodeLens | undefined {
  const { file, start } = snapshot.keyspaces.find(keyspace => keyspace.name === name)!.nameSpan
  return getCodeLenses(snapshot, file.path).find(({ span }) => span.start === start)
}

/** A lens names only the smallest fatal failure, so one that names a rack or more says that a node may be down. */
export const toleratesNode = (title = ''): boolean =>
  / tolerates | fails if a datacenter is lost| (?:fails|can fail) without (?!(?:one )?node)/.test(title)
