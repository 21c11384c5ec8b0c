/** Drafts a [Peer] section for fixes and completion, with a placeholder for each value that no file reveals. */

import type { IpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { chooseEndpoint } from './endpoint-choice.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { findLikelyPublicKey, formatPeerLines } from './mesh-queries.ts'

/** Returns the lines that `from` needs for `to`. `routes` are the networks behind `to`. */
export function draftPeerSection(
  mesh: Mesh,
  from: MeshInterface,
  to: MeshInterface,
  routes: readonly IpPrefix[] = [],
): readonly string[] {
  const name = to.host.name.replace(/[^\w.-]+/g, '-')
  const reverse = to.peers.find(({ remote }) => remote === from)?.section
  const port = knownValue(to.file.interface.listenPort)
  const dialsIn = reverse !== undefined && reverse.endpoint.kind !== 'absent' && Boolean(knownValue(reverse.keepalive))
  const endpoint = chooseEndpoint(mesh, from, to) ?? (dialsIn || !port ? undefined : `<address-of-${name}>:${port}`)
  return [
    ...formatPeerLines(to, { key: findLikelyPublicKey(mesh, to) ?? `<public-key-of-${name}>`, endpoint, routes }),
    ...(reverse && reverse.presharedKey.kind !== 'absent' ? [`PresharedKey = <preshared-key-of-${name}>`] : []),
  ]
}

/** Finds the placeholders of drafted sections that nobody has replaced yet. */
export function findDraftPlaceholders({ peers }: ParsedWireGuard): readonly WireGuardSetting[] {
  const isDraft = ({ placeholder, valueSpan }: WireGuardSetting): boolean =>
    placeholder &&
    ['address', 'public-key', 'preshared-key'].some(noun => getSpanText(valueSpan).startsWith(`<${noun}-of-`))
  return peers.flatMap(({ settings }) => settings.filter(isDraft))
}
