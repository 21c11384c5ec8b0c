/** Detects private endpoints that cannot be reached from the datacenter that uses them. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { classifyIpAddress, type IpAddress } from '../../ip/ip-network.ts'
import { getNodeDatacenter } from '../node/node.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'

export function findInterfaceDatacenter({ node }: MeshInterface): string | undefined {
  return node && getNodeDatacenter(node)
}

/**
 * Checks for 172.17.0.1 to 172.31.0.1: the address that Docker gives the host in a bridge network, which is the same on
 * every host.
 */
export function isContainerBridge({ family, bits }: IpAddress): boolean {
  const secondOctet = (bits >> 16n) & 0xffn
  return family === 4 && bits >> 24n === 172n && secondOctet >= 17n && secondOctet <= 31n && (bits & 0xffffn) === 1n
}

/** Built once per mesh, which may have a thousand hosts. A direction is an ordered pair of datacenters. */
interface EndpointIndex {
  /** By direction, the peers with a private endpoint other than a container bridge. */
  readonly privatePeers: ReadonlyMap<string, readonly MeshPeer[]>
  /** Directions in which more than one host has a private endpoint. */
  readonly privateDirections: ReadonlySet<string>
  readonly publicDirections: ReadonlySet<string>
  /** By interface, a peer that uses a public endpoint for it, preferably from another datacenter. */
  readonly publicPeer: ReadonlyMap<MeshInterface, MeshPeer>
}

const getDirectionKey = (from: MeshInterface, to: MeshInterface): string =>
  `${findInterfaceDatacenter(from)}\n${findInterfaceDatacenter(to)}`

const isCrossDatacenter = ({ iface, remote }: MeshPeer): boolean =>
  findInterfaceDatacenter(iface) !== findInterfaceDatacenter(remote!)

const indexEndpoints: (mesh: Mesh) => EndpointIndex = memoize(mesh => {
  const privatePeers = new Map<string, MeshPeer[]>()
  const publicDirections = new Set<string>()
  const publicPeer = new Map<MeshInterface, MeshPeer>()
  for (const peer of mesh.interfaces.flatMap(({ peers }) => peers)) {
    const { iface, remote } = peer
    const address = peer.endpoint?.address
    if (!remote || !address) continue
    const kind = classifyIpAddress(address)
    if (kind === 'private' && !isContainerBridge(address))
      addToGroup(privatePeers, getDirectionKey(iface, remote), peer)
    if (kind !== 'public') continue
    publicDirections.add(getDirectionKey(iface, remote))
    const earlier = publicPeer.get(remote)
    if (!earlier || (isCrossDatacenter(peer) && !isCrossDatacenter(earlier))) publicPeer.set(remote, peer)
  }
  const toSeveralHosts = [...privatePeers].filter(([, peers]) =>
    peers.some(({ remote }) => remote !== peers[0]!.remote),
  )
  return { privatePeers, privateDirections: new Set(toSeveralHosts.map(([key]) => key)), publicDirections, publicPeer }
})

/**
 * Checks whether the datacenters of two hosts connect to each other in both directions, and only at private addresses.
 */
export function areDatacentersLinkedPrivately(mesh: Mesh, a: MeshInterface, b: MeshInterface): boolean {
  const { privatePeers, publicDirections } = indexEndpoints(mesh)
  return [getDirectionKey(a, b), getDirectionKey(b, a)].every(
    key => privatePeers.has(key) && !publicDirections.has(key),
  )
}

/**
 * Checks whether the endpoints of the mesh show a private network from the datacenter of one host to that of the other.
 */
export function sharePrivateNetwork(mesh: Mesh, from: MeshInterface, to: MeshInterface): boolean {
  return (
    indexEndpoints(mesh).privateDirections.has(getDirectionKey(from, to)) ||
    areDatacentersLinkedPrivately(mesh, from, to)
  )
}

/**
 * If the private endpoint of a peer is probably unreachable, returns a peer that uses a public endpoint for the same
 * host.
 */
export function findPeerWithPublicEndpoint(mesh: Mesh, { iface, remote, endpoint }: MeshPeer): MeshPeer | undefined {
  const address = endpoint?.address
  if (!remote || !address || classifyIpAddress(address) !== 'private') return undefined
  const [localDc, remoteDc] = [findInterfaceDatacenter(iface), findInterfaceDatacenter(remote)]
  const crossesDatacenters = localDc !== undefined && remoteDc !== undefined && localDc !== remoteDc
  const isUnreachable = isContainerBridge(address) || (crossesDatacenters && !sharePrivateNetwork(mesh, iface, remote))
  return isUnreachable ? indexEndpoints(mesh).publicPeer.get(remote) : undefined
}
