/** Lists the failure targets of a cluster, with their labels for a pick list and their ids for `simulate --lose`. */

import {
  type FailureUnit,
  formatTunnelName,
  getNetworkHostNames,
  listGateways,
  listUsedTunnels,
} from '../../analysis/network/reachability.ts'
import { pluralize } from '../../format/text-format.ts'
import { listAnsweredClusters } from '../../model/cluster/assumed-layout.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listStandaloneMeshes } from '../../model/mesh/standalone-meshes.ts'
import type { Node } from '../../model/node/node.ts'
import { maskVaultValues } from '../../model/node/vault-values.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { listLinks, listZones } from '../../simulation/assessment/single-failures.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { formatFailureTarget, formatUnitName } from '../../simulation/wording/unit-names.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { listMeshFailureTargets } from '../mesh/mesh-map.ts'

/**
 * An entity that can fail, as shown in a pick list. `id` is the argument of `simulate --lose`: `node:db1`,
 * `rack:dc1/r1`, `dc:dc1`, `tunnel:db1/db2`.
 */
export interface FailureTarget {
  readonly id: string
  readonly kind: FailureUnit['kind']
  readonly name: string
  readonly detail: string
  readonly cluster: string
  readonly span: Span
}

/**
 * Lists the failure targets cluster by cluster: datacenters, racks, nodes, zones, links, tunnels and gateways, each
 * sorted by name.
 */
export function listFailureTargets(snapshot: Snapshot): readonly FailureTarget[] {
  return [
    ...listAnsweredClusters(snapshot).flatMap(listClusterFailureTargets),
    ...listStandaloneMeshes(snapshot).flatMap(listMeshFailureTargets),
  ]
}

export function listClusterFailureTargets(declared: Cluster): readonly FailureTarget[] {
  const cluster = getRunningCluster(declared)
  const targets: FailureTarget[] = []
  const sortByName = <T extends { readonly name: string }>(items: readonly T[]): readonly T[] =>
    [...items].sort((a, b) => compareAscending(a.name, b.name))

  for (const datacenter of sortByName(cluster.datacenters)) {
    const { name, nodes, racks, span } = datacenter
    const detail = [pluralize(nodes.length, 'node'), racks.length > 0 ? pluralize(racks.length, 'rack') : '']
      .filter(Boolean)
      .join(', ')
    targets.push({ id: `dc:${name}`, kind: 'datacenter', name, detail, cluster: cluster.name, span })
  }

  // The only rack of a datacenter is left out, because losing it is the same as losing the datacenter.
  for (const datacenter of sortByName(cluster.datacenters)) {
    if (datacenter.racks.length < 2) continue
    for (const rack of sortByName(datacenter.racks)) {
      targets.push({
        id: `rack:${datacenter.name}/${rack.name}`,
        kind: 'rack',
        name: `${datacenter.name}/${rack.name}`,
        detail: rack.nodes.map(node => node.name).join(', '),
        cluster: cluster.name,
        span: rack.nodes[0]?.span ?? datacenter.span,
      })
    }
  }

  for (const node of sortByName(cluster.nodes)) {
    targets.push({
      id: `node:${node.name}`,
      kind: 'node',
      name: node.name,
      detail: describeNodeLocation(node),
      cluster: cluster.name,
      span: node.span,
    })
  }

  const { topology, network, nodes } = getClusterAnalysisInput(cluster)
  for (const unit of [...listZones(topology), ...listLinks(topology)]) {
    const name = formatUnitName(unit)
    const members = nodes.filter((_, node) => topology.nodes[node]!.zone === name)
    const detail = unit.kind === 'zone' ? pluralize(members.length, 'node') : 'all traffic between the two datacenters'
    const { span } = members[0] ?? cluster.datacenters[0]!
    targets.push({ id: formatFailureTarget(unit), kind: unit.kind, name, detail, cluster: cluster.name, span })
  }

  // Tunnels and gateways point to the node on their first host, or else to the first node of the cluster.
  if (!network) return targets
  const hosts = getNetworkHostNames(topology, network)
  const findHostSpan = (name: string) => (cluster.nodes.find(node => node.name === name) ?? cluster.nodes[0])?.span
  const addNetworkTarget = (id: string, kind: 'tunnel' | 'gateway', name: string, detail: string) => {
    const span = findHostSpan(name.split('/')[0]!)
    if (span) targets.push({ id, kind, name, detail, cluster: cluster.name, span })
  }

  const tunnels = listUsedTunnels(network).map(key => formatTunnelName(network.hosts, key))
  for (const name of [...tunnels].sort())
    addNetworkTarget(`tunnel:${name}`, 'tunnel', name, 'WireGuard tunnel, both directions')
  for (const name of listGateways(network)
    .map(host => hosts[host]!)
    .sort())
    addNetworkTarget(`gateway:${name}`, 'gateway', name, 'gateway host, with its tunnels and any Cassandra node on it')
  return targets
}

function formatLocation({ location }: Node): string {
  const datacenter = knownValue(location.datacenter)
  const rack = knownValue(location.rack)
  if (datacenter === undefined) return 'datacenter unknown'
  return rack === undefined ? datacenter : `${datacenter}/${rack}`
}

/** Describes the location and address of a node, as far as they are known: `dc1/r1 · 10.0.0.1`. */
export function describeNodeLocation(node: Node): string {
  const location = formatLocation(node)
  const address = node.isAssumed ? 'assumed' : knownValue(node.addresses.effectiveBroadcast)
  return address === undefined ? location : `${location} · ${maskVaultValues(address, [node])}`
}
