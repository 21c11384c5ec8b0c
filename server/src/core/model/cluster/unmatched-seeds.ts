/** Finds the seeds that match no node, and so may be hosts without files. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node, SeedEntry } from '../node/node.ts'
import { createHostNameResolver, indexNodesByAddress } from './seed-targets.ts'

export const listUnmatchedSeeds = memoize((nodes: readonly Node[]): readonly string[] => {
  const [byAddress, resolveHostName] = indexNodes(nodes)
  const isUnmatched = (node: Node, { text, host, address }: SeedEntry): boolean => {
    if (text === '' || host === 'localhost') return false
    if (address === undefined)
      return resolveHostName(node, host).length === 0 && !isOwnOrdinal(node, host, resolveHostName)
    return isLoopback(address) ? isOtherLocalNode(address, nodes) : !byAddress.has(address)
  }
  const seeds = nodes.flatMap(node =>
    isIsolated(node, nodes) ? [] : (knownValue(node.seeds) ?? []).filter(({ value }) => isUnmatched(node, value)),
  )
  return unique(seeds.map(({ value }) => value.address ?? value.host))
})

/**
 * Checks whether a loopback address, such as 127.0.0.2, suggests another node on the same machine. 127.0.0.1 does not,
 * because it is in every default file.
 */
function isOtherLocalNode(address: string, nodes: readonly Node[]): boolean {
  if (address === '127.0.0.1' || address === '::1') return false
  return !nodes.some(node => knownValue(node.addresses.effectiveBroadcast) === address)
}

const indexNodes = memoize(
  (nodes: readonly Node[]) => [indexNodesByAddress(nodes), createHostNameResolver(nodes)] as const,
)

/** No other machine can reach such a container, so only its own project can start the nodes that its seeds name. */
export function isIsolated(node: Node, nodes: readonly Node[]): boolean {
  const { deployed, deployment, storagePort, wireguard, seeds } = node
  const service = deployed?.container?.composeService
  if (!service?.bridgeNetworks || service.hasCustomDns || wireguard.length > 0) return false
  const isPublished = [knownValue(storagePort) ?? 7000, 7001].some(port => service.publishedPorts.includes(port))
  // A service with an unknown image may be a node.
  const namesOtherService = knownValue(seeds)?.some(({ value }) => deployment!.nonNodeNames.includes(value.host))
  return !isPublished && !namesOtherService && !joinsOthers(node, nodes)
}

/** Without any seed of its own project, a container cannot form a cluster there. */
function joinsOthers(node: Node, nodes: readonly Node[]): boolean {
  const [byAddress, resolve] = indexNodes(nodes)
  const seeds = knownValue(node.seeds)?.map(({ value }) => value)
  return !!seeds?.every(({ address, host }) => (address ? !byAddress.has(address) : resolve(node, host).length === 0))
}

/** With `replicas: 2`, `db-2.db` is a pod that was scaled away, if `db-0.db` is one of the same StatefulSet. */
function isOwnOrdinal(node: Node, host: string, resolve: ReturnType<typeof createHostNameResolver>): boolean {
  const name = node.deployed?.container?.statefulSet?.name.value
  if (name === undefined || !host.startsWith(`${name}-`)) return false
  return resolve(node, name + host.slice(name.length).replace(/^-\d+/, '-0')).length > 0
}
