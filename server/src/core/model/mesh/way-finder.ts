/** The way of a packet from one node of a mesh to another: from host to host, as their AllowedIPs send it. */

import { type Chain, route } from '../../analysis/network/reachability.ts'
import { memo } from '../../cache/memo.ts'
import { type ForwardingTables, hop } from './forwarding-tables.ts'
import type { Mesh, MeshEnd, MeshHost, MeshPeer } from './mesh.ts'
import { tunnelComesUp } from './mesh-routes.ts'
import type { Notes } from './network-notes.ts'
import { blockedStoragePort, isRefusedAtUp } from './node-faults.ts'

/** More hops than any real mesh has. */
const manyHops = 8

export interface Ground {
  readonly mesh: Mesh
  readonly tables: ForwardingTables
  readonly places: readonly Place[]
  readonly names: readonly string[]
  /** Hosts by their number in the network. */
  readonly hosts: readonly (MeshHost | undefined)[]
  /** Ways over other hosts; new ones are put here. */
  readonly chains: Chain[]
  readonly notes: Notes
}

/** Answers with a `route`, or with the index of a chain. */
export function wayFinder(ground: Ground): (from: number, to: number) => number {
  const { places } = ground
  const numberOfChain = chainBook(ground)
  const nextStep = stepper(ground)
  return (from, to) => {
    const source = places[from]!
    if (places[to]!.address < 0) return route.underlay
    const way = walk(source, at => nextStep(at, to, source.address))
    return typeof way === 'number' ? way : numberOfChain(way)
  }
}

function walk({ host, gateway }: Place, nextStep: (at: MeshHost) => Step): Way | number {
  const first = host ?? gateway
  if (!first) return route.underlay
  let at = first
  const via = host ? [] : [first]
  const tunnels = host ? [] : [false]
  for (let hops = 0; hops < manyHops; hops++) {
    const step = nextStep(at)
    if (step === 'there') return { via: via.slice(0, -1), tunnels }
    if (step === 'outside') return at === first ? route.underlay : { via, tunnels: [...tunnels, false] }
    if (step === 'lost' || via.includes(step)) return route.none
    at = step
    via.push(at)
    tunnels.push(true)
  }
  return route.none
}

/** As a `Chain`, by hosts. */
interface Way {
  readonly via: readonly MeshHost[]
  readonly tunnels: readonly boolean[]
}

/**
 * What becomes of a packet for a node at a host: it is `there`, goes on to another host, goes on `outside` of the
 * tunnels, or is `lost`.
 */
type Step = MeshHost | 'there' | 'outside' | 'lost'

function stepper(ground: Ground): (at: MeshHost, to: number, source: number) => Step {
  const { tables, places, names, notes } = ground
  const through = gate(ground)
  return (at, to, source) => {
    const target = places[to]!
    if (at === target.host) return 'there'
    // Another host has the address, too, and keeps what was meant for the node.
    if (tables.carriersOf.get(target.address)?.includes(at)) return target.host ? 'lost' : 'there'
    const next = tables.hopsOf.get(at)![target.address]!
    if (next >= 0) return through(tables.peers[next]!, source, target)
    if (next === hop.lost) return 'lost'
    if (next === hop.unread) notes.add('unread-peers', at.name)
    else if (target.gateway && target.gateway !== at) notes.add('beside-tunnels', names[to]!)
    return 'outside'
  }
}

/** Through the tunnel of a peer, if it comes up and its other end takes packets of the source. */
function gate({ mesh, tables, notes }: Ground): (peer: MeshPeer, source: number, target: Place) => Step {
  const misdirected = new Set(mesh.misdirected.map(({ from }) => from))
  const isDown = memo((end: MeshEnd) => isRefusedAtUp(mesh, end))
  const isBlocked = memo((end: MeshEnd) => blockedStoragePort(mesh, end) !== undefined)
  return (peer, source, target) => {
    const { to, back, end } = peer
    if (!to) {
      if (misdirected.has(peer)) return 'lost'
      notes.add('foreign-peers', end.host.name)
      return 'outside'
    }
    if (isDown(to) || !tunnelComesUp(peer) || (to.host === target.host && isBlocked(to))) return 'lost'
    if (peer.by === 'likely') notes.add('likely-peers', end.host.name)
    // The receiver's own AllowedIPs must send the source's address back to us.
    const isChecked = source >= 0 && back && !back.peer.allowedIpsUnknown
    return isChecked && tables.peers[tables.sourcesOf.get(to)![source]!] !== back ? 'lost' : to.host
  }
}

/** Chains of the same hosts and tunnels have one number. */
function chainBook({ hosts, chains }: Ground): (way: Way) => number {
  const index = new Map(hosts.map((host, number) => [host, number]))
  const numbers = new Map<string | number, number>()
  const base = 2 * hosts.length + 2
  return ({ via, tunnels }) => {
    if (via.length === 0) return tunnels[0] ? route.tunnel : route.underlay
    const steps = [...via.map((host, i) => 2 * index.get(host)! + Number(tunnels[i])), Number(tunnels.at(-1))]
    const key = steps.length <= 4 ? steps.reduce((sum, step) => sum * base + step + 1, 0) : steps.join()
    let number = numbers.get(key)
    if (number === undefined) {
      number = chains.push({ via: via.map(host => index.get(host)!), tunnels }) - 1
      numbers.set(key, number)
    }
    return number
  }
}

/** A node's place in the network. */
export interface Place {
  readonly host: MeshHost | undefined
  /** The host that routes for a node without WireGuard files. */
  readonly gateway: MeshHost | undefined
  /** Number of the address at which others dial it; -1 when not known. */
  readonly address: number
}
