/** A cluster from its nodes: name, datacenters, racks, keyspaces, and whether it may have nodes elsewhere. */

import { addTo } from '../../collections/groups.ts'
import { holds, type IpPrefix, isLoopback, readAddress, widthOf } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { nameWithoutKeys } from '../../source/hidden-secret.ts'
import { commonFolder } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { gatherKeyspaces } from '../keyspace/gather-keyspaces.ts'
import type { Mesh } from '../mesh/mesh.ts'
import type { DatacenterName, RackName } from '../names.ts'
import type { Node } from '../node/node.ts'
import type { Declared } from '../project-config/declared.ts'
import type { Cluster, Datacenter, Keyspace, Rack } from './cluster.ts'
import { stockClusterName } from './cluster-name.ts'
import { commonDepth, nodePath } from './node-layout.ts'
import { nodesByAddress, nodesByHostName } from './seed-targets.ts'

export interface ClusterParts {
  readonly name: string
  readonly nodes: readonly Node[]
  readonly templates: readonly Node[]
  readonly schemas: readonly ParsedCql[]
  readonly meshes: readonly Mesh[]
  readonly declared: Declared
  readonly isOnlyOne: boolean
}

export function assembleCluster({
  name,
  nodes,
  templates,
  schemas,
  meshes,
  declared,
  isOnlyOne,
}: ClusterParts): Cluster {
  const own = new Set(nodes)
  const datacenters: Datacenter[] = []
  const keyspaces: Keyspace[] = []
  const cluster: Cluster = {
    kind: 'cluster',
    name,
    nodes,
    datacenters,
    nodesWithoutDatacenter: nodes.filter(node => node.location.datacenter.kind !== 'known'),
    templates,
    mayHaveNodesElsewhere: mayHaveNodesElsewhere(nodes),
    isOnlyOne,
    keyspaces,
    mesh:
      meshes.find(mesh => mesh.ends.some(end => end.node !== undefined && own.has(end.node))) ??
      meshOfGateways(meshes, nodes),
    release: nodes.find(node => !node.declared.release)?.release ?? nodes[0]!.release,
    declared,
  }
  for (const datacenter of datacentersOf(cluster)) datacenters.push(datacenter)
  for (const keyspace of gatherKeyspaces(schemas, cluster, cluster.release)) keyspaces.push(keyspace)
  return cluster
}

/** The one mesh whose gateways carry the nodes' addresses, where no node has an end of its own. */
function meshOfGateways(meshes: readonly Mesh[], nodes: readonly Node[]): Mesh | undefined {
  const addresses = nodes.flatMap(({ addresses }) => readAddress(knownValue(addresses.effectiveBroadcast) ?? '') ?? [])
  const carrying = meshes.filter(mesh => {
    const networks = new Map<string, IpPrefix>()
    for (const { peers } of mesh.ends)
      for (const { to, prefixes } of peers)
        for (const { prefix } of to ? prefixes : [])
          if (prefix.length > 0 && prefix.length < widthOf(prefix.family))
            networks.set(`${prefix.bits}/${prefix.length}`, prefix)
    const all = [...networks.values()]
    return addresses.some(address => all.some(prefix => holds(prefix, address)))
  })
  return carrying.length === 1 ? carrying[0] : undefined
}

/** The first node's cluster_name. Duplicates get their folder, or the name of their first node, in parentheses. */
export function nameClusters(parts: readonly (readonly Node[])[]): readonly string[] {
  const plain = parts
    .map(
      part =>
        part.find(node => node.declared.cluster)?.declared.cluster ??
        knownValue(part[0]!.clusterName) ??
        stockClusterName,
    )
    .map(nameWithoutKeys)
  const withFirstNode = (i: number) => `${plain[i]} (${parts[i]![0]!.name})`
  const withFolder = replaceDuplicates(plain, i => {
    const folder = commonFolder(parts[i]!.map(nodePath))
    return folder === '' ? withFirstNode(i) : `${plain[i]} (${folder})`
  })
  return replaceDuplicates(withFolder, withFirstNode)
}

function replaceDuplicates(names: readonly string[], rename: (index: number) => string): readonly string[] {
  const counts = new Map<string, number>()
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1)
  return names.map((name, i) => (counts.get(name) === 1 ? name : rename(i)))
}

/** The index of the cluster that shares the most leading folders with the file. Empty if several do. */
export function clustersOfFile(file: ParsedFile | undefined, parts: readonly (readonly Node[])[]): readonly number[] {
  if (!file || parts.length === 0) return []
  const all = parts.map((_, i) => i)
  if (parts.length === 1) return all
  const depths = parts.map(part =>
    part.reduce((deepest, node) => Math.max(deepest, commonDepth(file.file.path, nodePath(node))), 0),
  )
  const best = Math.max(...depths)
  const nearest = all.filter(i => depths[i] === best)
  return nearest.length === 1 ? nearest : []
}

function datacentersOf(cluster: Cluster): Datacenter[] {
  const byName = new Map<DatacenterName, Node[]>()
  for (const node of cluster.nodes) {
    const name = knownValue(node.location.datacenter)
    if (name === undefined) continue
    addTo(byName, name, node)
  }
  return [...byName].map(([name, nodes]) => {
    const first = nodes[0]!.location.datacenter
    const racks: Rack[] = []
    const datacenter: Datacenter = {
      kind: 'datacenter',
      name,
      cluster,
      nodes,
      racks,
      racksUnknown: nodes.some(node => node.location.rack.kind !== 'known'),
      declared: cluster.declared.datacenters.get(name),
      span: (first.kind === 'known' && first.span) || nodes[0]!.span,
    }
    for (const rack of racksOf(datacenter)) racks.push(rack)
    return datacenter
  })
}

function racksOf(datacenter: Datacenter): Rack[] {
  const racks = new Map<RackName, Node[]>()
  for (const node of datacenter.nodes) {
    const rack = knownValue(node.location.rack)
    if (rack === undefined) continue
    addTo(racks, rack, node)
  }
  return [...racks].map(([name, members]) => ({ kind: 'rack', datacenter, name, nodes: members }))
}

/** Such as 127.0.0.2, where a second node of this machine listens; 127.0.0.1 is in every shipped file. */
function isOtherLoopback(address: string, nodes: readonly Node[]): boolean {
  if (address === '127.0.0.1' || address === '::1') return false
  return !nodes.some(node => knownValue(node.addresses.effectiveBroadcast) === address)
}

/**
 * Some seed belongs to no node of the cluster. Lists that a container's entry point writes say nothing when the cluster
 * has several nodes.
 */
export function mayHaveNodesElsewhere(nodes: readonly Node[]): boolean {
  const byAddress = nodesByAddress(nodes)
  const byHostName = nodesByHostName(nodes)
  return nodes.some(node => {
    if (node.seeds.kind === 'unknown') return true
    return (knownValue(node.seeds) ?? []).some(({ value }) => {
      if (value.text === '' || value.host === 'localhost') return false
      if (value.address === undefined) return byHostName(node, value.host).length === 0
      return isLoopback(value.address) ? isOtherLoopback(value.address, nodes) : !byAddress.has(value.address)
    })
  })
}
