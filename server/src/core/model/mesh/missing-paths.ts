/**
 * Cassandra nodes of a mesh that have no peer for another node's tunnel address, gathered by what one edit mends: a
 * node that several others do not know, or a node that does not know others.
 */

import { memo } from '../../cache/memo.ts'
import { addTo } from '../../collections/groups.ts'
import type { IpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { dialledAddress, forwardingTablesOf } from './forwarding-tables.ts'
import type { MeshEnd } from './mesh.ts'
import {
  endsOfNode,
  hasOpenPrefixes,
  inTunnelNetwork,
  knowsAllItsPeers,
  sameAddress,
  uncoveredAddresses,
} from './mesh-facts.ts'

export interface MeshMember {
  readonly node: Node
  readonly ends: readonly MeshEnd[]
  /** At which others dial it. */
  readonly address: IpAddress
}

export interface MissingPath {
  /** `unknown`: the others have no peer for this node. `ignorant`: this node has none for the others. */
  readonly kind: 'unknown' | 'ignorant'
  readonly of: MeshMember
  readonly others: readonly MeshMember[]
}

export const missingPaths: (cluster: Cluster) => readonly MissingPath[] = memo(cluster => {
  const missing = missingPeers(cluster)
  const sendersOf = new Map<MeshMember, MeshMember[]>()
  for (const [sender, targets] of missing) for (const target of targets) addTo(sendersOf, target, sender)
  const unknown = [...sendersOf].filter(([, senders]) => senders.length > 1)
  const told = new Map(unknown.map(([target, senders]) => [target, new Set(senders)]))
  const ignorant = [...missing].flatMap(([sender, targets]): MissingPath[] => {
    const others = targets.filter(target => !told.get(target)?.has(sender) && !told.get(sender)?.has(target))
    return others.length > 0 ? [{ kind: 'ignorant', of: sender, others }] : []
  })
  return [...unknown.map(([of, others]): MissingPath => ({ kind: 'unknown', of, others })), ...ignorant]
})

/**
 * For each node the others whose address none of its blocks carries; nothing of files that cannot be read as a whole.
 */
function missingPeers(cluster: Cluster): ReadonlyMap<MeshMember, readonly MeshMember[]> {
  const found = new Map<MeshMember, readonly MeshMember[]>()
  const { mesh } = cluster
  if (!mesh) return found
  const { addresses, sourcesOf } = forwardingTablesOf(cluster)
  const members = cluster.nodes.flatMap((node): MeshMember[] => {
    const ends = endsOfNode(mesh, node)
    const address = dialledAddress(node)
    return ends.length > 0 && address ? [{ node, ends, address }] : []
  })
  const targets = members
    .filter(({ address }) => inTunnelNetwork(mesh, address))
    .map(member => ({ member, number: addresses.numberOf(member.address) }))
  for (const sender of members) {
    const { ends } = sender
    if (hasOpenPrefixes(ends) || !ends.every(knowsAllItsPeers)) continue
    const peers = ends.map(end => sourcesOf.get(end)!)
    const missing = targets.filter(
      ({ member, number }) =>
        member !== sender &&
        peers.every(row => row[number]! < 0) &&
        !ends.some(end => hasAddress(end, member.address) || isKnownOtherwise(end, member.node)),
    )
    if (missing.length > 0)
      found.set(
        sender,
        missing.map(({ member }) => member),
      )
  }
  return found
}

function hasAddress(end: MeshEnd, address: IpAddress): boolean {
  return end.addresses.some(own => sameAddress(own.address, address))
}

/** There is a block for the node, and it lacks an address of the shared network: that is said of the block. */
function isKnownOtherwise(end: MeshEnd, node: Node): boolean {
  return end.peers.some(peer => peer.to?.node === node && uncoveredAddresses(peer).length > 0)
}
