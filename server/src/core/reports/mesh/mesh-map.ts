/** The map and the failure targets of a standalone mesh, in the form that those of a cluster have. */

import { groupBy } from '../../collections/group-by.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { maskVaultValues } from '../../model/node/vault-values.ts'
import { listHubs } from '../../simulation/mesh/mesh-contacts.ts'
import { getMeshTunnels } from '../../simulation/mesh/mesh-failure.ts'

const groupNames = ['Hubs', 'Hosts', 'Only known as peers'] as const

/** A mesh has no datacenters, so the groups of its map are the roles of its hosts, each with one unnamed rack. */
export function buildMeshMap(mesh: StandaloneMesh, maxNamedTunnels: number) {
  const hubs = listHubs(mesh)
  const getGroup = (host: StandaloneHost) => (hubs.has(host) ? 0 : 1 + Number(isPeerOnly(host)))
  const datacenters = groupNames.flatMap((name, group) => {
    const nodes = mesh.hosts
      .filter(host => getGroup(host) === group)
      .map(host => ({ name: host.name, address: formatAddresses(host), isGateway: hubs.has(host) }))
    return nodes.length > 0 ? [{ name, racks: [{ name: '', nodes }], gateways: [] }] : []
  })
  const tunnelsByLink = groupBy(getMeshTunnels(mesh), ([, ends]) => ends.map(getGroup).sort().join(''))
  const links = [...tunnelsByLink].map(([groups, tunnels]) => ({
    between: [groupNames[Number(groups[0])]!, groupNames[Number(groups[1])]!] as const,
    count: tunnels.length,
    tunnels: tunnels.slice(0, maxNamedTunnels).map(([name]) => name),
    ends: tunnels.slice(0, maxNamedTunnels).map(([, [a, b]]) => [a.name, b.name] as const),
  }))
  return { cluster: mesh.name, isMesh: true as const, sites: datacenters, links, keyspaces: [] }
}

const formatAddresses = (host: StandaloneHost): string =>
  maskVaultValues(host.addresses.map(formatIpAddress).join(', '), [host])

export function describeMeshHost(host: StandaloneHost): string {
  return [formatAddresses(host), isPeerOnly(host) && 'only known as a peer'].filter(Boolean).join(' · ')
}

/** Lists the hosts, those with the most tunnels first, and then the tunnels. */
export function listMeshFailureTargets(mesh: StandaloneMesh) {
  const cluster = mesh.name
  const hosts = mesh.hosts.toSorted((a, b) => mesh.neighbors.get(b)!.size - mesh.neighbors.get(a)!.size)
  return [
    ...hosts.map(host => {
      const { name, span } = host
      return { id: `node:${name}`, kind: 'node' as const, name, detail: describeMeshHost(host), cluster, span }
    }),
    ...[...getMeshTunnels(mesh)].map(([name, [{ span }]]) => {
      const detail = 'WireGuard tunnel, both directions'
      return { id: `tunnel:${name}`, kind: 'tunnel' as const, name, detail, cluster, span }
    }),
  ]
}
