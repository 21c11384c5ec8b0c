/** The doubts that come from the network: replicas that are apart before any failure, and routes that are assumed. */

import { type FailureKind, isMeshKind } from '../../analysis/network/failure-kinds.ts'
import { routeCodes } from '../../analysis/network/reachability.ts'
import type { NodeRouteTable } from '../../analysis/network/route-table.ts'
import { getDistinctRoutes, getRouteBetweenNodes } from '../../analysis/network/route-table.ts'
import type { ClusterTopology } from '../../analysis/ring/cluster-topology.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { listensOnlyOnLoopback, spansHosts } from '../../model/cluster/loopback-nodes.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import { findIslands } from '../../model/cluster/seed-groups.ts'
import { listUncoveredSeeds } from '../../model/cluster/uncovered-seeds.ts'
import { isHostOverruled } from '../../model/mesh/broken-routes.ts'
import { assessTunnel } from '../../model/mesh/handshakes.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import { isInterfaceDown } from '../../model/mesh/node-faults.ts'
import type { RouteEnd, RouteFault } from '../../model/mesh/route-faults.ts'
import { broadcastsLoopback } from '../../model/node/loopback-seeds.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput, listRouteFaults } from '../scenario/cluster-projection.ts'
import { isOverruled } from './cluster-faults.ts'
import type { WorkspaceContext } from './cluster-gaps.ts'

export type NetworkDoubt =
  | { readonly reason: 'broken-route'; readonly cluster: Cluster; readonly fault: RouteFault }
  /** No route is at fault, but the tunnels do not come up. */
  | { readonly reason: 'split-datacenters'; readonly names: readonly [string, string]; readonly isProven: boolean }
  | {
      readonly reason: 'loopback-nodes' | 'uncovered-seeds' | 'faulty-tunnels'
      readonly nodes: readonly string[]
    }
  | {
      readonly reason: 'outside-ring'
      readonly nodes: readonly string[]
      readonly differences: readonly (keyof typeof ringRules)[]
    }
  | { readonly reason: 'assumed-network'; readonly assumption: string }

/** Checks whether a doubt is about replicas that are apart. Answers lead with these. */
export const isSplitDoubt = ({ reason }: { readonly reason: string }): boolean =>
  ['broken-route', 'split-datacenters', 'loopback-nodes', 'uncovered-seeds', 'faulty-tunnels', 'outside-ring'].includes(
    reason,
  )

/** The rule that reports each way to stay outside the ring. */
const ringRules = {
  cluster_name: 'identity/cluster-name-differs',
  partitioner: 'identity/partitioner-differs',
  seeds: 'seeds/islands',
} as const

export function listSplitDoubts(
  cluster: PreparedCluster,
  requests: readonly ExpectedRequest[],
  workspace: Pick<WorkspaceContext, 'faults'>,
): readonly NetworkDoubt[] {
  // A doubt goes with the finding that the user overrules. That takes the rules, so it is asked last.
  const stands = (rule: string): boolean => !workspace.faults || !isOverruled(cluster, workspace.faults, rule)
  const outsiders = listOutsiders(cluster).filter(({ setting }) => stands(ringRules[setting]))
  const [nodes, differences] = [
    unique(outsiders.map(({ name }) => name)),
    unique(outsiders.map(({ setting }) => setting)),
  ]
  return [
    ...listLoopbackDoubts(cluster).filter(() => stands('identity/loopback-in-cluster')),
    ...listSeedDoubts(cluster).filter(() => stands('reach/seed-not-covered')),
    ...listMeshSplitDoubts(cluster, requests),
    ...(nodes.length > 0 ? [{ reason: 'outside-ring', nodes, differences } as const] : []),
  ]
}

/** A node whose files keep it out of the others' ring may be up, and still hold no replica. */
const listOutsiders = memoize((cluster: Cluster) => {
  if (cluster.nodes.every(({ observed }) => observed?.isMember)) return []
  const rankings = [
    ['cluster_name', rankValues(cluster, 'cluster_name', ({ clusterName }) => clusterName)],
    ['partitioner', rankValues(cluster, 'partitioner', ({ partitioner }) => partitioner)],
    ['seeds', findIslands(cluster)],
  ] as const
  return rankings.flatMap(([setting, ranking]) =>
    (ranking?.sides.slice(1) ?? []).flatMap(({ members }) => members.map(({ name }) => ({ name, setting }))),
  )
})

/** Saved output shows whether a node has joined despite its file, as it may behind a proxy. */
function listLoopbackDoubts(cluster: Cluster): readonly NetworkDoubt[] {
  const known = { nodes: cluster.nodes.filter(node => !node.isAssumed) }
  if (cluster.observed || !spansHosts(known)) return []
  const nodes = known.nodes.filter(node => broadcastsLoopback(node) || listensOnlyOnLoopback(node))
  return nodes.length > 0 ? [{ reason: 'loopback-nodes', nodes: nodes.map(({ name }) => name) }] : []
}

/** Assumed and stated nodes are taken to be reachable, but a seed that no peer allows is one that is not. */
function listSeedDoubts(cluster: PreparedCluster): readonly NetworkDoubt[] {
  // Saved output shows whether the nodes see each other.
  const assumesRoutes =
    cluster.hasAssumedNodes || (!cluster.observed && getKnowledge(cluster).routes.state !== 'traced')
  const nodes = assumesRoutes ? unique(listUncoveredSeeds(cluster).map(({ node }) => node.name)) : []
  return nodes.length > 0 ? [{ reason: 'uncovered-seeds', nodes }] : []
}

/** A member without a WireGuard file is taken to be reachable, but not from a host whose own file rules that out. */
export function listTunnelDoubts(cluster: Cluster): readonly NetworkDoubt[] {
  const nodes = getKnowledge(cluster).routes.hostsWithFaults.flatMap(host =>
    isHostOverruled(cluster.mesh!, host) ? [] : host.name,
  )
  return nodes.length > 0 ? [{ reason: 'faulty-tunnels', nodes }] : []
}

/** Local requests succeed on both sides of a split, while the replicas diverge. */
function listMeshSplitDoubts(cluster: Cluster, requests: readonly ExpectedRequest[]): readonly NetworkDoubt[] {
  const { topology, network, nodes } = getClusterAnalysisInput(cluster)
  if (!network) return []

  const takesPart = ({ replication, client }: ExpectedRequest, name: string): boolean =>
    name === client || replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0
  const shareData = (a: string, b: string): boolean =>
    requests.some(request => takesPart(request, a) && takesPart(request, b))

  const datacenterByNode = new Map(
    nodes.map((node, index) => [node.declared ?? node, topology.nodes[index]!.datacenter]),
  )
  const listDatacenters = (ends: ReadonlySet<RouteEnd>): readonly string[] =>
    unique([...ends].flatMap(end => end.nodes.map(node => datacenterByNode.get(node)!)))
  const faults = listRouteFaults(cluster)
    .filter(({ isDirect }) => !isDirect)
    .map(fault => ({ fault, from: listDatacenters(fault.sources), to: listDatacenters(fault.targets) }))
    // Within a datacenter, the requests already show the effect of a proven fault.
    .filter(({ fault, from, to }) => from.some(a => to.some(b => (a !== b || !fault.isProven) && shareData(a, b))))

  // Two datacenters that cannot reach each other get a doubt of their own, unless one of these faults explains it.
  const proven = listSplitDatacenters(topology, network.routes)
  const confirmed = network.doubts?.find(({ kind }) => kind === 'unconfirmed') ?? network
  const unexplained = listSplitDatacenters(topology, confirmed.routes).filter(
    names =>
      shareData(...names) &&
      !faults.some(({ from, to }) => names.every(name => from.includes(name) || to.includes(name))),
  )

  return [
    ...faults.flatMap(({ fault }) => (fault.isOverruled ? [] : ({ reason: 'broken-route', cluster, fault } as const))),
    ...(hasOverruledBreak(cluster.mesh!) ? [] : unexplained).map(
      names =>
        ({ reason: 'split-datacenters', names, isProven: proven.some(pair => pair.join() === names.join()) }) as const,
    ),
  ]
}

/** Checks for a tunnel that does not come up according to the files, although the user says that it does. */
const hasOverruledBreak = (mesh: Mesh): boolean =>
  [...(mesh.overruled ?? [])].some(peer => assessTunnel(mesh, peer) === 'fails' || isInterfaceDown(mesh, peer.iface))

/** Lists the pairs of datacenters between which no two nodes can communicate. */
const listSplitDatacenters = memoizeWithKey(
  ({ datacenters, nodes }: ClusterTopology, routes: NodeRouteTable): readonly (readonly [string, string])[] => {
    if (!getDistinctRoutes(routes).has(routeCodes.none)) return []
    const members = groupBy(nodes.keys(), node => nodes[node]!.datacenter)
    const isCut = (a: number, b: number): boolean =>
      getRouteBetweenNodes(routes, a, b) === routeCodes.none || getRouteBetweenNodes(routes, b, a) === routeCodes.none
    return datacenters
      .flatMap((a, index) => datacenters.slice(index + 1).map(b => [a, b] as const))
      .filter(([a, b]) => members.get(a)?.every(from => members.get(b)?.every(to => isCut(from, to))))
  },
  (topology, routes) => [routes, topology],
)

/** An assumed route may use any gateway or tunnel, so no failure of one is known to be harmless. */
export function findAssumedNetworkDoubt(cluster: Cluster, kinds: readonly FailureKind[]): NetworkDoubt | undefined {
  const { network, isNetworkKnown } = getClusterAnalysisInput(cluster)
  return network && !isNetworkKnown && kinds.some(isMeshKind)
    ? { reason: 'assumed-network', assumption: network.assumptions[0]! }
    : undefined
}
