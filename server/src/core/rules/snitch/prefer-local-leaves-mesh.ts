/** prefer_local takes the nodes of a datacenter out of their tunnels. */

import { say, sentences } from '../../format/say.ts'
import { isTunnelAddress } from '../../model/mesh/wireguard-addresses.ts'
import { locationSources } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { entryFor } from '../../syntax/properties/properties.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'snitch/prefer-local-leaves-mesh',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'prefer_local on nodes that announce their address in the tunnel',
  why: sentences(
    'With prefer_local=true a node closes its connection to another node of its datacenter,',
    'and dials that node’s listen_address instead of its broadcast_address.',
    'Where only the broadcast address is in the WireGuard mesh, that traffic leaves the tunnel:',
    'unencrypted, or cut off where the local network does not connect the hosts.',
  ),
  remedy: 'Write prefer_local=false, or turn on internode encryption where the way beside the tunnel is meant.',
  sources: ['Cassandra: ReconnectableSnitchHelper.reconnect', 'Cassandra: GossipingPropertyFileSnitch'],
  bad: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
listen_address: 172.16.1.11
broadcast_address: 10.20.1.11
listen_on_broadcast_address: true
#- dc1/db2/cassandra.yaml (patch)
listen_address: 172.16.1.12
broadcast_address: 10.20.1.12
listen_on_broadcast_address: true
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
prefer_local=true
#            ^^^^ 💡 warning[snitch/prefer-local-leaves-mesh]: tunnel
`,
  good: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
listen_address: 172.16.1.11
broadcast_address: 10.20.1.11
listen_on_broadcast_address: true
#- dc1/db2/cassandra.yaml (patch)
listen_address: 172.16.1.12
broadcast_address: 10.20.1.12
listen_on_broadcast_address: true
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
prefer_local=false
`,
  *check(datacenter) {
    const besides = datacenter.nodes.filter(listensBesideTunnel)
    const places = datacenter.nodes.flatMap(node => {
      const entry = prefersLocal(node)
      return entry && besides.some(other => other !== node) ? [{ node, at: entry.valueSpan }] : []
    })
    const [first, ...rest] = places
    if (!first) return
    yield {
      at: first.at,
      message: sentences(
        say`With prefer_local=true ${places.map(({ node }) => node)} [dials|dial] the nodes of ${datacenter}`,
        'at their listen_address, which is outside of the WireGuard tunnel. Write prefer_local=false.',
      ),
      see: rest.slice(0, 20).map(({ node, at }) => ({ at, message: say`${node} too` })),
      about: [datacenter],
      concerns: places.map(({ node }) => node),
      fixes: () => [{ title: 'Write false', safe: false, edits: places.map(({ at }) => replace(at, 'false')) }],
    }
  },
})

function prefersLocal(node: Node) {
  const snitch = knownValue(node.snitch)
  if (snitch === undefined || locationSources[snitch] !== 'rackdc') return undefined
  const entry = entryFor(node.rackdc, 'prefer_local')
  return entry && !entry.placeholder && /^true$/i.test(entry.value) ? entry : undefined
}

function listensBesideTunnel(node: Node): boolean {
  const [listen, announced] = [knownValue(node.addresses.listen), knownValue(node.addresses.effectiveBroadcast)]
  if (listen === undefined || announced === undefined || listen === announced) return false
  return isTunnelAddress(node, announced) && !isTunnelAddress(node, listen)
}
