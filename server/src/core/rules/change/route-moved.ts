/**
 * Reports an AllowedIPs prefix that moves from one peer to another. A prefix belongs to only one peer of an interface,
 * so the old peer loses it immediately.
 */
import { listChangedInterfaces, matchInterfaces } from '../../changes/changed-interfaces.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { text, type Wording } from '../../format/text.ts'
import { getIpPrefixMapKey } from '../../ip/ip-network.ts'
import { interfaceTunnelEntity, ipPrefixEntity, peerEntity } from '../../model/entity.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'

export default defineRule({
  id: 'change/route-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'AllowedIPs range moved to another peer',
  description:
    'Reports an AllowedIPs range, such as `10.30.0.0/16`, that moves from one existing peer of a WireGuard interface ' +
    'to another.',
  rationale:
    'Traffic to the moved AllowedIPs range is lost if the new peer is not ready to forward it. The old peer loses ' +
    'the range immediately, because a range belongs to only one peer. WireGuard then drops replies that still ' +
    'arrive through the old peer.',
  remedy: joinParagraphs(
    'To move a range from peer B to peer C in the WireGuard file of host A:',
    numberedList(
      'On C, enable forwarding to the range.',
      'On C, make sure that AllowedIPs includes the addresses of A.',
      'On A, move the range from B to C.',
      'On B, remove the route to the range if nothing else uses that route.',
    ),
  ),
  sources: ['wireguard-tools: wg setconf (AllowedIPs)', 'WireGuard: cryptokey routing'],
  supersededBy: [
    { rule: 'mesh/address-not-allowed', sharing: 'tunnel' },
    { rule: 'wireguard/stolen-prefix', sharing: 'peer' },
    { rule: 'wireguard/peer-without-prefix', sharing: 'peer' },
    { rule: 'reach/missing-path', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x3
#- mesh: 3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32, 10.30.0.0/16
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- edit
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32, 10.30.0.0/16
#                           ^^^^^^^^^^^^ warning[change/route-moved]: db3
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  valid: `
#- cluster: 1x3
#- mesh: 3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32, 10.30.0.0/16
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- edit
`,
  *check(change) {
    for (const pair of listChangedInterfaces(matchInterfaces(change)))
      for (const { text: prefix, span, oldPeer, newPeer } of listMovedPrefixes(pair)) {
        const [oldName, newName] = [oldPeer, newPeer].map(namePeer)
        yield {
          span,
          headline: text`Host ${nameInterface(pair.after)} will route ${prefix} through ${newName} instead of ${oldName}`,
          detail: 'The route moves as soon as the host loads this file.',
          help: text`First configure ${newName} to forward that traffic, and to forward the replies back to this host`,
          entities: [ipPrefixEntity(pair.after.file, prefix)],
          relatedEntities: [
            peerEntity(pair.after.file, newPeer.section),
            ...(newPeer.remote ? [interfaceTunnelEntity(pair.after, newPeer.remote)] : []),
            ...(pair.after.node ? [pair.after.node] : []),
          ],
        }
      }
  },
})

interface MovedPrefix {
  readonly text: string
  readonly span: Span
  readonly oldPeer: MeshPeer
  readonly newPeer: MeshPeer
}

/** Lists the prefixes that move between two peers that both exist in both revisions. */
function listMovedPrefixes({ before, after }: BeforeAfter<MeshInterface>): readonly MovedPrefix[] {
  const getPublicKey = ({ section }: MeshPeer) => knownValue(section.publicKey)
  const oldPeerByPrefix = new Map(
    before.peers.flatMap(peer =>
      peer.prefixes.flatMap(route => (route.isOverridden ? [] : [[getIpPrefixMapKey(route.prefix), peer] as const])),
    ),
  )
  const oldKeys = new Set(before.peers.map(getPublicKey))
  const newKeys = new Set(after.peers.map(getPublicKey))
  return after.peers.flatMap(newPeer =>
    newPeer.prefixes.flatMap(({ prefix, entry, isOverridden }) => {
      const oldPeer = oldPeerByPrefix.get(getIpPrefixMapKey(prefix))
      const [oldKey, newKey] = [oldPeer && getPublicKey(oldPeer), getPublicKey(newPeer)]
      if (
        isOverridden ||
        !oldPeer ||
        !oldKey ||
        !newKey ||
        oldKey === newKey ||
        !oldKeys.has(newKey) ||
        !newKeys.has(oldKey)
      )
        return []
      return [{ text: entry.text, span: entry.span, oldPeer, newPeer }]
    }),
  )
}

function namePeer({ remote, section }: MeshPeer): Wording {
  return remote
    ? nameInterface(remote)
    : (section.name ?? `the peer ${(knownValue(section.publicKey) ?? '').slice(0, 8)}…`)
}
