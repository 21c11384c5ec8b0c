/** Finds the seeds and the saved members without files that no WireGuard peer of a node allows. */

import { memoize } from '../../cache/memoize.ts'
import { isLoopback, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import {
  getNodeInterfaces,
  hasUnknownAllowedIps,
  isInTunnelNetwork,
  ownsOrRoutesAddress,
  showsAllPeers,
} from '../mesh/mesh-queries.ts'
import type { Node } from '../node/node.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import { findListSource } from '../observed/cluster-membership.ts'
import type { Cluster } from './cluster.ts'
import { listensOnlyInTunnel } from './endpoint-seeds.ts'

export interface UncoveredSeed {
  readonly node: Node
  readonly address: string
  readonly span: Span
  readonly noun: 'seed' | 'ring member'
  /** The seed is in the network of the tunnel. Otherwise a route that the files do not show may lead to it. */
  readonly isCertain: boolean
}

export const listUncoveredSeeds = memoize(({ mesh, nodes }: Cluster): readonly UncoveredSeed[] => {
  if (!mesh) return []

  // The routes between known nodes are traced hop by hop, which gives more detail.
  const saved = nodes.filter(node => node.observed?.isMember && node.wireguard.length === 0 && findListSource(node))
  // An address in a list is no file of that host, so it shows no route to it.
  const hosts = nodes.filter(node => !saved.includes(node) && (node.wireguard.length > 0 || !isOnlyListed(node.draft)))
  const ofNodes = new Set(hosts.map(node => knownValue(node.addresses.effectiveBroadcast)))

  return nodes.flatMap(node => {
    const interfaces = getNodeInterfaces(mesh, node)
    if (interfaces.length === 0 || hasUnknownAllowedIps(interfaces) || !interfaces.every(showsAllPeers)) return []

    const seeds = (knownValue(node.seeds) ?? []).map(
      ({ value: { address }, span }) => ({ address, span, noun: 'seed' }) as const,
    )
    const members = saved
      .map(({ observed }) => ({ address: observed!.address, span: interfaces[0]!.span, noun: 'ring member' }) as const)
      .filter(member => !seeds.some(({ address }) => address === member.address))

    return [...seeds, ...members].flatMap(({ address, span, noun }) => {
      if (address === undefined || ofNodes.has(address)) return []
      const parsed = parseIpAddress(address)
      if (!parsed || ownsOrRoutesAddress(interfaces, parsed)) return []
      // An address in a tunnel network needs a peer. Any other does only if the node has no other way to it.
      const isCertain = isInTunnelNetwork(mesh, parsed)
      return isCertain || dependsOnTunnel(node, address, hosts) ? { node, address, span, noun, isCertain } : []
    })
  })
})

/** Checks that the node listens on its tunnel address, and that nothing shows another way to a seed. */
function dependsOnTunnel(node: Node, seed: string, nodes: readonly Node[]): boolean {
  const hooks = node.wireguard.flatMap(file => file.interface.hooks)
  return (
    listensOnlyInTunnel(node) &&
    !isLoopback(seed) &&
    !nodes.some(({ knownAddresses }) => knownAddresses.includes(seed)) &&
    !hooks.some(({ fullCommand }) => /\broute\b|\.sh\b|(?:add|set|sync)conf|allowed-ips/.test(fullCommand))
  )
}
