/** Finds nodes of one cluster that broadcast the same address. Only one of them can join. */

import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Located, Span } from '../../source/span.ts'
import { getSpanText } from '../../source/span.ts'
import { trimChars } from '../../strings/trim.ts'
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
    const address = findAnnouncedAddress(node)
    if (!address) continue
    const key = findEndpointKey(node, address.value)
    if (key === undefined) continue
    const first = firstByEndpoint.get(key)
    if (!first) firstByEndpoint.set(key, node)
    // Skip a file that several hosts share: it does not show the address that each host ends up with.
    else if (first.yaml !== node.yaml) duplicates.push({ address: address.value, span: address.span, node, first })
  }
  return duplicates
})

/** Counts the hosts that still have every address of another host, so that their own are unknown. */
export function countUnaddressedCopies(nodes: readonly Node[]): number {
  const keys = nodes.flatMap(node =>
    node.yamlIsShared || !findAnnouncedAddress(node) ? [] : `${node.knownAddresses} ${knownValue(node.storagePort)}`,
  )
  return keys.length - new Set(keys).size
}

/** Returns the address that a node gives its peers, unless each host may resolve it to itself, as with `localhost`. */
export function findAnnouncedAddress({
  addresses,
  broadcastHostName: name,
  deployed,
}: Node): { readonly value: string; readonly span?: Span | undefined } | undefined {
  const { effectiveBroadcast: address, broadcast } = addresses
  if (address.kind === 'known') return isLoopback(address.value) ? undefined : address
  const isGlobal = !deployed && name?.includes('.') && !name.startsWith('localhost')
  return isGlobal && broadcast.kind === 'unknown' ? { value: name!, span: broadcast.span } : undefined
}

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

/** Returns `listen_address` if it is a host name. */
export function findListenName({ addresses: { listen } }: Node): Located<string> | undefined {
  if (listen.kind !== 'unknown' || !listen.span) return undefined
  const value = trimChars(getSpanText(listen.span), `"'`).toLowerCase()
  return /^[a-z][a-z\d.-]*$/.test(value) ? { value, span: listen.span } : undefined
}
