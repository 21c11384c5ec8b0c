/** The part of `foretell nodes` about a standalone mesh: its hosts, their addresses and their files. */

import { formatList, pluralize } from '../../format/text-format.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { listInterfaceSources } from '../../model/mesh/mesh-interfaces.ts'
import { isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { hideVaultValues } from '../../model/node/vault-values.ts'
import { listHubs } from '../../simulation/mesh/mesh-contacts.ts'
import { getMeshTunnels } from '../../simulation/mesh/mesh-failure.ts'
import { toOneBasedRange } from '../../source/one-based-range.ts'
import { listOriginFiles, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { ReportBlock } from '../document.ts'

export interface ReportedMesh {
  readonly mesh: string
  readonly hosts: readonly ReportedMeshHost[]
  /** The number of pairs of hosts in which at least one lists the other as a peer. */
  readonly tunnels: number
}

interface ReportedMeshHost {
  readonly name: string
  /** The host has no files of its own, and is only known as the peer of other hosts. */
  readonly peerOnly: boolean
  /** The host forwards traffic between other hosts. */
  readonly hub: boolean
  readonly interfaces: readonly string[]
  /** The tunnel addresses that are known. */
  readonly addresses: readonly string[]
  /** The endpoints that its peers use. */
  readonly endpoints: readonly string[]
  /** Set if `endpoints` is empty only because the files do not show what the peers use. */
  readonly endpointsUnknown?: true
  /** The hosts that it lists or is listed by. */
  readonly peers: readonly string[]
  readonly declaredAt: { readonly file: string; readonly line: number }
  readonly files: readonly string[]
}

export function toReportedMesh(mesh: StandaloneMesh): ReportedMesh {
  const hosts = mesh.hosts.map((host): ReportedMeshHost => {
    const origin = resolveOrigin(host.span)
    const neighbors = [...mesh.neighbors.get(host)!]
    const mayHaveEndpoint = host.hasUnknownEndpoint || neighbors.some(isPeerOnly)
    const readers = [host, ...neighbors]
    return {
      name: host.name,
      peerOnly: isPeerOnly(host),
      hub: listHubs(mesh).has(host),
      interfaces: host.interfaces.map(({ interfaceName }) => interfaceName),
      addresses: hideVaultValues(host.addresses.map(formatIpAddress), readers),
      endpoints: hideVaultValues(host.endpoints, readers),
      ...(host.endpoints.length === 0 && mayHaveEndpoint && { endpointsUnknown: true }),
      peers: neighbors.map(({ name }) => name),
      declaredAt: { file: origin.file.path, line: toOneBasedRange(origin).start.line },
      files: listHostFiles(host).map(({ path }) => path),
    }
  })
  return { mesh: mesh.name, hosts, tunnels: getMeshTunnels(mesh).size }
}

/** Lists the workspace files that configure a host. */
export function listHostFiles({ interfaces }: StandaloneHost): readonly SourceFile[] {
  const files = interfaces.flatMap(({ file }) => listInterfaceSources(file)).flatMap(listOriginFiles)
  return [...new Map(files.map(file => [file.path, file])).values()]
}

export function buildMeshHostsBlock({ mesh, hosts, tunnels }: ReportedMesh, verbose: boolean): ReportBlock {
  const rows = hosts.flatMap(
    ({ name, hub, peerOnly, addresses, endpoints, endpointsUnknown, peers, declaredAt, files }) => {
      const roles = [hub && 'hub', peerOnly && 'peer only'].filter(Boolean).join(', ')
      const [source = '', ...moreFiles] = verbose && !peerOnly ? files : [`${declaredAt.file}:${declaredAt.line}`]
      return [
        [
          `${name}${roles && ` (${roles})`}`,
          addresses.join(', ') || 'unknown',
          endpointsUnknown ? 'unknown' : formatList(endpoints),
          String(peers.length),
          source,
        ],
        ...moreFiles.map(file => ['', '', '', '', file]),
      ]
    },
  )
  return {
    kind: 'table',
    heading: `WireGuard mesh ${mesh}: ${pluralize(hosts.length, 'host')}, ${pluralize(tunnels, 'tunnel')}`,
    columns: ['Host', 'Address', 'Endpoint', 'Peers', 'Defined in'],
    rows,
    notes: hosts.some(({ peerOnly }) => peerOnly)
      ? ['"Peer only" means that other hosts list a host, but its own configuration was not found.']
      : [],
  }
}
