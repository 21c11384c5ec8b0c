/** Two hosts with one private key. */

import { say, sentences } from '../../format/say.ts'
import { showAddress } from '../../ip/ip-network.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { hostOf, tunnelOfEnds } from '../../model/thing.ts'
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
  bad: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/shared-private-key]: db1
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  good: '#- mesh: 2',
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
