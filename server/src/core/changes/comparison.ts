/**
 * Two models of the same clusters, before and after an edit: which node, cluster and keyspace of one is which of the
 * other. What differs between them is worked out from this, file by file beside it.
 */

import { memo } from '../cache/memo.ts'
import { groupBy } from '../collections/groups.ts'
import type { Model } from '../model/build-model.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { matchNodes } from './match-nodes.ts'
import { type Pair, type Pairs, pairUp } from './pair-up.ts'

/** What a comparison looks at of a model. */
export type Revision = Pick<Model, 'clusters' | 'nodes' | 'templates'>

/** A cluster that both models have: what rules about changes are shown. */
export interface ChangedCluster {
  readonly kind: 'changed-cluster'
  readonly before: Cluster
  readonly after: Cluster
  /** In the order of the cluster as it is after the edit. */
  readonly nodes: readonly Pair<Node>[]
  /** They have yet to join. */
  readonly added: readonly Node[]
  /** Of `before`; they run on, whatever the files say. */
  readonly removed: readonly Node[]
  readonly keyspaces: Pairs<Keyspace>
}

export interface Comparison {
  readonly before: Revision
  readonly after: Revision
  readonly clusters: readonly ChangedCluster[]
  /** Clusters that only one of the two has. */
  readonly addedClusters: readonly Cluster[]
  readonly removedClusters: readonly Cluster[]
  /** Files that stand for an unknown number of nodes. */
  readonly templates: readonly Pair<Node>[]
}

export function compareModels(before: Revision, after: Revision): Comparison {
  const { pairs, added, removed } = matchNodes(before.nodes, after.nodes)
  const clusterBefore = clusterOfNodes(before.clusters)
  const clusterAfter = clusterOfNodes(after.clusters)
  const byCluster = groupBy(pairs, ({ after: node }) => clusterAfter.get(node))
  const taken = new Set<Cluster>()
  const clusters = after.clusters.flatMap(cluster => {
    const nodes = byCluster.get(cluster) ?? []
    const origin = mostCommon(
      nodes.flatMap(pair => clusterBefore.get(pair.before) ?? []).filter(one => !taken.has(one)),
    )
    if (!origin) return []
    taken.add(origin)
    return [
      {
        kind: 'changed-cluster' as const,
        before: origin,
        after: cluster,
        nodes,
        added: added.filter(node => clusterAfter.get(node) === cluster),
        removed: removed.filter(node => clusterBefore.get(node) === origin),
        keyspaces: pairUp(origin.keyspaces, cluster.keyspaces, [({ name }) => name]),
      },
    ]
  })
  const kept = new Set(clusters.map(one => one.after))
  return {
    before,
    after,
    clusters,
    addedClusters: after.clusters.filter(cluster => !kept.has(cluster)),
    removedClusters: before.clusters.filter(cluster => !taken.has(cluster)),
    templates: matchNodes(before.templates, after.templates).pairs,
  }
}

/** The node as it was; undefined for one that is new. */
export function nodeBefore(change: ChangedCluster, node: Node): Node | undefined {
  return partners(change).get(node)
}

const partners = memo(
  ({ nodes }: ChangedCluster): ReadonlyMap<Node, Node> => new Map(nodes.map(pair => [pair.after, pair.before])),
)

function clusterOfNodes(clusters: readonly Cluster[]): ReadonlyMap<Node, Cluster> {
  return new Map(clusters.flatMap(cluster => cluster.nodes.map(node => [node, cluster] as const)))
}

function mostCommon<T>(things: readonly T[]): T | undefined {
  return [...groupBy(things, thing => thing).values()].reduce<readonly T[]>(
    (most, one) => (one.length > most.length ? one : most),
    [],
  )[0]
}
