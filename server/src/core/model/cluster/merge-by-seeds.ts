/** Puts each node into the same cluster as the nodes that its seed list names. */

import { addToGroup } from '../../collections/group-by.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { listAncestorFolders } from '../../source/source-file.ts'
import { broadcastsLoopback, getSeedHost } from '../node/loopback-seeds.ts'
import type { Node } from '../node/node.ts'
import {
  countCommonFolders,
  getDeclaringPath,
  type NodeFolderPosition,
  splitNameIntoWords,
} from '../node/node-layout.ts'
import { findCustomClusterName } from './cluster-name.ts'
import { findServiceOrPodIdentity, type NodeUnionFind, setsIntersect } from './node-groups.ts'
import { createEndpointLookup, listNodeHostNames } from './seed-targets.ts'

export interface NodeClusteringState {
  readonly nodes: readonly Node[]
  readonly groups: NodeUnionFind
  readonly getPosition: (node: Node) => NodeFolderPosition
}

interface SeedIndex {
  readonly getPosition: NodeClusteringState['getPosition']
  /** Nodes by deployment scope and address or host name. */
  readonly inScope: ReadonlyMap<string, readonly Node[]>
  /** Nodes by address or host name, and then by each of their ancestor folders. */
  readonly belowFolder: ReadonlyMap<string, ReadonlyMap<string, readonly Node[]>>
  readonly servicesByScope: ReadonlyMap<string, ReadonlySet<string>>
}

/** Merges each node with its seeds. Returns, for each node, the seeds that name no node in the workspace. */
export function mergeBySeeds(grouping: NodeClusteringState): ReadonlyMap<Node, readonly string[]> {
  const { nodes, groups } = grouping
  const index = buildSeedIndex(grouping)
  const findByEndpoint = createEndpointLookup(nodes.filter(({ deployed }) => !deployed))
  const unresolved = new Map<Node, string[]>()
  const merged = new WeakSet<readonly Node[]>()
  const mergeWith = (node: Node, targets: readonly Node[]) => {
    // A service name stands for all of its replicas, and each of them lists it.
    for (const target of merged.has(targets) ? targets.slice(0, 1) : targets) groups.merge(node, target)
    merged.add(targets)
  }
  for (const node of nodes) {
    const folders = listAncestorFolders(getDeclaringPath(node))
    for (const { value: seed } of knownValue(node.seeds) ?? []) {
      const host = getSeedHost(seed)
      const targets = isLoopback(host)
        ? findOnSameHost(node, findByEndpoint(seed))
        : findTargets(node, { host, isAddress: seed.address !== undefined }, folders, index)
      if (targets.length === 0 && host !== '') addToGroup(unresolved, node, host)
      mergeWith(node, targets)
    }
  }
  return unresolved
}

/** A loopback seed with another port than the node's own is the nearest file of that port and cluster name. */
function findOnSameHost(node: Node, candidates: readonly Node[]): readonly Node[] {
  if (node.deployed || !broadcastsLoopback(node)) return []
  const getProximity = (other: Node) => countCommonFolders(getDeclaringPath(node), getDeclaringPath(other))
  return candidates
    .filter(other => knownValue(other.storagePort) !== knownValue(node.storagePort))
    .filter(other => knownValue(other.clusterName) === knownValue(node.clusterName))
    .sort((a, b) => getProximity(b) - getProximity(a))
    .slice(0, 1)
}

function buildSeedIndex({ nodes, getPosition }: NodeClusteringState): SeedIndex {
  const inScope = new Map<string, Node[]>()
  const seeds = new Set(nodes.flatMap(node => (knownValue(node.seeds) ?? []).map(({ value }) => getSeedHost(value))))
  const belowFolder = new Map([...seeds].map(host => [host, new Map<string, Node[]>()]))
  const servicesByScope = new Map<string, Set<string>>()
  for (const node of nodes) {
    const scope = node.deployment?.scope
    for (const host of [...node.knownAddresses, ...listNodeHostNames(node)]) {
      const byFolder = belowFolder.get(host)
      if (!byFolder) continue
      if (scope !== undefined) addToGroup(inScope, `${scope}\n${host}`, node)
      for (const folder of listAncestorFolders(getDeclaringPath(node))) addToGroup(byFolder, folder, node)
    }
    if (scope !== undefined)
      servicesByScope.set(
        scope,
        (servicesByScope.get(scope) ?? new Set<string>()).add(findServiceOrPodIdentity(node) ?? ''),
      )
  }
  return { getPosition, inScope, belowFolder, servicesByScope }
}

/**
 * Finds the nodes that a seed refers to: a node of the same deployment if there is one, else the node itself, else the
 * nearest matching nodes.
 */
function findTargets(
  node: Node,
  { host, isAddress }: { readonly host: string; readonly isAddress: boolean },
  folders: readonly string[],
  index: SeedIndex,
): readonly Node[] {
  const inDeployment = node.deployment && index.inScope.get(`${node.deployment.scope}\n${host}`)
  if (inDeployment) return inDeployment
  if (node.knownAddresses.includes(host) || node.broadcastHostName === host) return [node]
  for (const folder of folders) {
    const candidates = index.belowFolder
      .get(host)!
      .get(folder)
      ?.filter(other => !areUnrelated(node, other, index) && (isAddress || canResolve(node, host, other, index)))
    if (candidates?.length) return pickClosest(node, candidates, index)
  }
  return []
}

/**
 * Checks whether two nodes belong to unrelated projects, across which private addresses and service names repeat.
 * Between nodes with different cluster names, a seed counts only if the layout or an identical seed list suggests that
 * one of the names is a mistake.
 */
function areUnrelated(a: Node, b: Node, { getPosition }: SeedIndex): boolean {
  const [nameA, nameB] = [knownValue(a.clusterName), knownValue(b.clusterName)]
  if (nameA === undefined || nameB === undefined || a.config.cluster || b.config.cluster) return false
  if (nameA.toLowerCase() === nameB.toLowerCase()) return false
  const [first, second] = [getPosition(a), getPosition(b)]
  if (first.variant !== second.variant) return true
  if (shareKey(first.siblingKeys, second.siblingKeys)) return false
  return !shareKey(first.cousinKeys, second.cousinKeys) || formatSeeds(a) !== formatSeeds(b)
}

/** Checks whether a host name in a node's seed list can refer to a node outside its own deployment. */
function canResolve(node: Node, host: string, other: Node, { getPosition, servicesByScope }: SeedIndex): boolean {
  const [deployment, otherDeployment] = [node.deployment, other.deployment]
  if (
    deployment &&
    otherDeployment &&
    setsIntersect(servicesByScope.get(deployment.scope)!, servicesByScope.get(otherDeployment.scope)!)
  )
    return false
  if (host.includes('.') && host === other.broadcastHostName) return true
  const [first, second] = [getPosition(node), getPosition(other)]
  if (deployment?.kind !== otherDeployment?.kind || first.variant !== second.variant) return false
  const name = findCustomClusterName(node)
  return (name !== undefined && name === findCustomClusterName(other)) || shareKey(first.cousinKeys, second.cousinKeys)
}

/**
 * Among equally near candidates, prefers the same environment. Among deployments it also prefers the most similar
 * path, so that `east-v2.yaml` goes with `west-v2.yaml` and not with `west.yaml`.
 */
function pickClosest(node: Node, candidates: readonly Node[], { getPosition }: SeedIndex): readonly Node[] {
  if (candidates.length === 1) return candidates
  const { variant } = getPosition(node)
  const sameVariant = candidates.filter(other => getPosition(other).variant === variant)
  const remaining = sameVariant.length > 0 ? sameVariant : candidates
  if (!node.deployed) return remaining
  const words = new Set(splitNameIntoWords(getDeclaringPath(node)))
  const distances = remaining.map(other => {
    const otherWords = new Set(splitNameIntoWords(getDeclaringPath(other)))
    return otherWords.size - 2 * [...otherWords].filter(word => words.has(word)).length
  })
  const minDistance = Math.min(...distances)
  return remaining.filter((_, i) => distances[i] === minDistance)
}

function shareKey(a: readonly string[], b: readonly string[]): boolean {
  return a.some(key => b.includes(key))
}

function formatSeeds({ seeds }: Node): string {
  return (knownValue(seeds) ?? [])
    .map(({ value }) => getSeedHost(value))
    .sort()
    .join()
}
