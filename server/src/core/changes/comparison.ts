/**
 * Matches the nodes, clusters and keyspaces of two revisions of the same project. The other modules in this folder
 * compute the differences from this matching.
 */

import { memoize } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import type { Model } from '../model/build-model.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { type BeforeAfter, type MatchResult, matchByKeys } from './match-by-keys.ts'
import { matchNodesAcrossRevisions } from './match-nodes.ts'

/** The part of a model that a comparison uses. */
export type ModelRevision = Pick<Model, 'clusters' | 'nodes' | 'templates'>

/** A cluster that exists in both revisions. It is the subject of the rules that check changes. */
export interface ChangedCluster {
  readonly kind: 'changed-cluster'
  readonly before: Cluster
  readonly after: Cluster
  /** In the node order of the new revision. */
  readonly nodes: readonly BeforeAfter<Node>[]
  /** Nodes that have not joined the cluster yet. */
  readonly added: readonly Node[]
  /** Nodes of the old revision. They keep running even though the files no longer describe them. */
  readonly removed: readonly Node[]
  readonly keyspaces: MatchResult<Keyspace>
}

export interface ModelComparison {
  readonly before: ModelRevision
  readonly after: ModelRevision
  readonly clusters: readonly ChangedCluster[]
  /** Clusters that exist in only one of the two revisions. */
  readonly addedClusters: readonly Cluster[]
  readonly removedClusters: readonly Cluster[]
  /** Files that stand for an unknown number of nodes. */
  readonly templates: readonly BeforeAfter<Node>[]
}

export function compareModels(before: ModelRevision, after: ModelRevision): ModelComparison {
  const { pairs, added, removed } = matchNodesAcrossRevisions(before.nodes, after.nodes)
  const oldClusterByNode = indexClustersByNode(before.clusters)
  const newClusterByNode = indexClustersByNode(after.clusters)
  const byCluster = groupBy(pairs, ({ after: node }) => newClusterByNode.get(node))
  const matchedBefore = new Set<Cluster>()
  const clusters = after.clusters.flatMap(cluster => {
    const nodes = byCluster.get(cluster) ?? []
    const origin = findMostCommon(
      nodes.flatMap(pair => oldClusterByNode.get(pair.before) ?? []).filter(candidate => !matchedBefore.has(candidate)),
    )
    if (!origin) return []
    matchedBefore.add(origin)
    return [
      {
        kind: 'changed-cluster' as const,
        before: origin,
        after: cluster,
        nodes,
        added: added.filter(node => newClusterByNode.get(node) === cluster),
        removed: removed.filter(node => oldClusterByNode.get(node) === origin),
        keyspaces: matchByKeys(origin.keyspaces, cluster.keyspaces, [({ name }) => name]),
      },
    ]
  })
  const matchedAfter = new Set(clusters.map(change => change.after))
  return {
    before,
    after,
    clusters,
    addedClusters: after.clusters.filter(cluster => !matchedAfter.has(cluster)),
    removedClusters: before.clusters.filter(cluster => !matchedBefore.has(cluster)),
    templates: matchNodesAcrossRevisions(before.templates, after.templates).pairs,
  }
}

/** Finds the same node in the old revision. Returns undefined for an added node. */
export function findNodeInOldRevision(change: ChangedCluster, node: Node): Node | undefined {
  return getPreviousNodes(change).get(node)
}

const getPreviousNodes = memoize(
  ({ nodes }: ChangedCluster): ReadonlyMap<Node, Node> => new Map(nodes.map(pair => [pair.after, pair.before])),
)

function indexClustersByNode(clusters: readonly Cluster[]): ReadonlyMap<Node, Cluster> {
  return new Map(clusters.flatMap(cluster => cluster.nodes.map(node => [node, cluster] as const)))
}

function findMostCommon<T>(items: readonly T[]): T | undefined {
  return [...groupBy(items, item => item).values()].reduce<readonly T[]>(
    (largest, group) => (group.length > largest.length ? group : largest),
    [],
  )[0]
}
