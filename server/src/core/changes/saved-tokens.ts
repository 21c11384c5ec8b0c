/**
 * The ring after an edit: a node that has joined keeps the tokens that it has, whatever its files ask for, and those
 * that come own theirs once they have joined.
 */
import type { ClusterView } from '../analysis/failure/cluster-view.ts'
import { clusterShape, type RingNode } from '../analysis/ring/cluster-shape.ts'
import { type TokenRing, tokenRing } from '../analysis/ring/token-ring.ts'
import { memo } from '../cache/memo.ts'
import type { Node } from '../model/node/node.ts'
import { type ClusterProjection, projectCluster } from '../simulation/cluster-projection.ts'
import { type ChangedCluster, nodeBefore } from './comparison.ts'

/** The cluster after the edit as the analysis sees it. */
export const viewAfter: (change: ChangedCluster) => ClusterView = memo(change => {
  const projection = projectCluster(change.after)
  const nodes = projection.shape.nodes.map((ringNode, at) => {
    const before = nodeBefore(change, projection.nodes[at]!)
    const saved = before === projection.nodes[at] ? undefined : before && ownTokens(before)
    return saved && ringNode.tokenCount > 0 ? { ...ringNode, tokens: saved, tokenCount: saved.length } : ringNode
  })
  if (nodes.every((node, at) => node === projection.shape.nodes[at])) return projection.view
  const { ring: _, ...view } = projection.view
  const shape = clusterShape(nodes)
  const ring = tokenRing(shape, view.partitioner)
  return { ...view, shape, ...(ring.kind === 'ring' ? { ring: ring.ring } : {}) }
})

/** An initial_token in a file of several nodes can be that of one of them at most. */
function ownTokens({ tokens, yamlIsShared, yaml }: Node): readonly bigint[] | undefined {
  if (tokens.kind !== 'known' || (yamlIsShared && tokens.span?.file === yaml?.file)) return undefined
  return tokens.value
}

/** Whose data is where: rings of all nodes before and after, those that join counted as if they had. */
export interface RingsOfData {
  readonly before: TokenRing
  readonly after: TokenRing
  /** Of a node of `after`, by its place in the shape, that in `before`; -1 for a new one. */
  readonly placeBefore: Int32Array
}

/** Undefined where the tokens or places of some node are not known. */
export const ringsOfData: (change: ChangedCluster) => RingsOfData | undefined = memo(change => {
  const was = projectCluster(change.before)
  const is = projectCluster(change.after)
  const isWhole = ({ nodes }: ClusterProjection, all: readonly Node[]) => nodes.length === all.length
  if (!isWhole(was, change.before.nodes) || !isWhole(is, change.after.nodes)) return undefined
  const before = ringOfNodes(was, node => ownTokens(node))
  const after = ringOfNodes(is, node => {
    const old = nodeBefore(change, node)
    return (old && ownTokens(old)) ?? ownTokens(node)
  })
  if (!before?.shares || !after?.shares || before.partitioner !== after.partitioner) return undefined
  const places = new Map(was.nodes.map((node, at) => [node, at]))
  const placeBefore = Int32Array.from(is.nodes, node => places.get(nodeBefore(change, node)!) ?? -1)
  return { before, after, placeBefore }
})

function ringOfNodes(
  { nodes, shape, view }: ClusterProjection,
  tokensOf: (node: Node) => readonly bigint[] | undefined,
): TokenRing | undefined {
  const owners: RingNode[] = []
  for (const [at, ringNode] of shape.nodes.entries()) {
    const tokens = tokensOf(nodes[at]!)
    if (!tokens) return undefined
    owners.push({ ...ringNode, tokens, tokenCount: tokens.length })
  }
  const ring = tokenRing(owners, view.partitioner)
  return ring.kind === 'ring' ? ring.ring : undefined
}

/** Whether nothing that decides where data lie, or who reaches whom, differs. */
export function isPlacedAlike(a: ClusterView, b: ClusterView): boolean {
  if (a === b) return true
  const alike = (one: RingNode, other: RingNode | undefined) =>
    one.datacenter === other?.datacenter &&
    one.rack === other.rack &&
    one.tokenCount === other.tokenCount &&
    one.coordinates === other.coordinates &&
    (one.tokens === other.tokens || String(one.tokens) === String(other.tokens))
  return (
    a.shape.nodes.length === b.shape.nodes.length &&
    a.shape.nodes.every((node, at) => alike(node, b.shape.nodes[at])) &&
    a.partitioner === b.partitioner &&
    a.paxos === b.paxos &&
    a.release === b.release &&
    [...(a.joining ?? [])].join() === [...(b.joining ?? [])].join()
  )
}
