/** Reports an edit that removes the only route to a site. The old revision proves what the new one leaves undecided. */

import { routeCodes } from '../../analysis/network/reachability.ts'
import { getRouteBetweenNodes } from '../../analysis/network/route-table.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { RouteEnd, RouteFault } from '../../model/mesh/route-faults.ts'
import { getClusterAnalysisInput, listRouteFaults } from '../../simulation/scenario/cluster-projection.ts'
import { defineRule } from '../rule.ts'
import { createRouteViolations } from '../shared/route-violations.ts'

export default defineRule({
  id: 'change/route-removed',
  scope: 'change',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'removed WireGuard route between sites',
  description: 'Reports an edit that removes a route or peer that carries the traffic between two sites.',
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
  check({ before, afterWithGateways: after }) {
    const removed = listRouteFaults(after).filter(
      fault => !fault.isProven && !['own-lan', 'loop', 'table'].includes(fault.kind) && usedTunnels(before, fault),
    )
    return createRouteViolations(
      after,
      removed.map(fault => ({ ...fault, isProven: true })),
    )
  },
})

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
