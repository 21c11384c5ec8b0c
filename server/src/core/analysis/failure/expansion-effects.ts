/**
 * Evaluates the effect of adding one node, rack or replica. Compares the minimal cut sets of nodes and racks before and
 * after, as far as racks and replication factors determine them.
 */

import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { findCutSetsWithoutTokens } from '../cut-sets/cut-sets-without-tokens.ts'
import { listReplicaThresholds, type MinimalCutSets } from '../cut-sets/failure-units.ts'
import { type ClientRequest, getRequestRequirements } from '../requests/request-requirements.ts'
import { type ClusterTopology, createTopology, type RingNode, type RingReplication } from '../ring/cluster-topology.ts'

export type ClusterExpansion =
  /** One node in the datacenter's smallest rack. */
  | { readonly kind: 'node'; readonly datacenter: string; readonly rack: string }
  /** A new rack with as many nodes as the datacenter's smallest rack. */
  | { readonly kind: 'rack'; readonly datacenter: string; readonly nodes: number }
  /** An RF increase of one. With SimpleStrategy it applies to the whole cluster. */
  | { readonly kind: 'replica'; readonly datacenter: string | null }

export interface ClusterExpansionEffect {
  readonly expansion: ClusterExpansion
  /** The minimal cut sets without and with the expansion. Sizes are for the worst token assignment. */
  readonly before: { readonly nodes: MinimalCutSets; readonly racks: MinimalCutSets }
  readonly after: { readonly nodes: MinimalCutSets; readonly racks: MinimalCutSets }
  /**
   * Whether the expansion makes a minimal cut set larger, and whether it makes one smaller. An extra replica can do the
   * latter, because it also raises the number of replicas needed.
   */
  readonly isBetter: boolean
  readonly isWorse: boolean
}

/**
 * Evaluates every expansion by one node, rack or replica, for one request on one keyspace. Returns an empty list if
 * Cassandra rejects the request.
 */
export function evaluateClusterExpansions(
  topology: ClusterTopology,
  replication: RingReplication,
  request: ClientRequest,
  series: VersionSeries,
): readonly ClusterExpansionEffect[] {
  const before = findCutSets(topology, replication, request, series)
  if (!before) return []
  return listExpansions(topology, replication).flatMap(expansion => {
    const after = findCutSets(addNodes(topology, expansion), addReplica(replication, expansion), request, series)
    if (!after) return []
    const compare = (kind: 'nodes' | 'racks') =>
      (after[kind].size ?? Number.POSITIVE_INFINITY) - (before[kind].size ?? Number.POSITIVE_INFINITY)
    const changes = [compare('nodes'), compare('racks')]
    return [
      {
        expansion,
        before,
        after,
        isBetter: changes.some(change => change > 0),
        isWorse: changes.some(change => change < 0),
      },
    ]
  })
}

function findCutSets(
  topology: ClusterTopology,
  replication: RingReplication,
  request: ClientRequest,
  series: VersionSeries,
): ClusterExpansionEffect['before'] | undefined {
  const result = getRequestRequirements(request, replication, series)
  if (result.kind === 'refused') return undefined
  const thresholds = listReplicaThresholds(result.requirements)
  const findForKind = (kind: 'nodes' | 'racks') =>
    findCutSetsWithoutTokens({ topology, replication, kind, clientDatacenter: request.datacenter }, thresholds)
  return { nodes: findForKind('nodes'), racks: findForKind('racks') }
}

function listExpansions(topology: ClusterTopology, replication: RingReplication): readonly ClusterExpansion[] {
  const expansions: ClusterExpansion[] = []
  topology.datacenters.forEach((datacenter, index) => {
    if (replication.kind === 'networkTopology' && !replication.rfByDatacenter.get(datacenter)?.total) return
    const racks = topology.racks
      .map((rack, i) => ({ ...rack, nodes: topology.ownersByRack[i]!.length }))
      .filter(rack => rack.datacenter === index && rack.nodes > 0)
      .sort((a, b) => a.nodes - b.nodes)
    const smallest = racks[0]
    if (!smallest) return
    expansions.push(
      { kind: 'node', datacenter, rack: smallest.name },
      { kind: 'rack', datacenter, nodes: smallest.nodes },
    )
    if (replication.kind === 'networkTopology') expansions.push({ kind: 'replica', datacenter })
  })
  if (replication.kind === 'simple') expansions.push({ kind: 'replica', datacenter: null })
  return expansions
}

function addNodes(topology: ClusterTopology, expansion: ClusterExpansion): ClusterTopology {
  if (expansion.kind === 'replica') return topology
  const { datacenter } = expansion
  const count = expansion.kind === 'node' ? 1 : expansion.nodes
  const rack =
    expansion.kind === 'node'
      ? expansion.rack
      : findUnusedName('rack', new Set(topology.racks.map(existing => existing.name)))
  const names = new Set(topology.nodes.map(node => node.name))
  const newNodes: RingNode[] = []
  for (let i = 0; i < count; i++) {
    const name = findUnusedName('node', names)
    names.add(name)
    newNodes.push({
      name,
      datacenter,
      rack,
      tokenCount: topology.nodes.find(node => node.datacenter === datacenter)?.tokenCount ?? 1,
    })
  }
  return createTopology([...topology.nodes, ...newNodes])
}

function findUnusedName(prefix: string, taken: ReadonlySet<string>): string {
  for (let i = 1; ; i++) if (!taken.has(`${prefix} ${i} more`)) return `${prefix} ${i} more`
}

function addReplica(replication: RingReplication, expansion: ClusterExpansion): RingReplication {
  if (expansion.kind !== 'replica') return replication
  if (replication.kind === 'simple')
    return { ...replication, rf: { ...replication.rf, total: replication.rf.total + 1 } }
  const rfByDatacenter = new Map(replication.rfByDatacenter)
  const rf = rfByDatacenter.get(expansion.datacenter!)!
  rfByDatacenter.set(expansion.datacenter!, { ...rf, total: rf.total + 1 })
  return { ...replication, rfByDatacenter }
}
