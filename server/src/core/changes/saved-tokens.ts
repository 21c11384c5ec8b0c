/**
 * Builds the token ring that results from a change. A node that has already joined keeps its saved tokens regardless of
 * its files, and an added node owns its configured tokens once it has joined.
 */

import type { SimulatedCluster } from '../analysis/failure/simulated-cluster.ts'
import { createTopology, type RingNode } from '../analysis/ring/cluster-topology.ts'
import { resolveTokenRing, type TokenRing } from '../analysis/ring/token-ring.ts'
import { memoize } from '../cache/memoize.ts'
import { isDeepEqual } from '../collections/deep-equal.ts'
import type { Node } from '../model/node/node.ts'
import { type ClusterAnalysisInput, getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { type ChangedCluster, findNodeInOldRevision } from './comparison.ts'

/** Returns the new revision of the cluster as the analysis layer uses it, with the saved tokens of existing nodes. */
export const toSimulatedClusterAfterChange: (change: ChangedCluster) => SimulatedCluster = memoize(change => {
  const projection = getClusterAnalysisInput(change.afterWithGateways)
  const nodes = projection.topology.nodes.map((ringNode, index) => {
    const before = findNodeInOldRevision(change, projection.nodes[index]!)
    const saved = before === projection.nodes[index] ? undefined : before && findOwnTokens(before)
    return saved && ringNode.tokenCount > 0 ? { ...ringNode, tokens: saved, tokenCount: saved.length } : ringNode
  })
  if (nodes.every((node, index) => node === projection.topology.nodes[index])) return projection.simulated
  const { ring: _, ...simulated } = projection.simulated
  const topology = createTopology(nodes)
  const ring = resolveTokenRing(topology, simulated.partitioner)
  return { ...simulated, topology, ...(ring.kind === 'ring' ? { ring: ring.ring } : {}) }
})

/**
 * Returns the known tokens of a node. An initial_token in a file that several nodes share is ignored, because at most
 * one of them can own it.
 */
function findOwnTokens({ tokens, yamlIsShared, yaml }: Node): readonly bigint[] | undefined {
  if (tokens.kind !== 'known' || (yamlIsShared && tokens.span?.file === yaml?.file)) return undefined
  return tokens.value
}

/** The token rings of all nodes before and after a change. Joining nodes are treated as if they had joined. */
export interface RingsBeforeAndAfter {
  readonly before: TokenRing
  readonly after: TokenRing
  /** For each node index in the new topology, the index of the same node in the old one, or -1 for an added node. */
  readonly previousIndexes: Int32Array
}

/** Builds both rings. Returns undefined if the tokens or the location of any node are unknown. */
export const buildRingsBeforeAndAfter: (change: ChangedCluster) => RingsBeforeAndAfter | undefined = memoize(change => {
  const oldProjection = getClusterAnalysisInput(change.before)
  const newProjection = getClusterAnalysisInput(change.after)
  const hasAllNodes = ({ nodes }: ClusterAnalysisInput, allNodes: readonly Node[]) => nodes.length === allNodes.length
  if (!hasAllNodes(oldProjection, change.before.nodes) || !hasAllNodes(newProjection, change.after.nodes))
    return undefined
  const before = buildRing(oldProjection, node => findOwnTokens(node))
  const after = buildRing(newProjection, node => {
    const previous = findNodeInOldRevision(change, node)
    return (previous && findOwnTokens(previous)) ?? findOwnTokens(node)
  })
  if (!before?.shares || !after?.shares || before.partitioner !== after.partitioner) return undefined
  const oldIndexes = new Map(oldProjection.nodes.map((node, index) => [node, index]))
  const previousIndexes = Int32Array.from(
    newProjection.nodes,
    node => oldIndexes.get(findNodeInOldRevision(change, node)!) ?? -1,
  )
  return { before, after, previousIndexes }
})

function buildRing(
  { nodes, topology, simulated }: ClusterAnalysisInput,
  getTokens: (node: Node) => readonly bigint[] | undefined,
): TokenRing | undefined {
  const owners: RingNode[] = []
  for (const [index, ringNode] of topology.nodes.entries()) {
    const tokens = getTokens(nodes[index]!)
    if (!tokens) return undefined
    owners.push({ ...ringNode, tokens, tokenCount: tokens.length })
  }
  const ring = resolveTokenRing(owners, simulated.partitioner)
  return ring.kind === 'ring' ? ring.ring : undefined
}

/**
 * Returns true if two clusters agree in everything that determines where the replicas are and which nodes serve
 * requests. The routes between the nodes are not compared, so the caller has to compare the meshes.
 */
export function hasSameRing(a: SimulatedCluster, b: SimulatedCluster): boolean {
  if (a === b) return true

  // The nodes are matched by their position in the list, so the same nodes in another order can count as a difference.
  const isSameNode = (left: RingNode, right: RingNode | undefined) =>
    left.datacenter === right?.datacenter &&
    left.rack === right.rack &&
    left.zone === right.zone &&
    left.tokenCount === right.tokenCount &&
    left.coordinates === right.coordinates &&
    (left.tokens === right.tokens || String(left.tokens) === String(right.tokens))

  return (
    a.topology.nodes.length === b.topology.nodes.length &&
    a.topology.nodes.every((node, index) => isSameNode(node, b.topology.nodes[index])) &&
    a.partitioner === b.partitioner &&
    a.paxos === b.paxos &&
    isDeepEqual(a.topologyChanges, b.topologyChanges) &&
    a.version === b.version &&
    [...(a.joiningDatacenters ?? [])].join() === [...(b.joiningDatacenters ?? [])].join()
  )
}
