/** Private endpoints that cannot be reached from the datacenter that dials them. */

import { memo } from '../../cache/memo.ts'
import { addTo } from '../../collections/groups.ts'
import { type IpAddress, kindOfAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Mesh, MeshEnd, MeshPeer } from './mesh.ts'

export function datacenterOfEnd({ node }: MeshEnd): string | undefined {
  return node && knownValue(node.location.datacenter)
}

/** 172.17.0.1 to 172.31.0.1: the address that Docker gives the host in a bridge network, the same on every host. */
export function isContainerBridge({ family, bits }: IpAddress): boolean {
  const second = (bits >> 16n) & 0xffn
  return family === 4 && bits >> 24n === 172n && second >= 17n && second <= 31n && (bits & 0xffffn) === 1n
}

/** Built once per mesh, which may have a thousand hosts. A direction is an ordered pair of datacenters. */
interface EndpointIndex {
  /** By direction, the peers with a private endpoint other than a container bridge. */
  readonly privatePeers: ReadonlyMap<string, readonly MeshPeer[]>
  /** Directions in which more than one host is dialed at a private address. */
  readonly privateDirections: ReadonlySet<string>
  readonly publicDirections: ReadonlySet<string>
  /** By host, a peer that dials it at a public address, preferably from another datacenter. */
  readonly publicPeer: ReadonlyMap<MeshEnd, MeshPeer>
}

const direction = (from: MeshEnd, to: MeshEnd): string => `${datacenterOfEnd(from)}\n${datacenterOfEnd(to)}`

const isRemote = ({ end, to }: MeshPeer): boolean => datacenterOfEnd(end) !== datacenterOfEnd(to!)

const indexEndpoints: (mesh: Mesh) => EndpointIndex = memo(mesh => {
  const privatePeers = new Map<string, MeshPeer[]>()
  const publicDirections = new Set<string>()
  const publicPeer = new Map<MeshEnd, MeshPeer>()
  for (const peer of mesh.ends.flatMap(({ peers }) => peers)) {
    const { end, to } = peer
    const address = peer.endpoint?.address
    if (!to || !address) continue
    const kind = kindOfAddress(address)
    if (kind === 'private' && !isContainerBridge(address)) addTo(privatePeers, direction(end, to), peer)
    if (kind !== 'public') continue
    publicDirections.add(direction(end, to))
    const earlier = publicPeer.get(to)
    if (!earlier || (isRemote(peer) && !isRemote(earlier))) publicPeer.set(to, peer)
  }
  const toSeveralHosts = [...privatePeers].filter(([, peers]) => peers.some(({ to }) => to !== peers[0]!.to))
  return { privatePeers, privateDirections: new Set(toSeveralHosts.map(([key]) => key)), publicDirections, publicPeer }
})

/** The datacenters of two hosts dial each other in both directions, and only at private addresses. */
export function useOnlyPrivateNetwork(mesh: Mesh, a: MeshEnd, b: MeshEnd): boolean {
  const { privatePeers, publicDirections } = indexEndpoints(mesh)
  return [direction(a, b), direction(b, a)].every(key => privatePeers.has(key) && !publicDirections.has(key))
}

/** Whether the endpoints of the mesh show a private network from the datacenter of one host to that of the other. */
export function sharePrivateNetwork(mesh: Mesh, from: MeshEnd, to: MeshEnd): boolean {
  return indexEndpoints(mesh).privateDirections.has(direction(from, to)) || useOnlyPrivateNetwork(mesh, from, to)
}

/** If the private endpoint of `peer` is probably unreachable, returns a peer that dials the same host publicly. */
export function findPublicAlternative(mesh: Mesh, { end, to, endpoint }: MeshPeer): MeshPeer | undefined {
  const address = endpoint?.address
  if (!to || !address || kindOfAddress(address) !== 'private') return undefined
  const [local, remote] = [datacenterOfEnd(end), datacenterOfEnd(to)]
  const crossesDatacenters = local !== undefined && remote !== undefined && local !== remote
  const isUnreachable = isContainerBridge(address) || (crossesDatacenters && !sharePrivateNetwork(mesh, end, to))
  return isUnreachable ? indexEndpoints(mesh).publicPeer.get(to) : undefined
}
