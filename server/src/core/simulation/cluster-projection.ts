/**
 * A cluster as the analysis room takes it: nodes with places and tokens, replication of keyspaces. What had to be
 * assumed is said.
 */

import type { ClusterView, KeyspaceView } from '../analysis/failure/cluster-view.ts'
import type { Network } from '../analysis/network/reachability.ts'
import {
  type ClusterShape,
  clusterShape,
  type Partitioner,
  type Replication,
  type RingNode,
} from '../analysis/ring/cluster-shape.ts'
import type { RingAllocation } from '../analysis/ring/drawn-rings.ts'
import { tokenRing } from '../analysis/ring/token-ring.ts'
import { LruCache } from '../cache/lru-cache.ts'
import { memo } from '../cache/memo.ts'
import { isDeepEqual } from '../collections/deep-equal.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { say } from '../format/say.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { factorsOf } from '../model/keyspace/factors.ts'
import { networkOf } from '../model/mesh/mesh-network.ts'
import { isWhollyKnown } from '../model/mesh/network-notes.ts'
import type { Node } from '../model/node/node.ts'
import { numberSetting, textSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { writtenAt } from '../source/rendered-file.ts'
import { joiningNodes } from './joining-nodes.ts'
import { sayNetworkNote } from './network-words.ts'
import type { UnknownFact } from './simulated-loss.ts'

/** A missing fact, and the file that could have told it. */
export interface MissingFact extends UnknownFact {
  readonly file?: string
}

/** All that the analysis goes by: plain data, the same object while edits leave it as it is. */
interface AnalysedCluster {
  readonly view: ClusterView
  readonly shape: ClusterShape
  readonly network: Network | undefined
  /** There are WireGuard files, and nothing of the way between any two nodes is a guess. */
  readonly networkIsKnown: boolean
}

export interface ClusterProjection extends AnalysedCluster {
  /** Nodes in the order of the shape; those without a known datacenter are left out. */
  readonly nodes: readonly Node[]
  readonly keyspaces: readonly KeyspaceView[]
  /** Taken for granted in every answer. */
  readonly assuming: readonly string[]
  readonly unknown: readonly MissingFact[]
}

/**
 * Tokens that a node is taken to have when its files do not say how many: the number that Cassandra ships with since
 * 4.0.
 */
const usualTokenCount = 16

/** The datacenter of each node that has one, in the order of the cluster's nodes. In a scenario it may be assumed. */
function placeNodes({ nodes, datacenters }: Cluster): ReadonlyMap<Node, string> {
  const names = new Map(datacenters.flatMap(({ name, nodes }) => nodes.map(node => [node, name] as const)))
  return new Map(nodes.flatMap(node => (names.has(node) ? [[node, names.get(node)!] as const] : [])))
}

/** By cluster name. Only the clusters that are being edited need an entry. */
const recentInputs = new LruCache<string, AnalysedCluster>(4)

/**
 * Most edits create a new Cluster with the same topology. Returning the previous, equal input keeps the placements and
 * cut sets that are memoized on it, which saves about 40% of the pass that follows an edit at 5,000 nodes.
 */
function internAnalysisInput(cluster: Cluster): AnalysedCluster {
  const input = createAnalysisInput(cluster)
  const previous = recentInputs.get(cluster.name)
  return previous && isDeepEqual(previous, input) ? previous : recentInputs.set(cluster.name, input)
}

function createAnalysisInput(cluster: Cluster): AnalysedCluster {
  const datacenterOf = placeNodes(cluster)
  const nodes = [...datacenterOf.keys()]
  const joining = joiningNodes(cluster)
  const shape = clusterShape(nodes.map(node => ringNodeOf(node, datacenterOf.get(node)!, joining.nodes.has(node))))
  const mesh = networkOf(cluster, nodes)
  const network = mesh && { ...mesh.network, assuming: mesh.notes.map(sayNetworkNote) }
  return {
    view: {
      ...viewOfRing(shape, nodes),
      release: cluster.release.line,
      ...(network ? { network } : {}),
      ...joiningView(joining),
    },
    shape,
    network,
    networkIsKnown: mesh !== undefined && isWhollyKnown(mesh.notes),
  }
}

/** A cluster's facts for the analysis; the same object for the same cluster. */
export const projectCluster: (cluster: Cluster) => ClusterProjection = memo(cluster => {
  const nodes = [...placeNodes(cluster).keys()]
  const { keyspaces, unread } = viewsOfKeyspaces(cluster)
  const joining = joiningNodes(cluster)
  return {
    ...internAnalysisInput(cluster),
    nodes,
    keyspaces,
    assuming: assumptionsOf(nodes, joining, keyspaces),
    unknown: [...missingFacts(cluster, nodes), ...unread],
  }
})

type Joining = ReturnType<typeof joiningNodes>

function joiningView({ datacenters }: Joining): Pick<ClusterView, 'joining'> {
  return datacenters.size > 0 ? { joining: datacenters } : {}
}

function viewOfRing(
  shape: ClusterShape,
  nodes: readonly Node[],
): Pick<ClusterView, 'shape' | 'partitioner' | 'paxos' | 'ring' | 'allocation'> {
  const partitioner = partitionerOf(nodes)
  const ring = tokenRing(shape, partitioner)
  const allocation = allocationOf(nodes)
  return {
    shape,
    partitioner,
    paxos: nodes.some(hasSecondPaxos) ? 'v2' : 'v1',
    ...(ring.kind === 'ring' && nodes.length > 0 ? { ring: ring.ring } : {}),
    ...(allocation ? { allocation } : {}),
  }
}

/** What the files should tell of nodes, and do not. */
function missingFacts(cluster: Cluster, nodes: readonly Node[]): readonly MissingFact[] {
  const isUnknown = (fact: Fact<unknown>) => fact.kind !== 'known'
  const elsewhere = { fact: 'other nodes', why: 'a seed list names a host that is not among these nodes' }
  return [
    ...cluster.nodes
      .filter(({ location }) => isUnknown(location.datacenter))
      .map(node => missing(`datacenter of ${node.name}`, node.location.datacenter, node)),
    ...(cluster.mayHaveNodesElsewhere ? [elsewhere] : []),
    ...nodes
      .filter(({ location }) => isUnknown(location.rack) && !isUnknown(location.datacenter))
      .map(node => missing(`rack of ${node.name}`, node.location.rack, node)),
    // Asked for by foretell.yaml, and yet not known: the simulator says of the others that theirs are missing.
    ...nodes
      .filter(({ declared, tokens }) => declared.tokens !== undefined && isUnknown(tokens))
      .map(node => missing(`tokens of ${node.name}`, node.tokens, node)),
  ]
}

function assumptionsOf(
  nodes: readonly Node[],
  joining: Joining,
  keyspaces: readonly KeyspaceView[],
): readonly string[] {
  const rackless = nodes.filter(({ location }) => location.rack.kind !== 'known')
  const countless = nodes.filter(({ tokens, tokenCount }) => tokens.kind !== 'known' && tokenCount.kind !== 'known')
  const isSimple = keyspaces.some(({ replication }) => replication.kind === 'simple')
  return [
    rackless.length > 0 && say`The rack of ${rackless} is unknown, so [it is|they are] treated as a single rack.`,
    countless.length > 0 && say`${countless} [has|have] ${String(usualTokenCount)} tokens.`,
    joining.nodes.size > 0 && say`${[...joining.nodes]} [is|are] new and [has|have] no data yet.`,
    joining.datacenters.size > 0 &&
      isSimple &&
      say`SimpleStrategy replicas in ${[...joining.datacenters]} already have their data.`,
  ].filter(text => text !== false)
}

/** Keyspaces whose replication is known, and what is missing of the others. */
function viewsOfKeyspaces(cluster: Cluster): {
  readonly keyspaces: readonly KeyspaceView[]
  readonly unread: readonly MissingFact[]
} {
  const keyspaces: KeyspaceView[] = []
  const unread: MissingFact[] = []
  for (const keyspace of cluster.keyspaces) {
    const replication = replicationView(keyspace)
    if (!replication.ok)
      unread.push({
        fact: `replication of ${keyspace.name}`,
        why: replication.error,
        file: writtenAt(keyspace.statement).file.path,
      })
    else keyspaces.push({ name: keyspace.name, replication: replication.value })
  }
  return { keyspaces, unread }
}

function ringNodeOf(node: Node, datacenter: string, isNew: boolean): RingNode {
  const place = {
    name: node.name,
    datacenter,
    rack: knownValue(node.location.rack) ?? '',
  }
  if (isNew) return { ...place, tokenCount: 0, tokens: [], coordinates: false }
  // An initial_token in a file of several nodes can be that of one of them at most.
  const shared = node.yamlIsShared && node.tokens.kind === 'known' && node.tokens.span?.file === node.yaml?.file
  const tokens = shared ? undefined : knownValue(node.tokens)
  return {
    ...place,
    tokenCount: tokens?.length ?? knownValue(node.tokenCount) ?? usualTokenCount,
    ...(tokens ? { tokens } : {}),
  }
}

/** Replication with the factors that the release gives it in its own cluster. */
export function replicationView(keyspace: Keyspace): Result<Replication> {
  const { replication } = keyspace
  switch (replication.kind) {
    case 'simple': {
      const factor = knownValue(replication.factor)
      return factor
        ? ok({ kind: 'simple', factor: { all: factor.total, transient: factor.transient } })
        : err(whyUnknown(replication.factor))
    }
    case 'network-topology': {
      const factors = factorsOf(keyspace)
      if (factors)
        return ok({
          kind: 'networkTopology',
          factors: new Map([...factors].map(([name, { total, transient }]) => [name, { all: total, transient }])),
        })
      const first = replication.factors.find(({ factor }) => factor.kind !== 'known')
      return err(whyUnknown(first?.factor ?? replication.otherDatacenters))
    }
    case 'local':
      return ok({ kind: 'local' })
    case 'unrecognised':
      return ok({ kind: 'unrecognised', name: replication.className })
  }
}

function whyUnknown(fact: Fact<unknown>): string {
  return fact.kind === 'unknown' ? fact.why : 'no replication factor is set'
}

function missing(fact: string, answer: Fact<unknown>, node: Node): MissingFact {
  const file = node.files[0]?.path
  return {
    fact,
    why: answer.kind === 'unknown' ? answer.why : 'no file states it',
    ...(file === undefined ? {} : { file }),
  }
}

function partitionerOf(nodes: readonly Node[]): Partitioner {
  const names = new Set<string>()
  for (const { partitioner } of nodes) if (partitioner.kind === 'known') names.add(partitioner.value)
  if (names.size === 0) return 'murmur3'
  if (names.size > 1) return 'other'
  if (names.has('Murmur3Partitioner')) return 'murmur3'
  return names.has('RandomPartitioner') ? 'random' : 'other'
}

const hasSecondPaxos: (node: Node) => boolean = memo(node =>
  /^v2/i.test(knownValue(textSetting(node, 'paxos_variant')) ?? ''),
)

const allocationFactor: (node: Node) => number | undefined = memo(node =>
  knownValue(numberSetting(node, 'allocate_tokens_for_local_replication_factor')),
)

/** How nodes without known tokens would get theirs: as the first node says. */
function allocationOf(nodes: readonly Node[]): RingAllocation | undefined {
  const factor = nodes.map(allocationFactor).find(value => value !== undefined)
  return factor === undefined || factor < 1 ? undefined : { kind: 'replicationAware', localReplicationFactor: factor }
}
