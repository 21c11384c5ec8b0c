/** Seed lists of a cluster, resolved: which node each entry names, and which entries nobody here carries. */

import { memoize } from '../../cache/memo.ts'
import { addToGroup } from '../../collections/groups.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { Located } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Node, SeedEntry } from '../node/node.ts'
import type { Cluster, Datacenter } from './cluster.ts'
import { createHostNameResolver, indexNodesByAddress } from './seed-targets.ts'

export interface ResolvedSeed {
  readonly entry: Located<SeedEntry>
  /** `stranger`: a literal address that no node here carries. `name`: a host name, whose address is unknown. */
  readonly target: Node | 'stranger' | 'name' | 'empty'
}

export interface SeedMap {
  /** Of the nodes whose list is known, and somebody writes. */
  readonly editableLists: ReadonlyMap<Node, readonly ResolvedSeed[]>
  /** Those as well that a program keeps up to date by itself, which nobody can write otherwise. */
  readonly allLists: ReadonlyMap<Node, readonly ResolvedSeed[]>
  /** Every node's list is known and every entry names a node here. */
  readonly isComplete: boolean
}

export const getSeedMap: (cluster: Cluster) => SeedMap = memoize(cluster => {
  const byAddress = indexNodesByAddress(cluster.nodes)
  const loopbacks = new Map<string, Node[]>()
  for (const node of cluster.nodes) {
    const address = knownValue(node.addresses.effectiveBroadcast)
    if (address !== undefined && isLoopback(address)) addToGroup(loopbacks, address, node)
  }
  const editableLists = new Map<Node, readonly ResolvedSeed[]>()
  const allLists = new Map<Node, readonly ResolvedSeed[]>()
  let isComplete = true
  const resolveHostName = createHostNameResolver(cluster.nodes)
  const resolve = (node: Node, seeds: readonly Located<SeedEntry>[]) => {
    const seedList: ResolvedSeed[] = []
    for (const entry of seeds) {
      const namedNodes = entry.value.address === undefined ? resolveHostName(node, entry.value.host) : undefined
      if (namedNodes?.length) for (const target of namedNodes) seedList.push({ entry, target })
      else seedList.push({ entry, target: resolveTarget(node, entry) })
    }
    return seedList
  }
  const resolveTarget = (node: Node, { value }: Located<SeedEntry>): ResolvedSeed['target'] => {
    if (value.text === '') return 'empty'
    if (value.host === 'localhost') return node
    if (value.address === undefined) return 'name'
    if (isLoopback(value.address)) {
      const listeners = loopbacks.get(value.address)
      return listeners?.length === 1 ? listeners[0]! : node
    }
    const owners = byAddress.get(value.address)
    if (!owners) return 'stranger'
    return owners.find(owner => knownValue(owner.addresses.effectiveBroadcast) === value.address) ?? owners[0]!
  }
  for (const node of cluster.nodes) {
    const seeds = knownValue(node.seeds)
    if (!seeds) {
      isComplete = false
      continue
    }
    const seedList = resolve(node, seeds)
    allLists.set(node, seedList)
    const isGenerated =
      node.seeds.kind === 'known' && node.seeds.span !== undefined && isDeploymentDefault(node.seeds.span)
    if (isGenerated || seedList.some(seed => typeof seed.target === 'string' && seed.target !== 'empty'))
      isComplete = false
    if (!isGenerated) editableLists.set(node, seedList)
  }
  return { editableLists, allLists, isComplete }
})

/** The nodes that a list names, without repeats. */
export function getSeedNodes(seedList: readonly ResolvedSeed[]): ReadonlySet<Node> {
  return new Set(seedList.map(({ target }) => target).filter(target => typeof target !== 'string'))
}

/** The nodes that the lists of some nodes name; undefined when a list is unknown or names somebody who is not here. */
export function collectSeedNodes(cluster: Cluster, nodes: readonly Node[]): ReadonlySet<Node> | undefined {
  const seedMap = getSeedMap(cluster)
  const seeds = new Set<Node>()
  for (const node of nodes) {
    const seedList = seedMap.editableLists.get(node)
    if (!seedList) return undefined
    for (const { target } of seedList) {
      if (target === 'stranger' || target === 'name') return undefined
      if (target !== 'empty') seeds.add(target)
    }
  }
  return seeds
}

/**
 * Spelled the same way whatever order, blanks, case or default port: address or host name, with the port unless it is
 * the usual one.
 */
export function normalizeSeed({ value }: Located<SeedEntry>): string {
  const host = value.address ?? value.host.toLowerCase()
  return value.port === undefined || value.port === 7000 ? host : `${host} port ${value.port}`
}

/**
 * Writes lists anew, each file once: `change` gets the addresses of a list in order and answers those it should have.
 */
export function rewriteSeedLists(
  nodes: readonly Node[],
  change: (addresses: readonly string[]) => readonly string[],
): readonly TextEdit[] {
  const edits = new Map<string, TextEdit>()
  for (const { seeds } of nodes) {
    if (seeds.kind !== 'known' || !seeds.span) continue
    const current = seeds.value.map(seed => seed.value.text).filter(text => text !== '')
    const updated = change(current)
    if (updated.join(',') === current.join(',')) continue
    edits.set(`${seeds.span.file.path} ${seeds.span.start}`, { span: seeds.span, newText: `"${updated.join(',')}"` })
  }
  return [...edits.values()]
}

/** What a list would name a node by: its broadcast address, with the port where that is not the usual one. */
export function formatSeedAddress(node: Node): string | undefined {
  const address = knownValue(node.addresses.effectiveBroadcast)
  const port = knownValue(node.storagePort)
  if (address === undefined || isLoopback(address) || port === undefined) return undefined
  if (port === 7000) return address
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}

/** Nodes that would do as seeds of a datacenter: the first of each rack, in path order, those of `taken` racks last. */
export function listSeedCandidates(datacenter: Datacenter, seeds: ReadonlySet<Node>): readonly Node[] {
  const racksWithSeed = new Set(
    [...seeds].filter(seed => datacenter.nodes.includes(seed)).map(seed => knownValue(seed.location.rack)),
  )
  const firstPerRack = datacenter.racks
    .map(rack => rack.nodes.find(node => !seeds.has(node) && formatSeedAddress(node) !== undefined))
    .filter(node => node !== undefined)
  const remaining = datacenter.nodes.filter(
    node => !seeds.has(node) && !firstPerRack.includes(node) && formatSeedAddress(node) !== undefined,
  )
  const inRacksWithoutSeed = firstPerRack.filter(node => !racksWithSeed.has(knownValue(node.location.rack)))
  return [...inRacksWithoutSeed, ...firstPerRack.filter(node => !inRacksWithoutSeed.includes(node)), ...remaining]
}
