import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { findAllowedRoute } from '../../model/mesh/host-graph.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import { findUncoveredAddresses, isInTunnelNetwork } from '../../model/mesh/mesh-queries.ts'
import { mayBeRoutedByDaemon } from '../../model/mesh/mesh-routes.ts'
import type { RouteFault } from '../../model/mesh/route-faults.ts'
import { listAllowedPrefixes } from '../../model/mesh/route-prefixes.ts'
import { listRouteFaults } from '../../simulation/scenario/cluster-projection.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { findFaultyPeer } from '../shared/route-edits.ts'
import { createRouteViolations } from '../shared/route-violations.ts'
import { supersededByPrefixConflict } from '../shared/supersessions.ts'

export default defineRule({
  id: 'reach/broken-route',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'broken route through a WireGuard gateway or hub',
  description: joinParagraphs(
    'Reports nodes or sites that cannot reach each other through their gateways, on the line that must change:',
    bulletList(
      'A subnet in AllowedIPs is missing, mistyped, too narrow or listed for the wrong peer.',
      'A peer is missing.',
      'A gateway has `Table = off`, and no route that sends the subnet into the tunnel.',
      'A gateway routes its own LAN into the tunnel.',
    ),
    joinSentences(
      'It is a warning if the sites may have another link, or if no route confirms which host is the gateway of a site.',
      'Hosts that are named after the datacenters, such as gw-east and gw-west, count as gateways even if none of their routes fits.',
    ),
  ),
  rationale: joinSentences(
    'WireGuard sends a packet to the peer whose AllowedIPs contain its destination, and accepts one only from the peer whose AllowedIPs contain its source.',
    'Handshakes and LOCAL_QUORUM can keep working while the datacenters exchange no data.',
  ),
  remedy: joinSentences(
    'On every host along the path, list the subnet of each remote site under the peer that leads to it.',
    `If the sites were apart for longer than max_hint_window, then run ${formatRepair()}.`,
  ),
  sources: [
    'wireguard-go: device/receive.go',
    'Measured with wireguard-go: gateways and hubs with one wrong route each',
  ],
  supersededBy: [
    ...supersededByPrefixConflict,
    { rule: 'mesh/wrong-public-key', sharing: 'tunnel' },
    { rule: 'mesh/duplicate-address', sharing: 'tunnel' },
    { rule: 'change/route-removed', sharing: 'tunnel', minSeverity: 'warning' },
  ],
  invalid: `
#- cluster: 2x3
#- dc1/gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32, 10.20.2.8/30
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[reach/broken-route]: gw1 has no route to 10.20.2.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc2/gw2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.99.0.2/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32, 10.20.1.0/24
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- dc1/gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
#            ^^^^^^^^^^^^ 💡 warning[reach/broken-route]: dc1 may not reach dc2
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc2/gw2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.99.0.2/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32, 10.20.1.0/24
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  ],
  valid: { replace: 'AllowedIPs = 10.99.0.2/32, 10.20.2.8/30', with: 'AllowedIPs = 10.99.0.2/32, 10.20.2.0/24' },
  check: cluster =>
    createRouteViolations(
      cluster,
      listRouteFaults(cluster).filter(fault => !hasOwnRule(cluster.mesh!, fault)),
    ),
})

/** Between two nodes, a missing peer or tunnel address has a more specific rule. */
function hasOwnRule(mesh: Mesh, fault: RouteFault): boolean {
  if (fault.kind === 'table') return hasMissingRouteFinding(mesh, fault)
  if (!fault.isDirect) return false
  const peer = findFaultyPeer(mesh, fault)
  if (peer ? findUncoveredAddresses(peer).length > 0 : fault.kind === 'peer') return true
  return [...fault.targets].every(
    ({ address }) => isInTunnelNetwork(mesh, address) && !findAllowedRoute(fault.host, address),
  )
}

/**
 * mesh/leaks-around-the-tunnel covers the nodes of a mesh, and mesh/missing-route also the subnets of a managed file.
 */
function hasMissingRouteFinding(mesh: Mesh, fault: RouteFault): boolean {
  const { managed, interface: settings } = findFaultyPeer(mesh, fault)!.iface.file
  if ([...fault.targets].every(({ site }) => !site))
    return managed !== undefined || knownValue(settings.table) === 'off'
  return managed !== undefined && !listAllowedPrefixes(fault).some(mayBeRoutedByDaemon)
}
