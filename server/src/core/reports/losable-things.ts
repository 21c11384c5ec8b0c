/** What a cluster can lose, as a pick list shows it and as `simulate --lose` names it. */
import { gatewaysOf, hostNames, tunnelName, tunnelsOf } from '../analysis/network/reachability.ts'
import { count } from '../format/words.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { knownValue } from '../source/fact.ts'
import type { Span } from '../source/span.ts'
import { compareTexts } from '../strings/text-order.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/**
 * A thing that may be lost, as a pick list shows it. `id` is what `simulate --lose` takes: `node:db1`, `rack:dc1/r1`,
 * `dc:dc1`, `tunnel:db1/db2`.
 */
export interface LosableThing {
  readonly id: string
  readonly kind: 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'
  readonly name: string
  readonly detail: string
  readonly cluster: string
  readonly span: Span
}

/** Datacenters first, then racks, then nodes and gateways; per cluster, by name. */
export function losableThingsOf(snapshot: Snapshot): readonly LosableThing[] {
  return snapshot.clusters.flatMap(losableThingsOfCluster)
}

export function losableThingsOfCluster(cluster: Cluster): readonly LosableThing[] {
  const things: LosableThing[] = []
  const byName = <T extends { readonly name: string }>(list: readonly T[]): readonly T[] =>
    [...list].sort((a, b) => compareTexts(a.name, b.name))
  for (const datacenter of byName(cluster.datacenters)) {
    const { name, nodes, racks, span } = datacenter
    const detail = [count(nodes.length, 'node'), racks.length > 0 ? count(racks.length, 'rack') : '']
      .filter(Boolean)
      .join(', ')
    things.push({ id: `dc:${name}`, kind: 'datacenter', name, detail, cluster: cluster.name, span })
  }
  for (const datacenter of byName(cluster.datacenters)) {
    if (datacenter.racks.length < 2) continue
    for (const rack of byName(datacenter.racks)) {
      things.push({
        id: `rack:${datacenter.name}/${rack.name}`,
        kind: 'rack',
        name: `${datacenter.name}/${rack.name}`,
        detail: rack.nodes.map(node => node.name).join(', '),
        cluster: cluster.name,
        span: rack.nodes[0]?.span ?? datacenter.span,
      })
    }
  }
  for (const node of byName(cluster.nodes)) {
    things.push({
      id: `node:${node.name}`,
      kind: 'node',
      name: node.name,
      detail: whereabouts(node),
      cluster: cluster.name,
      span: node.span,
    })
  }
  const { shape, network } = projectCluster(cluster)
  if (!network) return things
  const hosts = hostNames(shape, network)
  const spanOfHost = (name: string) => (cluster.nodes.find(node => node.name === name) ?? cluster.nodes[0])?.span
  const others = (id: string, kind: 'tunnel' | 'gateway', name: string, detail: string) => {
    const span = spanOfHost(name.split('/')[0]!)
    if (span) things.push({ id, kind, name, detail, cluster: cluster.name, span })
  }
  const tunnels = tunnelsOf(network).map(key => tunnelName(network.hosts, key))
  for (const name of [...tunnels].sort())
    others(`tunnel:${name}`, 'tunnel', name, 'the WireGuard tunnel, in both directions')
  for (const name of gatewaysOf(network)
    .map(host => hosts[host]!)
    .sort())
    others(`gateway:${name}`, 'gateway', name, 'its tunnels, and its Cassandra node if it has one')
  return things
}

function placeOf({ location }: Node): string {
  const datacenter = knownValue(location.datacenter)
  const rack = knownValue(location.rack)
  if (datacenter === undefined) return 'datacenter unknown'
  return rack === undefined ? datacenter : `${datacenter}/${rack}`
}

/** `dc1/r1 · 10.0.0.1`, as far as it is known. */
export function whereabouts(node: Node): string {
  const place = placeOf(node)
  const address = knownValue(node.addresses.effectiveBroadcast)
  return address === undefined ? place : `${place} · ${address}`
}

/** Under its old name for names/mention-hover.ts alone. */
export const counted = count
