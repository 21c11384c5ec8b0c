/** A host that lists another, which does not list it. */

import { say, sentences } from '../../format/say.ts'
import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { knowsAllItsPeers, nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf, tunnelOfEnds } from '../../model/thing.ts'
import { addReversePeer } from '../peer-edits.ts'
import { type Report, rule } from '../rule.ts'
import { unlessLikely } from './likely-words.ts'

export default rule({
  id: 'mesh/one-sided-peer',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard peer that is listed on one side only',
  why: sentences(
    'A host ignores handshakes of keys that its own file does not list.',
    'The other side sees bytes sent and none received, and no error anywhere.',
  ),
  remedy: 'Add the missing [Peer] block, or delete the one that stands alone.',
  sources: ['Measured with three nodes: A lists B, B does not list A; no handshake, no message'],
  yieldsTo: [{ rule: 'mesh/wrong-public-key', sharing: 'tunnel' }],
  bad: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[mesh/one-sided-peer]: db2 does not list db1
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
`,
  alsoBad: [
    `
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
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[mesh/one-sided-peer]: addresses say
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  ],
  good: '#- mesh: 2',
  *check(mesh) {
    const awaited = new Map<MeshEnd, Set<MeshEnd>>()
    for (const { from, meant } of mesh.misdirected)
      awaited.set(from.end, (awaited.get(from.end) ?? new Set()).add(meant))
    for (const end of mesh.ends) {
      if (hasCopies(mesh, end)) continue
      for (const peer of end.peers) {
        if (!peer.to || awaited.get(peer.to)?.has(end) || !isAlone(mesh, peer)) continue
        yield unlessLikely(oneSided(mesh, peer, peer.to), isSure(peer) ? undefined : { ...peer, by: 'likely' })
      }
    }
  },
})

const hasCopies = ({ endsByKey }: Mesh, { publicKey }: MeshEnd) =>
  publicKey !== undefined && (endsByKey.get(publicKey)?.length ?? 0) > 1

const isSure = ({ by, end }: MeshPeer) => by === 'key' && end.publicKey !== undefined

/** The other file certainly has no block for this host. */
function isAlone(mesh: Mesh, peer: MeshPeer): boolean {
  const { end, to, back } = peer
  if (!to || back || to === end || !knowsAllItsPeers(to) || hasCopies(mesh, to)) return false
  // Without keys, only where every block of the other file is known to be for somebody else.
  return isSure(peer) || (!end.file.linesMayBeElsewhere && to.peers.every(other => other.to))
}

function oneSided(mesh: Mesh, meshPeer: MeshPeer, to: MeshEnd): Report {
  const { end, peer } = meshPeer
  const [here, there] = [nameOfEnd(end), nameOfEnd(to)]
  const { path } = to.file.file
  return {
    at: peer.publicKeySpan ?? peer.header,
    message: sentences(
      say`Host ${there} does not list ${here} as a peer and ignores its handshakes, so the tunnel will never come up.`,
      say`Add a [Peer] section for ${here} to ${path}.`,
    ),
    see: [{ at: to.span, message: say`no [Peer] section for ${here} in this file` }],
    about: [tunnelOfEnds(end, to)],
    concerns: [hostOf(end), hostOf(to)],
    fixes: () => {
      const edits = addReversePeer(mesh, meshPeer)
      return edits.length > 0 ? [{ title: say`Add ${here} to ${path}`, safe: false, edits }] : []
    },
  }
}
