/** The address that a node should listen on, for a fix of one that cannot work, such as `localhost` or `0.0.0.0`. */

import { memoize } from '../../cache/memoize.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { listWireGuardAddresses } from '../../model/mesh/wireguard-addresses.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'

/** foretell.yaml comes first, then the tunnel. Its rpc_address counts only if the seeds are such addresses too. */
export function findOwnAddress(node: Node, clusterNodes: readonly Node[]): string | undefined {
  const inTunnel = node.wireguard.flatMap(listWireGuardAddresses).find(address => !isLoopback(address))
  const rpc = areSeedsRpcAddresses(clusterNodes) ? findRpcAddress(node) : undefined
  return node.config.address?.value ?? inTunnel ?? rpc
}

function findRpcAddress({ addresses }: Node): string | undefined {
  const address = knownValue(addresses.rpc)
  return address === undefined || isLoopback(address) || ['0.0.0.0', '::'].includes(address) ? undefined : address
}

const areSeedsRpcAddresses = memoize((nodes: readonly Node[]): boolean => {
  const addresses = new Set(nodes.flatMap(node => findRpcAddress(node) ?? []))
  const seeds = nodes.flatMap(node => knownValue(node.seeds) ?? [])
  // Nodes that share an rpc_address cannot all have it.
  return addresses.size === nodes.length && seeds.some(({ value }) => addresses.has(value.host))
})
