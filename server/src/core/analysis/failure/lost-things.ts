/** What a loss took, in as few names as say it: a datacenter or a rack stands for all its nodes. */

import { hostNames, type Loss, type Network, tunnelName } from '../network/reachability.ts'
import { byCodeUnit, type ClusterShape, unknownDatacenter } from '../ring/cluster-shape.ts'

/** What was lost decides how it comes back: `way` is a tunnel or a host without Cassandra, both ends of which live. */
export type LostKind = 'node' | 'nodes' | 'datacenter' | 'way'

export interface LostThings {
  readonly kind: LostKind
  /** `datacenter us-east`, `rack us-east/r1`, `db1`, `gateway gw1`, `tunnel db1/db2`; wholly lost datacenters first. */
  readonly names: readonly string[]
  readonly datacenters: readonly string[]
}

export function lostThings(shape: ClusterShape, network: Network | undefined, loss: Loss): LostThings {
  const named = new Set<number>()
  const datacenters: string[] = []
  const racks: string[] = []
  const cover = (members: readonly number[], list: string[], name: string) => {
    const left = members.filter(node => !named.has(node))
    // A single node is better known by its own name.
    if (left.length < 2 || members.some(node => !loss.hosts.has(node))) return
    for (const node of members) named.add(node)
    list.push(name)
  }
  shape.datacenters.forEach((name, at) => {
    if (name !== unknownDatacenter && isWhollyLost(shape, loss, name)) {
      for (const node of shape.nodesOfDatacenter[at]!) named.add(node)
      datacenters.push(name)
    }
  })
  shape.racks.forEach((rack, at) => {
    if (rack.name === '') return
    const members = shape.nodes.flatMap((_, node) => (shape.rackOf[node] === at ? [node] : []))
    cover(members, racks, `rack ${shape.datacenters[rack.datacenter]}/${rack.name}`)
  })
  const names = hostNames(shape, network)
  const nodes: string[] = []
  const ways: string[] = []
  for (const host of loss.hosts) {
    if (named.has(host) || names[host] === undefined) continue
    if (host < shape.nodes.length) nodes.push(names[host])
    else ways.push(`gateway ${names[host]}`)
  }
  for (const key of loss.tunnels) ways.push(`tunnel ${tunnelName(names, key)}`)
  return {
    kind: kindOf(datacenters.length, racks.length * 2 + nodes.length),
    names: [datacenters.map(name => `datacenter ${name}`), racks, nodes, ways].flatMap(list =>
      [...list].sort(byCodeUnit),
    ),
    datacenters,
  }
}

/** Whether a datacenter has nodes, and none of them is left. */
export function isWhollyLost(shape: ClusterShape, loss: Loss, datacenter: string): boolean {
  const members = shape.nodesOfDatacenter[shape.datacenters.indexOf(datacenter)] ?? []
  return members.length > 0 && members.every(node => loss.hosts.has(node))
}

/** Every node lives, and the way to some of them is gone. */
export function isOnlyCut(shape: ClusterShape, { hosts, tunnels }: Loss): boolean {
  return hosts.size + tunnels.size > 0 && [...hosts].every(host => host >= shape.nodes.length)
}

function kindOf(datacenters: number, nodes: number): LostKind {
  if (datacenters > 0) return nodes > 0 ? 'nodes' : 'datacenter'
  if (nodes === 0) return 'way'
  return nodes === 1 ? 'node' : 'nodes'
}
