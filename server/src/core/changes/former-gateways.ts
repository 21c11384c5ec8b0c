/** Carries the gateways of a cluster across an edit, which may remove every route that shows what they are. */

import type { Cluster } from '../model/cluster/cluster.ts'
import { copyCluster } from '../model/cluster/copy-cluster.ts'
import type { Mesh, MeshHost } from '../model/mesh/mesh.ts'
import { locateSiteGateways } from '../model/mesh/site-gateways.ts'
import { knownValue } from '../source/fact.ts'

/** Returns a copy of the new revision of a cluster, or that revision itself if it had no gateways that still exist. */
export function keepFormerGateways(before: Cluster, after: Cluster, meshes: readonly Mesh[]): Cluster {
  if (!before.mesh || before.mesh === after.mesh) return after
  const sitesByPath = new Map<string, string>()
  for (const [{ location }, { gateways }] of locateSiteGateways(before.mesh, before.nodes)) {
    const datacenter = knownValue(location.datacenter)
    for (const { file } of gateways.flatMap(({ interfaces }) => interfaces))
      if (datacenter !== undefined) sitesByPath.set(file.file.path, datacenter)
  }
  const findSite = ({ interfaces }: MeshHost): string | undefined =>
    interfaces.map(({ file }) => sitesByPath.get(file.file.path)).find(Boolean)
  const parts = meshes.filter(mesh => mesh.hosts.some(findSite))
  // The nodes may have moved to other gateways, or to their own tunnels.
  if (parts.length === 0 || (after.mesh && !parts.includes(after.mesh))) return after
  const mesh = parts.reduce(combineMeshes)
  const formerGateways = new Map(mesh.hosts.filter(findSite).map(host => [host, findSite(host)!]))
  return copyCluster(after, { mesh, formerGateways }, { buildKeyspaces: () => after.keyspaces })
}

/** Gateways that no longer list each other are separate meshes. */
const combineMeshes = (a: Mesh, b: Mesh): Mesh => ({
  ...a,
  interfaces: [...a.interfaces, ...b.interfaces],
  hosts: [...a.hosts, ...b.hosts],
  tunnels: [...a.tunnels, ...b.tunnels],
  tunnelNetworks: [...a.tunnelNetworks, ...b.tunnelNetworks],
  standbys: new Map([...a.standbys, ...b.standbys]),
})
