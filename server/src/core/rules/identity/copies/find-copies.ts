/** Finds the addresses, keys and peers that hosts still have from the host that they were copied from. */

import { memoize } from '../../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { formatIpAddress, parseIpAddress } from '../../../ip/ip-network.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { findAnnouncedAddress, findListenName } from '../../../model/cluster/duplicate-endpoints.ts'
import { getNodeInterfaces } from '../../../model/mesh/mesh-queries.ts'
import { findUnbindableAddresses } from '../../../model/mesh/node-faults.ts'
import type { Node } from '../../../model/node/node.ts'
import { getRawNodeSetting } from '../../../model/node/setting.ts'
import { knownValue } from '../../../source/fact.ts'
import { resolveOrigin } from '../../../source/rendered-file.ts'
import { getSpanText } from '../../../source/span.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import { chooseOriginal, type Original } from './choose-original.ts'
import { findAnnouncedLine, type HostLine, identifyOrigin, readHostLines } from './host-lines.ts'
import { getPeerRoster, listPeerAddresses, listsItself } from './peer-roster.ts'
import { findStalePeer, type StalePeer } from './stale-peer.ts'

export interface StaleLine extends HostLine {
  /** The same line of the original. */
  readonly model: HostLine
  /** The address that the files show for the copy. */
  readonly expected: string | undefined
}

export interface UnfinishedCopy {
  readonly node: Node
  readonly original: Original
  readonly lines: readonly StaleLine[]
  readonly peer: StalePeer | undefined
  /** Only one address is wrong, and another rule reports it. */
  readonly isTypo: boolean
}

export const listCopies = memoize((cluster: Cluster): readonly UnfinishedCopy[] => {
  const originals = findOriginals(cluster)
  const suspects = cluster.nodes.filter(node => originals.has(node) || node.wireguard.some(listsItself))

  const copies = suspects.flatMap((node): Omit<UnfinishedCopy, 'isTypo'> | [] => {
    const known = originals.get(node)
    const lines = known ? listStaleLines(cluster, node, known.node) : []
    const peer = findStalePeer(cluster, node, {
      original: known?.node,
      stale: lines,
      isCopy: other => originals.has(other),
    })
    const original = known ?? (peer && { node: peer.original, isGuess: false })
    return original ? { node, original, lines, peer } : []
  })

  // One wrong address may as well be a typo. Among several copies, it is left to its own rule only if the host's other
  // addresses were edited, and do not show the right one.
  const byOriginal = groupBy(copies, ({ original }) => original.node)
  const standsAlone = (copy: (typeof copies)[number]): boolean =>
    byOriginal.get(copy.original.node)!.length === 1 ||
    (lacksAddress(copy) && readHostLines(copy.node).some(line => !line.tunnel && !findModel(line, copy.original.node)))
  return copies.map(copy => ({ ...copy, isTypo: isReportedAlone(cluster, copy) && standsAlone(copy) }))
})

/** Checks whether the host has a stale address, and no file shows its own. */
export const lacksAddress = ({ lines }: Pick<UnfinishedCopy, 'lines'>): boolean =>
  lines.some(({ key, expected }) => key !== 'PrivateKey' && expected === undefined)

const groupByValue = memoize(({ nodes }: Cluster) => {
  const groups = new Map<string, { readonly node: Node; readonly line: HostLine }[]>()
  for (const node of nodes) for (const line of readHostLines(node)) addToGroup(groups, line.value, { node, line })
  return groups
})

/** Maps each copy to its original. */
function findOriginals(cluster: Cluster): ReadonlyMap<Node, Original> {
  const originals = new Map<Node, Original>()
  for (const [value, uses] of groupByValue(cluster)) {
    if (uses.every(({ node }) => node === uses[0]!.node)) continue

    // A line that reaches several hosts, through a template or a link, was not copied.
    const own = [...groupBy(uses, ({ line }) => identifyOrigin(line.span)).values()].flatMap(alike =>
      alike.every(({ node }) => node === alike[0]!.node) ? alike : [],
    )
    // Nodes with different ports may share a machine.
    for (const alike of groupBy(own, ({ node }) => knownValue(node.storagePort)).values()) {
      const sharing = unique(alike.map(({ node }) => node))
      if (sharing.length < 2) continue

      const original = chooseOriginal(cluster, sharing, value, originals)
      for (const { node, line } of alike)
        if (node !== original.node && !originals.has(node) && provesCopy(cluster, node, line, original.node))
          originals.set(node, original)
    }
  }
  return originals
}

const findModel = (line: HostLine, original: Node): HostLine | undefined =>
  readHostLines(original).find(({ key, value }) => key === line.key && value === line.value)

/** Hosts behind NAT may have the same private address, and several may send clients to one load balancer. */
function provesCopy({ mesh }: Cluster, node: Node, line: HostLine, original: Node): boolean {
  const model = findModel(line, original)
  if (!model) return false

  // The rule about duplicate addresses has better advice for containers that listen on one name.
  if (node.deployed?.container && !parseIpAddress(line.value) && !line.tunnel) {
    const hasName = ({ deployed }: Node) => deployed?.hostNames?.includes(line.value)
    if (!hasName(original) || hasName(node) || findListenName(node)?.value === line.value) return false
  }

  const hosts = [node, original]
  const [port, originalPort] = hosts.map(host => knownValue(getRawNodeSetting(host, 'native_transport_port')) ?? '9042')
  if (line.key.endsWith('rpc_address') && port !== originalPort) return false

  const isInMesh = (host: Node, { tunnel }: HostLine) =>
    getNodeInterfaces(mesh, host).some(({ file }) => file === tunnel)
  const isRouted = hosts.every(
    ({ addresses, deployed }) => addresses.broadcast.kind === 'absent' && !deployed?.container,
  )
  if (line.value === findAnnouncedLine(original)?.value) return true
  return line.tunnel ? isInMesh(node, line) && isInMesh(original, model) : line.key === 'rpc_address' && isRouted
}

function listStaleLines(cluster: Cluster, node: Node, original: Node): readonly StaleLine[] {
  const stale = readHostLines(node).flatMap(line => {
    const model = findModel(line, original)
    return model && identifyOrigin(model.span) !== identifyOrigin(line.span) ? { ...line, model } : []
  })
  return stale.map(line => ({
    ...line,
    expected: line.key === 'PrivateKey' ? undefined : findOwnAddress(cluster, node, original, line.value),
  }))
}

/**
 * Finds what a copy has instead of an address of its original. Lines that agree on the original agree on the copy, so
 * one that was edited gives the others. So does a [Peer] section with the name or the key of the copy.
 */
function findOwnAddress(cluster: Cluster, node: Node, original: Node, stale: string): string | undefined {
  const [lines, models] = [readHostLines(node), readHostLines(original)]
  const twinKeys = models.flatMap(({ key, value }) => (value === stale ? key : []))
  const isOwn = (value: string): boolean =>
    parseIpAddress(value)?.family === parseIpAddress(stale)?.family &&
    (groupByValue(cluster).get(value) ?? []).every(use => use.node === node)

  const roster = getPeerRoster(cluster)
  const ownKeys = lines.filter(line => line.key === 'PrivateKey' && !findModel(line, original))
  const sections = [...roster.listNamed(node), ...ownKeys.flatMap(({ value }) => roster.listWithKey(value))]
  const listed = twinKeys.includes('Address') ? sections.flatMap(listPeerAddresses) : []

  // An interface with several addresses has others that are no twins.
  const isTwin = ({ key }: HostLine) =>
    twinKeys.includes(key) && (key !== 'Address' || !lines.some(line => line.key === key && line.value === stale))
  const edited = lines.filter(isTwin).flatMap(({ value }) => (isOwn(value) ? value : []))
  const [only, rival] = unique(edited.length > 0 ? edited : listed.filter(isOwn))
  return rival === undefined ? only : undefined
}

/** Checks for a host whose only stale line is an address that another rule reports. */
function isReportedAlone({ mesh }: Cluster, { node, lines, peer }: Omit<UnfinishedCopy, 'isTypo'>): boolean {
  const [line, second] = listDistinctLines(lines)
  if (!line || second || peer) return false
  const isAnnounced = findAnnouncedAddress(node) && lines.some(({ span }) => span === findAnnouncedLine(node)?.span)
  const isUnbindable = mesh && findUnbindableAddresses(mesh, node).some(({ setting }) => setting === line.key)
  return isUnbindable || line.key === 'Address' || isAnnounced === true
}

/** Edits the text that the user wrote. A variable of a deployment then also reaches the peers of the host. */
export function replaceInSource({ span }: Pick<HostLine, 'span'>, newText: string): readonly TextEdit[] {
  const origin = resolveOrigin(span)
  const quotes = Number(getSpanText(origin).slice(1, -1) === getSpanText(span))
  const value = { ...origin, start: origin.start + quotes, end: origin.end - quotes }
  return getSpanText(value) === getSpanText(span) ? [{ span: value, newText }] : []
}

/** Lists edits that finish a copy with made-up values where the files show none. They are only tried. */
export function listTrialEdits({ lines, peer }: UnfinishedCopy, index: number): readonly TextEdit[] {
  const makeUp = ({ key, value }: StaleLine): string => {
    if (key === 'PrivateKey') return 'REDACTED'
    const address = parseIpAddress(value)
    return address ? formatIpAddress({ ...address, bits: address.bits ^ BigInt(128 + index) }) : `h${index}.${value}`
  }
  const edits = listDistinctLines(lines).flatMap(line => replaceInSource(line, line.expected ?? makeUp(line)))
  return [...edits, ...(peer?.trialEdits ?? [])]
}

/** Keeps the first of the lines that the user edits in one place. */
export const listDistinctLines = (lines: readonly StaleLine[]): readonly StaleLine[] =>
  [...groupBy(lines, ({ span }) => identifyOrigin(span)).values()].map(([first]) => first!)
