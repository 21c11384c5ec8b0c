/**
 * Finds Cassandra nodes in a mesh that have no peer for another node's tunnel address.
 *
 * The results are grouped so that one edit fixes each: a node that several others lack a peer for, or a node that lacks
 * peers for others.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import type { IpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Node } from '../node/node.ts'
import { findInternodeAddress, getForwardingTables } from './forwarding-tables.ts'
import type { MeshInterface } from './mesh.ts'
import {
  findUncoveredAddresses,
  getNodeInterfaces,
  hasUnknownAllowedIps,
  isInTunnelNetwork,
  isLeftoverPair,
  isSameAddress,
  showsAllPeers,
} from './mesh-queries.ts'
import type { RouteFault } from './route-faults.ts'

export interface MeshMember {
  readonly node: Node
  readonly interfaces: readonly MeshInterface[]
  /** The address at which other nodes connect to the node. */
  readonly address: IpAddress
}

export interface MissingPeerGroup {
  /**
   * `unknown`: the others have no peer for `member`. `ignorant`: `member` has no peer for the others. `peerless`: it
   * has no peer at all.
   */
  readonly kind: 'unknown' | 'ignorant' | 'peerless'
  readonly member: MeshMember
  readonly others: readonly MeshMember[]
}

export const hasNoPeers = ({ interfaces }: Pick<MeshMember, 'interfaces'>): boolean =>
  interfaces.every(({ peers }) => peers.length === 0)

/** Leaves out the nodes that one of `faults` would reach through a gateway, because they need no peer of their own. */
export const findMissingPeerGroups = memoizeWithKey(collectGroups, (cluster, faults) => [cluster, faults])

function collectGroups(cluster: Cluster, faults: readonly RouteFault[]): readonly MissingPeerGroup[] {
  const faultsByNode = groupBy(
    faults.filter(({ isDirect }) => !isDirect),
    ({ host }) => host.node,
  )
  const peerless: MissingPeerGroup[] = []
  const missing = new Map<MeshMember, readonly MeshMember[]>()
  const all = findMissingPeers(cluster)
  for (const [member, targets] of all) {
    const relayed = new Set(
      faultsByNode.get(member.node)?.flatMap(fault => [...fault.targets].flatMap(({ nodes }) => nodes)),
    )
    const others = targets.filter(({ node }) => !relayed.has(node))
    if (others.length > 0 && hasNoPeers(member)) peerless.push({ kind: 'peerless', member, others })
    else
      missing.set(
        member,
        others.filter(other => !(hasNoPeers(other) && all.has(other))),
      )
  }
  return [...peerless, ...groupMissingPeers(missing)]
}

function groupMissingPeers(missing: ReadonlyMap<MeshMember, readonly MeshMember[]>): readonly MissingPeerGroup[] {
  const sendersByTarget = new Map<MeshMember, MeshMember[]>()
  for (const [sender, targets] of missing) for (const target of targets) addToGroup(sendersByTarget, target, sender)
  const unlisted = [...sendersByTarget].filter(([, senders]) => senders.length > 1)
  const reported = new Map(unlisted.map(([target, senders]) => [target, new Set(senders)]))
  const incomplete = [...missing].flatMap(([sender, targets]): MissingPeerGroup[] => {
    const others = targets.filter(target => !reported.get(target)?.has(sender) && !reported.get(sender)?.has(target))
    return others.length > 0 ? [{ kind: 'ignorant', member: sender, others }] : []
  })
  return [...unlisted.map(([member, others]): MissingPeerGroup => ({ kind: 'unknown', member, others })), ...incomplete]
}

/**
 * Maps each node to the nodes whose address is in none of its AllowedIPs. Skips nodes whose files cannot be read
 * completely.
 */
function findMissingPeers(cluster: Cluster): ReadonlyMap<MeshMember, readonly MeshMember[]> {
  const missingBySender = new Map<MeshMember, readonly MeshMember[]>()
  const { mesh } = cluster
  if (!mesh) return missingBySender

  const { addresses, sourcePeers } = getForwardingTables(cluster)
  const members = cluster.nodes.flatMap((node): MeshMember[] => {
    const interfaces = getNodeInterfaces(mesh, node)
    const address = findInternodeAddress(node)
    return interfaces.length > 0 && address ? [{ node, interfaces, address }] : []
  })
  const targets = members
    .filter(({ address }) => isInTunnelNetwork(mesh, address))
    .map(member => ({ member, addressIndex: addresses.indexOf(member.address) }))

  for (const sender of members) {
    const { interfaces } = sender
    if (hasUnknownAllowedIps(interfaces) || !interfaces.every(showsAllPeers)) continue
    const peerRows = interfaces.map(iface => sourcePeers.get(iface)!)
    const missing = targets.filter(
      ({ member, addressIndex }) =>
        member !== sender &&
        peerRows.every(row => row[addressIndex]! < 0) &&
        !interfaces.some(iface => hasAddress(iface, member.address) || hasIncompletePeer(iface, member.node)),
    )

    if (missing.length > 0)
      missingBySender.set(
        sender,
        missing.map(({ member }) => member),
      )
  }
  return missingBySender
}

function hasAddress(iface: MeshInterface, address: IpAddress): boolean {
  return iface.addresses.some(assigned => isSameAddress(assigned.address, address))
}

/**
 * Checks whether there is a [Peer] section for the node that lacks an address of the shared network. That problem is
 * reported on the section instead.
 */
function hasIncompletePeer(iface: MeshInterface, node: Node): boolean {
  return iface.peers.some(
    peer => peer.remote?.node === node && !isLeftoverPair(peer) && findUncoveredAddresses(peer).length > 0,
  )
}
