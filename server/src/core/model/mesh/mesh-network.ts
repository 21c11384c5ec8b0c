/**
 * Who can send to whom over the WireGuard mesh, as the analysis takes it. Routing is static: AllowedIPs choose the
 * peer before a loss and never again. An address that some interface of the mesh carries is reached through tunnels
 * or not at all; only others go over the underlay. A node without WireGuard files stands behind the one gateway that
 * announces its address, or counts as reachable.
 */

import { type Chain, type Network, route, tunnelKey } from '../../analysis/network/reachability.ts'
import { type Routes, routesOfGroups, withoutNodes } from '../../analysis/network/routes.ts'
import { addTo } from '../../collections/groups.ts'
import { holds, type IpAddress, type IpPrefix, prefixKey, widthOf } from '../../ip/ip-network.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { sharedEndpoints } from '../cluster/shared-endpoints.ts'
import type { Node } from '../node/node.ts'
import { dialledAddress, type ForwardingTables, forwardingTablesOf } from './forwarding-tables.ts'
import type { Mesh, MeshHost } from './mesh.ts'
import { endsOfNode } from './mesh-facts.ts'
import { type NetworkNote, type Notes, newNotes } from './network-notes.ts'
import { blockedStoragePort, isRefusedAtUp, unboundAddresses, unheardAddress } from './node-faults.ts'
import { type Place, wayFinder } from './way-finder.ts'

export interface MeshNetwork {
  readonly network: Omit<Network, 'assuming'>
  /** What was taken for granted, and what cuts nodes off for certain. */
  readonly notes: readonly NetworkNote[]
}

/** Undefined without WireGuard files: everyone reaches everyone. */
export function networkOf(cluster: Cluster, nodes: readonly Node[]): MeshNetwork | undefined {
  const { mesh } = cluster
  if (!mesh) return undefined
  const notes = newNotes()
  const hostOfNode = new Map(mesh.hosts.flatMap(host => (host.node ? [[host.node, host] as const] : [])))
  const own = new Set(nodes)
  const others = mesh.hosts.filter(({ node }) => !node || !own.has(node))
  const hosts = [...nodes.map(node => hostOfNode.get(node)), ...others]
  const addresses = nodes.map(dialledAddress)
  const tables = forwardingTablesOf(cluster)
  const gatewayOf = gatewayFinder(mesh, notes)
  const places = nodes.map((node, i): Place => {
    const host = hosts[i]
    const gateway = host ? undefined : gatewayOf(addresses[i], node.name)
    return { host, gateway, address: tables.addresses.numberOf(addresses[i]) }
  })
  const chains: Chain[] = []
  const findWay = wayFinder({ mesh, tables, places, names: nodes.map(({ name }) => name), hosts, chains, notes })
  const whole = routesBetween(classesOfPlaces(places, tables), findWay)
  const routes = withoutNodes(whole, faultyNodes(cluster, mesh, nodes, notes), route.none)
  const names = [...nodes.map(({ name }) => name as string), ...others.map(({ name }) => name)]
  const index = new Map(hosts.map((host, number) => [host, number]))
  const described = new Set(
    mesh.tunnels.map(({ a, b }) => tunnelKey(hosts.length, index.get(a.end.host)!, index.get(b.end.host)!)),
  )
  return { network: { hosts: names, routes, chains, described }, notes: notes.all() }
}

/**
 * Nodes that every host treats alike, so that one way stands for all between two classes: those behind one gateway,
 * as a rule. A node with interfaces of its own is a class by itself.
 */
function classesOfPlaces(places: readonly Place[], { hopsOf, sourcesOf }: ForwardingTables): readonly number[][] {
  const columns = [...hopsOf.values(), ...sourcesOf.values()]
  const classes = new Map<unknown, number[]>()
  for (const [node, { host, gateway, address }] of places.entries()) {
    const key = host ?? `${gateway?.name} ${address < 0 ? '' : columns.map(column => column[address]).join()}`
    addTo(classes, key, node)
  }
  return [...classes.values()]
}

function routesBetween(classes: readonly (readonly number[])[], findWay: (from: number, to: number) => number): Routes {
  return routesOfGroups(classes, (from, to) => {
    const target = from === to ? classes[to]![1] : classes[to]![0]
    return target === undefined ? route.underlay : findWay(classes[from]![0]!, target)
  })
}

/** Nodes that no packet helps, by what their own files say. */
function faultyNodes(cluster: Cluster, mesh: Mesh, nodes: readonly Node[], notes: Notes): readonly number[] {
  const second = new Set(sharedEndpoints(cluster).map(({ node }) => node))
  const faulty: number[] = []
  for (const [index, node] of nodes.entries()) {
    const ends = endsOfNode(mesh, node)
    if (ends.some(end => isRefusedAtUp(mesh, end))) notes.add('refused-files', node.name)
    if (ends.some(end => blockedStoragePort(mesh, end))) notes.add('blocked-ports', node.name)
    const fault =
      (second.has(node) && 'shared-addresses') ||
      (unboundAddresses(mesh, node).length > 0 && 'unbound-addresses') ||
      (unheardAddress(node) && 'unheard-addresses')
    if (!fault) continue
    notes.add(fault, node.name)
    faulty.push(index)
  }
  return faulty
}

interface Announced {
  readonly prefix: IpPrefix
  readonly host: MeshHost
}

/**
 * The one host whose peers send it packets for a network that holds the address; undefined, and noted, when none or
 * several do.
 */
function gatewayFinder(
  mesh: Mesh,
  notes: Notes,
): (address: IpAddress | undefined, name: string) => MeshHost | undefined {
  let announced: readonly Announced[] | undefined
  return (address, name) => {
    announced ??= announcedNetworks(mesh)
    const found = new Set(announced.flatMap(({ prefix, host }) => (address && holds(prefix, address) ? [host] : [])))
    if (found.size === 1) return [...found][0]
    notes.add(found.size > 1 ? 'several-gateways' : 'no-files', name)
    return undefined
  }
}

/** Networks that peers send to a host and that are none of the tunnels' own. */
function announcedNetworks(mesh: Mesh): readonly Announced[] {
  const own = new Set(mesh.tunnelNetworks.map(prefixKey))
  const found = new Map<string, Announced>()
  for (const end of mesh.ends)
    for (const { to, prefixes } of end.peers)
      for (const { prefix } of to ? prefixes : []) {
        const isNetwork = prefix.length > 0 && prefix.length < widthOf(prefix.family)
        if (isNetwork && !own.has(prefixKey(prefix)))
          found.set(`${prefixKey(prefix)} ${to!.host.name}`, { prefix, host: to!.host })
      }
  return [...found.values()]
}
