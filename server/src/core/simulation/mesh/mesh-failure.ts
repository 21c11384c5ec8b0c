/** Failures in a standalone mesh: their targets, and the hosts that lose contact. Nothing fails over. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { type HostPair, type HostPath, listHostPairs } from './mesh-contacts.ts'

export interface MeshFailure {
  readonly hosts: ReadonlySet<StandaloneHost>
  /** Named by `formatMeshTunnel`. */
  readonly tunnels: ReadonlySet<string>
}

/** Formats a tunnel as `A/B`, with the host names sorted. */
export const formatMeshTunnel = (a: StandaloneHost, b: StandaloneHost): string => [a.name, b.name].sort().join('/')

/** Returns the ends of each tunnel, by its name. */
export const getMeshTunnels: (mesh: StandaloneMesh) => ReadonlyMap<string, readonly [StandaloneHost, StandaloneHost]> =
  memoize(
    ({ neighbors }) =>
      new Map(
        [...neighbors].flatMap(([a, others]) =>
          [...others].filter(b => a.name < b.name).map(b => [formatMeshTunnel(a, b), [a, b]] as const),
        ),
      ),
  )

/**
 * Finds the host or the tunnel name that a target of `simulate --lose` refers to. A host may have any of the prefixes
 * `host:`, `node:` and `gateway:`, and the ends of a tunnel may be in either order.
 */
export function findMeshTarget(mesh: StandaloneMesh, target: string): StandaloneHost | string | undefined {
  const hostName = target.replace(/^(?:host|node|gateway):/, '')
  const host = mesh.hosts.find(({ name }) => name === hostName)
  if (host) return host
  const tunnelName = target.replace(/^tunnel:/, '')
  for (const [name, [a, b]] of getMeshTunnels(mesh))
    if (name === tunnelName || `${b.name}/${a.name}` === tunnelName) return name
  return undefined
}

export function resolveMeshFailure(mesh: StandaloneMesh, targets: readonly string[]): MeshFailure {
  const found = targets.map(target => findMeshTarget(mesh, target))
  return {
    hosts: new Set(found.filter(target => typeof target === 'object')),
    tunnels: new Set(found.filter(target => typeof target === 'string')),
  }
}

const listTunnels = (path: HostPath): readonly string[] => path.slice(1).map((to, i) => formatMeshTunnel(path[i]!, to))

/** Checks whether two hosts that had contact have none during a failure. */
export function losesContact({ a, b, contact }: HostPair, { hosts, tunnels }: MeshFailure): boolean {
  if (contact.kind === 'lans-only') return hosts.has(a) || hosts.has(b) || tunnels.has(formatMeshTunnel(a, b))
  return (
    contact.kind === 'connected' &&
    contact.roundTrips.every(
      path => path.some(host => hosts.has(host)) || (tunnels.size > 0 && listTunnels(path).some(id => tunnels.has(id))),
    )
  )
}

/** Any other host can connect to a host that has an endpoint, and without its files nothing rules that out. */
export const mayHaveOtherTunnels = (host: StandaloneHost): boolean => isPeerOnly(host) && host.endpoints.length > 0

/** Lists the hosts that are up, but whose known tunnels are all down or lead to hosts that are down. */
export function listIsolatedHosts(mesh: StandaloneMesh, { hosts, tunnels }: MeshFailure): readonly StandaloneHost[] {
  return mesh.hosts.filter(host => {
    const neighbors = [...mesh.neighbors.get(host)!]
    const isDown = (other: StandaloneHost) => hosts.has(other) || tunnels.has(formatMeshTunnel(host, other))
    return !hosts.has(host) && neighbors.length > 0 && neighbors.every(isDown)
  })
}

/** A host or tunnel that other hosts depend on. */
export interface SinglePointOfFailure {
  readonly target: StandaloneHost | string
  /** The pairs of hosts that stay up and lose contact. */
  readonly pairs: readonly HostPair[]
  readonly isolatedHosts: readonly StandaloneHost[]
}

/**
 * Lists the hosts whose failure separates other hosts, and the tunnels whose failure separates more than their own
 * ends. The worst come first.
 */
export const listSinglePointsOfFailure = memoize(findSinglePointsOfFailure)

function findSinglePointsOfFailure(mesh: StandaloneMesh): readonly SinglePointOfFailure[] {
  // A pair depends on whatever lies on all of its round trips.
  const pairsByTarget = new Map<StandaloneHost | string, HostPair[]>()
  for (const pair of listHostPairs(mesh)) {
    if (pair.contact.kind !== 'connected') continue
    const [first, ...others] = pair.contact.roundTrips.map(path => new Set([...path, ...listTunnels(path)]))
    for (const target of first!)
      if (target !== pair.a && target !== pair.b && others.every(other => other.has(target)))
        addToGroup(pairsByTarget, target, pair)
  }

  // Two hosts without files are no pair, so a hub is also found by the hosts that have no other tunnel.
  const leavesByHub = new Map<StandaloneHost | string, StandaloneHost[]>()
  for (const [host, neighbors] of mesh.neighbors) {
    const [hub] = neighbors
    // Of two hosts that have only each other, neither is a hub.
    if (!hub || neighbors.size > 1 || mayHaveOtherTunnels(host) || mesh.neighbors.get(hub)!.size === 1) continue
    addToGroup(leavesByHub, hub, host)
    addToGroup(leavesByHub, formatMeshTunnel(host, hub), host)
  }

  return unique([...pairsByTarget.keys(), ...leavesByHub.keys()])
    .map(target => ({ target, pairs: pairsByTarget.get(target) ?? [], isolatedHosts: leavesByHub.get(target) ?? [] }))
    .filter(({ target, pairs }) => typeof target !== 'string' || pairs.length > 1)
    .sort((a, b) => b.isolatedHosts.length - a.isolatedHosts.length || b.pairs.length - a.pairs.length)
}
