/** Matches the WireGuard interfaces of a mesh between two revisions. */

import { memoize } from '../cache/memoize.ts'
import { formatIpAddress } from '../ip/ip-network.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import type { Node } from '../model/node/node.ts'
import { type ChangedCluster, findNodeInOldRevision, type ModelComparison } from './comparison.ts'
import { type BeforeAfter, type MatchResult, matchByKeys } from './match-by-keys.ts'
import type { ModelRevision } from './model-revision.ts'
import { findPendingReplacement } from './replacements.ts'

export interface MeshMatch extends MatchResult<MeshInterface> {
  /** The nodes of the old revision that the new one still has, with or without a WireGuard file. */
  readonly keptNodes?: ReadonlySet<Node>
  /** The nodes of the new revision that take the place of a dead one. */
  readonly replacements?: ReadonlySet<Node>
}

/** Matches the interfaces of a cluster. The result is empty unless both revisions have a mesh, and it has changed. */
export const matchInterfaces: (change: ChangedCluster) => MeshMatch = memoize(change => {
  const [oldMesh, newMesh] = [change.before.mesh, change.after.mesh]
  if (!oldMesh || !newMesh || oldMesh === newMesh) return { pairs: [], added: [], removed: [] }

  const newInterfaces = new Set(newMesh.interfaces)
  const match = matchByKeys(oldMesh.interfaces, newMesh.interfaces, [
    iface => {
      const node = iface.node && (newInterfaces.has(iface) ? findNodeInOldRevision(change, iface.node) : iface.node)
      return node && `${node.name} ${iface.interfaceName}`
    },
    iface => iface.file.file.path,
    iface => iface.publicKey,
    // A host whose key is kept elsewhere has only this when its folder is renamed.
    ({ addresses }) => addresses.map(({ address }) => formatIpAddress(address)).join() || undefined,
  ])
  const replaced = change.nodes.filter(({ after }) => findPendingReplacement(change, after))
  return {
    ...match,
    keptNodes: new Set(change.nodes.map(({ before }) => before)),
    replacements: new Set(replaced.map(({ after }) => after)),
  }
})

/** Matches the interfaces of the meshes that no cluster uses. */
export const matchStandaloneInterfaces = memoize(({ before, after }: ModelComparison): MatchResult<MeshInterface> => {
  const listInterfaces = ({ meshes, clusters }: ModelRevision) =>
    meshes.filter(mesh => !clusters.some(cluster => cluster.mesh === mesh)).flatMap(({ interfaces }) => interfaces)
  return matchByKeys(listInterfaces(before), listInterfaces(after), [
    iface => iface.file.file.path,
    iface => iface.publicKey,
  ])
})

/** Lists the pairs of interfaces whose file changed. */
export const listChangedInterfaces = ({ pairs }: MatchResult<MeshInterface>): readonly BeforeAfter<MeshInterface>[] =>
  pairs.filter(({ before, after }) => before.file !== after.file)
