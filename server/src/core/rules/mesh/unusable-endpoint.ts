/**
 * Reports an endpoint that is the local host, is not a host address, or lies inside the tunnel that it should carry.
 */

import { joinSentences, msg } from '../../format/message-template.ts'
import {
  classifyIpAddress,
  formatIpAddress,
  formatIpPrefix,
  type IpAddress,
  prefixContains,
} from '../../ip/ip-network.ts'
import { hostEntity, interfaceTunnelEntity, peerEntity } from '../../model/entity.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { isSharedNetwork } from '../../model/mesh/mesh-interfaces.ts'
import { formatInterfaceName, isSameAddress } from '../../model/mesh/mesh-queries.ts'
import { findPeerForAddress, routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import { defineRule } from '../rule.ts'
import { unmatchedPeerRules } from '../shared-supersessions.ts'

export default defineRule({
  id: 'mesh/unusable-endpoint',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard endpoint that cannot be reached',
  rationale: joinSentences(
    'wg takes any address as an endpoint. Packets to an unspecified, loopback, multicast or own address reach no peer.',
    'An endpoint inside the tunnel’s own networks sends the encrypted packets into the tunnel again.',
  ),
  remedy: 'Write the address of the peer outside the tunnel.',
  sources: [
    'Measured with wireguard-tools 1.0.20210914: 0.0.0.0, 127.0.0.1, 224.0.0.1 and own addresses as endpoints',
    'Measured with wireguard-tools 1.0.20210914: an endpoint inside AllowedIPs',
  ],
  supersededBy: unmatchedPeerRules,
  invalid: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 10.20.1.12:51820
#          ^^^^^^^^^^ error[mesh/unusable-endpoint]: tunnel
PersistentKeepalive = 25
`,
  valid: '#- mesh: 2',
  *check(mesh) {
    for (const iface of mesh.interfaces)
      for (const peer of iface.peers) {
        const problem = describeEndpointProblem(peer)
        if (problem === undefined) continue
        yield {
          span: peer.endpoint!.hostSpan,
          message: joinSentences(
            msg`${formatIpAddress(peer.endpoint!.address!)} ${problem}.`,
            msg`Write the address of ${peer.remote ? formatInterfaceName(peer.remote) : 'the peer'} outside the tunnel.`,
          ),
          entities: [peerEntity(iface.file, peer.section)],
          relatedEntities: [hostEntity(iface), ...(peer.remote ? [interfaceTunnelEntity(iface, peer.remote)] : [])],
        }
      }
  },
})

const forwarderPattern = /udp2raw|phantun|wstunnel|socat|udptunnel|obfs|shadowsocks|ssh\b|stunnel|proxy/i

function describeEndpointProblem(peer: MeshPeer): string | undefined {
  const { iface, endpoint, remote } = peer
  const address = endpoint?.address
  if (!address) return undefined
  switch (classifyIpAddress(address)) {
    case 'unspecified':
      return 'is no address that can be called'
    case 'multicast':
    case 'broadcast':
      return 'is the address of a group, not of a host'
    case 'loopback':
      // A local forwarder may relay the packets. Report only if the remote host is known and the file mentions no
      // forwarder.
      return remote && !forwarderPattern.test(iface.file.file.text) ? 'is this host itself' : undefined
    default:
      return isLocalAddress(peer, address) ? 'is this host itself' : describeRoutingLoop(peer, address)
  }
}

function isLocalAddress({ iface, remote }: MeshPeer, address: IpAddress): boolean {
  if (iface.addresses.some(assigned => isSameAddress(assigned.address, address))) return true
  if (!remote || remote === iface) return false
  const addressText = formatIpAddress(address)
  return iface.underlayAddresses.has(addressText) && !remote.underlayAddresses.has(addressText)
}

function describeRoutingLoop({ iface }: MeshPeer, address: IpAddress): string | undefined {
  const assigned = iface.addresses.find(({ network }) => isSharedNetwork(network) && prefixContains(network, address))
  const routedPeer = routesAllowedIps(iface) ? findPeerForAddress(iface, address) : undefined
  const allowed = routedPeer?.prefixes.find(({ prefix }) => prefix.length > 1 && prefixContains(prefix, address))
  const tunnelPrefix = assigned?.network ?? allowed?.prefix
  return (
    tunnelPrefix &&
    msg`is inside the tunnel (${formatIpPrefix(tunnelPrefix)}): the encrypted packets would go into it again`
  )
}
