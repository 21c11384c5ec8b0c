/**
 * The context at an offset of a WireGuard file: the file's interface in its mesh, the [Peer] section and the setting.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface WireGuardCursorContext {
  readonly parsed: ParsedWireGuard
  /** Undefined for templates. */
  readonly mesh: Mesh | undefined
  readonly iface: MeshInterface | undefined
  readonly peer: MeshPeer | undefined
  readonly setting: WireGuardSetting | undefined
}

/** Maps the path of each WireGuard file to its interface and mesh. */
export const getInterfacesByPath = memoize(
  (snapshot: Snapshot): ReadonlyMap<string, { readonly mesh: Mesh; readonly iface: MeshInterface }> =>
    new Map(
      snapshot.meshes.flatMap(mesh => mesh.interfaces.map(iface => [iface.file.file.path, { mesh, iface }] as const)),
    ),
)

export function findWireGuardCursorContext(
  snapshot: Snapshot,
  path: string,
  offset: number,
): WireGuardCursorContext | undefined {
  const parsed = snapshot.findFile(path)
  if (parsed?.kind !== 'wireguard') return undefined
  const entry = getInterfacesByPath(snapshot).get(path)
  const setting = parsed.settings.find(({ lineSpan }) => lineSpan.start <= offset && offset <= lineSpan.end)
  const peer = entry?.iface.peers.find(({ section: { block } }) => block.start <= offset && offset <= block.end)
  return { parsed, mesh: entry?.mesh, iface: entry?.iface, peer, setting }
}
