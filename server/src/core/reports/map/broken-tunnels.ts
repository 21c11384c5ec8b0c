/** The tunnels that the files break, as the map marks them: a few words for each, and the line to open. */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Mesh } from '../../model/mesh/mesh.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { maskVaultValues, type VaultReader } from '../../model/node/vault-values.ts'
import { listRouters } from '../../simulation/mesh/routers.ts'
import { findClusterTunnelFaults, findMeshTunnelFaults, type TunnelFault } from '../../simulation/mesh/tunnel-faults.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'

export interface FilePlace {
  /** The path in the workspace. */
  readonly file: string
  /** The name of the file with that of its folder. */
  readonly shortFile: string
  /** From 1. */
  readonly line: number
  /** The language server adds it. */
  readonly uri?: string | undefined
}

export interface BrokenTunnel extends FilePlace {
  /** The first is the host whose file is at fault. */
  readonly ends: readonly [string, string]
  readonly title: string
  readonly note?: string
}

/** A rendered file is edited in its template or inventory. */
export function toFilePlace(span: Span): FilePlace {
  const { file, start } = resolveOrigin(span)
  const shortFile = file.path.split('/').slice(-2).join('/')
  return { file: file.path, shortFile, line: offsetToPosition(file, start).line + 1 }
}

/** One missing file can break a tunnel to each of 1,000 nodes, and a partial mesh nearly all pairs. */
const maxBrokenTunnels = 100

type NamedFault = TunnelFault<{ readonly name: string } & VaultReader>

/** Lists the tunnels among the nodes and the hosts that route for them. Those of a laptop do not affect the cluster. */
export const listBrokenClusterTunnels = memoize((cluster: Cluster): readonly BrokenTunnel[] => {
  if (!cluster.mesh) return []
  const routers = listRouters(cluster)
  return describeFaults(
    findClusterTunnelFaults(cluster),
    ({ host, other }) => routers.has(host.name) && routers.has(other.name),
  )
})

export const listBrokenMeshTunnels = memoizeWithKey(
  (mesh: StandaloneMesh, meshes: readonly Mesh[]) => describeFaults(findMeshTunnelFaults(mesh, meshes), () => true),
  mesh => [mesh],
)

/** Keeps the first fault of each tunnel. */
function describeFaults<Fault extends NamedFault>(
  faults: Iterable<Fault>,
  isShown: (fault: Fault) => boolean,
): readonly BrokenTunnel[] {
  const tunnels = new Map<string, BrokenTunnel>()
  for (const fault of faults) {
    const key = JSON.stringify([fault.host.name, fault.other.name].sort())
    if (fault.host !== fault.other && !tunnels.has(key) && isShown(fault)) tunnels.set(key, describeFault(fault))
    if (tunnels.size === maxBrokenTunnels) break
  }
  return [...tunnels.values()]
}

const titles: { readonly [K in NamedFault['kind']]: (host: string, other: string, address: string) => string } = {
  rejected: host => `An error keeps the interface of ${host} down`,
  'no-peer': (host, other) => `${host} does not list ${other} as a peer`,
  'no-peers': (host, other) => `${host} and ${other} do not list each other as peers`,
  'unlisted-address': (host, other, address) => `${host} has no peer that sends ${address} to ${other}`,
  'wrong-key': (host, other) => `${host} has the wrong public key for ${other}`,
  'preshared-key': (host, other) => `The preshared keys of ${host} and ${other} differ`,
  'no-endpoint': (host, other) => `Neither ${host} nor ${other} has a usable endpoint for the other`,
  'unusable-key': (host, other) => `A key of the tunnel between ${host} and ${other} cannot work`,
  'not-allowed': (host, other, address) => `AllowedIPs of ${host} do not send ${address} to ${other}`,
  'no-route': (host, other, address) => `${host} has no route that sends ${address} to ${other}`,
  'own-lan': (host, other) => `${host} routes its own site's network to ${other}`,
}

const doubtNotes = {
  keys: 'Unconfirmed: peers were matched without keys.',
  link: 'Unconfirmed: the nodes may have another link, or other gateways.',
} as const

function describeFault({ kind, host, other, span, address, doubt }: NamedFault): BrokenTunnel {
  return {
    ends: [host.name, other.name],
    title: titles[kind](host.name, other.name, address ? maskVaultValues(formatIpAddress(address), [host, other]) : ''),
    ...(doubt && { note: doubtNotes[doubt] }),
    ...toFilePlace(span),
  }
}
