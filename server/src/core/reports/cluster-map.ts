/**
 * What a map of a cluster shows: datacenters with their racks and nodes, and between them the tunnels of the mesh,
 * those of each pair of sites together.
 */
import { gatewaysOf, type Network, tunnelEnds, tunnelName, tunnelsOf } from '../analysis/network/reachability.ts'
import { usedWays } from '../analysis/network/routes.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { knownValue } from '../source/fact.ts'
import { compareTexts } from '../strings/text-order.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface ClusterMap {
  readonly cluster: string
  readonly sites: readonly MapSite[]
  readonly links: readonly MapLink[]
  /** User keyspaces whose replication is known. */
  readonly keyspaces: readonly string[]
}

/** A datacenter; the one without a name holds nodes whose datacenter nothing says. */
export interface MapSite {
  readonly name: string
  /** In the order of their names; the one without a name holds nodes whose rack nothing says. */
  readonly racks: readonly MapRack[]
  /** Hosts that route between sites and run no Cassandra. */
  readonly gateways: readonly string[]
}

export interface MapRack {
  readonly name: string
  readonly nodes: readonly MapNode[]
}

export interface MapNode {
  readonly name: string
  readonly address: string
  /** Other nodes are reached through it. */
  readonly isGateway: boolean
}

/** Every tunnel between two sites, or inside of one; none of a link that foretell.yaml alone tells of. */
export interface MapLink {
  readonly between: readonly [string, string]
  readonly count: number
  /** As `simulate` names them, `A/B`; the first `mostNamed`. */
  readonly tunnels: readonly string[]
}

const mostNamed = 1500

export function clusterMaps(snapshot: Snapshot): readonly ClusterMap[] {
  return snapshot.clusters.map(mapOfCluster)
}

function mapOfCluster(cluster: Cluster): ClusterMap {
  const { shape, network, keyspaces } = projectCluster(cluster)
  const gateways = new Set(network ? gatewaysOf(network).map(host => network.hosts[host]!) : [])
  const siteOfHost = network ? sitesOfHosts(network, shape.nodes) : []
  const lonely = (site: string) =>
    network
      ? network.hosts.filter((name, i) => i >= shape.nodes.length && gateways.has(name) && siteOfHost[i] === site)
      : []
  const places = new Map<string, Map<string, Node[]>>()
  for (const node of cluster.nodes) {
    const datacenter = knownValue(node.location.datacenter) ?? ''
    const rack = knownValue(node.location.rack) ?? ''
    const racks = places.get(datacenter) ?? new Map<string, Node[]>()
    places.set(datacenter, racks.set(rack, [...(racks.get(rack) ?? []), node]))
  }
  const sites = new Set([...places.keys(), ...siteOfHost.filter((_, i) => gateways.has(network?.hosts[i] ?? ''))])
  return {
    cluster: cluster.name,
    sites: [...sites].sort(byNumber).map(name => ({
      name,
      racks: [...(places.get(name) ?? [])]
        .sort(([a], [b]) => byNumber(a, b))
        .map(([rack, nodes]) => ({ name: rack, nodes: nodes.map(node => nodeOnMap(node, gateways)).sort(byName) })),
      gateways: lonely(name),
    })),
    links: withDeclaredLinks(cluster, network ? linksOf(network, siteOfHost) : []),
    keyspaces: cluster.keyspaces
      .filter(({ name, isSystem }) => !isSystem && keyspaces.some(known => known.name === name))
      .map(({ name }) => name),
  }
}

function nodeOnMap({ name, addresses }: Node, gateways: ReadonlySet<string>): MapNode {
  return { name, address: knownValue(addresses.effectiveBroadcast) ?? '', isGateway: gateways.has(name) }
}

/** `db2` before `db10`: as people count. */
function byNumber(a: string, b: string): number {
  const parts = (text: string) => text.split(/(\d+)/)
  const [left, right] = [parts(a), parts(b)]
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    const [one, other] = [left[i]!, right[i]!]
    if (one === other) continue
    const difference = i % 2 === 1 ? Number(one) - Number(other) : 0
    return difference || compareTexts(one, other)
  }
  return left.length - right.length
}

const byName = (a: MapNode, b: MapNode) => byNumber(a.name, b.name)

/**
 * The datacenter of each host by index. One without Cassandra is where the nodes are that send to it, or get from it,
 * without a tunnel; empty where none does.
 */
function sitesOfHosts({ hosts, routes, chains }: Network, nodes: readonly { readonly datacenter: string }[]): string[] {
  const sites = hosts.map((_, i) => nodes[i]?.datacenter ?? '')
  const seen = new Uint8Array(chains.length)
  for (const { from, to, way } of usedWays(routes, way => seen[way] === 0)) {
    seen[way] = 1
    const { via, tunnels } = chains[way]!
    if (!tunnels[0]) sites[via[0]!] ||= nodes[from[0]!]!.datacenter
    if (!tunnels.at(-1)) sites[via.at(-1)!] ||= nodes[to[0]!]!.datacenter
  }
  return sites
}

function linksOf(network: Network, siteOfHost: readonly string[]): readonly MapLink[] {
  const links = new Map<string, { between: [string, string]; keys: number[] }>()
  for (const key of tunnelsOf(network)) {
    const [a, b] = tunnelEnds(network.hosts.length, key)
      .map(host => siteOfHost[host]!)
      .sort(byNumber) as [string, string]
    const pair = JSON.stringify([a, b])
    const there = links.get(pair)
    if (there) there.keys.push(key)
    else links.set(pair, { between: [a, b], keys: [key] })
  }
  return [...links.values()].map(({ between, keys }) => ({
    between,
    count: keys.length,
    tunnels: keys.slice(0, mostNamed).map(key => tunnelName(network.hosts, key)),
  }))
}

function withDeclaredLinks({ declared, datacenters }: Cluster, tunnelled: readonly MapLink[]): readonly MapLink[] {
  const links = new Map(tunnelled.map(link => [JSON.stringify(link.between), link]))
  for (const link of declared.links) {
    const between = [...link.between].sort(byNumber) as [string, string]
    const isHere = datacenters.filter(({ name }) => between.includes(name)).length === 2
    if (isHere && !links.has(JSON.stringify(between)))
      links.set(JSON.stringify(between), { between, count: 0, tunnels: [] })
  }
  return [...links.values()]
}
