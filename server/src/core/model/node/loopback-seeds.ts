/** Detects nodes whose seed list names only the local host, as the default `127.0.0.1:7000` does. */

import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node, SeedEntry } from './node.ts'

/** Returns the address or lowercase host name of a seed. `localhost` is 127.0.0.1. */
export function getSeedHost({ address, host }: SeedEntry): string {
  const name = address ?? host.toLowerCase()
  return name === 'localhost' ? '127.0.0.1' : name
}

export function hasOnlyLoopbackSeeds({ seeds }: Node): boolean {
  const entries = (knownValue(seeds) ?? []).filter(({ value }) => value.text !== '')
  return entries.length > 0 && entries.every(({ value }) => isLoopback(getSeedHost(value)))
}

export function broadcastsLoopback({ addresses }: Node): boolean {
  return isLoopback(knownValue(addresses.effectiveBroadcast) ?? '')
}

/** Checks for a development node, which listens on a loopback address and looks for seeds only there. */
export function isLoopbackOnlyNode(node: Node): boolean {
  return broadcastsLoopback(node) && hasOnlyLoopbackSeeds(node)
}

/** Checks whether the node's files specify an address or host name at which other hosts can reach it. */
export function hasReachableAddress(node: Node): boolean {
  const isLiteral = node.addresses.effectiveBroadcast.kind === 'known'
  return isLiteral ? !broadcastsLoopback(node) : node.broadcastHostName !== undefined
}
