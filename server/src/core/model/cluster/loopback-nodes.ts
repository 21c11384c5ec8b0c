/** Finds the nodes that a loopback address cuts off from the rest of their cluster. */

import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isTunnelAddress } from '../mesh/wireguard-addresses.ts'
import { broadcastsLoopback, getSeedHost, hasReachableAddress } from '../node/loopback-seeds.ts'
import type { Node } from '../node/node.ts'
import { getBooleanSetting } from '../node/setting.ts'
import type { Cluster } from './cluster.ts'

/**
 * Checks whether the nodes or their seeds show more than one host. A replication map does not count, because the
 * shipped cassandra.yaml beside a production schema is a developer's node.
 */
export function spansHosts({ nodes }: Pick<Cluster, 'nodes'>): boolean {
  if (nodes.length < 2) return nodes.some(hasRemoteSeed)
  // In a test cluster on one host, every node has its own loopback address or port.
  const endpoints = nodes.map(
    node => `${knownValue(node.addresses.effectiveBroadcast)} ${knownValue(node.storagePort)}`,
  )
  return !nodes.every(broadcastsLoopback) || new Set(endpoints).size < nodes.length
}

/** A single host name may be the node's own, or a marker that a script replaces. */
function hasRemoteSeed({ seeds, knownAddresses }: Node): boolean {
  const others = (knownValue(seeds) ?? []).filter(
    ({ value }) => value.text !== '' && !isLoopback(getSeedHost(value)) && !knownAddresses.includes(getSeedHost(value)),
  )
  return others.length > 1 || others.some(({ value }) => value.address !== undefined)
}

/**
 * Checks for a node that broadcasts a network address, but listens only on a loopback one. That works only behind a
 * proxy, such as the sidecar of a pod. A tunnel address is left to the mesh, which knows whether anything forwards.
 */
export function listensOnlyOnLoopback(node: Node): boolean {
  return (
    isLoopback(knownValue(node.addresses.listen) ?? '') &&
    hasReachableAddress(node) &&
    !node.deployed?.pod &&
    knownValue(getBooleanSetting(node, 'listen_on_broadcast_address', false)) === false &&
    !isTunnelAddress(node, knownValue(node.addresses.broadcast) ?? '')
  )
}
