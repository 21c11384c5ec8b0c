/** Indexes that map the entries of a seed list to the nodes that they refer to. */
import { lazy } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { getSeedHost } from '../node/loopback-seeds.ts'
import type { Node, SeedEntry } from '../node/node.ts'

/** Indexes nodes by their addresses. Loopback addresses are not indexed. */
export function indexNodesByAddress(nodes: readonly Node[]): ReadonlyMap<string, readonly Node[]> {
  const byAddress = new Map<string, Node[]>()
  for (const node of nodes) for (const address of node.knownAddresses) addToGroup(byAddress, address, node)
  return byAddress
}

/** Creates a lookup for the nodes that broadcast the address of a seed and have its port, as on a shared host. */
export function createEndpointLookup(nodes: readonly Node[]): (seed: SeedEntry) => readonly Node[] {
  const getIndex = lazy(() =>
    groupBy(
      nodes,
      ({ addresses, storagePort }) => `${knownValue(addresses.effectiveBroadcast)} ${knownValue(storagePort)}`,
    ),
  )
  return seed => (seed.port === undefined ? noNodes : (getIndex().get(`${getSeedHost(seed)} ${seed.port}`) ?? noNodes))
}

/** Lists the lowercase names of a node: its service, pod or inventory host, and the host name that it broadcasts. */
export function listNodeHostNames({ deployed, broadcastHostName }: Node): ReadonlySet<string> {
  const names = new Set(deployed ? [deployed.name.toLowerCase(), ...(deployed.hostNames ?? [])] : [])
  return broadcastHostName === undefined ? names : names.add(broadcastHostName)
}

/**
 * Creates a resolver for host names among the nodes of one cluster. A name resolves to a node of the same deployment if
 * there is one, and otherwise to the nodes of the only other deployment that has the name.
 */
export function createHostNameResolver(nodes: readonly Node[]): (from: Node, host: string) => readonly Node[] {
  const byName = new Map<string, Map<string | undefined, Node[]>>()
  for (const node of nodes) {
    // A single file with a host name is often copied to several containers, so it does not prove a one-node cluster.
    if (!node.deployed && nodes.length === 1) continue
    for (const name of listNodeHostNames(node)) {
      const byScope = byName.get(name) ?? new Map<string | undefined, Node[]>()
      byName.set(name, byScope)
      addToGroup(byScope, node.deployment?.scope, node)
    }
  }
  return ({ deployment }, host) => {
    const byScope = byName.get(host.toLowerCase())
    const onlyScope = byScope?.size === 1 ? [...byScope.values()][0] : undefined
    return byScope?.get(deployment?.scope) ?? onlyScope ?? noNodes
  }
}

const noNodes: readonly Node[] = []
