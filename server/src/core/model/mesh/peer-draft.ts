/** Drafts a [Peer] section for fixes and completion, with a placeholder for each value that no file reveals. */

import type { IpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { chooseEndpoint } from './endpoint-choice.ts'
import type { Mesh, MeshInterface } from './mesh.ts'
import { findLikelyPublicKey, formatPeerLines } from './mesh-queries.ts'

import { type DraftNoun, formatDraftPlaceholder } from './placeholders.ts'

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
