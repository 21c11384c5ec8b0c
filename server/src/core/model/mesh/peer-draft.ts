/** Drafts a [Peer] section for fixes and completion, with a placeholder for each value that no file reveals. */

import type { IpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { chooseEndpoint } from './endpoint-choice.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { findLikelyPublicKey, formatPeerLines } from './mesh-queries.ts'

const draftNouns = ['address', 'public-key', 'preshared-key'] as const
type DraftNoun = (typeof draftNouns)[number]

export const formatDraftPlaceholder = (noun: DraftNoun, host: string): string =>
  `<${noun}-of-${host.replace(/[^\w.-]+/g, '-')}>`

/** Returns the lines that `from` needs for `to`. `routes` are the networks behind `to`. */
export function draftPeerSection(
  mesh: Mesh,
  from: MeshInterface,
  to: MeshInterface,
  routes: readonly IpPrefix[] = [],
): readonly string[] {
  const standIn = (noun: DraftNoun) => formatDraftPlaceholder(noun, to.host.name)
  const reverse = to.peers.find(({ remote }) => remote === from)?.section
  const port = knownValue(to.file.interface.listenPort)
  const dialsIn = reverse !== undefined && reverse.endpoint.kind !== 'absent' && Boolean(knownValue(reverse.keepalive))
  const endpoint = chooseEndpoint(mesh, from, to) ?? (dialsIn || !port ? undefined : `${standIn('address')}:${port}`)
  return [
    ...formatPeerLines(to, { key: findLikelyPublicKey(mesh, to) ?? standIn('public-key'), endpoint, routes }),
    ...(reverse && reverse.presharedKey.kind !== 'absent' ? [`PresharedKey = ${standIn('preshared-key')}`] : []),
  ]
}

/** Finds the placeholders of drafted sections that nobody has replaced yet. */
export function findDraftPlaceholders({ peers }: ParsedWireGuard): readonly WireGuardSetting[] {
  const isDraft = ({ placeholder, valueSpan }: WireGuardSetting): boolean =>
    placeholder && draftNouns.some(noun => getSpanText(valueSpan).startsWith(`<${noun}-of-`))
  return peers.flatMap(({ settings }) => settings.filter(isDraft))
}
