/**
 * Leftover peers: the [Peer] sections and files that remain when no key, address, endpoint or comment matches them.
 *
 * Without private keys, files are matched by address, so a wrong address would hide itself. If one section and one file
 * remain, they are paired. That is enough for a warning, but not for a fix or an OK. Other files are listed as not
 * compared.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinSentences } from '../../format/message-template.ts'
import { knownValue } from '../../source/fact.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { notAnalyzedAt } from '../../source/not-analyzed.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import { isWordAboutSecrets } from '../../source/withheld-secret.ts'
import type { WireGuardSettingName } from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from '../node/node.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import { splitHostName } from './host-labels.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import type { MeshInterfaceDraft } from './mesh-interfaces.ts'
import { getInterfaceHostAlias } from './mesh-interfaces.ts'
import { findPeerForAddress } from './mesh-routes.ts'
import type { PeerTest } from './plausible-peers.ts'
import { createPeerTest, getPeerKeys, isFullTunnel, shareSubnet } from './plausible-peers.ts'

/** Returns the interface for each section that can be paired. */
export function pairLeftovers(
  interfaces: readonly MeshInterfaceDraft[],
  nodes: readonly Node[],
): ReadonlyMap<MeshPeer, MeshInterfaceDraft> {
  const { listUnmatched, listCandidates, listWaysBack, isListed, couldBePeers } = indexLeftovers(interfaces)
  const pairs = interfaces.flatMap(iface => {
    // The file must have exactly one unmatched section, and exactly one other file must fit it and have a way back.
    const [peer, ...further] = listUnmatched(iface)
    if (!peer || peer.prefixes.length === 0 || further.length > 0) return []
    // The fix for a prefix that two sections list takes the address from the matched file.
    if (iface.peers.some(({ prefixes }) => prefixes.some(({ isOverridden }) => isOverridden))) return []

    const findWayBack = (other: MeshInterface): MeshPeer | undefined =>
      listWaysBack(other, iface).find(back => back.remote || allowsAddress(back, iface))
    const [remote, ...rivals] = listCandidates(iface).filter(
      other => (!isListed(other) || findWayBack(other)) && shareSubnet(iface, other) && couldBePeers(iface, other),
    )
    const back = remote && rivals.length === 0 && findWayBack(remote)
    if (!back || namesAnother(peer, remote) || routesNodes(peer, nodes)) return []

    // If the section for the way back is unmatched too, both are paired.
    if (back.remote) return [[peer, remote] as const]
    return namesAnother(back, iface) ? [] : [[peer, remote] as const, [back, iface] as const]
  })

  // A section that two files claim belongs to neither.
  const claims = groupBy(pairs, ([peer]) => peer)
  const disputed = new Set(pairs.flatMap(([peer, remote]) => (claims.get(peer)![0]![1] === remote ? [] : peer.iface)))
  return new Map(pairs.filter(([peer, remote]) => !disputed.has(peer.iface) && !disputed.has(remote)))
}

/** See `Mesh.uncompared`. */
export function findUncompared(interfaces: readonly MeshInterfaceDraft[]): ReadonlyMap<MeshInterface, MeshInterface> {
  const { listCandidates, listWaysBack, isListed, couldBePeers } = indexLeftovers(interfaces)
  const uncompared = new Map<MeshInterface, MeshInterface>()
  for (const iface of interfaces)
    for (const other of listCandidates(iface)) {
      if (uncompared.has(other) || uncompared.get(iface) === other) continue
      const isRelated = (back: MeshPeer): boolean =>
        (allowsAddress(back, iface) && (!isFullTunnel(back) || (interfaces.length === 2 && !iface.node))) ||
        couldBePeers(iface, other)
      if (listWaysBack(other, iface).some(back => back.remote || (!isListed(other) && isRelated(back))))
        uncompared.set(other, iface)
    }
  return uncompared
}

/** The verdicts of a cluster state what they assume about unmatched peers, so no entry leaves one of them undecided. */
export const listUncomparedFiles = ({ uncompared, nodes }: Mesh): readonly NotAnalyzed[] =>
  [...uncompared].map(([iface, other]) =>
    notAnalyzedAt(
      iface.span,
      joinSentences(
        `It was not compared with ${getOriginPath(other.span)}, because no key or address matches it to a peer there.`,
        `If it is one, check the addresses, or put the comment \`# ${getInterfaceHostAlias(iface)}\` above that peer.`,
      ),
      nodes.length === 0 ? ['network'] : [],
    ),
  )

interface Leftovers {
  readonly listUnmatched: (iface: MeshInterface) => readonly MeshPeer[]
  /** Lists the interfaces without a key that an unmatched section of this one may refer to. */
  readonly listCandidates: (iface: MeshInterface) => readonly MeshInterfaceDraft[]
  /** Lists the section of `from` for `to`, or else the unmatched ones that may be it. */
  readonly listWaysBack: (from: MeshInterface, to: MeshInterface) => readonly MeshPeer[]
  readonly isListed: (iface: MeshInterface) => boolean
  readonly couldBePeers: PeerTest
}

function indexLeftovers(interfaces: readonly MeshInterfaceDraft[]): Leftovers {
  const keyless = interfaces.filter(({ publicKey }) => publicKey === undefined)
  const listening = keyless.filter(listens)
  const getListers = lazy(() =>
    groupBy(
      interfaces.flatMap(({ peers }) => peers),
      ({ remote }) => remote,
    ),
  )
  const getPeersByRemote = memoize(({ peers }: MeshInterface) => groupBy(peers, ({ remote }) => remote))
  const listUnmatched = memoize(({ peers }: MeshInterface) => peers.filter(({ remote }) => !remote))
  const getEndpoints = memoize(
    ({ peers }: MeshInterface) => new Set(peers.map(peer => readPeerValue(peer, 'Endpoint'))),
  )

  const getOwnKeys = memoize((iface: MeshInterface): readonly string[] =>
    iface.publicKey
      ? [iface.publicKey]
      : (getListers().get(iface) ?? []).flatMap(({ section }) => knownValue(section.publicKey) ?? []),
  )

  // A key or endpoint that both files list is that of a third host.
  const mayReferTo = (peer: MeshPeer, other: MeshInterface): boolean => {
    const key = knownValue(peer.section.publicKey)
    if (key !== undefined && (getPeerKeys(other).has(key) || getOwnKeys(other).some(own => own !== key))) return false
    return !dials(peer) || (listens(other) && !getEndpoints(other).has(readPeerValue(peer, 'Endpoint')))
  }

  return {
    listUnmatched,
    listCandidates: iface => {
      const peers = listUnmatched(iface)
      if (peers.length === 0) return []
      return (peers.every(dials) ? listening : keyless).filter(
        other =>
          other !== iface &&
          !(other.node && other.node === iface.node) &&
          !getPeersByRemote(iface).has(other) &&
          peers.some(peer => mayReferTo(peer, other)),
      )
    },
    listWaysBack: (from, to) => {
      // One end must call the other, and two VPN clients are not each other's server.
      const [isCalled, isClient] = [listUnmatched(to).some(dials), listUnmatched(to).every(isFullTunnel)]
      return (
        getPeersByRemote(from).get(to) ??
        listUnmatched(from).filter(
          back => (isCalled || dials(back)) && !(isClient && isFullTunnel(back)) && mayReferTo(back, to),
        )
      )
    },
    isListed: iface => getListers().has(iface),
    couldBePeers: createPeerTest(interfaces),
  }
}

const listens = ({ file }: MeshInterface): boolean => file.interface.listenPort.kind !== 'absent'
const dials = ({ section }: MeshPeer): boolean => section.endpoint.kind !== 'absent'

const allowsAddress = (peer: MeshPeer, { addresses }: MeshInterface): boolean =>
  addresses.some(({ address }) => findPeerForAddress(peer.iface, address) === peer)

function readPeerValue({ section }: MeshPeer, name: WireGuardSettingName): string {
  const setting = section.settings.findLast(({ key }) => key === name)
  return setting ? getSpanText(setting.valueSpan) : ''
}

/** A section that leads to nodes is followed by their addresses, which say more than a pairing. */
const routesNodes = (peer: MeshPeer, nodes: readonly Node[]): boolean =>
  nodes.some(node => {
    const address = node === peer.iface.node ? undefined : findInternodeAddress(node)
    return address !== undefined && findPeerForAddress(peer.iface, address) === peer
  })

const roleWordPattern = /^(?:server|client|peer|remote|other|host|node|wg|wireguard|pubkey|publickey|s|x{3,})$/

/** Checks whether the comment of a section, or a stand-in such as `<key of laptop>`, names some other host. */
function namesAnother(peer: MeshPeer, other: MeshInterface): boolean {
  const { name = '', publicKey } = peer.section
  const alias = splitHostName(getInterfaceHostAlias(other))
  const known = [...alias, ...splitHostName(other.file.file.path)]
  return [name, publicKey.kind === 'known' ? '' : readPeerValue(peer, 'PublicKey')]
    .map(splitHostName)
    .some(
      words =>
        !alias.every(word => words.includes(word)) &&
        !words.every(word => known.includes(word) || isWordAboutSecrets(word) || roleWordPattern.test(word)),
    )
}
