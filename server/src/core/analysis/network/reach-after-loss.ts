/** Who reaches whom after a loss, and which coordinators see the same. */

import { memo } from '../../cache/memo.ts'
import type { ClusterShape } from '../ring/cluster-shape.ts'
import { type Loss, type Network, route, tunnelEnds, tunnelKey } from './reachability.ts'
import { wayBetween } from './routes.ts'

/** Coordinators of one datacenter that see the same nodes. */
export interface CoordinatorGroup {
  readonly coordinators: readonly number[]
  /** 1 for each live node that they reach, themselves included. */
  readonly reaches: Uint8Array
}

/** Live coordinators of a datacenter, grouped by what they reach. No group: no live coordinator. */
export function coordinatorGroups(
  shape: ClusterShape,
  network: Network | undefined,
  loss: Loss,
  datacenter: number,
): readonly CoordinatorGroup[] {
  const live = shape.nodesOfDatacenter[datacenter]!.filter(node => !loss.hosts.has(node))
  if (live.length === 0) return []
  const size = shape.nodes.length
  if (!network) return [{ coordinators: live, reaches: withoutLost(new Uint8Array(size).fill(1), loss) }]
  const views = viewsAfter(network, size, loss)
  const groups = new Map<number, { readonly coordinators: number[]; readonly reaches: Uint8Array }[]>()
  const groupOfClass = new Map<number, { readonly coordinators: number[] }>()
  for (const from of live) {
    const alike = views.classOf(from)
    const known = alike === undefined ? undefined : groupOfClass.get(alike)
    if (known) {
      known.coordinators.push(from)
      continue
    }
    const reaches = views.rowOf(from)
    const hash = hashOf(reaches)
    const candidates = groups.get(hash) ?? []
    groups.set(hash, candidates)
    let group = candidates.find(each => each.reaches.every((yes, to) => yes === reaches[to]))
    if (group) group.coordinators.push(from)
    else {
      group = { coordinators: [from], reaches }
      candidates.push(group)
    }
    if (alike !== undefined) groupOfClass.set(alike, group)
  }
  return [...groups.values()].flat()
}

function withoutLost(row: Uint8Array, { hosts }: Loss): Uint8Array {
  for (const host of hosts) if (host < row.length) row[host] = 0
  return row
}

function hashOf(row: Uint8Array): number {
  let hash = 0
  for (let to = 0; to < row.length; to++) hash = (Math.imul(hash, 31) + (row[to] ? to + 1 : 0)) | 0
  return hash
}

interface Views {
  /** The same number for nodes that surely see the same; undefined where each must be asked. */
  classOf(node: number): number | undefined
  /** 1 for each node that the node reaches, itself included. */
  rowOf(node: number): Uint8Array
}

function viewsAfter(network: Network, size: number, loss: Loss): Views {
  const { groupOf, groups } = network.routes
  const partners = lostPartners(network, loss)
  if (partners) {
    const { talks, classOf } = talksBefore(network)
    return {
      classOf: node => (partners.has(node) ? undefined : classOf[groupOf[node]!]),
      rowOf(node) {
        const own = groupOf[node]! * groups.length
        const row = new Uint8Array(size)
        for (let to = 0; to < size; to++) row[to] = talks[own + groupOf[to]!]!
        row[node] = 1
        for (const partner of partners.get(node) ?? []) row[partner] = 0
        return withoutLost(row, loss)
      },
    }
  }
  const talk = talkAfter(network, loss)
  const touched = new Set([...loss.tunnels].flatMap(key => tunnelEnds(network.hosts.length, key)))
  const isWhole = (node: number) => !touched.has(node) && !loss.hosts.has(node)
  // Of a group whose nodes do not talk among themselves each one sees another part of it.
  const classes = groups.map((nodes, group) => {
    const a = nodes.find(isWhole)
    const b = nodes.find(node => node !== a && isWhole(node))
    return a === undefined || b === undefined || talk(a, b) ? group : undefined
  })
  return {
    classOf: node => (touched.has(node) ? undefined : classes[groupOf[node]!]),
    rowOf(node) {
      const row = new Uint8Array(size)
      for (const nodes of groups) {
        // One answers for all of its group that have lost nothing of their own.
        const usual = nodes.find(to => to !== node && isWhole(to))
        if (usual !== undefined && talk(node, usual)) for (const to of nodes) row[to] = 1
      }
      for (const to of touched) if (to < size && to !== node) row[to] = Number(talk(node, to))
      withoutLost(row, loss)[node] = 1
      return row
    },
  }
}

/**
 * The others that each node no longer talks to, where only its own tunnels are lost; undefined where a lost one may be
 * part of anybody's way.
 */
function lostPartners(network: Network, loss: Loss): ReadonlyMap<number, readonly number[]> | undefined {
  if (network.chains.length === 0) return tunnelPartners(network, loss)
  return loss.tunnels.size === 0 && !brokenChains(network, loss).includes(1) ? new Map() : undefined
}

/** Who talks to whom while nothing is lost. */
interface TalksBefore {
  /** `groups × groups`, 1 where their nodes talk; of a group with itself: its nodes to each other. */
  readonly talks: Uint8Array
  /** By group: the same number where nodes talk to the same nodes; undefined where each node must be asked. */
  readonly classOf: readonly (number | undefined)[]
}

const talksBefore = memo((network: Network): TalksBefore => {
  const { groups, ways } = network.routes
  const size = groups.length
  const talks = new Uint8Array(size * size).fill(1)
  for (let from = 0; from < size; from++)
    for (let to = 0; to < size; to++) {
      const isAlone = from === to && groups[from]!.length < 2
      if (!isAlone && ways[from * size + to] === route.none) talks[from * size + to] = talks[to * size + from] = 0
    }
  const byHash = new Map<number, number[]>()
  const classOf = groups.map((_, group) => {
    if (!talks[group * size + group]) return undefined
    const row = talks.subarray(group * size, (group + 1) * size)
    const hash = hashOf(row)
    const candidates = byHash.get(hash) ?? []
    byHash.set(hash, candidates)
    const like = candidates.find(other => row.every((yes, to) => yes === talks[other * size + to]))
    if (like === undefined) candidates.push(group)
    return like ?? group
  })
  return { talks, classOf }
})

/** Of each node the others that it talked to through a tunnel that is lost, in a network without chains. */
function tunnelPartners({ hosts, routes }: Network, loss: Loss): ReadonlyMap<number, readonly number[]> {
  const found = new Map<number, number[]>()
  const size = routes.groupOf.length
  for (const key of loss.tunnels) {
    const [a, b] = tunnelEnds(hosts.length, key)
    if (a >= size || b >= size) continue
    if (wayBetween(routes, a, b) !== route.tunnel && wayBetween(routes, b, a) !== route.tunnel) continue
    found.set(a, [...(found.get(a) ?? []), b])
    found.set(b, [...(found.get(b) ?? []), a])
  }
  return found
}

/**
 * 1 for each chain that runs over a lost gateway, or over a lost tunnel between two gateways. Its ends' own tunnels
 * differ from pair to pair.
 */
function brokenChains(network: Network, loss: Loss): Uint8Array {
  const broken = new Uint8Array(network.chains.length)
  if (loss.hosts.size === 0 && loss.tunnels.size === 0) return broken
  network.chains.forEach((chain, index) => {
    if (chain.via.some(host => loss.hosts.has(host))) broken[index] = 1
    for (let hop = 1; hop < chain.via.length; hop++) {
      if (chain.tunnels[hop] && loss.tunnels.has(tunnelKey(network.hosts.length, chain.via[hop - 1]!, chain.via[hop]!)))
        broken[index] = 1
    }
  })
  return broken
}

/** Answers whether a live node talks to another after the loss: the way there and the way back are whole. */
function talkAfter(network: Network, loss: Loss): (from: number, to: number) => boolean {
  const broken = brokenChains(network, loss)
  const isLost = (a: number, b: number) => loss.tunnels.has(tunnelKey(network.hosts.length, a, b))
  const passes = (from: number, to: number): boolean => {
    const way = wayBetween(network.routes, from, to)
    if (way === route.none) return false
    if (way === route.underlay) return true
    if (way === route.tunnel) return !isLost(from, to)
    if (broken[way]) return false
    const { via, tunnels } = network.chains[way]!
    return !(tunnels[0] && isLost(from, via[0]!)) && !(tunnels.at(-1) && isLost(via.at(-1)!, to))
  }
  return (from, to) => !loss.hosts.has(to) && passes(from, to) && passes(to, from)
}

/** Whether two nodes are alive and talk after the loss. */
export function nodesTalk(
  { network }: { readonly network?: Network | undefined },
  loss: Loss,
  a: number,
  b: number,
): boolean {
  if (loss.hosts.has(a) || loss.hosts.has(b)) return false
  return a === b || !network || talkAfter(network, loss)(a, b)
}
