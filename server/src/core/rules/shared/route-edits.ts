/** The edits that repair a route fault, for the rules that report one. */

import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { formatIpPrefix, type IpPrefix, isSamePrefix, prefixContains } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type AllowedRoute, getPeersByHost, listHostPeers } from '../../model/mesh/host-graph.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { listTunnelRoutes, routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import { draftPeerSection } from '../../model/mesh/peer-draft.ts'
import type { RouteFault } from '../../model/mesh/route-faults.ts'
import { chooseRouteChange, listAllowedPrefixes } from '../../model/mesh/route-prefixes.ts'
import { createSpan } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { appendLines, deleteLines, insertLinesBelow, replaceSpan } from './line-edits.ts'

export const listOwnRoutes = ({ targets }: RouteFault): readonly AllowedRoute[] =>
  [...targets].flatMap(({ site }) => site?.ownRoute ?? [])

/** Finds the section that a fault is about. */
export const findFaultyPeer = (mesh: Mesh, { host, next }: Pick<RouteFault, 'host' | 'next'>): MeshPeer | undefined =>
  getPeersByHost(mesh, host).get(next)?.at(-1)

/** Chooses the interface of a host for a tunnel to another. */
export function chooseInterface(host: MeshHost, other: MeshHost): MeshInterface {
  return keepBest(
    host.interfaces,
    iface => other.interfaces.some(({ peers }) => peers.some(({ remote }) => remote === iface)),
    iface => iface.peers.some(({ remote }) => remote?.host === other),
  )[0]!
}

/** Repairs several faults together, because they may concern the same line. Returns no edits if that is impossible. */
export function repairRoutes(cluster: Cluster, faults: readonly RouteFault[]): readonly TextEdit[] {
  const mesh = cluster.mesh!
  const removed = faults.filter(({ kind }) => kind === 'own-lan').flatMap(listOwnRoutes)
  const added = new Map<MeshPeer, readonly IpPrefix[]>()
  const sections = faults.flatMap(fault => (fault.kind === 'table' ? addRouteHooks(mesh, fault) : []))
  for (const hop of faults.flatMap(listMissingHops)) {
    const change = chooseRouteChange(cluster, hop)
    const peer = findFaultyPeer(mesh, hop)
    removed.push(...change.removed)
    if (peer) added.set(peer, change.added)
    else if (hop.next.interfaces.length === 0) return []
    else {
      const [from, to] = [chooseInterface(hop.host, hop.next), chooseInterface(hop.next, hop.host)]
      sections.push(appendLines(from.span, ...draftPeerSection(mesh, from, to, change.added)))
    }
  }
  const edits = moveAllowedIps(mesh, added, removed)
  return edits ? [...edits, ...sections, ...repeatOnStandbys(mesh, sections)] : []
}

/** Adds and removes entries of AllowedIPs. Returns undefined if that is impossible. */
export function moveAllowedIps(
  mesh: Mesh,
  added: ReadonlyMap<MeshPeer, readonly IpPrefix[]>,
  removed: readonly AllowedRoute[],
): readonly TextEdit[] | undefined {
  if (removed.some(({ peer }) => isNetplan(peer))) return undefined
  const removedByPeer = groupBy(removed, ({ peer }) => peer)
  const edits = unique([...added.keys(), ...removedByPeer.keys()]).flatMap(peer => [
    ...editAllowedIps(peer, added.get(peer) ?? [], removedByPeer.get(peer) ?? []),
    ...yieldToWgQuick(peer.iface, added.get(peer) ?? []),
  ])
  return [...edits, ...repeatOnStandbys(mesh, edits)]
}

/** wg-quick adds the route of a new entry itself. A hook that adds it again would fail, and take the interface down. */
function yieldToWgQuick(iface: MeshInterface, added: readonly IpPrefix[]): readonly TextEdit[] {
  if (iface.file.managed || !routesAllowedIps(iface)) return []
  return listTunnelRoutes(iface).flatMap(({ value, addWord }) =>
    addWord && added.some(prefix => isSamePrefix(prefix, value)) ? replaceSpan(addWord, 'replace') : [],
  )
}

function addRouteHooks(mesh: Mesh, fault: RouteFault): readonly TextEdit[] {
  const { file } = findFaultyPeer(mesh, fault)!.iface
  const table = file.interface.settings.findLast(({ key }) => key === 'Table')
  const prefixes = listAllowedPrefixes(fault)
  // A route that contains an endpoint would send the encrypted packets into the tunnel too.
  const endpoints = listHostPeers(fault.host).flatMap(({ endpoint }) => endpoint?.address ?? [])
  if (!table || file.managed || prefixes.some(prefix => endpoints.some(address => prefixContains(prefix, address))))
    return []
  return [
    insertLinesBelow(
      table.lineSpan,
      ...prefixes.map(prefix => `PostUp = ip route add ${formatIpPrefix(prefix)} dev %i`),
    ),
  ]
}

/** Keeps the file of a standby a copy of that of its active gateway. */
function repeatOnStandbys({ standbys }: Mesh, edits: readonly TextEdit[]): readonly TextEdit[] {
  return [...standbys].flatMap(
    ([
      {
        file: { file: copy },
      },
      active,
    ]) =>
      edits
        .filter(({ span }) => span.file === active.file.file && span.file.text === copy.text)
        .map(({ span, newText }) => ({ span: createSpan(copy, span.start, span.end), newText })),
  )
}

function listMissingHops(fault: RouteFault): readonly Pick<RouteFault, 'host' | 'next' | 'targets'>[] {
  if (fault.kind === 'own-lan' || fault.kind === 'loop' || fault.kind === 'table') return []
  return fault.kind === 'tunnel' ? [fault, { host: fault.next, next: fault.host, targets: fault.sources }] : [fault]
}

const isNetplan = ({ iface }: MeshPeer): boolean => iface.file.managed?.tool === 'netplan'

/** Also drops the entries that an added prefix covers. */
function editAllowedIps(
  peer: MeshPeer,
  added: readonly IpPrefix[],
  removed: readonly AllowedRoute[],
): readonly TextEdit[] {
  const settings = peer.section.settings.filter(({ key }) => key === 'AllowedIPs')
  const [last, additions] = [settings.at(-1), added.map(formatIpPrefix)]
  if (!last || isNetplan(peer))
    return [insertLinesBelow(last?.lineSpan ?? peer.section.header, `AllowedIPs = ${additions.join(', ')}`)]
  return settings.flatMap(setting => {
    const { valueSpan, lineSpan } = setting
    const listed = peer.prefixes.filter(
      ({ entry: { span } }) => span.start >= valueSpan.start && span.end <= valueSpan.end,
    )
    const kept = listed.filter(
      ({ entry, prefix }) =>
        !removed.some(route => route.entry === entry) && !added.some(wider => prefixContains(wider, prefix)),
    )
    if (kept.length === listed.length && (setting !== last || added.length === 0)) return []
    const entries = [...kept.map(({ entry }) => entry.text), ...(setting === last ? additions : [])]
    return entries.length > 0 ? replaceSpan(valueSpan, entries.join(', ')) : deleteLines(lineSpan)
  })
}
