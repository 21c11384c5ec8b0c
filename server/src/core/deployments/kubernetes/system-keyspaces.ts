/**
 * Renders the CQL with which k8ssandra-operator gives Cassandra's replicated system keyspaces replicas in every
 * datacenter, including external ones.
 */
import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { createRenderedFileBuilder, type RenderedFile } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { KubernetesObject } from './objects.ts'
import type { OperatorDatacenter } from './operator-datacenter.ts'

const maxReplicationFactor = 3

export function renderSystemKeyspaces(
  datacenters: readonly OperatorDatacenter[],
  otherDatacenters: readonly string[],
  { file, name: { span, value } }: KubernetesObject,
): RenderedFile {
  const replication = [
    ...datacenters.map(
      ({ datacenterName, size }) => [datacenterName.value, Math.min(maxReplicationFactor, size.value)] as const,
    ),
    ...otherDatacenters.map(name => [name, maxReplicationFactor] as const),
  ]
  const map = replication.map(([name, rf]) => `, '${name.replaceAll("'", "''")}': ${rf}`).join('')
  const builder = createRenderedFileBuilder()
  for (const name of replicatedSystemKeyspaces)
    builder.appendDefault(
      `ALTER KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy'${map}};\n`,
      span,
    )
  // Each overlay of one base gets a file of its own.
  const folder = joinPath(file.path, datacenters[0]?.namespace ?? '')
  return builder.build(`${folder}/${value}-${span.start}/system-keyspaces.cql`, span)
}
