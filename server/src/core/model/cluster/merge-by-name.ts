/**
 * Merges nodes that have the same cluster name although no seed list connects them. Such a cluster is broken or only
 * partly in the workspace. Showing it as several healthy clusters would hide that.
 */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { isLoopback, normalizeIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { hasOnlyLoopbackSeeds, hasReachableAddress, isLoopbackOnlyNode } from '../node/loopback-seeds.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { dropAgeWords, isNamedAfterDatacenter } from '../node/node-layout.ts'
import { defaultClusterName, findCustomClusterName } from './cluster-name.ts'
import { findAnnouncedAddress, findListenName } from './duplicate-endpoints.ts'
import type { NodeClusteringState } from './merge-by-seeds.ts'
import type { ExclusiveClaimKind } from './node-groups.ts'

export function mergeNodesByClusterName(
  grouping: NodeClusteringState,
  unresolvedSeeds: ReadonlyMap<Node, readonly string[]>,
): void {
  mergeBySharedSeed(grouping, unresolvedSeeds)
  mergeSiblings(grouping)
  mergeSeedlessExcerpts(grouping)
  mergeDefaultSeedSiblings(grouping)
  mergeDatacenters(grouping)
  mergeLinkedResources(grouping)
  mergeCopiedBroadcasts(grouping)
}

/** Groups nodes that have the same cluster name, the same variant and one of the given keys in common. */
function bucketNodes(
  { nodes, getPosition }: NodeClusteringState,
  getKeys: (node: Node) => readonly string[],
): Iterable<Node[]> {
  const buckets = new Map<string, Node[]>()
  for (const node of nodes) {
    const name = knownValue(node.clusterName) ?? (node.yaml?.isExcerpt ? defaultClusterName : undefined)
    if (name === undefined || node.config.cluster) continue
    for (const key of new Set(getKeys(node))) addToGroup(buckets, `${name}\n${getPosition(node).variant}\n${key}`, node)
  }
  return buckets.values()
}

/**
 * Tries to merge each node with its predecessor in path order, then with the first node. Trying all pairs would be
 * quadratic.
 */
function mergeBuckets(
  { groups }: NodeClusteringState,
  buckets: Iterable<readonly Node[]>,
  exclusive: readonly ExclusiveClaimKind[],
): void {
  for (const bucket of buckets)
    for (let i = 1; i < bucket.length; i++)
      if (!groups.merge(bucket[i - 1]!, bucket[i]!, exclusive)) groups.merge(bucket[0]!, bucket[i]!, exclusive)
}

/** Merges nodes that list the same seed outside the workspace, or that all kept the default seed. */
function mergeBySharedSeed(grouping: NodeClusteringState, unresolvedSeeds: ReadonlyMap<Node, readonly string[]>): void {
  const buckets = bucketNodes(grouping, node => {
    const seeds = (unresolvedSeeds.get(node) ?? []).filter(seed => isSharedSeed(node, seed))
    const isLocal = isLoopbackOnlyNode(node)
    if (findCustomClusterName(node) !== undefined && !isLocal) return seeds
    const { siblingKeys } = grouping.getPosition(node)
    return seeds.flatMap(seed => siblingKeys.map(key => `${seed}\n${isLocal}\n${key}`))
  })
  mergeBuckets(grouping, buckets, ['endpoints', 'services'])
}

/** Checks whether a seed refers to the same host for nodes in other files. */
function isSharedSeed(node: Node, seed: string): boolean {
  const form = node.deployment?.kind
  // Inventories share role defaults, and Kubernetes names exist once in each Kubernetes cluster.
  if (form !== undefined && form !== 'compose') return false
  if (isLoopback(seed))
    return isLoopbackOnlyNode(node) ? !form : hasOnlyLoopbackSeeds(node) && hasReachableAddress(node)
  // In a compose file, a name without a domain is a service of that project.
  return !form || normalizeIpAddress(seed) !== undefined || (seed.includes('.') && !seed.startsWith('tasks.'))
}

/** Merges the nodes of sibling files that have the same custom cluster name. */
function mergeSiblings(grouping: NodeClusteringState): void {
  const buckets = bucketNodes(grouping, node => {
    if (node.deployed || findCustomClusterName(node) === undefined) return []
    const { siblingKeys, hostSegment } = grouping.getPosition(node)
    const keys = siblingKeys.map(key => `${isLoopbackOnlyNode(node)}\n${key}`)
    // A node on localhost belongs to its siblings on the network only if it is numbered like them.
    const namePattern = hostSegment.replace(/\d+/g, '#')
    return namePattern === hostSegment ? keys : [...keys, `${namePattern}\n${siblingKeys.at(-1)}`]
  })
  mergeBuckets(grouping, buckets, ['endpoints'])
}

/**
 * Merges nodes that kept the default seed with a configured sibling. The default cluster name proves little, but a node
 * on the network with the default seed cannot run alone.
 */
function mergeDefaultSeedSiblings(grouping: NodeClusteringState): void {
  const buckets = bucketNodes(grouping, node => {
    const isCandidate =
      !node.deployed && knownValue(node.clusterName) === defaultClusterName && hasReachableAddress(node)
    return isCandidate ? grouping.getPosition(node).siblingKeys : []
  })
  for (const bucket of buckets) {
    const configured = bucket.find(node => !hasOnlyLoopbackSeeds(node))
    if (!configured) continue
    for (const node of bucket) if (hasOnlyLoopbackSeeds(node)) grouping.groups.merge(configured, node, ['endpoints'])
  }
}

export const isSeedlessExcerpt = (node: Node): boolean =>
  node.yaml?.isExcerpt === true && node.seeds.kind === 'unknown' && hasReachableAddress(node)

/** Merges sibling hosts whose excerpts omit the seeds that would connect them. */
function mergeSeedlessExcerpts(grouping: NodeClusteringState): void {
  const buckets = bucketNodes(grouping, node => (isSeedlessExcerpt(node) ? grouping.getPosition(node).siblingKeys : []))
  mergeBuckets(grouping, buckets, ['endpoints'])
}

/** Merges groups that have the same custom cluster name and different datacenters. */
function mergeDatacenters(grouping: NodeClusteringState): void {
  const { nodes, groups, getPosition } = grouping
  // An operator's resources list all datacenters of their cluster, unless one of them has additional seeds.
  const partlyKnownClusters = new Set(
    nodes.filter(node => node.deployment?.mayHaveOtherNodes).map(findCustomClusterName),
  )
  const getKeys = (node: Node) => {
    const name = findCustomClusterName(node)
    if (name === undefined || node.location.datacenter.kind !== 'known' || isLoopbackOnlyNode(node)) return []
    return isOperatorManaged(node) && !partlyKnownClusters.has(name) ? [] : getPosition(node).cousinKeys
  }
  const namedBuckets = bucketNodes(grouping, node => (isNamedAfterDatacenter(node) ? getKeys(node) : []))
  mergeBuckets(grouping, namedBuckets, ['endpoints', 'datacenters'])
  // Without a hint in the path, a group that has several datacenters or uses SimpleSnitch is complete by itself.
  const partialBuckets = bucketNodes(grouping, node => {
    const isOneDatacenter = groups.getGroup(node).datacenters.size === 1 && node.location.source !== 'simple-snitch'
    return isOneDatacenter || isOperatorManaged(node) || isNamedAfterDatacenter(node) ? getKeys(node) : []
  })
  mergeBuckets(grouping, partialBuckets, ['endpoints', 'datacenters', 'services'])
}

/**
 * Merges the operators' resources of one name and environment, if one of them says that it joins other datacenters.
 * That outranks a word such as `legacy` in a path, which a move between operators invites.
 */
function mergeLinkedResources(grouping: NodeClusteringState): void {
  const managed = grouping.nodes.filter(
    node => isOperatorManaged(node) && findCustomClusterName(node) !== undefined && !node.config.cluster,
  )
  const getKey = (node: Node) => `${findCustomClusterName(node)}\n${dropAgeWords(grouping.getPosition(node).variant)}`
  const isLinked = ({ deployment }: Node) => deployment!.mayHaveOtherNodes || deployment!.otherDatacenters?.length

  // Resources with the same words are merged already. If a datacenter exists twice, the one without them goes first.
  const countWords = (node: Node) => grouping.getPosition(node).variant.length
  for (const bucket of groupBy(managed, getKey).values()) {
    const others = bucket.toSorted((a, b) => countWords(a) - countWords(b))
    for (const [node] of groupBy(others.filter(isLinked), ({ deployment }) => deployment).values())
      for (const other of others.filter(each => mayBeLinked(node!, each, grouping)))
        grouping.groups.merge(node!, other, ['endpoints', 'datacenters', 'services'])
  }
}

function mayBeLinked(node: Node, other: Node, { getPosition }: NodeClusteringState): boolean {
  const { otherDatacenters = [] } = node.deployment!
  if (otherDatacenters.length > 0) return otherDatacenters.some(name => name === getNodeDatacenter(other))
  return getPosition(node).cousinKeys.some(key => getPosition(other).cousinKeys.includes(key))
}

/**
 * Merges nodes that announce one address but listen on different ones. They are different hosts with a copied
 * `broadcast_address`, whereas the alternative files of one host have the same `listen_address`.
 */
function mergeCopiedBroadcasts(grouping: NodeClusteringState): void {
  const listBuckets = (getFolderKeys: (node: Node) => readonly string[]) => {
    const buckets = bucketNodes(grouping, node => {
      const address = findAnnouncedAddress(node)?.value
      return address && identifyListeningHost(node) ? getFolderKeys(node).map(key => `${address}\n${key}`) : []
    })
    return Array.from(buckets, bucket => [...groupBy(bucket, identifyListeningHost).values()].map(([first]) => first!))
  }
  const { getPosition } = grouping
  mergeBuckets(
    grouping,
    listBuckets(node => getPosition(node).siblingKeys),
    ['services'],
  )
  // Cousins in one datacenter may be two layouts of the same cluster, such as `nat/db1` and `direct/db1`.
  const listCousinKeys = (node: Node) =>
    findCustomClusterName(node) && node.location.datacenter.kind === 'known' ? getPosition(node).cousinKeys : []
  mergeBuckets(grouping, listBuckets(listCousinKeys), ['services', 'datacenters'])
}

/** Returns `listen_address` if it tells one host from another. The address of a container on a bridge does not. */
function identifyListeningHost(node: Node): string | undefined {
  if (node.deployed && !node.deployed.container?.composeService?.hostNetworkSpan) return undefined
  const listen = knownValue(node.addresses.listen) ?? findListenName(node)?.value
  return listen === undefined || isLoopback(listen) || ['localhost', '0.0.0.0', '::'].includes(listen)
    ? undefined
    : listen
}

function isOperatorManaged({ deployment }: Node): boolean {
  const form = deployment?.kind
  return form === 'k8ssandra' || form === 'cass-operator' || form === 'casskop' || form === 'instaclustr'
}
