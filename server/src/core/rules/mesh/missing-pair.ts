/** Two nodes of one cluster and one tunnel network that do not know each other. */

import { say, sentences } from '../../format/say.ts'
import { holds } from '../../ip/ip-network.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { isShared } from '../../model/mesh/mesh-ends.ts'
import { covers, hasOpenPrefixes, knowsAllItsPeers, nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf, tunnelOfEnds } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { addBothPeers } from '../peer-edits.ts'
import { rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/missing-pair',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'pair of Cassandra nodes without a tunnel',
  why: sentences(
    'Every node of a cluster talks to every other: gossip, writes to replicas, streaming.',
    'Two nodes whose files do not list each other, and whose addresses no third peer carries, never meet.',
  ),
  remedy: 'Add a [Peer] block on both sides, or let a gateway carry the address.',
  sources: [
    'Measured with three nodes: a peer that is not listed',
    'Cassandra: OutboundConnections, one set of connections to every peer',
  ],
  yieldsTo: [...untilPeersMeet, { rule: 'reach/missing-path', sharing: 'tunnel' }],
  // The mesh has addresses of its own, which Cassandra does not use.
  bad: `
#- cluster: 1x3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
#         ^^^^^^^^^^^^ 💡 warning[mesh/missing-pair]: db3
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.99.0.2/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.99.0.3/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.99.0.3/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  good: `
#- cluster: 1x3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.99.0.3/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.99.0.2/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.99.0.3/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.99.0.3/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  *check(mesh) {
    const ends = mesh.ends.filter(
      end =>
        end.node?.counted && knowsAllItsPeers(end) && !hasOpenPrefixes([end]) && !end.file.interface.addressesUnknown,
    )
    const linked = new Map<MeshEnd, Set<MeshEnd>>(
      ends.map(end => [end, new Set(end.peers.flatMap(peer => peer.to ?? []))]),
    )
    for (const [index, end] of ends.entries()) {
      const missing = ends.slice(index + 1).filter(other => isMissing(end, other, linked))
      if (missing.length === 0) continue
      yield {
        at: end.addresses[0]?.span ?? end.span,
        message: sentences(
          say`Node ${nameOfEnd(end)} has no tunnel to ${missing.map(nameOfEnd)},`,
          'and no other peer carries the traffic.',
          'Add a [Peer] section on both sides.',
        ),
        see: missing
          .slice(0, 20)
          .map(other => ({ at: other.span, message: say`no [Peer] section for ${nameOfEnd(end)} here either` })),
        about: [hostOf(end)],
        concerns: missing.length > 50 ? [] : missing.flatMap(other => [tunnelOfEnds(end, other), hostOf(other)]),
        fixes: () => {
          const edits = missing.slice(0, 20).flatMap(other => addBothPeers(mesh, end, other))
          return edits.length > 0 ? [{ title: 'Add [Peer] sections on both sides', safe: false, edits }] : []
        },
      }
    }
  },
})

function isMissing(a: MeshEnd, b: MeshEnd, linked: ReadonlyMap<MeshEnd, ReadonlySet<MeshEnd>>): boolean {
  if (a.node === b.node || linked.get(a)!.has(b) || linked.get(b)!.has(a)) return false
  const [name, other] = [knownValue(a.node!.clusterName), knownValue(b.node!.clusterName)]
  if (name === undefined || name !== other) return false
  const share = a.addresses.some(
    own =>
      isShared(own.network) &&
      b.addresses.some(theirs => isShared(theirs.network) && holds(own.network, theirs.address)),
  )
  return (
    share &&
    !b.addresses.some(({ address }) => covers(a.node ? a.host.ends : [a], address)) &&
    !a.addresses.some(({ address }) => covers(b.host.ends, address))
  )
}
