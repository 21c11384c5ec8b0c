/** A prefix belongs to one peer of an interface: the one that gets it takes it from the other at once. */
import { changedEnds } from '../../changes/changed-ends.ts'
import type { Pair } from '../../changes/pair-up.ts'
import { sentences } from '../../format/say.ts'
import { prefixKey } from '../../ip/ip-network.ts'
import type { MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { peerOf, prefixIn, tunnelOfEnds } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/route-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'network that is reached through another peer',
  why: 'wg gives a prefix to the peer that is set last and takes it from the other in the same moment. Packets go the new way before the host there routes them on, and answers may still come the old way, where they are dropped.',
  remedy:
    'First let the new peer route the network and allow the addresses of this host, then move the prefix here, then take it out at the old one.',
  sources: ['wireguard-tools: wg setconf (AllowedIPs)', 'WireGuard: cryptokey routing'],
  yieldsTo: [
    { rule: 'mesh/address-not-allowed', sharing: 'tunnel' },
    { rule: 'wireguard/stolen-prefix', sharing: 'peer' },
    { rule: 'wireguard/peer-without-prefix', sharing: 'peer' },
    { rule: 'reach/missing-path', sharing: 'node' },
  ],
  bad: `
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
  good: `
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
    for (const pair of changedEnds(change))
      for (const { text, at, from, to } of movedPrefixes(pair)) {
        const [old, next] = [from, to].map(nameOfPeer)
        yield {
          at,
          message: sentences(
            `${nameOfEnd(pair.after)} reaches ${text} through ${next} instead of ${old} as soon as it takes this file.`,
            `Let ${next} route it on and allow the answers first.`,
          ),
          about: [prefixIn(pair.after.file, text)],
          concerns: [
            peerOf(pair.after.file, to.peer),
            ...(to.to ? [tunnelOfEnds(pair.after, to.to)] : []),
            ...(pair.after.node ? [pair.after.node] : []),
          ],
        }
      }
  },
})

interface MovedPrefix {
  readonly text: string
  readonly at: Span
  readonly from: MeshPeer
  readonly to: MeshPeer
}

/** Prefixes whose old and new peers are both there before and after. */
function movedPrefixes({ before, after }: Pair<MeshEnd>): readonly MovedPrefix[] {
  const keyOf = ({ peer }: MeshPeer) => knownValue(peer.publicKey)
  const owners = new Map(
    before.peers.flatMap(peer =>
      peer.prefixes.flatMap(one => (one.lost ? [] : [[prefixKey(one.prefix), peer] as const])),
    ),
  )
  const were = new Set(before.peers.map(keyOf))
  const are = new Set(after.peers.map(keyOf))
  return after.peers.flatMap(to =>
    to.prefixes.flatMap(({ prefix, written, lost }) => {
      const from = owners.get(prefixKey(prefix))
      const [old, next] = [from && keyOf(from), keyOf(to)]
      if (lost || !from || !old || !next || old === next || !were.has(next) || !are.has(old)) return []
      return [{ text: written.text, at: written.span, from, to }]
    }),
  )
}

function nameOfPeer({ to, peer }: MeshPeer): string {
  return to ? nameOfEnd(to) : (peer.name ?? `the peer ${(knownValue(peer.publicKey) ?? '').slice(0, 8)}…`)
}
