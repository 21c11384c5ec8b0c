/**
 * The analysis room's own plain input: nodes with their places and tokens, and the replication of a keyspace. The model
 * room projects its facts into these types; nothing here knows of files or spans. What hangs together by datacenter and
 * rack is indexed once, in `clusterShape`.
 *
 * Overview of the room (all functions pure, all inputs plain, answers are facts: survival/ has the words):
 *
 * - who holds which range: `clusterShape`, `tokenRing`, `placementParts`; who holds a key: `tokenOfKey`
 * - what a request needs and what the server answers: `checksOf`, `answerTo`, `readSeesWrite`
 * - which copies count for it, where some datacenter is joining: `askedRequest`
 * - who talks to whom after a loss: `lossOf`, `coordinatorsAfter`
 * - what a loss does: `lossOutcomes`; one request: `requestJudge`; whatever the tokens are: `boundsOf`
 * - what breaks first: `resilienceRows`; what may restart together: `restartBatches`; what more would buy:
 *   `whatMoreBuys`
 * - rings as nodes allocate them: `allocateTokens`; when what happens: `timelineOf`
 * - how long and how much: `requestTime`, `hintBacklog`, `streamingTime`, `readLoad`, `cycleSeconds`
 */
import { memoize } from '../../cache/memo.ts'

/** The placeholder datacenter of nodes that no file places. */
export const unknownDatacenter = '(unknown)'

export interface RingNode {
  /** Unique within the cluster: answers name it. */
  readonly name: string
  readonly datacenter: string
  readonly rack: string
  /**
   * Every token of the node; missing when only their number is known. An empty list: the node owns nothing (join_ring
   * false, witness).
   */
  readonly tokens?: readonly bigint[]
  /** num_tokens; ignored when `tokens` is given. */
  readonly tokenCount: number
  /** False for a node that has yet to join: it takes no requests. */
  readonly coordinates?: false
}

export interface ReplicationFactor {
  /** All replicas, transient ones included (the 3 of `3/1`). */
  readonly total: number
  /** How many of them are transient (the 1 of `3/1`). */
  readonly transient: number
}

export type Replication =
  | { readonly kind: 'networkTopology'; readonly rfByDatacenter: ReadonlyMap<string, ReplicationFactor> }
  | { readonly kind: 'simple'; readonly rf: ReplicationFactor }
  /** LocalStrategy: every node holds its own rows; nothing is replicated. */
  | { readonly kind: 'local' }
  /** A strategy whose placement is not known here; `name` is what the keyspace says. */
  | { readonly kind: 'unrecognised'; readonly name: string }

/** The strategies that place replicas on a ring. */
export type RingReplication = Extract<Replication, { kind: 'networkTopology' | 'simple' }>

/** Murmur3: tokens -2^63 .. 2^63 - 1. Random: 0 .. 2^127 - 1. Any other has no ring width that is known here. */
export type Partitioner = 'murmur3' | 'random' | 'other'

/**
 * Nodes by datacenter and rack. Nodes, datacenters and racks are spoken of by index below; indexes follow the order of
 * `nodes`.
 */
export interface ClusterTopology {
  readonly nodes: readonly RingNode[]
  /** Datacenters by name, ascending by code unit. */
  readonly datacenters: readonly string[]
  readonly racks: readonly { readonly datacenter: number; readonly name: string }[]
  /** Of each node. */
  readonly datacenterByNode: Int32Array
  readonly rackByNode: Int32Array
  /** Nodes that own tokens, by datacenter; and by rack. */
  readonly ownersByDatacenter: readonly (readonly number[])[]
  readonly ownersByRack: readonly (readonly number[])[]
  /** Nodes of each datacenter that clients may ask: all that have joined, token owners or not. */
  readonly nodesByDatacenter: readonly (readonly number[])[]
  /** Position of each node in the order of names. */
  readonly nameRank: Int32Array
}

/** Whether a node owns tokens: one without is a coordinator only. */
export function ownsTokens(node: RingNode): boolean {
  return node.tokens ? node.tokens.length > 0 : node.tokenCount > 0
}

/** Indexes nodes by datacenter and rack. Racks of different datacenters are different racks, whatever their names. */
export function createTopology(nodes: readonly RingNode[]): ClusterTopology {
  const datacenters = [...new Set(nodes.map(node => node.datacenter))].sort(compareCodeUnits)
  const datacenterIndex = new Map(datacenters.map((name, index) => [name, index]))
  const rackIndex = new Map<string, number>()
  const racks: { datacenter: number; name: string }[] = []
  const datacenterByNode = new Int32Array(nodes.length)
  const rackByNode = new Int32Array(nodes.length)
  const ownersByDatacenter: number[][] = datacenters.map(() => [])
  const nodesByDatacenter: number[][] = datacenters.map(() => [])
  const ownersByRack: number[][] = []
  nodes.forEach((node, index) => {
    const datacenter = datacenterIndex.get(node.datacenter)!
    const key = `${datacenter}/${node.rack}`
    let rack = rackIndex.get(key)
    if (rack === undefined) {
      rack = racks.length
      rackIndex.set(key, rack)
      racks.push({ datacenter, name: node.rack })
      ownersByRack.push([])
    }
    datacenterByNode[index] = datacenter
    rackByNode[index] = rack
    if (node.coordinates !== false) nodesByDatacenter[datacenter]!.push(index)
    if (!ownsTokens(node)) return
    ownersByDatacenter[datacenter]!.push(index)
    ownersByRack[rack]!.push(index)
  })
  const order = nodes.map((_, index) => index).sort((a, b) => compareCodeUnits(nodes[a]!.name, nodes[b]!.name))
  const nameRank = new Int32Array(nodes.length)
  order.forEach((node, rank) => {
    nameRank[node] = rank
  })
  return {
    nodes,
    datacenters,
    racks,
    datacenterByNode,
    rackByNode,
    ownersByDatacenter,
    ownersByRack,
    nodesByDatacenter,
    nameRank,
  }
}

/**
 * Groups of racks that are in one datacenter and whose nodes have the same token counts. Each rack is the list of its
 * token owners, ordered by token count.
 */
export function groupInterchangeableRacks(topology: ClusterTopology): readonly (readonly (readonly number[])[])[] {
  const tokenCount = (node: number) => topology.nodes[node]!.tokenCount
  const groups = new Map<string, (readonly number[])[]>()
  for (const [rack, owners] of topology.ownersByRack.entries()) {
    const sorted = owners.toSorted((a, b) => tokenCount(a) - tokenCount(b))
    const key = `${topology.racks[rack]!.datacenter} ${sorted.map(tokenCount)}`
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(sorted)
  }
  return [...groups.values()]
}

export function compareCodeUnits(a: string, b: string): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

/**
 * The configured factor in a datacenter: 0 where the map leaves it out; the whole factor with SimpleStrategy, which
 * knows no datacenters.
 */
export function getDatacenterRf(replication: RingReplication, datacenter: string): number {
  return replication.kind === 'simple' ? replication.rf.total : (replication.rfByDatacenter.get(datacenter)?.total ?? 0)
}

/** Sum of all factors: what QUORUM and ALL count, whether or not so many nodes exist. */
export function getTotalRf(replication: RingReplication): number {
  if (replication.kind === 'simple') return replication.rf.total
  let sum = 0
  for (const rf of replication.rfByDatacenter.values()) sum += rf.total
  return sum
}

/** Two replications with the same text place and require the same. */
export const getReplicationKey = memoize((replication: Replication): string => {
  switch (replication.kind) {
    case 'simple':
      return `simple ${replication.rf.total}/${replication.rf.transient}`
    case 'networkTopology': {
      const entries = [...replication.rfByDatacenter].sort(([a], [b]) => compareCodeUnits(a, b))
      return `nts ${JSON.stringify(entries.map(([name, { total, transient }]) => [name, total, transient]))}`
    }
    case 'local':
      return 'local'
    case 'unrecognised':
      return `unrecognised ${replication.name}`
  }
})
