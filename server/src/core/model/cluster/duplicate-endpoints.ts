/** Finds nodes of one cluster that broadcast the same address. Only one of them can join. */

import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import type { Span } from '../../source/span.ts'
import type { Node } from '../node/node.ts'
import type { Cluster } from './cluster.ts'

export interface DuplicateNodeAddress {
  readonly address: string
  readonly span: Span | undefined
  /** The later node in path order. `first` is the first node that has the address. */
  readonly node: Node
  readonly first: Node
}

export const findDuplicateNodeAddresses: (cluster: Cluster) => readonly DuplicateNodeAddress[] = memoize(cluster => {
  const firstByEndpoint = new Map<string, Node>()
  const duplicates: DuplicateNodeAddress[] = []
  for (const node of cluster.nodes) {
    const address = node.addresses.effectiveBroadcast
    if (address.kind !== 'known' || isLoopback(address.value)) continue
    const key = findEndpointKey(node, address.value)
    if (key === undefined) continue
    const first = firstByEndpoint.get(key)
    if (!first) firstByEndpoint.set(key, node)
    // Skip a file that several hosts share: it does not show the address that each host ends up with.
    else if (first.yaml !== node.yaml) duplicates.push({ address: address.value, span: address.span, node, first })
  }
  return duplicates
})

/**
 * Returns a key that identifies the node's endpoint, which includes the storage port since 4.0. Returns undefined if
 * the key depends on an unknown value.
 */
function findEndpointKey(node: Node, address: string): string | undefined {
  if (isCertainlyBefore(node.version, '4.0')) return address
  if (node.storagePort.kind !== 'known') return undefined
  return !isVersionCertainlySince(node.version, '4.0') && node.storagePort.value !== 7000
    ? undefined
    : `${address} ${node.storagePort.value}`
}
