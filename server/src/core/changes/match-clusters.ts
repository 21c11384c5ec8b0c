/**
 * Matches the clusters of two states of a project by their nodes. The name of a cluster holds only within one state:
 * beside a namesake, `shop (prod/east)` becomes `shop (prod)` when it gets a second site.
 */

import { groupBy } from '../collections/group-by.ts'
import { keepBest } from '../collections/lists.ts'
import { type Cluster, hasShownNodes } from '../model/cluster/cluster.ts'
import { indexNodesByFile, type Node } from '../model/node/node.ts'
import { isOnlyListed } from '../model/node/node-draft.ts'
import { findListSource } from '../model/observed/cluster-membership.ts'
import type { BeforeAfter, MatchResult } from './match-by-keys.ts'
import { matchNodesAcrossRevisions } from './match-nodes.ts'
import type { ModelRevision } from './model-revision.ts'

type State = Pick<ModelRevision, 'clusters' | 'nodes'>

/** A cluster continues the one that most of its nodes were in. `added` and `removed` are nodes. */
export function matchClusters(before: State, after: State) {
  const { pairs: nodePairs, added, removed } = matchMachines(before.nodes, after.nodes)
  const oldClusterByNode = indexClustersByNode(before.clusters)
  const newClusterByNode = indexClustersByNode(after.clusters)
  const byCluster = groupBy(nodePairs, ({ after: node }) => newClusterByNode.get(node))

  const pairs: (BeforeAfter<Cluster> & { readonly nodes: readonly BeforeAfter<Node>[] })[] = []
  for (const cluster of after.clusters) {
    const nodes = byCluster.get(cluster) ?? []
    const origins = nodes.flatMap(pair => oldClusterByNode.get(pair.before) ?? [])
    const origin = findMostCommon(origins.filter(candidate => !pairs.some(pair => pair.before === candidate)))
    if (origin) pairs.push({ before: origin, after: cluster, nodes })
  }
  return { pairs, added, removed, oldClusterByNode, newClusterByNode }
}

/** Finds a cluster of `from`, or a copy of it, in another state. */
export function followCluster(cluster: Cluster, from: State, to: State): Cluster | undefined {
  const { pairs } = matchClusters(from, to)
  const pair = pairs.find(({ before }) => before.name === cluster.name)
  if (pair) return pair.after

  // Where no files of nodes tell, as for a schema or the members of foretell.yaml, the best of the rest continues it.
  const signs = [
    countShared(cluster, ({ nodes }) => nodes.flatMap(node => (node.isAssumed ? [] : node.name))),
    ...(hasShownNodes(cluster) ? [] : [countShared(cluster, listScripts), countShared(cluster, listKeyspaceNames)]),
    (other: Cluster) => other.name === cluster.name || (from.clusters.length === 1 && to.clusters.length === 1),
  ]
  const rest = to.clusters.filter(
    other => !pairs.some(({ after }) => after === other) && signs.some(sign => sign(other)),
  )
  const [best, ...tied] = keepBest(rest, other => hasShownNodes(other) === hasShownNodes(cluster), ...signs)
  return tied.length === 0 ? best : undefined
}

const listScripts = ({ schemas }: Cluster): readonly string[] => schemas.map(({ file }) => file.path)
const listKeyspaceNames = ({ keyspaces }: Cluster): readonly string[] => keyspaces.map(({ name }) => name)

function countShared(cluster: Cluster, list: (cluster: Cluster) => readonly string[]): (other: Cluster) => number {
  const own = new Set(list(cluster))
  return other => list(other).filter(item => own.has(item)).length
}

/** Saved output and foretell.yaml describe machines that exist, so a new entry there starts no node. */
function matchMachines(before: readonly Node[], after: readonly Node[]): MatchResult<Node> {
  const isDescribed = (node: Node): boolean => (findListSource(node) ?? 'topology') !== 'topology'
  const hasFiles = (node: Node): boolean => hasShownNodes({ nodes: [node] })
  const wasStated = ({ name, knownAddresses }: Node): boolean =>
    before.some(old => !hasFiles(old) && [name, ...knownAddresses].includes(old.name))
  // A file that stood for one node may now hold the settings of the members, or the other way round.
  const findHeir = (node: Node, others: readonly Node[]): Node | undefined =>
    node.draft.listed || (node.draft.ownPath && !node.draft.hasNoHostName) || !node.yaml
      ? undefined
      : indexNodesByFile(others)(node.yaml.file.path).find(({ draft }) => isOnlyListed(draft))
  const { pairs, added, removed } = ignoreObserved(
    matchNodesAcrossRevisions(before.filter(hasFiles), after.filter(hasFiles)),
    isDescribed,
    false,
  )
  const inherited = [
    ...removed.flatMap(node => [findHeir(node, after) ?? []].flat().map(heir => ({ before: node, after: heir }))),
    ...added.flatMap(node => [findHeir(node, before) ?? []].flat().map(heir => ({ before: heir, after: node }))),
  ]
  const isUnpaired = (node: Node): boolean => !inherited.some(pair => pair.before === node || pair.after === node)
  return {
    pairs: [...pairs, ...inherited],
    added: added.filter(node => isUnpaired(node) && !wasStated(node)),
    removed: removed.filter(isUnpaired),
  }
}

/**
 * Keeps what only saved output knows from counting as an edit. A node or keyspace whose files are deleted is removed,
 * although the output still has it. One that gets files is not added, and is compared only if `isComparable`.
 */
export function ignoreObserved<T>(
  result: MatchResult<T>,
  isObserved: (item: T) => boolean,
  isComparable: boolean,
): MatchResult<T> {
  const isDeclared = (item: T) => !isObserved(item)
  const losingFiles = result.pairs.filter(({ before, after }) => isDeclared(before) && isObserved(after))
  return {
    pairs: result.pairs.filter(
      ({ before, after }) => isObserved(before) === isObserved(after) || (isComparable && isObserved(before)),
    ),
    added: result.added.filter(isDeclared),
    removed: [...result.removed.filter(isDeclared), ...losingFiles.map(({ before }) => before)],
  }
}

function indexClustersByNode(clusters: readonly Cluster[]): ReadonlyMap<Node, Cluster> {
  return new Map(clusters.flatMap(cluster => cluster.nodes.map(node => [node, cluster] as const)))
}

function findMostCommon<T>(items: readonly T[]): T | undefined {
  return [...groupBy(items, item => item).values()].reduce<readonly T[]>(
    (largest, group) => (group.length > largest.length ? group : largest),
    [],
  )[0]
}
