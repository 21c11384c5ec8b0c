/**
 * The ring after an edit: a node that has joined keeps the tokens that it has, whatever its files ask for, and those
 * that come own theirs once they have joined.
 */
import type { SimulatedCluster } from '../analysis/failure/cluster-view.ts'
import { createTopology, type RingNode } from '../analysis/ring/cluster-shape.ts'
import { resolveTokenRing, type TokenRing } from '../analysis/ring/token-ring.ts'
import { memoize } from '../cache/memo.ts'
import type { Node } from '../model/node/node.ts'
import { type ClusterProjection, projectCluster } from '../simulation/cluster-projection.ts'
import { type ChangedCluster, findPreviousNode } from './comparison.ts'

/** The cluster after the edit as the analysis sees it. */
export const projectChangedCluster: (change: ChangedCluster) => SimulatedCluster = memoize(change => {
  const projection = projectCluster(change.after)
  const nodes = projection.topology.nodes.map((ringNode, index) => {
    const before = findPreviousNode(change, projection.nodes[index]!)
    const saved = before === projection.nodes[index] ? undefined : before && findOwnTokens(before)
    return saved && ringNode.tokenCount > 0 ? { ...ringNode, tokens: saved, tokenCount: saved.length } : ringNode
  })
  if (nodes.every((node, index) => node === projection.topology.nodes[index])) return projection.simulated
  const { ring: _, ...simulated } = projection.simulated
  const topology = createTopology(nodes)
  const ring = resolveTokenRing(topology, simulated.partitioner)
  return { ...simulated, topology, ...(ring.kind === 'ring' ? { ring: ring.ring } : {}) }
})

/** An initial_token in a file of several nodes can be that of one of them at most. */
function findOwnTokens({ tokens, yamlIsShared, yaml }: Node): readonly bigint[] | undefined {
  if (tokens.kind !== 'known' || (yamlIsShared && tokens.span?.file === yaml?.file)) return undefined
  return tokens.value
}

/** Whose data is where: rings of all nodes before and after, those that join counted as if they had. */
export interface RingChange {
  readonly before: TokenRing
  readonly after: TokenRing
  /** Of a node of `after`, by its place in the shape, that in `before`; -1 for a new one. */
  readonly previousIndexes: Int32Array
}

/** Undefined where the tokens or places of some node are not known. */
export const buildRingChange: (change: ChangedCluster) => RingChange | undefined = memoize(change => {
  const oldProjection = projectCluster(change.before)
  const newProjection = projectCluster(change.after)
  const hasAllNodes = ({ nodes }: ClusterProjection, allNodes: readonly Node[]) => nodes.length === allNodes.length
  if (!hasAllNodes(oldProjection, change.before.nodes) || !hasAllNodes(newProjection, change.after.nodes))
    return undefined
  const before = buildRing(oldProjection, node => findOwnTokens(node))
  const after = buildRing(newProjection, node => {
    const previous = findPreviousNode(change, node)
    return (previous && findOwnTokens(previous)) ?? findOwnTokens(node)
  })
  if (!before?.shares || !after?.shares || before.partitioner !== after.partitioner) return undefined
  const oldIndexes = new Map(oldProjection.nodes.map((node, index) => [node, index]))
  const previousIndexes = Int32Array.from(
    newProjection.nodes,
    node => oldIndexes.get(findPreviousNode(change, node)!) ?? -1,
  )
  return { before, after, previousIndexes }
})

function buildRing(
  { nodes, topology, simulated }: ClusterProjection,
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

/** Whether nothing that decides where data lie, or who reaches whom, differs. */
export function hasSameLayout(a: SimulatedCluster, b: SimulatedCluster): boolean {
  if (a === b) return true
  const isSameNode = (left: RingNode, right: RingNode | undefined) =>
    left.datacenter === right?.datacenter &&
    left.rack === right.rack &&
    left.tokenCount === right.tokenCount &&
    left.coordinates === right.coordinates &&
    (left.tokens === right.tokens || String(left.tokens) === String(right.tokens))
  return (
    a.topology.nodes.length === b.topology.nodes.length &&
    a.topology.nodes.every((node, index) => isSameNode(node, b.topology.nodes[index])) &&
    a.partitioner === b.partitioner &&
    a.paxos === b.paxos &&
    a.version === b.version &&
    [...(a.joiningDatacenters ?? [])].join() === [...(b.joiningDatacenters ?? [])].join()
  )
}
