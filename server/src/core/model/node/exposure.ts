/** Where clients may reach a node from, as far as its addresses tell. */

import { memo } from '../../cache/memo.ts'
import { kindOfAddress, readAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from './node.ts'

/**
 * `open`: on every interface or at a public address. `inside`: at a private address. `host`: from the same host only.
 */
export type Exposure = 'open' | 'inside' | 'host' | 'unknown'

/** By rpc_address; absent means the address of the host name, which is not known. */
export const clientExposure: (node: Node) => Exposure = memo(node => {
  const from = node.deployed?.clientsFrom
  if (from) return from === 'machine' ? 'host' : 'inside'
  const text = knownValue(node.addresses.rpc)
  const address = text === undefined ? undefined : readAddress(text)
  if (!address) return 'unknown'
  switch (kindOfAddress(address)) {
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
export const hasOverlayAddress: (node: Node) => boolean = memo(({ addresses }) => {
  const [, first, second] = /^(\d+)\.(\d+)\./.exec(knownValue(addresses.effectiveBroadcast) ?? '') ?? []
  return first === '100' && Number(second) >= 64 && Number(second) < 128
})
