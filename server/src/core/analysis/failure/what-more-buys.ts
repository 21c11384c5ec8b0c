/**
 * What one more node, rack or replica would buy: the smallest fatal sets of nodes and racks before and after, which
 * racks and factors alone decide.
 */

import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { findCutSetsWithoutTokens } from '../cut-sets/fatal-sets-without-tokens.ts'
import { listReplicaThresholds, type MinimalCutSets } from '../cut-sets/unit-rows.ts'
import { type ClientRequest, getRequirements } from '../requests/request-checks.ts'
import { type ClusterTopology, createTopology, type RingNode, type RingReplication } from '../ring/cluster-shape.ts'

export type Expansion =
  /** A node in the rack of the datacenter that has fewest. */
  | { readonly kind: 'node'; readonly datacenter: string; readonly rack: string }
  /** A rack of its own with as many nodes as the smallest rack of the datacenter. */
  | { readonly kind: 'rack'; readonly datacenter: string; readonly nodes: number }
  /** One more in the replication map (of all datacenters, with SimpleStrategy). */
  | { readonly kind: 'replica'; readonly datacenter: string | null }

export interface ExpansionEffect {
  readonly expansion: Expansion
  /** Smallest fatal sets without and with it; of racks and nodes. Sizes are for the worst assignment of tokens. */
  readonly before: { readonly nodes: MinimalCutSets; readonly racks: MinimalCutSets }
  readonly after: { readonly nodes: MinimalCutSets; readonly racks: MinimalCutSets }
  /**
   * Whether a larger loss is survived with it, and whether a smaller one becomes fatal (a replica more raises what is
   * required, too).
   */
  readonly isBetter: boolean
  readonly isWorse: boolean
}

/**
 * Every addition of one node, rack or replica, for one request on one keyspace; empty where the server refuses the
 * request.
 */
export function evaluateExpansions(
  topology: ClusterTopology,
  replication: RingReplication,
  request: ClientRequest,
  series: VersionSeries,
): readonly ExpansionEffect[] {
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
): ExpansionEffect['before'] | undefined {
  const result = getRequirements(request, replication, series)
  if (result.kind === 'refused') return undefined
  const thresholds = listReplicaThresholds(result.requirements)
  const findForKind = (kind: 'nodes' | 'racks') =>
    findCutSetsWithoutTokens({ topology, replication, kind, clientDatacenter: request.datacenter }, thresholds)
  return { nodes: findForKind('nodes'), racks: findForKind('racks') }
}

function listExpansions(topology: ClusterTopology, replication: RingReplication): readonly Expansion[] {
  const expansions: Expansion[] = []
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

function addNodes(topology: ClusterTopology, expansion: Expansion): ClusterTopology {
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

function addReplica(replication: RingReplication, expansion: Expansion): RingReplication {
  if (expansion.kind !== 'replica') return replication
  if (replication.kind === 'simple')
    return { ...replication, rf: { ...replication.rf, total: replication.rf.total + 1 } }
  const rfByDatacenter = new Map(replication.rfByDatacenter)
  const rf = rfByDatacenter.get(expansion.datacenter!)!
  rfByDatacenter.set(expansion.datacenter!, { ...rf, total: rf.total + 1 })
  return { ...replication, rfByDatacenter }
}
