/** Which WireGuard interface of a mesh is which after an edit. */

import { memoize } from '../cache/memo.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import { type ChangedCluster, findPreviousNode } from './comparison.ts'
import { matchByKeys, type Pair } from './pair-up.ts'

/** None where the mesh is the same; ends that are the same are left out. */
export const listChangedInterfaces: (change: ChangedCluster) => readonly Pair<MeshInterface>[] = memoize(change => {
  const [oldMesh, newMesh] = [change.before.mesh, change.after.mesh]
  if (!oldMesh || !newMesh || oldMesh === newMesh) return []
  const newInterfaces = new Set(newMesh.interfaces)
  const { pairs } = matchByKeys(oldMesh.interfaces, newMesh.interfaces, [
    iface => {
      const node = iface.node && (newInterfaces.has(iface) ? findPreviousNode(change, iface.node) : iface.node)
      return node && `${node.name} ${iface.interfaceName}`
    },
    iface => iface.file.file.path,
    iface => iface.publicKey,
  ])
  return pairs.filter(({ before, after }) => before.file !== after.file)
})
