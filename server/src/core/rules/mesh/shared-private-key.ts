/** Two hosts with one private key. */

import { say, sentences } from '../../format/say.ts'
import { showAddress } from '../../ip/ip-network.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { hostOf, tunnelOfEnds } from '../../model/thing.ts'
import { exampleKeys, exampleMesh } from '../example-mesh.ts'
import { rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/shared-private-key',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard private key on two hosts',
  why: sentences(
    'Peers know a host by its key. With one key on two hosts they send to whichever of the two spoke last:',
    'each takes the tunnel away from the other.',
  ),
  remedy: 'Make a new key for one of the two and tell its peers.',
  sources: ['Measured with three nodes: a cloned private key, 0 of 6 packets reach the real node'],
  yieldsTo: untilPeersMeet,
  bad: () =>
    exampleMesh(2, {
      2: {
        interface: {
          PrivateKey: `${exampleKeys[0].private}\n#            ${'^'.repeat(44)} error[mesh/shared-private-key]: db1`,
        },
        peers: { 1: { PublicKey: exampleKeys[2].public } },
      },
      1: { peers: { 2: { PublicKey: exampleKeys[2].public } } },
    }),
  good: () => exampleMesh(2),
  *check(mesh) {
    for (const ends of mesh.endsByKey.values()) {
      const [first, ...rest] = ends
      for (const end of rest) {
        if (end.host === first!.host || !differ(first!, end)) continue
        const [here, there] = [nameOfEnd(end), nameOfEnd(first!)]
        yield {
          at: placeOf(end.file.interface.privateKey) ?? end.span,
          message: sentences(
            say`${here} has the PrivateKey of ${there}: the other hosts send to whichever of the two spoke last.`,
            say`Make a new key for ${here}.`,
          ),
          see: [{ at: placeOf(first!.file.interface.privateKey) ?? first!.span, message: 'the same key' }],
          about: [tunnelOfEnds(first!, end)],
          concerns: [hostOf(end)],
        }
      }
    }
  },
})

/** Two files with one key and one address are copies of one host’s file. */
function differ(a: MeshEnd, b: MeshEnd): boolean {
  if (a.node && b.node) return a.node !== b.node
  const shown = (end: MeshEnd) => end.addresses.map(({ address }) => showAddress(address)).sort()
  const [mine, theirs] = [shown(a), shown(b)]
  return mine.length > 0 && theirs.length > 0 && !mine.some(address => theirs.includes(address))
}
