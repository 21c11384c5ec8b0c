/**
 * Groups nodes into clusters, from the strongest evidence to the weakest: foretell.yaml, a shared file, a shared
 * deployment, seed lists, and finally the cluster name.
 * A name does not join nodes whose paths show different environments or versions, or that are in alternative stacks.
 */

import { addToGroup } from '../../collections/group-by.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName } from '../../source/source-file.ts'
import type { Node } from '../node/node.ts'
import { countCommonFolders, createPositionLookup, getNodeCassandraYamlPath } from '../node/node-layout.ts'
import { mergeNodesByClusterName } from './merge-by-name.ts'
import { mergeBySeeds, type NodeClusteringState } from './merge-by-seeds.ts'
import { mergeCopies } from './merge-copies.ts'
import { createNodeUnionFind } from './node-groups.ts'

export { countCommonFolders, getNodeCassandraYamlPath }

/** Partitions the nodes. Clusters and their nodes keep the given order. */
export function groupNodesIntoClusters(nodes: readonly Node[]): readonly (readonly Node[])[] {
  const groups = createNodeUnionFind(nodes)
  const grouping: NodeClusteringState = { nodes, groups, getPosition: createPositionLookup(nodes) }
  mergeByKey(grouping, node => node.config.cluster)
  mergeByKey(
    grouping,
    ({ yaml, draft: { ownPath, hostFolder } }) =>
      ownPath && `${yaml?.file.path} ${detectEnvironment(dirName(hostFolder))}`,
  )
  const unresolvedSeeds = mergeBySeeds(grouping)
  mergeByDeployment(grouping, unresolvedSeeds)
  if (groups.list().length > 1) {
    mergeNodesByClusterName(grouping, unresolvedSeeds)
    mergeCopies(grouping)
    mergeEncrypted(grouping)
  }
  return groups.list()
}

function mergeByKey({ nodes, groups }: NodeClusteringState, getKey: (node: Node) => unknown): void {
  const firstByKey = new Map<unknown, Node>()
  for (const node of nodes) {
    const key = getKey(node)
    if (key === undefined) continue
    const first = firstByKey.get(key)
    if (first) groups.merge(first, node)
    else firstByKey.set(key, node)
  }
}

/**
 * Merges the nodes of one deployment that have the same cluster name, or whose names are all unknown. Plain manifests
 * have no project file, so workloads in different folders that resolve all of their own seeds stay separate.
 */
function mergeByDeployment(grouping: NodeClusteringState, unresolvedSeeds: ReadonlyMap<Node, readonly string[]>): void {
  const { nodes, getPosition } = grouping
  const getScopedName = ({ deployment, clusterName }: Node) =>
    deployment && clusterName.kind !== 'absent' ? `${deployment.scope}\n${knownValue(clusterName) ?? ''}` : undefined
  const hasUnresolvedSeeds = (node: Node) => node.seeds.kind !== 'known' || unresolvedSeeds.has(node)
  const unresolvedNames = new Set(nodes.filter(hasUnresolvedSeeds).map(getScopedName))
  mergeByKey(grouping, node => {
    const name = getScopedName(node)
    const isPerFolder = name !== undefined && node.deployment?.kind === 'kubernetes' && !unresolvedNames.has(name)
    return isPerFolder ? `${name}\n${getPosition(node).project}` : name
  })
}

/** Adds each node whose cassandra.yaml cannot be read to the nearest readable nodes, if those form one cluster. */
function mergeEncrypted({ nodes, groups }: NodeClusteringState): void {
  const isUnreadable = ({ yaml }: Node) => yaml?.encryption !== undefined || yaml?.file.readError !== undefined
  const encrypted = nodes.filter(isUnreadable)
  if (encrypted.length === 0) return
  const listFolders = (node: Node) => {
    const segments = getNodeCassandraYamlPath(node).split('/')
    return segments.map((_, depth) => segments.slice(0, depth).join('/'))
  }
  const readableBelow = new Map<string, Node[]>()
  for (const group of groups.list()) {
    const seen = new Set<string>()
    for (const node of group.filter(member => member.yaml && !isUnreadable(member)))
      for (const folder of listFolders(node)) {
        if (!seen.has(folder)) addToGroup(readableBelow, folder, node)
        seen.add(folder)
      }
  }
  for (const node of encrypted) {
    const nearest = listFolders(node).findLast(folder => readableBelow.has(folder))
    const representatives = nearest === undefined ? [] : readableBelow.get(nearest)!
    if (representatives.length === 1) groups.merge(representatives[0]!, node)
  }
}
