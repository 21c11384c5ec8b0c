/** Infers from a node's addresses where clients can reach it from. */

import { memoize } from '../../cache/memoize.ts'
import { classifyIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from './node.ts'

/**
 * `open`: on every interface or at a public address. `inside`: at a private address. `host`: only from the same host.
 */
export type ClientExposure = 'open' | 'inside' | 'host' | 'unknown'

/**
 * Returns the exposure based on `rpc_address`. If that is not set, Cassandra uses the address of the host name, which
 * is unknown.
 */
export const getClientExposure: (node: Node) => ClientExposure = memoize(node => {
  const clientsFrom = node.deployed?.clientScope
  if (clientsFrom) return clientsFrom === 'machine' ? 'host' : 'inside'
  const text = knownValue(node.addresses.rpc)
  const address = text === undefined ? undefined : parseIpAddress(text)
  if (!address) return 'unknown'
  switch (classifyIpAddress(address)) {
    case 'unspecified':
    case 'public':
      return 'open'
    case 'loopback':
      return 'host'
    default:
      return 'inside'
  }
})

/** Checks whether the nodes are containers on one host, so that their internode traffic never leaves the machine. */
export function areOnOneMachine(nodes: readonly Node[]): boolean {
  const machine = nodes[0]?.deployed?.machine
  return machine !== undefined && nodes.every(({ deployed }) => deployed?.machine === machine)
}

/**
 * Checks for a carrier-grade NAT address (100.64.0.0/10). Overlay networks assign these to their hosts, and most of
 * them encrypt traffic.
 */
export const hasOverlayAddress: (node: Node) => boolean = memoize(({ addresses }) => {
  const [, firstOctet, secondOctet] = /^(\d+)\.(\d+)\./.exec(knownValue(addresses.effectiveBroadcast) ?? '') ?? []
  return firstOctet === '100' && Number(secondOctet) >= 64 && Number(secondOctet) < 128
})
