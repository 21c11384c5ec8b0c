/** Finds the seeds that name a node by its WireGuard Endpoint, although it listens only inside the tunnel. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import type { Located } from '../../source/span.ts'
import { indexPeersByEndpointHost } from '../mesh/mesh-queries.ts'
import { mayForwardPorts } from '../mesh/node-faults.ts'
import { isTunnelAddress } from '../mesh/wireguard-addresses.ts'
import type { Node, SeedEntry } from '../node/node.ts'
import type { Cluster } from './cluster.ts'
import { getResolvedSeedMap } from './seed-map.ts'

export interface EndpointSeed {
  readonly entry: Located<SeedEntry>
  /** The node with that Endpoint. With such seeds, a second mistake can make it seem to be in another cluster. */
  readonly target: Node
  readonly tunnelAddress: string
}

export const listensOnlyInTunnel = (node: Node): boolean =>
  [node.addresses.listen, node.addresses.effectiveBroadcast].every(address =>
    isTunnelAddress(node, knownValue(address) ?? ''),
  )

/** Returns the entries by the node that lists them. */
export const findEndpointSeeds = memoize((cluster: Cluster): ReadonlyMap<Node, readonly EndpointSeed[]> => {
  if (!cluster.mesh) return new Map()
  const endpoints = [...indexPeersByEndpointHost(cluster.mesh)].flatMap(([{ node }, peersByHost]) =>
    [...peersByHost.keys()].map(host => ({ host, node })),
  )
  const byHost = groupBy(endpoints, ({ host }) => host)

  const findSeed = (entry: Located<SeedEntry>): EndpointSeed | undefined => {
    const { address, host } = entry.value
    // Hosts behind one router share an Endpoint, which then does not show who is meant.
    const [first, ...others] = byHost.get(address ?? host.toLowerCase()) ?? []
    const target = first?.node
    if (!target || others.some(({ node }) => node !== target)) return undefined
    if (!listensOnlyInTunnel(target) || mayForwardPorts(target)) return undefined
    // If the seed is a tunnel address, the Endpoint is the mistake.
    if (address !== undefined && cluster.nodes.some(node => isTunnelAddress(node, address))) return undefined
    return { entry, target, tunnelAddress: knownValue(target.addresses.effectiveBroadcast)! }
  }

  return new Map(
    [...getResolvedSeedMap(cluster).editableLists].flatMap(([node, seeds]) => {
      const found = seeds.flatMap(({ entry }) => findSeed(entry) ?? [])
      return found.length > 0 ? [[node, found] as const] : []
    }),
  )
})
