/** Selects the standalone meshes that a request of `simulate` or `resilience` is about. */

import { formatUnknownName } from '../../help/unknown-name.ts'
import { listStandaloneMeshes, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { getMeshTunnels } from '../../simulation/mesh/mesh-failure.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { ScenarioRequest } from '../scenarios/select-scenarios.ts'

/** `cluster` also selects a mesh. The other options are about Cassandra, so they select none. */
export function selectMeshes(snapshot: Snapshot, request: ScenarioRequest): readonly StandaloneMesh[] {
  const { cluster, keyspace, level, operation, clientDatacenter, replication } = request
  const meshes = listStandaloneMeshes(snapshot)
  if (cluster !== undefined) return meshes.filter(({ name }) => name === cluster)
  const values = [keyspace, level, operation, clientDatacenter, replication].flat()
  return values.some(value => value !== undefined) ? [] : meshes
}

export function describeUnknownMeshTarget(target: string, meshes: readonly StandaloneMesh[]): string {
  const name = target.replace(/^(?:host|node|gateway|tunnel):/, '')
  if (/^(?:dc|rack):/.test(target)) return 'A WireGuard mesh has no datacenters or racks. Use host:NAME or tunnel:A/B.'
  const isTunnel = target.startsWith('tunnel:') || (name === target && name.includes('/'))
  const names = meshes.flatMap(mesh =>
    isTunnel ? [...getMeshTunnels(mesh).keys()] : mesh.hosts.map(host => host.name),
  )
  return formatUnknownName(isTunnel ? 'tunnel' : 'host', name, names)
}
