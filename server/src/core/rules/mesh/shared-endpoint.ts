/** Two peers behind one address and one port. */

import { say, sentences } from '../../format/say.ts'
import { kindOfAddress, showAddress } from '../../ip/ip-network.ts'
import type { MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf, peerOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { type Report, rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/shared-endpoint',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard peers with one endpoint',
  why: sentences(
    'A UDP port leads to one interface, and an interface has one key.',
    'Of two peers with the same address and port only one can answer; handshakes for the other are dropped.',
    'Two hosts behind one router need a forwarded port each.',
  ),
  remedy: 'Forward a port of its own to each host, and write it in the Endpoint.',
  sources: ['wireguard-go: device/receive.go (a handshake for another key is dropped)', 'udp(7): bind, EADDRINUSE'],
  yieldsTo: untilPeersMeet,
  bad: `
#- mesh: 3
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.9:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.9:51820
#          ^^^^^^^^^^^^^^^ error[mesh/shared-endpoint]: db2
PersistentKeepalive = 25
`,
  good: `
#- mesh: 3
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.9:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.9:51821
PersistentKeepalive = 25
`,
  *check(mesh) {
    for (const end of mesh.ends) yield* sharedIn(end)
  },
})

function* sharedIn(end: MeshEnd): Generator<Report> {
  const first = new Map<string, MeshPeer>()
  for (const peer of end.peers) {
    const place = placeOf(peer)
    if (place === undefined) continue
    const other = first.get(place)
    if (!other) {
      first.set(place, peer)
      continue
    }
    // One key twice is one peer.
    if (knownValue(other.peer.publicKey) === knownValue(peer.peer.publicKey)) continue
    const [mine, theirs] = [nameOf(peer), nameOf(other)]
    yield {
      at: peer.endpoint!.span,
      message: sentences(
        say`${mine} and ${theirs} have the same endpoint ${place}: a port leads to one host, so only one can answer.`,
        'Forward a port of its own to each.',
      ),
      see: [{ at: other.endpoint!.span, message: say`the endpoint of ${theirs}` }],
      about: [peerOf(end.file, peer.peer)],
      concerns: [hostOf(end), peerOf(end.file, other.peer)],
    }
  }
}

/** Known keys only; what stands on this host itself is a forwarder's business. */
function placeOf({ endpoint, peer }: MeshPeer): string | undefined {
  if (!endpoint || peer.publicKey.kind !== 'known' || endpoint.port === 0) return undefined
  const { address, host, port } = endpoint
  if (!address) return `${host.toLowerCase()}:${port}`
  const kind = kindOfAddress(address)
  if (kind !== 'public' && kind !== 'private') return undefined
  return address.family === 6 ? `[${showAddress(address)}]:${port}` : `${showAddress(address)}:${port}`
}

function nameOf({ to, peer }: MeshPeer): string {
  return to ? nameOfEnd(to) : (peer.name ?? 'another peer')
}
