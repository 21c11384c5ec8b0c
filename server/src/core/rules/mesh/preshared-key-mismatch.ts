/** Preshared keys that differ, or stand on one side only. */

import { say, sentences } from '../../format/say.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { presharedKeysAgree } from '../../model/mesh/wireguard-keys.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'
import { unlessLikely } from './likely-words.ts'

export default rule({
  id: 'mesh/preshared-key-mismatch',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard preshared keys that differ',
  why: sentences(
    'A preshared key is mixed into the handshake on both sides.',
    'With it on one side only, or with two different ones, no handshake completes and neither side says why.',
  ),
  remedy: 'Write the same PresharedKey on both sides, or none.',
  sources: [
    'Measured with two nodes: a preshared key on one side, "Received invalid response message" in the debug log alone',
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
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
PresharedKey = foretellExampleKeyOfDb4///////////////////A=
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/preshared-key-mismatch]: db2
`,
  alsoBad: [
    `
#- cluster: 1x2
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
PresharedKey = foretellExampleKeyOfDb4///////////////////A=
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[mesh/preshared-key-mismatch]: addresses say
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  ],
  good: '#- mesh: 2',
  *check(mesh) {
    for (const { a, b } of mesh.tunnels) {
      if (mayBeElsewhere(a) || mayBeElsewhere(b) || presharedKeysAgree(a.peer, b.peer) !== false) continue
      const [odd, other] = placeOfKey(b) ? [b, a] : [a, b]
      const [here, there] = [nameOfEnd(odd.end), nameOfEnd(other.end)]
      yield unlessLikely(
        {
          at: placeOfKey(odd) ?? odd.peer.header,
          message: sentences(
            say`The tunnel between ${here} and ${there} never comes up:`,
            placeOfKey(other) ? 'their preshared keys differ.' : say`only ${here} has a PresharedKey for it.`,
            'Write the same on both sides.',
          ),
          see: [{ at: placeOfKey(other) ?? other.peer.header, message: say`the block of ${there}` }],
          about: [tunnelOfEnds(a.end, b.end)],
        },
        a,
        b,
      )
    }
  },
})

function mayBeElsewhere({ end }: MeshPeer): boolean {
  const { linesMayBeElsewhere, interface: own } = end.file
  return linesMayBeElsewhere || own.hooks.some(({ wholeCommand }) => /\bpreshared-key\b/.test(wholeCommand))
}

function placeOfKey({ peer: { presharedKey } }: MeshPeer): Span | undefined {
  return presharedKey.kind === 'known' && !presharedKey.value.zero ? presharedKey.value.span : undefined
}
