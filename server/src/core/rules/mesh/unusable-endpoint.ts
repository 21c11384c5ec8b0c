/** Endpoints that are this host itself, nobody, or inside the tunnel that they should carry. */

import { say, sentences } from '../../format/say.ts'
import { holds, type IpAddress, kindOfAddress, showAddress, showPrefix } from '../../ip/ip-network.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { isShared } from '../../model/mesh/mesh-ends.ts'
import { nameOfEnd, sameAddress } from '../../model/mesh/mesh-facts.ts'
import { peerFor, routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import { hostOf, peerOf, tunnelOfEnds } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/unusable-endpoint',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard endpoint that cannot be reached',
  why: sentences(
    'wg takes any address as an endpoint. Packets to an unspecified, loopback, multicast or own address reach no peer.',
    'An endpoint inside the tunnel’s own networks sends the encrypted packets into the tunnel again.',
  ),
  remedy: 'Write the address of the peer outside the tunnel.',
  sources: [
    'Measured with wireguard-tools 1.0.20210914: 0.0.0.0, 127.0.0.1, 224.0.0.1 and own addresses as endpoints',
    'Measured with wireguard-tools 1.0.20210914: an endpoint inside AllowedIPs',
  ],
  yieldsTo: untilPeersMeet,
  bad: `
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
  good: '#- mesh: 2',
  *check(mesh) {
    for (const end of mesh.ends)
      for (const peer of end.peers) {
        const what = whatIsWrong(peer)
        if (what === undefined) continue
        yield {
          at: peer.endpoint!.hostSpan,
          message: sentences(
            say`${showAddress(peer.endpoint!.address!)} ${what}.`,
            say`Write the address of ${peer.to ? nameOfEnd(peer.to) : 'the peer'} outside the tunnel.`,
          ),
          about: [peerOf(end.file, peer.peer)],
          concerns: [hostOf(end), ...(peer.to ? [tunnelOfEnds(end, peer.to)] : [])],
        }
      }
  },
})

const forwarder = /udp2raw|phantun|wstunnel|socat|udptunnel|obfs|shadowsocks|ssh\b|stunnel|proxy/i

function whatIsWrong(peer: MeshPeer): string | undefined {
  const { end, endpoint, to } = peer
  const address = endpoint?.address
  if (!address) return undefined
  switch (kindOfAddress(address)) {
    case 'unspecified':
      return 'is no address that can be called'
    case 'multicast':
    case 'broadcast':
      return 'is the address of a group, not of a host'
    case 'loopback':
      // A program on this host may pass packets on; between two known hosts nothing hints at that.
      return to && !forwarder.test(end.file.file.text) ? 'is this host itself' : undefined
    default:
      return isOwn(peer, address) ? 'is this host itself' : insideTunnel(peer, address)
  }
}

function isOwn({ end, to }: MeshPeer, address: IpAddress): boolean {
  if (end.addresses.some(own => sameAddress(own.address, address))) return true
  if (!to || to === end) return false
  const shown = showAddress(address)
  return end.underlayAddresses.has(shown) && !to.underlayAddresses.has(shown)
}

function insideTunnel({ end }: MeshPeer, address: IpAddress): string | undefined {
  const own = end.addresses.find(({ network }) => isShared(network) && holds(network, address))
  const carrier = routesAllowedIps(end) ? peerFor(end, address) : undefined
  const allowed = carrier?.prefixes.find(({ prefix }) => prefix.length > 1 && holds(prefix, address))
  const inside = own?.network ?? allowed?.prefix
  return inside && say`is inside the tunnel (${showPrefix(inside)}): the encrypted packets would go into it again`
}
