/** A seed in the tunnel network that no peer of the node carries. */

import { say, sentences } from '../../format/say.ts'
import { readAddress, showAddress } from '../../ip/ip-network.ts'
import { covers, endsOfNode, hasOpenPrefixes, inTunnelNetwork, knowsAllItsPeers } from '../../model/mesh/mesh-facts.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'reach/seed-not-covered',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'seed that no tunnel of the node leads to',
  why: sentences(
    'A node asks its seeds when it starts.',
    'A seed address in the tunnel network that no peer’s AllowedIPs hold is never reached:',
    'with other seeds the node starts, without them it does not.',
  ),
  remedy: 'Add the address to the AllowedIPs of a peer, or take the seed off the list.',
  sources: ['Cassandra: SimpleSeedProvider, Gossiper', 'Measured with three nodes: an address that no AllowedIPs hold'],
  yieldsTo: [unlessLoopback, { rule: 'reach/missing-path', sharing: 'tunnel' }],
  bad: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.99"
#                                     ^^^^^^^^^^ error[reach/seed-not-covered]: 10.20.1.99
`,
  good: `
#- cluster: 1x2
#- mesh: 2
`,
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return
    const dialled = new Set(cluster.nodes.flatMap(node => knownValue(node.addresses.effectiveBroadcast) ?? []))
    for (const node of cluster.nodes) {
      const ends = endsOfNode(mesh, node)
      if (ends.length === 0 || hasOpenPrefixes(ends) || !ends.every(knowsAllItsPeers)) continue
      for (const { value, span } of knownValue(node.seeds) ?? []) {
        const address = value.address === undefined ? undefined : readAddress(value.address)
        // A node's own address without a way is a missing path, which says more.
        if (!address || dialled.has(value.address!) || !inTunnelNetwork(mesh, address) || covers(ends, address))
          continue
        yield {
          at: span,
          message: sentences(
            say`${node} cannot reach the seed ${showAddress(address)}: no WireGuard peer carries that address.`,
            'Add it to the AllowedIPs of a peer, or delete it from the seed list.',
          ),
          see: [{ at: ends[0]!.span, message: `the tunnel of ${node.name}` }],
          about: [settingOf(node, 'seeds')],
          concerns: [node],
        }
      }
    }
  },
})
