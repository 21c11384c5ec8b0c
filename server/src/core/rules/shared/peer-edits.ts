/** Edits of WireGuard [Peer] sections that leave a working tunnel, shared by the mesh and reach rules. */

import { chooseEndpoint } from '../../model/mesh/endpoint-choice.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { formatPeerSection } from '../../model/mesh/mesh-queries.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { appendLines, deleteLines, insertLinesBelow, replaceSpan } from './line-edits.ts'

const maxKeepaliveSeconds = 25

/** Checks whether PersistentKeepalive is missing, off, or too slow to keep a NAT mapping open. */
export function needsKeepalive({ section }: MeshPeer): boolean {
  const seconds = knownValue(section.keepalive) ?? 0
  return section.keepalive.kind !== 'unknown' && (seconds === 0 || seconds > maxKeepaliveSeconds)
}

/** Appends lines to a [Peer] section, and sets PersistentKeepalive if the section needs it. */
export function addPeerLinesWithKeepalive(meshPeer: MeshPeer, lines: readonly string[]): readonly TextEdit[] {
  const { settings, header } = meshPeer.section
  const append = (added: readonly string[]) =>
    added.length > 0 ? [insertLinesBelow(settings.at(-1)?.lineSpan ?? header, ...added)] : []
  if (!needsKeepalive(meshPeer)) return append(lines)
  const setting = settings.findLast(({ key }) => key === 'PersistentKeepalive')
  if (setting) return [replaceSpan(setting.valueSpan, String(maxKeepaliveSeconds)), ...append(lines)]
  return append([...lines, `PersistentKeepalive = ${maxKeepaliveSeconds}`])
}

/** Adds a [Peer] section to each of two hosts. Returns no edits if neither host could initiate the connection. */
export function addBothPeers(mesh: Mesh, a: MeshInterface, b: MeshInterface): readonly TextEdit[] {
  const [endpointOfB, endpointOfA] = [chooseEndpoint(mesh, a, b), chooseEndpoint(mesh, b, a)]
  const [sectionForB, sectionForA] = [formatPeerSection(mesh, b, endpointOfB), formatPeerSection(mesh, a, endpointOfA)]
  if (!sectionForB || !sectionForA || (endpointOfB ?? endpointOfA) === undefined) return []
  return [appendLines(a.span, ...sectionForB), appendLines(b.span, ...sectionForA)]
}

/**
 * Adds the counterpart of `peer` to the other host's file. Returns no edits if neither host could initiate the
 * connection.
 */
export function addReversePeer(mesh: Mesh, peer: MeshPeer): readonly TextEdit[] {
  const [iface, remote] = [peer.iface, peer.remote!]
  const endpoint = chooseEndpoint(mesh, remote, iface)
  const section = formatPeerSection(mesh, iface, endpoint)
  if (!section || (endpoint === undefined && peer.section.endpoint.kind === 'absent')) return []
  return [appendLines(remote.span, ...section), ...(endpoint === undefined ? addPeerLinesWithKeepalive(peer, []) : [])]
}

/** Also deletes a comment with the name of the peer, which would otherwise name the next one, and an empty line. */
export function deletePeerSection({ section: { block, name } }: MeshPeer): TextEdit {
  const { file } = block
  const lines = deleteLines(block).span
  const getLineAbove = (offset: number): string =>
    offset < 2 ? '' : file.text.slice(file.text.lastIndexOf('\n', offset - 2) + 1, offset)

  let { start } = lines
  const comment = getLineAbove(start)
  if (name !== undefined && comment.trimStart().startsWith('#') && comment.includes(name)) start -= comment.length
  if (getLineAbove(start).trim() === '') start -= getLineAbove(start).length
  return { span: createSpan(file, start, lines.end), newText: '' }
}
