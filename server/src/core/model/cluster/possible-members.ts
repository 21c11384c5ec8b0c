/**
 * The hosts that may be nodes of a partly known cluster, although they have no Cassandra files: its seeds and its
 * peers.
 */

import { unique } from '../../collections/lists.ts'
import { formatIpAddress, getAddressWidth } from '../../ip/ip-network.ts'
import { buildStandaloneMesh, isPeerOnly, type StandaloneHost, type StandaloneMesh } from '../mesh/standalone-meshes.ts'
import { completeLayout } from './assumed-layout.ts'
import type { Cluster } from './cluster.ts'
import { getPreparation } from './prepared-cluster.ts'
import { listMistakenSeeds, listSeedsWithoutFiles } from './unknown-seeds.ts'

export interface PossibleMember {
  readonly name: string
  readonly addresses: readonly string[]
  /** Traffic between other nodes may pass through it. */
  readonly mayRelay: boolean
}

/** `standalone` are the meshes that no known node has a file in. */
export function listPossibleMembers(
  cluster: Cluster,
  standalone: readonly StandaloneMesh[],
): readonly PossibleMember[] {
  const completed = completeLayout(cluster)
  if (!getPreparation(completed).hasAssumedNodes) return []

  const seeds = listSeedsWithoutFiles(cluster).filter(seed => !listMistakenSeeds(cluster).has(seed))
  const isSeed = ({ name, addresses }: StandaloneHost): boolean =>
    [name, ...addresses.map(formatIpAddress)].some(alias => seeds.includes(alias))
  const isServer = (host: StandaloneHost): boolean =>
    host.endpoints.length > 0 || host.hasUnknownEndpoint || isSeed(host)

  // A VPN for the staff has one or two servers.
  const mayCarry = ({ hosts }: StandaloneMesh): boolean => hosts.some(isSeed) || hosts.filter(isServer).length >= 3
  const meshes = cluster.mesh ? [buildStandaloneMesh('', [cluster.mesh])] : standalone.filter(mayCarry)

  const taken = new Set<string>(cluster.nodes.flatMap(({ knownAddresses }) => knownAddresses))
  const hosts = meshes.flatMap(mesh =>
    mesh.hosts
      // A host with a file in the cluster's own mesh is simulated with its routes.
      .filter(host => isServer(host) && (!cluster.mesh || isPeerOnly(host)))
      .map(host => ({
        name: host.name,
        addresses: host.addresses.map(formatIpAddress),
        mayRelay: mayRelay(mesh, host),
      })),
  )

  const inMesh = new Set(
    meshes.flatMap(mesh => mesh.hosts.flatMap(({ name, addresses }) => [name, ...addresses.map(formatIpAddress)])),
  )
  return [
    ...hosts.filter(({ addresses }) => !addresses.some(address => taken.has(address))),
    ...seeds.flatMap(name => (inMesh.has(name) ? [] : { name, addresses: [], mayRelay: meshes.length > 0 })),
  ]
}

/** Checks whether some peer sends a host the traffic for more than one address of a family. */
const mayRelay = ({ hostByPeer }: StandaloneMesh, host: StandaloneHost): boolean =>
  [...hostByPeer].some(
    ([{ prefixes }, other]) =>
      other === host &&
      (prefixes.some(({ prefix }) => prefix.length < getAddressWidth(prefix.family)) ||
        unique(prefixes.map(({ prefix }) => prefix.family)).length < prefixes.length),
  )
