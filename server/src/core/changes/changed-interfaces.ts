/** Matches the WireGuard interfaces of a mesh between two revisions. */

import { memoize } from '../cache/memoize.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import { type ChangedCluster, findNodeInOldRevision } from './comparison.ts'
import { type BeforeAfter, matchByKeys } from './match-by-keys.ts'

/** Lists the pairs of interfaces whose file changed. Empty if the mesh is unchanged. */
export const listChangedInterfaces: (change: ChangedCluster) => readonly BeforeAfter<MeshInterface>[] = memoize(
  change => {
    const [oldMesh, newMesh] = [change.before.mesh, change.after.mesh]
    if (!oldMesh || !newMesh || oldMesh === newMesh) return []
    const newInterfaces = new Set(newMesh.interfaces)
    const { pairs } = matchByKeys(oldMesh.interfaces, newMesh.interfaces, [
      iface => {
        const node = iface.node && (newInterfaces.has(iface) ? findNodeInOldRevision(change, iface.node) : iface.node)
        return node && `${node.name} ${iface.interfaceName}`
      },
      iface => iface.file.file.path,
      iface => iface.publicKey,
    ])
    return pairs.filter(({ before, after }) => before.file !== after.file)
  },
)
