/** The edits that repair a route fault, for the rules that report one. */

import { groupBy } from '../../collections/group-by.ts'
import { keepBest } from '../../collections/lists.ts'
import { formatIpPrefix, type IpPrefix, prefixContains } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type AllowedRoute, getPeersByHost } from '../../model/mesh/host-graph.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { draftPeerSection } from '../../model/mesh/peer-draft.ts'
import type { RouteFault } from '../../model/mesh/route-faults.ts'
import { chooseRouteChange } from '../../model/mesh/route-prefixes.ts'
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
  const sections: TextEdit[] = []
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
  if (removed.some(({ peer }) => isNetplan(peer))) return []
  const removedByPeer = groupBy(removed, ({ peer }) => peer)
  const peers = [...new Set([...added.keys(), ...removedByPeer.keys()])]
  return [
    ...peers.flatMap(peer => editAllowedIps(peer, added.get(peer) ?? [], removedByPeer.get(peer) ?? [])),
    ...sections,
  ]
}

function listMissingHops(fault: RouteFault): readonly Pick<RouteFault, 'host' | 'next' | 'targets'>[] {
  if (fault.kind === 'own-lan' || fault.kind === 'loop') return []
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
