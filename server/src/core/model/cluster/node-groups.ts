/** A union-find structure over nodes that does not merge groups with conflicting claims. */

import { addToGroup } from '../../collections/group-by.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isLoopbackOnlyNode } from '../node/loopback-seeds.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'

/** A kind of value that only one node or group of a cluster can have. */
export type ExclusiveClaimKind = 'endpoints' | 'services' | 'datacenters'

export interface CandidateClusterGroup extends Record<ExclusiveClaimKind, Set<string>> {
  readonly nodes: Node[]
  configuredCluster: string | undefined
}

export interface NodeUnionFind {
  getGroup(node: Node): CandidateClusterGroup
  /**
   * Merges the groups of two nodes, unless they share one of the `exclusive` claims or foretell.yaml puts them into
   * different clusters. Returns whether the nodes are in one group afterward.
   */
  merge(a: Node, b: Node, exclusive?: readonly ExclusiveClaimKind[]): boolean
  /** Returns the groups and their nodes, both in the original order. */
  list(): Node[][]
}

export function createNodeUnionFind(nodes: readonly Node[]): NodeUnionFind {
  const groups = new Map(nodes.map(node => [node, createGroup(node)]))
  const getGroup = (node: Node) => groups.get(node)!
  return {
    getGroup,
    merge(a, b, exclusive = []) {
      const [first, second] = [getGroup(a), getGroup(b)]
      if (first === second) return true
      // Moving the smaller group keeps the total cost at O(n log n).
      const [small, large] = first.nodes.length < second.nodes.length ? [first, second] : [second, first]
      if (small.configuredCluster && large.configuredCluster && small.configuredCluster !== large.configuredCluster)
        return false
      if (exclusive.some(claim => setsIntersect(small[claim], large[claim]))) return false
      for (const node of small.nodes) {
        large.nodes.push(node)
        groups.set(node, large)
      }
      for (const claim of claims) for (const value of small[claim]) large[claim].add(value)
      large.configuredCluster ??= small.configuredCluster
      return true
    },
    list() {
      const members = new Map<CandidateClusterGroup, Node[]>()
      for (const node of nodes) addToGroup(members, getGroup(node), node)
      return [...members.values()]
    },
  }
}

const claims: readonly ExclusiveClaimKind[] = ['endpoints', 'services', 'datacenters']

function createGroup(node: Node): CandidateClusterGroup {
  const address = knownValue(node.addresses.effectiveBroadcast)
  // Nodes of a real cluster may all broadcast localhost by mistake. Only development nodes conflict over that address.
  const endpoint = address !== undefined && isLoopback(address) && !isLoopbackOnlyNode(node) ? undefined : address
  // With one compose file per host, the only service usually has the same name everywhere.
  const service = node.deployment?.hasSeveralNodes ? findServiceOrPodIdentity(node) : undefined
  const toSet = (value: string | undefined) => new Set(value === undefined ? [] : [value])
  return {
    nodes: [node],
    configuredCluster: node.config.cluster,
    endpoints: toSet(endpoint ?? node.broadcastHostName),
    services: toSet(service),
    datacenters: toSet(getNodeDatacenter(node)?.toLowerCase()),
  }
}

/**
 * Returns a key that is equal for the same service or pod in two alternative stacks, or undefined for a node that has
 * its own files.
 */
export function findServiceOrPodIdentity({ deployed, broadcastHostName, addresses }: Node): string | undefined {
  if (!deployed) return undefined
  const endpoint = broadcastHostName ?? knownValue(addresses.effectiveBroadcast)
  return [deployed.name, endpoint, ...(deployed.hostNames ?? [])].join(' ')
}

export function setsIntersect(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  if (a.size > b.size) return setsIntersect(b, a)
  for (const value of a) if (b.has(value)) return true
  return false
}
