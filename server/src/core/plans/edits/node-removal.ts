/**
 * File edits for nodes that leave the cluster. They remove the nodes' own files, their entries in seed lists, and their
 * tunnels.
 */

import { formatIpAddress, normalizeIpAddress } from '../../ip/ip-network.ts'
import { listInterfaceSources } from '../../model/mesh/mesh-interfaces.ts'
import { getNodeDatacenter, getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { PlanClusterState } from '../procedure.ts'
import { listEditableNodeFiles, type PlanFileDrafts, writeProjectConfig } from './file-drafts.ts'
import { chooseSeeds, findTypedSeeds, listSeedNames, writeSeeds } from './seed-lists.ts'

const createNodeMatcher = (nodes: readonly Node[]) => {
  const names = new Set<string>(nodes.map(({ name }) => name))
  return (node: Node | undefined) => node !== undefined && names.has(node.name)
}

/** Returns true if any of the nodes is in a seed list. */
export function includesSeed({ cluster }: PlanClusterState, nodes: readonly Node[]): boolean {
  const addresses = new Set(nodes.flatMap(listSeedNames))
  return cluster.nodes.some(({ seeds }) =>
    knownValue(seeds)?.some(({ value }) => addresses.has(value.address ?? value.host)),
  )
}

/** Removes the nodes from every seed list. Each is replaced by another node of its datacenter, if there is one. */
export function removeFromSeedLists(drafts: PlanFileDrafts, state: PlanClusterState, leaving: readonly Node[]): void {
  const isLeavingNode = createNodeMatcher(leaving)
  const addresses = new Set(leaving.flatMap(listSeedNames))
  const isLeavingSeed = (seed: string) => addresses.has(normalizeIpAddress(seed) ?? seed)
  const datacenters = new Set(leaving.map(getNodeDatacenter))
  const typed = findTypedSeeds(
    state,
    state.cluster.nodes.filter(node => !isLeavingNode(node)),
  )
  writeSeeds(drafts, state, seeds => {
    if (typed) return typed
    const kept = seeds.filter(seed => !isLeavingSeed(seed))
    if (kept.length === seeds.length) return seeds
    const candidates = state.cluster.nodes.filter(
      node =>
        datacenters.has(getNodeDatacenter(node)) &&
        !isLeavingNode(node) &&
        !kept.some(seed => listSeedNames(node).includes(normalizeIpAddress(seed) ?? seed)),
    )
    return [...kept, ...chooseSeeds(candidates).slice(0, seeds.length - kept.length)]
  })
}

/**
 * Removes the files that only these nodes use, except their WireGuard files, and removes their entries from
 * foretell.yaml.
 */
export function removeNodeFiles(drafts: PlanFileDrafts, state: PlanClusterState, leaving: readonly Node[]): void {
  const isLeavingNode = createNodeMatcher(leaving)
  const keptPaths = new Set(
    state.cluster.nodes.flatMap(node => (isLeavingNode(node) ? [] : [...getNodeFilePaths(node)])),
  )
  for (const node of leaving) {
    const wireGuardPaths = new Set(node.wireguard.flatMap(listInterfaceSources).map(({ path }) => path))
    for (const { kind, file } of listEditableNodeFiles(state, node)) {
      const { path } = file
      if (kind !== 'foretell-yaml' && !keptPaths.has(path) && !wireGuardPaths.has(path)) drafts.remove(path)
    }
    writeProjectConfig(drafts, state, ['nodes', node.name], undefined)
  }
}

/** Removes the WireGuard files of the named hosts, and their [Peer] sections from the files of the other hosts. */
export function removeTunnels(drafts: PlanFileDrafts, state: PlanClusterState, names: ReadonlySet<string>): void {
  const interfaces = state.snapshot.meshes.flatMap(mesh => mesh.interfaces)
  const leaving = interfaces.filter(({ host }) => names.has(host.name))
  const addresses = new Set(leaving.flatMap(iface => iface.addresses.map(({ address }) => formatIpAddress(address))))
  for (const { path } of leaving.flatMap(({ file }) => listInterfaceSources(file))) drafts.remove(path)
  for (const { host, file, peers } of interfaces) {
    // The step tells the operator to edit the files of systemd-networkd and netplan.
    if (names.has(host.name) || file.managed) continue
    // Peers are matched by address, which works even if the keys are unknown.
    const removedPeers = peers.filter(
      ({ section }) =>
        section.allowedIps.length > 0 && section.allowedIps.every(prefix => addresses.has(formatIpAddress(prefix))),
    )
    const { path } = file.file
    let text = drafts.read(path)
    for (const { section } of removedPeers.toSorted((a, b) => b.section.block.start - a.section.block.start)) {
      const before = stripNameComment(text.slice(0, section.block.start), section.name)
      text = `${before}${text.slice(section.block.end).replace(/^\s*\n/, '')}`
    }
    if (removedPeers.length > 0) drafts.write(path, `${text.trimEnd()}\n`)
  }
}

/** Removes the comment above a [Peer] section if the comment is only the name of the peer. */
function stripNameComment(text: string, name: string | undefined): string {
  const lines = text.split('\n')
  const previousLine = lines.at(-2)
  const isNameOnly =
    previousLine !== undefined && name !== undefined && previousLine.replace(/^#\s*/, '').trim() === name
  return isNameOnly && previousLine.startsWith('#') ? `${lines.slice(0, -2).join('\n')}\n` : text
}
