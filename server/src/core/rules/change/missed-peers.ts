/** The findings about the [Peer] sections that an edit of a host has missed. */

import type { HostChange } from '../../changes/host-changes.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { interfaceTunnelEntity, peerEntity } from '../../model/entity.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import type { Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Violation } from '../rule.ts'

interface MissedPeerReport extends Pick<Violation, 'effect' | 'headline' | 'detail' | 'help' | 'relatedEntities'> {
  readonly locate: (peer: MeshPeer) => Span
  readonly fixTitle: string
  readonly edit: (peer: MeshPeer) => TextEdit
}

/** Lists the hosts whose files the edit has missed. */
export function listMissedHosts({ missed }: HostChange): readonly string[] {
  return unique(missed.map(({ iface }) => iface.host.name))
}

/**
 * Reports each section, as occurrences of one finding. Each of them has the fix for all, which is never safe: only the
 * user knows that the edit was meant for every file.
 */
export function reportMissedPeers(host: HostChange, report: MissedPeerReport): readonly Violation[] {
  const { locate, fixTitle, edit, relatedEntities = [], ...wording } = report
  const edited = host.edits.find(({ change }) => change.side === 'after')?.change.span
  return host.missed.map(peer => ({
    ...wording,
    span: locate(peer),
    related: edited ? [{ span: edited, message: msg`the edit for host ${host.name}` }] : [],
    entities: [peerEntity(peer.iface.file, peer.section)],
    relatedEntities: [...relatedEntities, ...(host.after ? [interfaceTunnelEntity(peer.iface, host.after)] : [])],
    cause: `${host.kind} ${host.name}`,
    fixes: () => [{ title: fixTitle, safe: false, edits: host.missed.map(edit) }],
  }))
}
