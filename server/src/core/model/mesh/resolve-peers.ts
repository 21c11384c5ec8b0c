/**
 * Resolves each [Peer] section to the interface that it refers to: the one whose private key matches its public key.
 *
 * If no file has that private key, the interface is inferred from the section's addresses, endpoint or comment, or from
 * other sections with the same key.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import {
  formatIpAddress,
  getAddressWidth,
  getIpPrefixMapKey,
  type IpPrefix,
  isSamePrefix,
  prefixesOverlap,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { parseKeyPlaceholder } from '../../source/placeholder.ts'
import type { WireGuardPeer, WireGuardPrefix } from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from '../node/node.ts'
import { pairLeftovers } from './leftover-peers.ts'
import type { MeshInterface, MeshPeer } from './mesh.ts'
import { getInterfaceHostAlias, getInventoryHost, type MeshInterfaceDraft } from './mesh-interfaces.ts'
import { findPeerForAddress } from './mesh-routes.ts'
import {
  createPeerTest,
  getPeerKeys,
  indexInterfaces,
  isInNetworkOf,
  type PeerTest,
  toAddressKey,
} from './plausible-peers.ts'
import { chooseKeyOwner } from './shared-keys.ts'

export interface MeshPeerDraft extends MeshPeer {
  readonly iface: MeshInterfaceDraft
  remote: MeshInterfaceDraft | undefined
  matchedBy: MeshPeer['matchedBy']
  isLeftover: boolean
  reverse: MeshPeerDraft | undefined
}

export type PeersByInterface = ReadonlyMap<MeshInterfaceDraft, readonly MeshPeerDraft[]>

/** Resolves every section of every interface to its remote interface and to the reverse section on that side. */
export function resolvePeers(
  interfaces: readonly MeshInterfaceDraft[],
  interfacesByKey: ReadonlyMap<string, readonly MeshInterfaceDraft[]>,
  standbys: ReadonlyMap<MeshInterfaceDraft, MeshInterfaceDraft>,
  nodes: readonly Node[],
): PeersByInterface {
  const peersByInterface = new Map(interfaces.map(iface => [iface, createPeerDrafts(iface)]))
  const findKeyOwner = createKeyOwnerLookup(interfaces)
  for (const [iface, peers] of peersByInterface) {
    for (const peer of peers) {
      const key = knownValue(peer.section.publicKey)
      const owner = key === undefined ? findKeyOwner(peer) : chooseKeyOwner(peer, interfacesByKey.get(key) ?? [])
      peer.remote = owner && (standbys.get(owner) ?? owner)
      peer.matchedBy = peer.remote && 'key'
    }
    iface.peers = peers
  }

  const active = interfaces.filter(iface => !standbys.has(iface))
  resolveByHeuristics(active, interfacesByKey, peersByInterface)
  const leftovers = pairLeftovers(active, nodes)
  for (const peers of peersByInterface.values())
    for (const peer of peers.filter(other => leftovers.has(other))) {
      peer.remote = leftovers.get(peer)
      peer.matchedBy = 'likely'
      peer.isLeftover = true
    }

  linkReversePeers(interfaces, peersByInterface)
  for (const [standby, active] of standbys)
    for (const peer of peersByInterface.get(standby)!)
      peer.reverse = peer.remote && peersByInterface.get(peer.remote)!.findLast(({ remote }) => remote === active)
  return peersByInterface
}

function createPeerDrafts(iface: MeshInterfaceDraft): MeshPeerDraft[] {
  const ownerByPrefix = new Map<string | number, WireGuardPeer>()
  const masked = iface.file.peers.map(section =>
    section.allowedIps.map(entry => ({ prefix: maskHostBits(entry), written: entry })),
  )
  for (const [index, section] of iface.file.peers.entries())
    for (const { prefix } of masked[index]!) ownerByPrefix.set(getIpPrefixMapKey(prefix), section)
  return iface.file.peers.map((section, index) => ({
    iface,
    section,
    remote: undefined,
    matchedBy: undefined,
    isLeftover: false,
    reverse: undefined,
    prefixes: masked[index]!.map(({ prefix, written: entry }) => ({
      prefix,
      entry,
      isOverridden: ownerByPrefix.get(getIpPrefixMapKey(prefix)) !== section,
    })),
    endpoint: knownValue(section.endpoint),
  }))
}

/** Resolves a key that Ansible generates at run time, and that the template reads from the variables of its host. */
function createKeyOwnerLookup(
  interfaces: readonly MeshInterfaceDraft[],
): (peer: MeshPeer) => MeshInterfaceDraft | undefined {
  const index = indexInterfaces(interfaces, iface => {
    const host = getInventoryHost(iface)
    return host ? [`${host.inventory}/${host.name}`] : []
  })
  return ({ iface, section }) => {
    const host = getInventoryHost(iface)
    const owner = host && parseKeyPlaceholder(section.settings.findLast(({ key }) => key === 'PublicKey')?.value ?? '')
    const candidates = (owner && index.get(`${host.inventory}/${owner}`)) || []
    // With several interfaces on that host, only the heuristics can tell which of them has the key.
    return candidates.length === 1 && candidates[0] !== iface ? candidates[0] : undefined
  }
}

/** Returns the network of an AllowedIPs entry, with the host bits cleared. */
function maskHostBits(entry: WireGuardPrefix): IpPrefix {
  return entry.length === getAddressWidth(entry.family) ? entry : toIpPrefix(entry, entry.length)
}

// Heuristics for interfaces whose private key is not in the files

type PeerHeuristic = (peer: MeshPeerDraft) => readonly MeshInterfaceDraft[]

/**
 * Resolves peers to interfaces whose key is unknown. The evidence, strongest first:
 * - an address of the interface in AllowedIPs
 * - other sections with the same key that are already resolved
 * - the endpoint
 * - the name in the comment
 * - an address that several sections of the file list
 * - a section of the other interface that is already resolved to this one
 * - the only other gateway in the tunnel network that can have the key
 *
 * A match must be unique.
 */
function resolveByHeuristics(
  interfaces: readonly MeshInterfaceDraft[],
  interfacesByKey: ReadonlyMap<string, readonly MeshInterfaceDraft[]>,
  peersByInterface: PeersByInterface,
): void {
  // A playbook may derive the public key of a known private key at run time.
  const keyless = interfaces.filter(iface => iface.publicKey === undefined || getInventoryHost(iface))
  if (keyless.length === 0) return
  const pending = [...peersByInterface.values()].flat().filter(peer => {
    const key = knownValue(peer.section.publicKey)
    return !peer.remote && (key === undefined || !interfacesByKey.has(key))
  })
  const couldBePeers = createPeerTest(interfaces)
  for (const heuristic of [
    matchByAddress(keyless, false),
    matchBySharedKey(pending),
    matchByEndpoint(keyless),
    matchBySharedKey(pending),
    matchByName(keyless),
    matchByAddress(keyless, true),
    matchByReverseSection(keyless),
    matchBySharedKey(pending),
    matchByElimination(keyless, pending),
  ])
    applyHeuristic(pending, heuristic, couldBePeers)
  applyHeuristic(pending, matchBySharedKey(pending), couldBePeers)
}

function applyHeuristic(pending: readonly MeshPeerDraft[], heuristic: PeerHeuristic, couldBePeers: PeerTest): void {
  // Evaluate the heuristic for all peers before applying any match.
  const getResolvedKeys = memoize(indexKeysByRemote)
  const matches = pending
    .filter(peer => !peer.remote)
    .map(peer => ({ peer, remote: pickCandidate(peer, heuristic(peer), getResolvedKeys(peer.iface), couldBePeers) }))
  for (const { peer, remote } of matches) {
    if (!remote) continue
    peer.remote = remote
    peer.matchedBy = 'likely'
  }
}

type KeysByInterface = ReadonlyMap<MeshInterface, ReadonlySet<string | undefined>>

/** Maps each interface that a file's sections are resolved to, to the keys of those sections. */
function indexKeysByRemote({ peers }: MeshInterface): KeysByInterface {
  const keys = new Map<MeshInterface, Set<string | undefined>>()
  for (const { remote, section } of peers)
    if (remote) keys.set(remote, (keys.get(remote) ?? new Set<string | undefined>()).add(knownValue(section.publicKey)))
  return keys
}

/** Returns the only plausible candidate or, if there are several, the one that the section's comment names. */
function pickCandidate(
  peer: MeshPeerDraft,
  candidates: readonly MeshInterfaceDraft[],
  resolvedKeys: KeysByInterface,
  couldBePeers: PeerTest,
): MeshInterfaceDraft | undefined {
  const { iface } = peer
  const key = knownValue(peer.section.publicKey)
  const isTaken = (keys: ReadonlySet<string | undefined> | undefined) => keys && (keys.size > 1 || !keys.has(key))
  const available = unique(candidates).filter(
    other =>
      other !== iface && (key === undefined || other.publicKey === undefined) && !isTaken(resolvedKeys.get(other)),
  )
  const plausible = available.filter(other => couldBePeers(iface, other))
  if (plausible.length <= 1) return plausible[0]
  const named = peer.section.name === undefined ? [] : createNameLookup(plausible)(peer.section.name)
  return named.length === 1 ? named[0] : undefined
}

/**
 * Matches by interface address. This includes an entry such as `10.0.0.2/24`: `wg` reads it as the network, but it was
 * written for the host. An address that several sections list is wrong in all but one, as after copying a section.
 */
function matchByAddress(interfaces: readonly MeshInterfaceDraft[], trustsDuplicates: boolean): PeerHeuristic {
  const index = indexInterfaces(interfaces, iface => iface.addresses.map(({ address }) => toAddressKey(address)))
  const getDuplicates = memoize(
    ({ peers }: MeshInterface) =>
      new Set(
        peers.flatMap(({ prefixes }) =>
          prefixes.flatMap(({ entry, isOverridden }) =>
            isOverridden && entry.length === getAddressWidth(entry.family) ? [toAddressKey(entry)] : [],
          ),
        ),
      ),
  )
  return ({ iface, prefixes }) =>
    prefixes.flatMap(({ prefix, entry }) =>
      (entry.length === getAddressWidth(entry.family) || !isSamePrefix(prefix, entry)) &&
      (trustsDuplicates || !getDuplicates(iface).has(toAddressKey(entry)))
        ? (index.get(toAddressKey(entry)) ?? [])
        : [],
    )
}

function matchByEndpoint(interfaces: readonly MeshInterfaceDraft[]): PeerHeuristic {
  const index = indexInterfaces(interfaces, iface => iface.underlayAddresses)
  const findByName = createNameLookup(interfaces)
  return ({ endpoint }) => {
    if (!endpoint) return []
    return endpoint.address
      ? (index.get(formatIpAddress(endpoint.address)) ?? [])
      : findByName(endpoint.host.split('.', 1)[0]!)
  }
}

function matchByName(interfaces: readonly MeshInterfaceDraft[]): PeerHeuristic {
  const findByName = createNameLookup(interfaces)
  return ({ section: { name } }) => (name === undefined ? [] : findByName(name))
}

/** Matches the hub that lists a spoke, whose section has a whole network instead of the hub's address. */
function matchByReverseSection(interfaces: readonly MeshInterfaceDraft[]): PeerHeuristic {
  const getListers = lazy(() => indexInterfaces(interfaces, ({ peers }) => peers.flatMap(({ remote }) => remote ?? [])))
  return peer =>
    (getListers().get(peer.iface) ?? []).filter(
      hub =>
        hub.addresses.some(({ address }) => findPeerForAddress(peer.iface, address) === peer) &&
        mayOwnSection(hub, peer),
    )
}

/** Checks that an interface listens on a section's port, and does not have the section's key among its own peers. */
function mayOwnSection(iface: MeshInterface, { section, endpoint }: MeshPeer): boolean {
  const key = knownValue(section.publicKey)
  return (
    (!endpoint || (knownValue(iface.file.interface.listenPort) ?? endpoint.port) === endpoint.port) &&
    (key === undefined || !getPeerKeys(iface).has(key))
  )
}

/**
 * Matches a section that lists only the networks behind a gateway. The gateway is in the same tunnel network, does not
 * route those networks itself, and is not known by another key.
 */
function matchByElimination(
  interfaces: readonly MeshInterfaceDraft[],
  pending: readonly MeshPeerDraft[],
): PeerHeuristic {
  const getUnmatched = lazy(() => {
    const matched = new Set(pending.map(({ remote }) => remote))
    return interfaces.filter(iface => !matched.has(iface) && iface.file.interface.listenPort.kind === 'known')
  })
  return peer => {
    const { iface, section, prefixes } = peer
    const isLan = (prefix: IpPrefix) => !iface.addresses.some(({ network }) => prefixesOverlap(network, prefix))
    if (section.publicKey.kind !== 'known' || prefixes.length === 0 || !prefixes.every(({ prefix }) => isLan(prefix)))
      return []
    return getUnmatched().filter(
      other =>
        isInNetworkOf(other, iface) &&
        mayOwnSection(other, peer) &&
        !prefixes.some(({ prefix }) => findPeerForAddress(other, prefix)),
    )
  }
}

function createNameLookup(interfaces: readonly MeshInterfaceDraft[]): (name: string) => readonly MeshInterfaceDraft[] {
  const index = indexInterfaces(interfaces, iface => [getInterfaceHostAlias(iface).toLowerCase()])
  return name => index.get(name.trim().toLowerCase()) ?? []
}

/** Matches the interface that other sections with the same key were resolved to. */
function matchBySharedKey(pending: readonly MeshPeerDraft[]): PeerHeuristic {
  let ownersByKey: Map<string, Set<MeshInterfaceDraft>> | undefined
  const indexOwners = () => {
    const index = new Map<string, Set<MeshInterfaceDraft>>()
    for (const { section, remote } of pending) {
      const key = knownValue(section.publicKey)
      if (remote && key !== undefined) index.set(key, (index.get(key) ?? new Set()).add(remote))
    }
    return index
  }
  return ({ section }) => {
    ownersByKey ??= indexOwners()
    const key = knownValue(section.publicKey)
    const owners = key === undefined ? undefined : ownersByKey.get(key)
    return owners?.size === 1 ? [...owners] : []
  }
}

function linkReversePeers(interfaces: readonly MeshInterfaceDraft[], peersByInterface: PeersByInterface): void {
  const peersByRemote = new Map<MeshInterfaceDraft, Map<MeshInterfaceDraft, MeshPeerDraft>>()
  for (const iface of interfaces) {
    const byRemote = new Map<MeshInterfaceDraft, MeshPeerDraft>()
    // Of two sections with the same key, the last one counts, because `wg` merges them.
    for (const peer of peersByInterface.get(iface)!) if (peer.remote) byRemote.set(peer.remote, peer)
    peersByRemote.set(iface, byRemote)
  }
  for (const iface of interfaces)
    for (const peer of peersByInterface.get(iface)!)
      if (peer.remote) peer.reverse = peersByRemote.get(peer.remote)!.get(iface)
}
