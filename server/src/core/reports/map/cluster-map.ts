/**
 * The data for the map of a cluster: its datacenters with their racks and nodes, and the tunnels of the mesh grouped by
 * pair of datacenters.
 */

import {
  formatTunnelName,
  getTunnelEnds,
  listGateways,
  listUsedTunnels,
  locateHosts,
  type NetworkModel,
} from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { joinSentences } from '../../format/message-template.ts'
import { renderOn } from '../../format/text.ts'
import { canFailOver, listLocalDatacenters } from '../../model/client/client-routing.ts'
import { listAnsweredClusters } from '../../model/cluster/assumed-layout.ts'
import { type Cluster, hasKnownNodes, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { chooseClusterTitle } from '../../model/cluster/cluster-name.ts'
import { needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { countAllRacks } from '../../model/cluster/exact-counts.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { isIdleContainer } from '../../model/cluster/single-node.ts'
import { listStandaloneMeshes } from '../../model/mesh/standalone-meshes.ts'
import type { Node } from '../../model/node/node.ts'
import { isCountedOnly } from '../../model/node/node-draft.ts'
import { maskVaultValues } from '../../model/node/vault-values.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { locateGateways } from '../../simulation/mesh/routers.ts'
import { adviseOnSavedState } from '../../simulation/recovery/down-node-advice.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { describeSavedSource, getSavedState } from '../../simulation/scenario/saved-state.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { countAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, pastedFileName } from '../../source/source-file.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildMeshMap } from '../mesh/mesh-map.ts'
import { type ScenarioRequest, selectScenarios } from '../scenarios/select-scenarios.ts'
import { type BrokenTunnel, listBrokenClusterTunnels, listBrokenMeshTunnels } from './broken-tunnels.ts'

export interface ClusterMap {
  readonly cluster: string
  /** The name to show. Not set if Foretell has made up `cluster`, as for a schema alone. */
  readonly title?: string | undefined
  /** Set for a WireGuard mesh without Cassandra. Its datacenters only group the hosts, and cannot fail. */
  readonly isMesh?: true
  /** The datacenters. The field's name is part of the protocol. */
  readonly sites: readonly ClusterMapDatacenter[]
  readonly links: readonly ClusterMapLink[]
  /** Set if the files break tunnels. A long list is cut. */
  readonly brokenTunnels?: readonly BrokenTunnel[]
  /** User keyspaces whose replication is known. */
  readonly keyspaces: readonly string[]
  /** Set if the files lack some or all nodes. It says how many, and how to supply them. */
  readonly assumedNodes?: string
  /** Set if saved output describes the cluster. */
  readonly snapshot?: ClusterMapSavedState
}

export interface ClusterMapSavedState {
  /** A sentence that names the saved output and warns that it may be stale. */
  readonly source: string
  /** The nodes that are down before any simulated failure. */
  readonly down: readonly string[]
  readonly isPasted: boolean
  /** What to try first with a node that is down. */
  readonly startAdvice?: string
  /** Some node has stopped, and no data is known to depend on it alone. */
  readonly isReplaceable?: boolean
}

export interface ClusterMapClient {
  readonly name: string
  /** One entry for each execution profile whose keyspace and consistency level are known. */
  readonly requests: readonly { readonly keyspace: string; readonly level: string; readonly canFailOver: boolean }[]
}

/** A datacenter. The one with an empty name holds the nodes whose datacenter is unknown. */
export interface ClusterMapDatacenter {
  readonly name: string
  /** Sorted by name. The rack with an empty name holds the nodes whose rack is unknown. */
  readonly racks: readonly ClusterMapRack[]
  /** Not set for a mesh, or for nodes whose datacenter is unknown. */
  readonly size?: ClusterMapSize | undefined
  /** Hosts that route between datacenters and do not run Cassandra. */
  readonly gateways: readonly string[]
  /** The clients whose local datacenter this is. Not set if there are none. */
  readonly clients?: readonly ClusterMapClient[]
}

export interface ClusterMapSize {
  readonly nodes: number
  readonly racks: number | undefined
  /** Only a size that no file shows can be changed in the panel. */
  readonly source: 'files' | 'counted' | 'assumed'
  /** The number of real hosts. */
  readonly minNodes: number
  /** Set if no file names the datacenter: the name under which its nodes are tried. */
  readonly assumedName?: string
}

export interface ClusterMapRack {
  readonly name: string
  readonly nodes: readonly ClusterMapNode[]
}

export interface ClusterMapNode {
  readonly name: string
  readonly address: string
  /** Whether the node forwards traffic for other nodes. */
  readonly isGateway: boolean
  readonly zone?: string
  /** No file has the node. */
  readonly isAssumed?: true
  /** It is one of a count in foretell.yaml, and no real host has its name. */
  readonly isCounted?: true
}

/**
 * All tunnels between two datacenters, or within one datacenter. A link that only foretell.yaml declares has no
 * tunnels.
 */
export interface ClusterMapLink {
  readonly between: readonly [string, string]
  readonly count: number
  /** The first `maxNamedTunnels` tunnels, named as in `simulate`: `A/B`. */
  readonly tunnels: readonly string[]
  /** The two hosts of each of `tunnels`. A name may contain a slash, so a tunnel's name cannot be split. */
  readonly ends: readonly (readonly [string, string])[]
}

const maxNamedTunnels = 1500

/** A replication that is being `tried` may add assumed nodes and datacenters to its cluster. */
export function buildClusterMaps(
  snapshot: Snapshot,
  tried: Pick<ScenarioRequest, 'cluster' | 'replication'> = {},
): readonly ClusterMap[] {
  const { cluster: name, replication } = tried
  const selected = replication === undefined ? undefined : selectScenarios(snapshot, { cluster: name, replication })
  const grown = (selected?.ok ? selected.value : [])
    .map(({ scenario }) => scenario.cluster)
    .filter(({ hasAssumedNodes }) => hasAssumedNodes)
  const shown = snapshot.clusters.map(cluster => grown.find(other => other.name === cluster.name) ?? cluster)
  // The panel opens the first map, which should be the one that has the keyspaces.
  const rank = (cluster: Cluster) => Number(!snapshot.clusters.every(hasKnownNodes) && isIdleContainer(cluster))
  const clusters = listAnsweredClusters({ clusters: shown }).toSorted((a, b) => rank(a) - rank(b))
  const maps: readonly ClusterMap[] = [
    ...clusters.map(getRunningCluster).map(cluster => markBrokenTunnels(buildClusterMap(cluster), cluster)),
    ...listStandaloneMeshes(snapshot).map(mesh => {
      const brokenTunnels = listBrokenMeshTunnels(mesh, snapshot.meshes)
      return { ...buildMeshMap(mesh, maxNamedTunnels), ...(brokenTunnels.length > 0 && { brokenTunnels }) }
    }),
  ]

  const names = maps.map(({ cluster }) => cluster)
  return maps.map(map => ({ ...map, ...omitUndefined({ title: chooseClusterTitle(map.cluster, names) }) }))
}

/** Also adds the gateways that are on no route because their tunnel is broken, so that the mark has both its ends. */
function markBrokenTunnels(map: ClusterMap, cluster: Cluster): ClusterMap {
  const brokenTunnels = listBrokenClusterTunnels(cluster)
  if (brokenTunnels.length === 0) return map

  const drawn = new Set([...cluster.nodes.map(({ name }) => name), ...map.sites.flatMap(({ gateways }) => gateways)])
  const datacenterByGateway = locateGateways(cluster)
  const missing = unique(brokenTunnels.flatMap(({ ends }) => ends)).filter(name => !drawn.has(name))
  const listMissing = (datacenter: string) =>
    missing.filter(name => (datacenterByGateway.get(name) ?? '') === datacenter)

  // A hub belongs to no datacenter.
  const needsHubDatacenter = listMissing('').length > 0 && map.sites.every(({ name }) => name !== '')
  const datacenters: ClusterMap['sites'] = needsHubDatacenter
    ? [{ name: '', racks: [], gateways: [] }, ...map.sites]
    : map.sites
  return {
    ...map,
    sites: datacenters.map(datacenter => ({
      ...datacenter,
      gateways: [...datacenter.gateways, ...listMissing(datacenter.name)],
    })),
    brokenTunnels,
  }
}

export function buildClusterMap(cluster: Cluster): ClusterMap {
  const { topology, network, keyspaces } = getClusterAnalysisInput(cluster)
  const gateways = new Set(network ? listGateways(network).map(host => network.hosts[host]!) : [])
  const datacenterByHost = network ? locateHosts(topology, network).map(dc => topology.datacenters[dc ?? -1] ?? '') : []
  const listDedicatedGateways = (dc: string) =>
    network
      ? network.hosts.filter(
          (name, i) => i >= topology.nodes.length && gateways.has(name) && datacenterByHost[i] === dc,
        )
      : []

  const racksByDatacenter = new Map<string, Map<string, Node[]>>()
  const datacenterByNode = new Map(
    cluster.datacenters.flatMap(({ name, nodes }) => nodes.map(node => [node, name] as const)),
  )
  for (const node of cluster.nodes) {
    const datacenter = datacenterByNode.get(node) ?? ''
    const rack = knownValue(node.location.rack) ?? ''
    const racks = racksByDatacenter.get(datacenter) ?? new Map<string, Node[]>()
    racksByDatacenter.set(datacenter, racks.set(rack, [...(racks.get(rack) ?? []), node]))
  }

  // A hub belongs to no datacenter, so it may be all that the unnamed datacenter has.
  const datacenters = new Set([
    ...racksByDatacenter.keys(),
    ...datacenterByHost.filter((_, i) => gateways.has(network?.hosts[i] ?? '')),
  ])

  return {
    cluster: cluster.name,
    sites: [...datacenters].sort(compareNaturally).map(name => ({
      name,
      racks: [...(racksByDatacenter.get(name) ?? [])]
        .sort(([a], [b]) => compareNaturally(a, b))
        .map(([rack, nodes]) => ({ name: rack, nodes: nodes.map(node => toMapNode(node, gateways)).sort(byName) })),
      size: measureDatacenter(cluster, name),
      gateways: listDedicatedGateways(name),
      ...toClientsField(cluster, name),
    })),
    links: addConfiguredLinks(cluster, network ? groupTunnelsIntoLinks(network, datacenterByHost) : []),
    keyspaces: cluster.keyspaces
      .filter(({ name, isSystem }) => !isSystem && keyspaces.some(keyspace => keyspace.name === name))
      .map(({ name }) => name),
    ...omitUndefined({ assumedNodes: countAssumedNodes(cluster) }),
    ...toSavedStateField(cluster),
  }
}

export function measureDatacenter(cluster: Cluster, name: string): ClusterMapSize | undefined {
  const datacenter = cluster.datacenters.find(other => other.name === name)
  if (!datacenter) return undefined
  const { nodes } = datacenter
  const { stated, config, clients } = cluster
  const members = config.datacenters.get(name)?.members
  const isCount = stated?.sizes.has(name) && members?.places.every(({ host }) => host === undefined)
  const isCounted = isCount && (!stated!.filesShowAll || nodes.some(({ draft }) => isCountedOnly(draft)))
  const unstated =
    !members && needsAssumedNodes(cluster) && getKnowledge(cluster).extent === 'open' ? 'assumed' : 'files'
  const ofClients = clients.flatMap(({ profiles }) => knownValue(profiles[0].loadBalancing.localDatacenter) ?? [])
  return {
    nodes: nodes.length,
    racks: countAllRacks(datacenter) ?? (isCount ? members!.rackCount?.value : undefined),
    source: isCounted ? 'counted' : unstated,
    minNodes: Math.max(1, nodes.filter(node => !node.isAssumed && !isCountedOnly(node.draft)).length),
    ...(name === unnamedDatacenter && { assumedName: ofClients.find(other => other !== name) ?? 'datacenter1' }),
  }
}

function toSavedStateField(cluster: Cluster): Pick<ClusterMap, 'snapshot'> {
  const state = getSavedState(cluster, false)
  if (!state) return {}
  const isPasted = state.files.some(path => baseName(path) === pastedFileName)
  const down = state.down.map(({ name }) => name)
  const next = adviseOnSavedState(buildScenario(cluster))
  const advice = next && {
    startAdvice: joinSentences(
      `${next.start}.`,
      next.copies === 'only-here' && `${renderOn('editor', next.fallback)}.`,
    ),
    isReplaceable: next.copies !== 'only-here',
  }
  return { snapshot: { source: describeSavedSource(state), down, isPasted, ...advice } }
}

function toClientsField(cluster: Cluster, datacenter: string): Pick<ClusterMapDatacenter, 'clients'> {
  const clients = cluster.clients.flatMap(client => {
    const profiles = client.profiles.filter(profile =>
      listLocalDatacenters(cluster, client, profile).includes(datacenter),
    )
    const requests = profiles.flatMap(profile => {
      const [keyspace, level] = [knownValue(client.keyspace), knownValue(profile.consistency)]
      return keyspace && level ? { keyspace, level, canFailOver: canFailOver(profile) } : []
    })
    return profiles.length > 0 ? { name: formatClientName(client), requests } : []
  })
  return clients.length > 0 ? { clients } : {}
}

export const formatClientName = ({ name, variant }: Cluster['clients'][number]): string =>
  variant === undefined ? name : `${name} (${variant})`

function toMapNode(node: Node, gateways: ReadonlySet<string>): ClusterMapNode {
  const { name, addresses, zone, isAssumed } = node
  return {
    name,
    address: maskVaultValues(knownValue(addresses.effectiveBroadcast) ?? '', [node]),
    isGateway: gateways.has(name),
    ...(isAssumed && { isAssumed }),
    ...(isCountedOnly(node.draft) && { isCounted: true }),
    ...(zone.kind === 'known' && { zone: zone.value }),
  }
}

const byName = (a: ClusterMapNode, b: ClusterMapNode) => compareNaturally(a.name, b.name)

function groupTunnelsIntoLinks(network: NetworkModel, datacenterByHost: readonly string[]): readonly ClusterMapLink[] {
  const links = new Map<string, { between: [string, string]; keys: number[] }>()
  for (const key of listUsedTunnels(network)) {
    const [a, b] = getTunnelEnds(network.hosts.length, key)
      .map(host => datacenterByHost[host]!)
      .sort(compareNaturally) as [string, string]
    const pair = JSON.stringify([a, b])
    const link = links.get(pair)
    if (link) link.keys.push(key)
    else links.set(pair, { between: [a, b], keys: [key] })
  }

  const nameEnds = (key: number) =>
    getTunnelEnds(network.hosts.length, key)
      .map(host => network.hosts[host]!)
      .sort() as [string, string]
  return [...links.values()].map(({ between, keys }) => {
    const named = keys.slice(0, maxNamedTunnels)
    const tunnels = named.map(key => formatTunnelName(network.hosts, key))
    return { between, count: keys.length, tunnels, ends: named.map(nameEnds) }
  })
}

function addConfiguredLinks(
  { config, datacenters }: Cluster,
  tunnelLinks: readonly ClusterMapLink[],
): readonly ClusterMapLink[] {
  const links = new Map(tunnelLinks.map(link => [JSON.stringify(link.between), link]))
  for (const link of config.links) {
    const between = [...link.between].sort(compareNaturally) as [string, string]
    const isInCluster = datacenters.filter(({ name }) => between.includes(name)).length === 2
    if (isInCluster && !links.has(JSON.stringify(between)))
      links.set(JSON.stringify(between), { between, count: 0, tunnels: [], ends: [] })
  }
  return [...links.values()]
}
