import { joinSentences } from '../../format/message-template.ts'
import { renderText, type Text, text } from '../../format/text.ts'
import type { IpPrefix } from '../../ip/ip-network.ts'
import { formatIpPrefix, prefixContains, prefixesOverlap } from '../../ip/ip-network.ts'
import { hostEntity, interfaceTunnelEntity, ipPrefixEntity } from '../../model/entity.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { hasUnknownAllowedIps, mayAddPeersInHooks } from '../../model/mesh/mesh-queries.ts'
import type { StatedRoute } from '../../model/mesh/mesh-routes.ts'
import { findPeerForAddress, listTunnelRoutes, routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Violation } from '../rule.ts'
import { defineRule, type Fix } from '../rule.ts'
import { nameInterface, namePeer } from '../shared/interface-messages.ts'
import { getLineNumber } from '../shared/line-edits.ts'
import { moveAllowedIps } from '../shared/route-edits.ts'
import { supersededByBrokenRoute } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/route-without-peer',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'route into a WireGuard tunnel that no peer allows',
  description: joinSentences(
    'Reports a route into a WireGuard interface if no peer has any part of its destination in AllowedIPs.',
    'The route may be in a hook such as PostUp, or in the files of systemd-networkd or netplan.',
  ),
  rationale: joinSentences(
    'A route only chooses the interface. WireGuard then chooses the peer by AllowedIPs, and ignores the `via` address.',
    'Without such a peer, it drops the packet.',
  ),
  remedy: 'Add the destination to the AllowedIPs of the peer that leads to it, or remove the route.',
  errorMessages: ['ping: sendmsg: Required key not available'],
  sources: ['Linux: drivers/net/wireguard/device.c', 'wireguard-go: device/send.go'],
  supersededBy: [...supersededByBrokenRoute, { rule: 'mesh/subnet-not-routed', sharing: 'tunnel' }],
  invalid: `
#- gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
PostUp = ip route add 192.168.20.0/24 via 10.99.0.2
#        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[mesh/route-without-peer]: 192.168.20.0/24

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  valid: `
#- gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32, 192.168.20.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  fixed: [
    { replace: 'PostUp = ip route add', with: 'PostUp = ip route replace' },
    { replace: 'AllowedIPs = 10.99.0.2/32', with: 'AllowedIPs = 10.99.0.2/32, 192.168.20.0/24' },
  ],
  *check(mesh) {
    for (const iface of mesh.interfaces)
      if (iface.peers.length > 0 && !hasUnknownAllowedIps([iface]) && !mayAddPeersInHooks(iface))
        for (const route of listTunnelRoutes(iface))
          if (leadsNowhere(iface, route.value)) yield createViolation(mesh, iface, route)
  },
})

/** A default route, or one for the tunnel network, may only keep traffic from leaving outside the tunnel. */
const leadsNowhere = ({ addresses, peers }: MeshInterface, destination: IpPrefix): boolean =>
  destination.length > 1 &&
  !addresses.some(({ address }) => prefixContains(destination, address)) &&
  !peers.some(({ prefixes }) => prefixes.some(({ prefix }) => prefixesOverlap(prefix, destination)))

function createViolation(mesh: Mesh, iface: MeshInterface, { value, span, router, addWord }: StatedRoute): Violation {
  const destination = formatIpPrefix(value)
  const onlyPeer = iface.peers.length === 1 ? iface.peers[0] : undefined
  const peer = (router && findPeerForAddress(iface, router)) ?? onlyPeer
  const allowedIps = getWireGuardTerms(iface.file).key('AllowedIPs')
  const advice = text`Add ${destination} to the ${allowedIps} of ${peer ? describePeer(peer) : 'the right peer'}`
  // wg-quick then adds the route itself.
  const conflicts = addWord !== undefined && routesAllowedIps(iface)
  return {
    span,
    headline: text`Host ${nameInterface(iface)} routes ${destination} into the tunnel, but no peer allows it`,
    detail: 'WireGuard will drop these packets.',
    help: conflicts ? text`${advice}, and change \`add\` to \`replace\` in this hook` : advice,
    entities: [ipPrefixEntity(iface.file, destination)],
    relatedEntities: [hostEntity(iface), ...(peer?.remote ? [interfaceTunnelEntity(iface, peer.remote)] : [])],
    fixes: () => (peer ? createFixes(mesh, peer, value) : []),
  }
}

/** A peer whose file is not in the workspace may have no name. */
const describePeer = (peer: MeshPeer): Text =>
  peer.remote || peer.section.name
    ? text`peer ${namePeer(peer)}`
    : text`the peer on line ${String(getLineNumber(resolveOrigin(peer.section.header)))}`

function createFixes(mesh: Mesh, peer: MeshPeer, prefix: IpPrefix): readonly Fix[] {
  const edits = moveAllowedIps(mesh, new Map([[peer, [prefix]]]), [])
  return edits
    ? [{ title: renderText(text`Route ${formatIpPrefix(prefix)} to ${describePeer(peer)}`), safe: false, edits }]
    : []
}
