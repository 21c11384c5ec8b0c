import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpPrefix, getAddressWidth, type IpPrefix, PrefixTable, prefixContains } from '../../ip/ip-network.ts'
import { ipPrefixEntity, peerEntity } from '../../model/entity.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { isSameAddress } from '../../model/mesh/mesh-queries.ts'
import { defineRule, type Violation } from '../rule.ts'
import { namePeer } from '../shared/interface-messages.ts'
import { supersededByPrefixConflict } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/nested-prefix',
  scope: 'mesh',
  effects: ['informs'],
  certainty: 'proven',
  title: 'AllowedIPs range inside a wider range of another peer',
  description: joinParagraphs(
    joinSentences(
      'Reports an AllowedIPs range that is inside a wider range of another peer.',
      'For example, one peer has `10.30.5.0/24` and another has `10.30.0.0/16`.',
    ),
    "The rule ignores default routes such as `0.0.0.0/0`. It also ignores a /32 or /128 for the peer's own address.",
  ),
  rationale: joinParagraphs(
    'Overlapping AllowedIPs ranges do not provide failover, because WireGuard always uses the most specific range.',
    joinSentences(
      'Suppose that peer A has `10.30.5.0/24` and peer B has `10.30.0.0/16`.',
      'Traffic to `10.30.5.0/24` goes only to A, even if A is down.',
      'Packets from that network are dropped if they arrive through B.',
    ),
  ),
  remedy:
    'If the overlap is intended, no change is needed. Otherwise, give the peers AllowedIPs ranges that do not overlap.',
  sources: [
    'Linux: drivers/net/wireguard/allowedips.c',
    'Measured with three nodes: /24 on one peer and /32 on another',
  ],
  supersededBy: supersededByPrefixConflict,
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
  valid: '#- mesh: 3',
  *check(mesh) {
    for (const iface of mesh.interfaces) yield* checkInterface(iface)
  },
})

type PeerPrefix = MeshPeer['prefixes'][number]
interface PeerRoute {
  readonly peer: MeshPeer
  readonly allowed: PeerPrefix
}

function* checkInterface(iface: MeshInterface): Generator<Violation> {
  const routes = iface.peers.flatMap(peer => peer.prefixes.map(allowed => ({ peer, allowed })))
  const lengths = unique(routes.map(({ allowed }) => allowed.prefix.length)).sort((a, b) => b - a)
  if (lengths.length < 2) return
  const tablesByLength = new Map(lengths.map(length => [length, new PrefixTable<PeerRoute>()]))
  for (const route of routes) {
    const { prefix, isOverridden } = route.allowed
    if (!isOverridden && prefix.length > 0) tablesByLength.get(prefix.length)!.add(prefix, route)
  }
  for (const { peer, allowed } of routes) {
    if (allowed.isOverridden || isPeerHostAddress(peer, allowed.prefix)) continue
    const wider = lengths
      .filter(length => length < allowed.prefix.length)
      .map(length => tablesByLength.get(length)!.find(allowed.prefix))
      .find(match => match !== undefined)
    if (wider && wider.peer !== peer && prefixContains(wider.allowed.prefix, allowed.prefix))
      yield createViolation({ peer, allowed }, wider)
  }
}

function createViolation({ peer, allowed }: PeerRoute, wider: PeerRoute): Violation {
  const [inner, outer] = [formatIpPrefix(allowed.prefix), formatIpPrefix(wider.allowed.prefix)]
  const terms = getWireGuardTerms(peer.iface.file)
  const [innerPeer, outerPeer] = [namePeer(peer), namePeer(wider.peer)]
  return {
    span: allowed.entry.span,
    headline: text`${terms.key('AllowedIPs')} range ${inner} of ${innerPeer} is inside range ${outer} of ${outerPeer}`,
    detail: joinTexts(
      text`Traffic for ${inner} goes only to ${innerPeer},`,
      text`and will not fail over to ${outerPeer} if ${innerPeer} is down.`,
      'No change is needed if this is intended.',
    ),
    help: text`Check that only ${innerPeer} should get the traffic for ${inner}`,
    related: [{ span: wider.allowed.entry.span, message: `the wider ${terms.key('AllowedIPs')} range` }],
    entities: [ipPrefixEntity(peer.iface.file, inner)],
    relatedEntities: [peerEntity(peer.iface.file, peer.section)],
  }
}

/**
 * Checks whether a prefix is a single address of the peer's own host. For a peer without a file, any single address
 * counts.
 */
function isPeerHostAddress({ remote }: MeshPeer, prefix: IpPrefix): boolean {
  if (prefix.length !== getAddressWidth(prefix.family)) return false
  return (
    !remote ||
    remote.host.interfaces.some(iface => iface.addresses.some(assigned => isSameAddress(assigned.address, prefix)))
  )
}
