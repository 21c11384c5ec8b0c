import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, renderText, text } from '../../format/text.ts'
import { hostEntity, peerEntity } from '../../model/entity.ts'
import { findEndpointKey } from '../../model/mesh/endpoint-ports.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { namePeer } from '../shared/interface-messages.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/shared-endpoint',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'WireGuard peers with the same endpoint',
  description:
    'Reports two peers in one WireGuard file that have the same Endpoint (address and port) but different public keys.',
  rationale: joinSentences(
    'Handshakes for one of the two peers are dropped.',
    'Only one WireGuard interface can listen on an address and UDP port, and that interface has only one key.',
  ),
  remedy: joinSentences(
    'If one Endpoint was copied by mistake, correct it.',
    'If the hosts are behind one router, forward a separate port to each host, and use these ports in Endpoint.',
  ),
  sources: ['wireguard-go: device/receive.go (a handshake for another key is dropped)', 'udp(7): bind, EADDRINUSE'],
  supersededBy: supersededByUnmatchedPeer,
  invalid: `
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
  valid: `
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
    for (const iface of mesh.interfaces) yield* checkInterface(iface)
  },
})

function* checkInterface(iface: MeshInterface): Generator<Violation> {
  const peersByEndpoint = new Map<string, MeshPeer>()
  for (const peer of iface.peers) {
    const endpointKey = findEndpointKey(peer)
    if (endpointKey === undefined) continue
    const other = peersByEndpoint.get(endpointKey)
    if (!other) {
      peersByEndpoint.set(endpointKey, peer)
      continue
    }
    // Two sections with the same key are the same peer.
    if (knownValue(other.section.publicKey) === knownValue(peer.section.publicKey)) continue
    const terms = getWireGuardTerms(iface.file)
    const [peerName, otherName] = [namePeer(peer), namePeer(other)]
    yield {
      span: peer.endpoint!.span,
      headline: [peer, other].some(({ remote, section }) => !remote && section.name === undefined)
        ? text`Two ${terms.peerSections} have the same endpoint, ${endpointKey}`
        : text`The ${terms.peerSections} for ${peerName} and ${otherName} have the same endpoint, ${endpointKey}`,
      detail: 'Only one of the two peers can respond there.',
      help: joinTexts(
        text`Correct the wrong ${terms.key('Endpoint')},`,
        'or forward a separate port to each host if they share a router',
      ),
      related: [{ span: other.endpoint!.span, message: renderText(text`the endpoint of ${otherName}`) }],
      entities: [peerEntity(iface.file, peer.section)],
      relatedEntities: [hostEntity(iface), peerEntity(iface.file, other.section)],
    }
  }
}
