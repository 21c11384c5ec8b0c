/** A peer's prefix inside a wider one of another peer. */

import { say, sentences } from '../../format/say.ts'
import { holds, type IpPrefix, PrefixTable, showPrefix, widthOf } from '../../ip/ip-network.ts'
import type { MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd, sameAddress } from '../../model/mesh/mesh-facts.ts'
import { peerOf, prefixIn } from '../../model/thing.ts'
import { type Report, rule } from '../rule.ts'
import { untilPrefixesHaveOnePeer } from '../yields.ts'

export default rule({
  id: 'mesh/nested-prefix',
  scope: 'mesh',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard prefix inside another peer’s wider one',
  why: sentences(
    'The longest prefix wins, in both directions: the narrower network goes to its own peer only,',
    'and packets from it that come through the peer with the wider prefix are dropped.',
    'That is fine as long as nobody counts on the wider peer as a second way.',
  ),
  remedy: 'Nothing, if it is meant so; else give each peer prefixes that do not overlap.',
  sources: [
    'Linux: drivers/net/wireguard/allowedips.c',
    'Measured with three nodes: /24 on one peer and /32 on another',
  ],
  yieldsTo: untilPrefixesHaveOnePeer,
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
AllowedIPs = 10.20.1.12/32, 10.30.0.0/16
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32, 10.30.5.0/24
#                           ^^^^^^^^^^^^ info[mesh/nested-prefix]: 10.30.0.0/16
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  good: '#- mesh: 3',
  *check(mesh) {
    for (const end of mesh.ends) yield* nestedIn(end)
  },
})

type PeerPrefix = MeshPeer['prefixes'][number]
interface Carried {
  readonly peer: MeshPeer
  readonly carried: PeerPrefix
}

function* nestedIn(end: MeshEnd): Generator<Report> {
  const all = end.peers.flatMap(peer => peer.prefixes.map(carried => ({ peer, carried })))
  const lengths = [...new Set(all.map(({ carried }) => carried.prefix.length))].sort((a, b) => b - a)
  if (lengths.length < 2) return
  const byLength = new Map(lengths.map(length => [length, new PrefixTable<Carried>()]))
  for (const one of all) {
    const { prefix, lost } = one.carried
    if (!lost && prefix.length > 0) byLength.get(prefix.length)!.add(prefix, one)
  }
  for (const { peer, carried } of all) {
    if (carried.lost || isItsOwn(peer, carried.prefix)) continue
    const wider = lengths
      .filter(length => length < carried.prefix.length)
      .map(length => byLength.get(length)!.find(carried.prefix))
      .find(found => found !== undefined)
    if (wider && wider.peer !== peer && holds(wider.carried.prefix, carried.prefix))
      yield nested({ peer, carried }, wider)
  }
}

function nested({ peer, carried }: Carried, wider: Carried): Report {
  const [inner, outer] = [showPrefix(carried.prefix), showPrefix(wider.carried.prefix)]
  const [mine, theirs] = [nameOf(peer), nameOf(wider.peer)]
  return {
    at: carried.written.span,
    message: sentences(
      say`${inner} (${mine}) is part of ${outer} (${theirs}). Its traffic goes to ${mine} only:`,
      say`while ${mine} is down, ${theirs} does not take over. Fine if that is meant.`,
    ),
    see: [{ at: wider.carried.written.span, message: 'the wider prefix' }],
    about: [prefixIn(peer.end.file, inner)],
    concerns: [peerOf(peer.end.file, peer.peer)],
  }
}

/** The one address of the peer's own host; of a peer without a file, any single address. */
function isItsOwn({ to }: MeshPeer, prefix: IpPrefix): boolean {
  if (prefix.length !== widthOf(prefix.family)) return false
  return !to || to.host.ends.some(end => end.addresses.some(own => sameAddress(own.address, prefix)))
}

function nameOf(peer: MeshPeer): string {
  return peer.to ? nameOfEnd(peer.to) : (peer.peer.name ?? 'another peer')
}
