/** Which WireGuard interface of a mesh is which after an edit. */

import { memo } from '../cache/memo.ts'
import type { MeshEnd } from '../model/mesh/mesh.ts'
import { type ChangedCluster, nodeBefore } from './comparison.ts'
import { type Pair, pairUp } from './pair-up.ts'

/** None where the mesh is the same; ends that are the same are left out. */
export const changedEnds: (change: ChangedCluster) => readonly Pair<MeshEnd>[] = memo(change => {
  const [was, is] = [change.before.mesh, change.after.mesh]
  if (!was || !is || was === is) return []
  const after = new Set(is.ends)
  const { pairs } = pairUp(was.ends, is.ends, [
    end => {
      const node = end.node && (after.has(end) ? nodeBefore(change, end.node) : end.node)
      return node && `${node.name} ${end.interfaceName}`
    },
    end => end.file.file.path,
    end => end.publicKey,
  ])
  return pairs.filter(({ before, after }) => before.file !== after.file)
})
