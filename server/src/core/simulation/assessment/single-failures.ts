/**
 * Lists the single failures of a cluster. Failures that have the same effect on every request are listed once, so that
 * a large cluster needs only a few simulations.
 */

import { classifyNodes } from '../../analysis/cut-sets/restart-batches.ts'
import { isIrregular } from '../../analysis/failure/gossip-views.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import { listDoubtedClusters } from '../../analysis/failure/simulated-cluster.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import {
  type Failure,
  type FailureUnit,
  formatTunnelName,
  getTunnelId,
  listGateways,
  listUsedTunnels,
  type NetworkModel,
  noFailure,
  resolveFailureUnits,
  usesTunnel,
} from '../../analysis/network/reachability.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { type ClusterTopology, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { DependencyScope } from '../requests/dependencies.ts'
import { listDependencies } from '../requests/dependencies.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'
import { toFailureUnit } from '../wording/unit-names.ts'
import type { OutcomeBasis } from './simulated-failure.ts'

export interface UnitFailure {
  readonly unit: FailureUnit
  readonly failure: Failure
}

export interface UnitFailures {
  /** Empty if the cluster has no such unit. */
  readonly failures: readonly UnitFailure[]
  /** There are more failures than can be simulated, and the rest may have other effects. */
  readonly isTruncated: boolean
}

const maxFailures = 300
/** In a mesh where most nodes differ in what they reach, each failure takes time quadratic in their number. */
const maxFailuresInIrregularMesh = 10

/**
 * Nodes with the same rack and routes have the same effect, unless `dependsOnTokens` is set: with known tokens, nodes
 * that are already down, views, and local levels on SimpleStrategy tell them apart.
 */
export const listSingleFailures: (
  cluster: SimulatedCluster,
  kind: FailureKind,
  dependsOnTokens: boolean,
) => UnitFailures = memoizeWithKey(
  (cluster: SimulatedCluster, kind: FailureKind, dependsOnTokens: boolean) => {
    const failures: UnitFailure[] = []
    const limit = isIrregular(cluster, noFailure) ? maxFailuresInIrregularMesh : maxFailures
    for (const unit of listDistinctUnits(cluster, kind, dependsOnTokens)) {
      if (failures.length === limit) return { failures, isTruncated: true }
      failures.push({ unit, failure: resolveFailureUnits(cluster.topology, cluster.network, [unit]).failure })
    }
    return { failures, isTruncated: false }
  },
  (cluster, kind, dependsOnTokens) => [cluster, kind, dependsOnTokens && cluster.ring !== undefined],
)

/** Checks whether it matters for a request which nodes share a token range. */
export function distinguishesNodes(basis: OutcomeBasis, request: ClientRequest, scope?: DependencyScope): boolean {
  const countsLocally = ({ replication, level }: Pick<ClientRequest, 'replication' | 'level'>): boolean =>
    replication.kind === 'simple' && (isLocalLevel(level) || level === 'EACH_QUORUM')
  return (
    Boolean(basis.savedState?.down.length) ||
    countsLocally(request) ||
    listDependencies(basis, request, scope).some(dependency => dependency.kind === 'views' || countsLocally(dependency))
  )
}

function listDistinctUnits(
  cluster: SimulatedCluster,
  kind: FailureKind,
  dependsOnTokens: boolean,
): Iterable<FailureUnit> {
  const { topology, network, ring } = cluster
  const selectNodes = (perClass: number): readonly number[] => {
    const sample = sampleNodes(cluster, perClass)
    return dependsOnTokens && ring ? unique([...sample, ...topology.nodes.keys()]) : sample
  }
  if (kind === 'node') return selectNodes(1).map(node => ({ kind, name: topology.nodes[node]!.name }))
  if (kind === 'tunnel') return network ? listTunnels(network, topology.nodes.length, selectNodes(2)) : []
  return listUnits(cluster, kind)
}

/** Lists every unit of a kind. */
export function listUnits({ topology, network }: SimulatedCluster, kind: FailureKind): readonly FailureUnit[] {
  switch (kind) {
    case 'node':
      return topology.nodes.map(({ name }) => ({ kind, name }))
    case 'rack':
      return listRacks(topology)
    case 'zone':
      return listZones(topology)
    case 'datacenter':
      return topology.datacenters.flatMap(name => (name === unknownDatacenter ? [] : { kind, name }))
    case 'link':
      return listLinks(topology)
    case 'gateway':
      return network ? listGateways(network).map(host => ({ kind, name: network.hosts[host]! })) : []
    case 'tunnel':
      return network ? listUsedTunnels(network).map(id => toFailureUnit(kind, formatTunnelName(network.hosts, id))) : []
  }
}

/** Checks whether a unit is the only rack of its datacenter, or the only datacenter of its cluster. */
export function isOnlyUnit({ racks, datacenters }: ClusterTopology, unit: FailureUnit): boolean {
  if (unit.kind === 'datacenter') return datacenters.filter(name => name !== unknownDatacenter).length === 1
  const index = unit.kind === 'rack' ? datacenters.indexOf(unit.datacenter) : undefined
  return racks.filter(({ name, datacenter }) => datacenter === index && name !== '').length === 1
}

export function listZones({ nodes }: ClusterTopology): readonly FailureUnit[] {
  return unique(nodes.flatMap(({ zone }) => zone ?? []))
    .sort()
    .map(name => ({ kind: 'zone', name }))
}

export function listLinks({ datacenters }: ClusterTopology): readonly FailureUnit[] {
  const names = datacenters.filter(name => name !== unknownDatacenter)
  return names.flatMap((a, index) => names.slice(index + 1).map(b => ({ kind: 'link', between: [a, b] }) as const))
}

/** The only rack of a datacenter comes last, because its failure is that of the datacenter. */
function listRacks(topology: ClusterTopology): readonly FailureUnit[] {
  const named = topology.racks.filter(({ name }) => name !== '')
  return [...groupBy(named, ({ datacenter }) => topology.datacenters[datacenter]!)]
    .sort(([, a], [, b]) => Number(a.length === 1) - Number(b.length === 1))
    .flatMap(([datacenter, racks]) => racks.map(({ name }) => ({ kind: 'rack', datacenter, rack: name }) as const))
}

function* listTunnels(network: NetworkModel, nodeCount: number, nodes: readonly number[]): Generator<FailureUnit> {
  const hosts = unique([...listGateways(network), ...nodes])
  for (const [index, b] of hosts.entries())
    for (const a of hosts.slice(0, index))
      if (usesTunnel(network, nodeCount, getTunnelId(network.hosts.length, a, b)))
        yield { kind: 'tunnel', between: [network.hosts[a]!, network.hosts[b]!].sort() as [string, string] }
}

/** Returns the first few nodes of each class of interchangeable nodes. */
function sampleNodes(cluster: SimulatedCluster, perClass: number): readonly number[] {
  const tables = [cluster, ...listDoubtedClusters(cluster).map(doubt => doubt.cluster)].map(each => classifyNodes(each))
  const classes = groupBy([...cluster.topology.nodes.keys()], node =>
    tables.map(classByNode => classByNode[node]).join(),
  )
  return [...classes.values()].flatMap(members => members.slice(0, perClass))
}
