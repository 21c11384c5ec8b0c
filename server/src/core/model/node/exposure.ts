/** Where clients may reach a node from, as far as its addresses tell. */

import { memoize } from '../../cache/memo.ts'
import { classifyIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from './node.ts'

/**
 * `open`: on every interface or at a public address. `inside`: at a private address. `host`: from the same host only.
 */
export type ClientExposure = 'open' | 'inside' | 'host' | 'unknown'

/** By rpc_address; absent means the address of the host name, which is not known. */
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

/** What these nodes send to each other leaves no machine: containers of one host. */
export function areOnOneMachine(nodes: readonly Node[]): boolean {
  const machine = nodes[0]?.deployed?.machine
  return machine !== undefined && nodes.every(({ deployed }) => deployed?.machine === machine)
}

/** Carrier-grade addresses (100.64.0.0/10), which overlay networks give to their hosts; most of them encrypt. */
export const hasOverlayAddress: (node: Node) => boolean = memoize(({ addresses }) => {
  const [, firstOctet, secondOctet] = /^(\d+)\.(\d+)\./.exec(knownValue(addresses.effectiveBroadcast) ?? '') ?? []
  return firstOctet === '100' && Number(secondOctet) >= 64 && Number(secondOctet) < 128
})
