/**
 * For whom each [Peer] block is: the end with the private half of its key; where no file tells that, the end that the
 * block's addresses, its endpoint or its comment name, or that others know by this key.
 */

import { memo } from '../../cache/memo.ts'
import { addTo } from '../../collections/groups.ts'
import {
  type IpAddress,
  type IpPrefix,
  prefixKey,
  prefixOf,
  samePrefix,
  showAddress,
  widthOf,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { WireGuardPeer, WrittenPrefix } from '../../syntax/wireguard/file.ts'
import type { Node } from '../node/node.ts'
import type { MeshEnd, MeshPeer } from './mesh.ts'
import { aliasOf, type EndDraft, isShared } from './mesh-ends.ts'

export interface PeerDraft extends MeshPeer {
  readonly end: EndDraft
  to: EndDraft | undefined
  by: MeshPeer['by']
  back: PeerDraft | undefined
}

export type PeersOfEnds = ReadonlyMap<EndDraft, readonly PeerDraft[]>

/** Every block of every end, tied to the end that it is for and to the block there that is for us. */
export function tiePeers(ends: readonly EndDraft[], endsByKey: ReadonlyMap<string, readonly EndDraft[]>): PeersOfEnds {
  const peersOf = new Map(ends.map(end => [end, draftPeers(end)]))
  for (const [end, peers] of peersOf) {
    for (const peer of peers) {
      const key = knownValue(peer.peer.publicKey)
      peer.to = key === undefined ? undefined : nearestOf(end, endsByKey.get(key) ?? [])
      peer.by = peer.to && 'key'
    }
    end.peers = peers
  }
  tieByClues(ends, endsByKey, peersOf)
  findWayBack(ends, peersOf)
  return peersOf
}

function draftPeers(end: EndDraft): PeerDraft[] {
  const winners = new Map<string | number, WireGuardPeer>()
  const masked = end.file.peers.map(peer => peer.allowedIps.map(written => ({ prefix: networkOf(written), written })))
  for (const [index, peer] of end.file.peers.entries())
    for (const { prefix } of masked[index]!) winners.set(prefixKey(prefix), peer)
  return end.file.peers.map((peer, index) => ({
    end,
    peer,
    to: undefined,
    by: undefined,
    back: undefined,
    prefixes: masked[index]!.map(({ prefix, written }) => ({
      prefix,
      written,
      lost: winners.get(prefixKey(prefix)) !== peer,
    })),
    endpoint: knownValue(peer.endpoint),
  }))
}

/** Without host bits it is the network itself. */
function networkOf(written: WrittenPrefix): IpPrefix {
  return written.length === widthOf(written.family) ? written : prefixOf(written, written.length)
}

/** Of several ends with one key (a copied private key) the one with the longest common path. */
function nearestOf(end: EndDraft, candidates: readonly EndDraft[]): EndDraft | undefined {
  if (candidates.length <= 1) return candidates[0]
  const near = candidates
    .map(candidate => ({ candidate, common: commonPath(end, candidate) }))
    .sort((a, b) => b.common - a.common)
  return near[0]!.common > near[1]!.common || sameInterface(near.map(({ candidate }) => candidate))
    ? near[0]!.candidate
    : undefined
}

/** Copies of one node's file: equal addresses. */
function sameInterface(ends: readonly EndDraft[]): boolean {
  return new Set(ends.map(end => end.addresses.map(own => showAddress(own.address)).join())).size === 1
}

function commonPath(a: MeshEnd, b: MeshEnd): number {
  const [p, q] = [a.file.file.path.split('/'), b.file.file.path.split('/')]
  let common = 0
  while (common < p.length - 1 && common < q.length - 1 && p[common] === q[common]) common++
  return common
}

// Where the private halves are not in the files

type Clue = (peer: PeerDraft) => readonly EndDraft[]

/**
 * Ends whose key no file tells. An address of the end in AllowedIPs is the best clue; then what others who had it call
 * by this key; then the endpoint; then the name in the comment. Within one folder tree, and only where one end alone
 * fits: two VPNs in one repository may both use 10.0.0.2.
 */
function tieByClues(
  ends: readonly EndDraft[],
  endsByKey: ReadonlyMap<string, readonly EndDraft[]>,
  peersOf: PeersOfEnds,
): void {
  const secret = ends.filter(end => end.publicKey === undefined)
  if (secret.length === 0) return
  const open = [...peersOf.values()].flat().filter(peer => {
    const key = knownValue(peer.peer.publicKey)
    return !peer.to && (key === undefined || !endsByKey.has(key))
  })
  for (const clue of [byAddress(secret), byKeyOfOthers(open), byEndpoint(secret), byKeyOfOthers(open), byName(secret)])
    tieBy(open, clue)
  tieBy(open, byKeyOfOthers(open))
}

function tieBy(open: readonly PeerDraft[], clue: Clue): void {
  // Blocks are tied only once all have been asked about.
  const tiedIn = memo(keysByEnd)
  const found = open.filter(peer => !peer.to).map(peer => ({ peer, to: onlyOne(peer, clue(peer), tiedIn(peer.end)) }))
  for (const { peer, to } of found) {
    if (!to) continue
    peer.to = to
    peer.by = 'likely'
  }
}

type KeysByEnd = ReadonlyMap<MeshEnd, ReadonlySet<string | undefined>>

/** The ends that blocks of a file are known to be for, with the keys of these blocks. */
function keysByEnd({ peers }: MeshEnd): KeysByEnd {
  const keys = new Map<MeshEnd, Set<string | undefined>>()
  for (const { to, peer } of peers)
    if (to) keys.set(to, (keys.get(to) ?? new Set<string | undefined>()).add(knownValue(peer.publicKey)))
  return keys
}

/** The one candidate that may be meant; of several, the one that the comment names. */
function onlyOne(peer: PeerDraft, candidates: readonly EndDraft[], tied: KeysByEnd): EndDraft | undefined {
  const { end } = peer
  const key = knownValue(peer.peer.publicKey)
  const isTaken = (keys: ReadonlySet<string | undefined> | undefined) => keys && (keys.size > 1 || !keys.has(key))
  const fitting = [...new Set(candidates)].filter(
    other => other !== end && !isTaken(tied.get(other)) && mayMeet(end, other),
  )
  if (fitting.length <= 1) return fitting[0]
  const named = peer.peer.name === undefined ? [] : endsByName(fitting)(peer.peer.name)
  return named.length === 1 ? named[0] : undefined
}

function collect<K>(ends: readonly EndDraft[], keysOf: (end: EndDraft) => Iterable<K>): ReadonlyMap<K, EndDraft[]> {
  const found = new Map<K, EndDraft[]>()
  for (const end of ends) for (const key of keysOf(end)) addTo(found, key, end)
  return found
}

const addressKey = (address: IpAddress) => prefixKey(prefixOf(address, widthOf(address.family)))

/** Also of `10.0.0.2/24`, which wg reads as the network: it was written for the host. */
function byAddress(ends: readonly EndDraft[]): Clue {
  const holders = collect(ends, end => end.addresses.map(({ address }) => addressKey(address)))
  return ({ prefixes }) =>
    prefixes.flatMap(({ prefix, written }) =>
      written.length === widthOf(written.family) || !samePrefix(prefix, written)
        ? (holders.get(addressKey(written)) ?? [])
        : [],
    )
}

function byEndpoint(ends: readonly EndDraft[]): Clue {
  const holders = collect(ends, end => end.underlayAddresses)
  const called = endsByName(ends)
  return ({ endpoint }) => {
    if (!endpoint) return []
    return endpoint.address
      ? (holders.get(showAddress(endpoint.address)) ?? [])
      : called(endpoint.host.split('.', 1)[0]!)
  }
}

function byName(ends: readonly EndDraft[]): Clue {
  const called = endsByName(ends)
  return ({ peer: { name } }) => (name === undefined ? [] : called(name))
}

function endsByName(ends: readonly EndDraft[]): (name: string) => readonly EndDraft[] {
  const holders = collect(ends, end => [aliasOf(end).toLowerCase()])
  return name => holders.get(name.trim().toLowerCase()) ?? []
}

/** Whom the blocks with the same key were found to be for. */
function byKeyOfOthers(open: readonly PeerDraft[]): Clue {
  let known: Map<string, Set<EndDraft>> | undefined
  const owners = () => {
    const found = new Map<string, Set<EndDraft>>()
    for (const { peer, to } of open) {
      const key = knownValue(peer.publicKey)
      if (to && key !== undefined) found.set(key, (found.get(key) ?? new Set()).add(to))
    }
    return found
  }
  return ({ peer }) => {
    known ??= owners()
    const key = knownValue(peer.publicKey)
    const found = key === undefined ? undefined : known.get(key)
    return found?.size === 1 ? [...found] : []
  }
}

/** Nodes of one cluster by name, or files of one folder tree with an address network in common. */
function mayMeet(a: EndDraft, b: EndDraft): boolean {
  if (a.node && b.node) return sameCluster(a.node, b.node) || commonPath(a, b) > 0
  const shared = a.addresses.some(own =>
    b.addresses.some(other => isShared(own.network) && samePrefix(own.network, other.network)),
  )
  return (commonPath(a, b) > 0 && (shared || a.interfaceName === b.interfaceName)) || (shared && areSideBySide(a, b))
}

/** `db1/etc/wg0.conf` and `db2/etc/wg0.conf`: folders of hosts at the root, laid out alike. */
function areSideBySide(a: MeshEnd, b: MeshEnd): boolean {
  const [first, second] = [a, b].map(({ file }) => file.file.path.split('/').slice(1).join('/'))
  return first !== '' && first === second
}

/** Equal names, and some seed in common. */
export function sameCluster(a: Node, b: Node): boolean {
  const [name, other] = [knownValue(a.clusterName), knownValue(b.clusterName)]
  if (name === undefined || name !== other) return false
  const [seeds, theirs] = [knownValue(a.seeds), knownValue(b.seeds)]
  const lists = (list: typeof seeds, node: Node) =>
    list?.some(({ value }) => value.address !== undefined && node.knownAs.includes(value.address))
  const shared = seeds?.some(seed =>
    theirs?.some(other => other.value.address !== undefined && other.value.address === seed.value.address),
  )
  return Boolean(lists(seeds, b) || lists(theirs, a) || shared)
}

function findWayBack(ends: readonly EndDraft[], peersOf: PeersOfEnds): void {
  const into = new Map<EndDraft, Map<EndDraft, PeerDraft>>()
  for (const end of ends) {
    const mine = new Map<EndDraft, PeerDraft>()
    // Of two blocks with one key the last counts, as wg merges them.
    for (const peer of peersOf.get(end)!) if (peer.to) mine.set(peer.to, peer)
    into.set(end, mine)
  }
  for (const end of ends) for (const peer of peersOf.get(end)!) if (peer.to) peer.back = into.get(peer.to)!.get(end)
}
