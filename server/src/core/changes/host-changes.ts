/**
 * Finds what an edit does to the hosts of a mesh. A host that comes, goes, moves or gets a new key changes a line in
 * the file of every peer, and an edit easily misses one.
 */

import { memoize } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import type { PlanLink } from '../format/plan-link.ts'
import { classifyIpAddress, formatIpAddress, type IpAddress, isSamePrefix } from '../ip/ip-network.ts'
import type { MeshInterface, MeshPeer } from '../model/mesh/mesh.ts'
import {
  findEndpointHost,
  formatEndpoint,
  formatInterfaceName,
  isSameAddress,
  toHostPrefix,
} from '../model/mesh/mesh-queries.ts'
import { knownValue } from '../source/fact.ts'
import { computeEditDistance } from '../strings/closest-name.ts'
import type { MeshMatch } from './changed-interfaces.ts'
import { getPeerName, listTunnelEdits, type TunnelEdit } from './tunnel-edits.ts'

interface Host {
  readonly name: string
  /** Its interface. A host that only its peers describe, such as a laptop, has none in either revision. */
  readonly before: MeshInterface | undefined
  readonly after: MeshInterface | undefined
}

export interface HostChange extends Host {
  /** A `moved` host has a new Endpoint, and a `readdressed` one a new address inside the tunnels. */
  readonly kind: 'added' | 'removed' | 'moved' | 'readdressed' | 'rekeyed'
  /** The old and the new endpoint, address or public key. */
  readonly values?: { readonly from: string; readonly to: string }
  /** The edits that make it, in the host's own file and in those of its peers. */
  readonly edits: readonly TunnelEdit[]
  /** The sections that still describe the old host. For a new host, its own sections that lack a counterpart. */
  readonly missed: readonly MeshPeer[]
  /** It is a new machine in the place of a dead node, so it has no running tunnel to keep. */
  readonly isReplacement: boolean
}

/** A host with the edits of its own [Interface], and of the sections that describe it. */
interface EditedHost extends Host {
  readonly own: readonly TunnelEdit[]
  readonly sections: readonly TunnelEdit[]
}

/** All [Peer] sections of each revision. */
interface Sections {
  readonly before: readonly MeshPeer[]
  readonly after: readonly MeshPeer[]
}

/** Lists the changes by host. A new machine in the place of an old one can have several. */
export const listHostChanges = memoize((match: MeshMatch): readonly HostChange[] => {
  const hosts = listEditedHosts(match)
  if (hosts.length === 0) return []

  const all = {
    before: [...match.pairs.map(({ before }) => before), ...match.removed].flatMap(({ peers }) => peers),
    after: [...match.pairs.map(({ after }) => after), ...match.added].flatMap(({ peers }) => peers),
  }
  return hosts.flatMap(host => {
    const finders = [findAddition, findRemoval, findNewKey, findMoves, findNewAddress]
    const { name, before, after } = host
    const isReplacement = after?.node !== undefined && match.replacements?.has(after.node) === true
    return finders
      .flatMap(find => find(host, all) ?? [])
      .map(change => ({ name, before, after, isReplacement, ...change }))
  })
})

type Found = Omit<HostChange, keyof Host | 'isReplacement'>

function listEditedHosts(match: MeshMatch): readonly EditedHost[] {
  const successors = new Map(match.pairs.map(({ before, after }) => [before, after]))
  const predecessors = new Map(match.pairs.map(({ before, after }) => [after, before]))

  // A host is known by its newest interface. Without a file, it is known by the key that it had.
  const identify = ({ interfaces, peer }: TunnelEdit): MeshInterface | string => {
    if (!peer) return interfaces.after
    const old = peer.before?.remote
    const described = (peer.before ?? peer.after)!
    return peer.after?.remote ?? (old && (successors.get(old) ?? old)) ?? getKey(described) ?? getPeerName(described)
  }
  const editsByHost = groupBy(listTunnelEdits(match), identify)

  // The files of a mesh that comes or goes as a whole change no tunnel that runs in both revisions.
  const kept = new Set([...successors.keys(), ...predecessors.keys()])
  // A node that loses nothing but its file may still have its tunnels.
  const gone = match.removed.filter(({ node }) => !node || !match.keptNodes?.has(node))
  const linked = [...match.added, ...gone].filter(({ peers }) => peers.some(peer => kept.has(peer.remote!)))
  const removed = new Set(match.removed)

  return unique([...editsByHost.keys(), ...linked]).map(host => {
    const edits = editsByHost.get(host) ?? []
    const [own, sections] = [edits.filter(({ peer }) => !peer), edits.filter(({ peer }) => peer)]
    if (typeof host === 'string') {
      const peer = (sections[0]!.peer!.after ?? sections[0]!.peer!.before)!
      return { name: peer.section.name ?? getPeerName(peer), before: undefined, after: undefined, own, sections }
    }

    const [before, after] = removed.has(host) ? [host, undefined] : [predecessors.get(host), host]
    return { name: formatInterfaceName(host), before, after, own, sections }
  })
}

const getKey = ({ section }: MeshPeer): string | undefined => knownValue(section.publicKey)

/** Lists the sections that describe a host: those that resolve to its interface, or have its key and no other host. */
const listSectionsFor = (
  peers: readonly MeshPeer[],
  iface: MeshInterface | undefined,
  keys: readonly (string | undefined)[],
): readonly MeshPeer[] =>
  peers.filter(peer =>
    peer.remote ? peer.remote === iface : getKey(peer) !== undefined && keys.includes(getKey(peer)),
  )

/** Lists the public keys that a host has in either revision. */
const listKeys = ({ before, after, sections }: EditedHost): readonly (string | undefined)[] =>
  unique([
    before?.publicKey,
    after?.publicKey,
    ...sections.flatMap(({ peer }) => [peer!.before, peer!.after].map(side => side && getKey(side))),
  ])

function findAddition(host: EditedHost, all: Sections): Found | undefined {
  const { before, after } = host
  const edits = host.sections.filter(({ peer }) => !peer!.before)
  if (before || (!after && edits.length === 0)) return undefined

  // If others listed it before, it only gets another tunnel, or its file is new to the workspace.
  const keys = [...listKeys(host), ...listSectionsFor(all.after, after, []).map(getKey)]
  if (all.before.some(peer => getKey(peer) !== undefined && keys.includes(getKey(peer)))) return undefined

  return { kind: 'added', edits, missed: (after?.peers ?? []).filter(({ remote, reverse }) => remote && !reverse) }
}

function findRemoval(host: EditedHost, all: Sections): Found | undefined {
  const { before, after } = host
  const edits = host.sections.filter(({ peer }) => !peer!.after)
  if (after || (!before && edits.length === 0)) return undefined

  const keys = [...listKeys(host), ...listSectionsFor(all.before, before, []).map(getKey)]
  const missed = listSectionsFor(all.after, undefined, keys)
  return { kind: 'removed', edits, missed }
}

/** Keys that differ in fewer characters are one key with a typo. */
const minKeyDistance = 4

function findNewKey({ before, after, own, sections }: EditedHost, all: Sections): Found | undefined {
  const swaps = sections.filter(({ change }) => change.option === 'PublicKey')
  const findOnlyKey = (side: 'before' | 'after'): string | undefined => {
    const keys = unique(swaps.map(({ peer }) => getKey(peer![side]!)))
    return keys.length === 1 ? keys[0] : undefined
  }
  const [from, to] = [before?.publicKey ?? findOnlyKey('before'), after?.publicKey ?? findOnlyKey('after')]
  if (from === undefined || to === undefined || from === to) return undefined

  // Without the private keys, a key that the base already has is a correction, or the end of an earlier rotation.
  const isProven = before?.publicKey !== undefined && after?.publicKey !== undefined
  const isNew = () =>
    computeEditDistance(from, to, minKeyDistance) >= minKeyDistance && !all.before.some(peer => getKey(peer) === to)
  if (!isProven && !isNew()) return undefined

  return {
    kind: 'rekeyed',
    values: { from, to },
    edits: [
      ...swaps.filter(({ peer }) => getKey(peer!.after!) === to),
      ...own.filter(({ change }) => change.option === 'PrivateKey'),
    ],
    missed: listSectionsFor(all.after, after, [from]).filter(peer => getKey(peer) === from),
  }
}

const findEndpoint = (peer: MeshPeer | undefined): string | undefined =>
  peer?.endpoint && formatEndpoint(findEndpointHost(peer)!, peer.endpoint.port)

/** A host can have one endpoint in its own site and another for the rest, and each of them can move. */
function findMoves(host: EditedHost, all: Sections): readonly Found[] {
  const swaps = host.sections.filter(
    ({ change, peer }) => change.option === 'Endpoint' && peer!.before!.endpoint && peer!.after!.endpoint,
  )
  if (swaps.length === 0) return []

  const oldEndpoints = listSectionsFor(all.before, host.before, listKeys(host)).map(findEndpoint)
  const current = listSectionsFor(all.after, host.after, listKeys(host))
  return [...groupBy(swaps, ({ peer }) => findEndpoint(peer!.before)!)].flatMap(([from, edits]) => {
    // An edit that takes up an endpoint of the base only brings a file into line.
    const [to, other] = unique(edits.map(({ peer }) => findEndpoint(peer!.after)!))
    if (other !== undefined || oldEndpoints.includes(to)) return []

    // Some hosts may change between a private and a public address of one that stays where it is.
    const missed = current.filter(peer => findEndpoint(peer) === from)
    const { before, after } = edits[0]!.peer!
    if (missed.length > 0 && isPrivate(before!) !== isPrivate(after!)) return []

    const port = host.own.filter(({ change }) => change.option === 'ListenPort')
    return { kind: 'moved', values: { from, to: to! }, edits: [...edits, ...port], missed }
  })
}

const isPrivate = ({ endpoint }: MeshPeer): boolean =>
  endpoint?.address !== undefined && classifyIpAddress(endpoint.address) === 'private'

function findNewAddress(host: EditedHost, all: Sections): Found | undefined {
  const { before, after, own, sections } = host
  if (!before || !after) return undefined

  const listOnlyIn = (iface: MeshInterface, other: MeshInterface): readonly IpAddress[] =>
    iface.addresses
      .map(({ address }) => address)
      .filter(address => !other.addresses.some(assigned => isSameAddress(assigned.address, address)))
  const [[from, ...moreOld], [to, ...moreNew]] = [listOnlyIn(before, after), listOnlyIn(after, before)]
  const edited = own.filter(({ change }) => change.option === 'Address')
  if (!from || !to || moreOld.length + moreNew.length > 0 || edited.length === 0) return undefined

  // A section that also gains or loses another range stays a change of its own.
  const allows = ({ prefixes }: MeshPeer, address: IpAddress) =>
    prefixes.some(({ prefix }) => isSamePrefix(prefix, toHostPrefix(address)))
  const isSwap = ({ change, peer }: TunnelEdit): boolean => {
    if (change.option !== 'AllowedIPs') return false
    const [old, now] = [peer!.before!, peer!.after!]
    const kept = now.prefixes.filter(({ prefix }) => old.prefixes.some(other => isSamePrefix(other.prefix, prefix)))
    return allows(old, from) && allows(now, to) && [old, now].every(side => side.prefixes.length === kept.length + 1)
  }

  return {
    kind: 'readdressed',
    values: { from: formatIpAddress(from), to: formatIpAddress(to) },
    edits: [...edited, ...sections.filter(isSwap)],
    missed: listSectionsFor(all.after, after, listKeys(host)).filter(peer => allows(peer, from)),
  }
}

/** The plan supports a running host with one interface of wg-quick. */
export function findRotationPlan({ kind, before, isReplacement }: HostChange): PlanLink | undefined {
  const isSupported =
    kind === 'rekeyed' && !isReplacement && before?.host.interfaces.length === 1 && !before.file.managed
  return isSupported ? { procedure: 'rotate-key', options: { node: before.host.name } } : undefined
}
