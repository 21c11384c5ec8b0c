/** Turns the user's statement that a cluster has never run into the option of a workspace. */

import { ok, type Result } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { listMendableClusters, type MendingRefusal, selectMendingScope } from '../mending/mending-scope.ts'
import type { Snapshot } from '../snapshot.ts'
import type { UndeployedScope } from '../workspace-options.ts'

const identify = ({ name, span }: Node): string => `${name} ${span.file.path}`

/** Refuses if it is unclear which cluster is meant, or if the files show that it has run. */
export function selectUndeployedScope(
  snapshot: Snapshot,
  name: string | undefined,
): Result<UndeployedScope, MendingRefusal> {
  const scope = selectMendingScope(snapshot, name)
  if (!scope.ok) return scope

  const selected = listMendableClusters(snapshot).find(cluster => cluster.name === (name ?? cluster.name))
  const nodes = new Set(selected?.nodes.map(identify))
  return ok({
    // A fix may change the name of the cluster, or of some of its nodes.
    hasCluster: cluster => cluster.name === selected?.name || cluster.nodes.some(node => nodes.has(identify(node))),
    findObstacle: scope.value.findObstacle,
  })
}
