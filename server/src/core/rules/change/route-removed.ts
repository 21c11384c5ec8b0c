/**
 * Reports an edit that removes the only route to a site, which the old revision proves where the new one leaves it
 * undecided. Also reports the peers that a removed host leaves behind.
 */

import { routeCodes } from '../../analysis/network/reachability.ts'
import { getRouteBetweenNodes } from '../../analysis/network/route-table.ts'
import { matchInterfaces } from '../../changes/changed-interfaces.ts'
import { type HostChange, listHostChanges } from '../../changes/host-changes.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { prefixContains } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { RouteEnd, RouteFault } from '../../model/mesh/route-faults.ts'
import { getClusterAnalysisInput, listRouteFaults } from '../../simulation/scenario/cluster-projection.ts'
import { defineRule, type Violation } from '../rule.ts'
import { deletePeerSection } from '../shared/peer-edits.ts'
import { createRouteViolations } from '../shared/route-violations.ts'
import { listMissedHosts, reportMissedPeers } from './missed-peers.ts'

export default defineRule({
  id: 'change/route-removed',
  scope: 'change',
  effects: ['never-works', 'informs'],
  certainty: 'proven',
  title: 'removed WireGuard route or host',
  description: joinSentences(
    'Reports an edit that removes a route or peer that carries the traffic between two sites.',
    'It also reports the [Peer] sections that a removed host leaves behind, because its key keeps its access.',
  ),
  rationale: joinSentences(
    'The sites stop exchanging data as soon as the gateway loads the file.',
    'Requests at LOCAL_QUORUM keep succeeding, so the datacenters diverge unnoticed.',
  ),
  remedy: 'Restore the route. If the traffic has moved to another link, suppress this finding.',
  sources: [
    'wireguard-go: device/receive.go',
    'Measured with wireguard-go: gateways and hubs with one wrong route each',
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
AllowedIPs = 10.99.0.2/32, 10.20.2.0/24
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
#- edit
#- dc1/gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32
#            ^^^^^^^^^^^^ 💡 error[change/route-removed]: dc1 cannot reach dc2
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- cluster: 1x4
#- mesh: 4
#- edit
#- removed: dc1/db4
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
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[change/route-removed]: db4
AllowedIPs = 10.20.1.14/32
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  ],
  valid: `
#- cluster: 2x3
#- dc1/gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32, 10.20.2.0/24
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
#- edit
`,
  check(change) {
    const { before, afterWithGateways: after } = change
    const removed = listRouteFaults(after).filter(
      fault => !fault.isProven && !['own-lan', 'loop', 'table'].includes(fault.kind) && usedTunnels(before, fault),
    )
    const cuts = [
      ...createRouteViolations(
        after,
        removed.map(fault => ({ ...fault, isProven: true })),
      ),
    ]
    if (cuts.length > 0) return cuts.map(cut => ({ effect: 'never-works', ...cut }))

    const hosts = listHostChanges(matchInterfaces(change)).filter(({ kind }) => kind === 'removed')
    return hosts.flatMap(host => reportLeftoverPeers(host, before))
  },
})

function reportLeftoverPeers(host: HostChange, { nodes }: Cluster): readonly Violation[] {
  const { name, before, missed } = host
  const addresses = nodes.flatMap(node => findInternodeAddress(node) ?? [])
  const leadsToNode = missed.some(({ prefixes }) =>
    prefixes.some(({ prefix }) => addresses.some(address => prefixContains(prefix, address))),
  )
  const leaver = before && !before.node ? 'the nodes behind it have' : 'the node has'
  const condition = before?.node || leadsToNode ? `only after ${leaver} left the ring` : 'only if it needs no tunnel'
  const title = `Remove peer ${name} from all hosts, ${condition}`

  return reportMissedPeers(host, {
    effect: 'informs',
    headline: msg`[Host|Hosts] ${listMissedHosts(host)} still [lists|list] ${name} as a peer, although this edit removes it`,
    detail: `Whoever has the private key of ${name} can still connect.`,
    help: title,
    locate: ({ section }) => section.publicKeySpan ?? section.header,
    fixTitle: title,
    edit: deletePeerSection,
  })
}

/** Checks whether some of the nodes that a fault separates reached each other through tunnels. */
function usedTunnels(before: Cluster, { sources, targets }: RouteFault): boolean {
  const { network, nodes } = getClusterAnalysisInput(before)
  if (!network) return false
  const findIndexes = (ends: ReadonlySet<RouteEnd>) =>
    [...ends]
      .map(end => nodes.findIndex(({ name }) => end.nodes.some(node => node.name === name)))
      .filter(index => index >= 0)
  const isTunneled = (route: number) => route >= 0 || route === routeCodes.tunnel
  const targetIndexes = findIndexes(targets)
  return findIndexes(sources).some(a =>
    targetIndexes.some(
      b =>
        isTunneled(getRouteBetweenNodes(network.routes, a, b)) &&
        isTunneled(getRouteBetweenNodes(network.routes, b, a)),
    ),
  )
}
