/** Preshared keys that differ, or stand on one side only. */

import { say, sentences } from '../../format/say.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { presharedKeysAgree } from '../../model/mesh/wireguard-keys.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import type { Span } from '../../source/span.ts'
import { exampleKeys, exampleMesh, setKey } from '../example-mesh.ts'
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
  bad: () =>
    exampleMesh(2, {
      1: {
        peers: {
          2: {
            PresharedKey: [
              exampleKeys[3].private,
              `#              ${'^'.repeat(44)} error[mesh/preshared-key-mismatch]: db2`,
            ].join('\n'),
          },
        },
      },
    }),
  alsoBad: () => [
    exampleMesh(
      2,
      {
        1: {
          peers: {
            2: {
              PresharedKey: `${exampleKeys[3].private}
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[mesh/preshared-key-mismatch]: addresses say`,
            },
          },
        },
        2: { interface: { PrivateKey: undefined, PostUp: setKey } },
      },
      true,
    ),
  ],
  good: () => exampleMesh(2),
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
