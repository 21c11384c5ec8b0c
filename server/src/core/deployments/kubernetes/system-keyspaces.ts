/**
 * k8ssandra-operator gives Cassandra's own replicated keyspaces copies in every datacenter, those included that it is
 * only told of.
 */
import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { type RenderedFile, renderedText } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Datacenter } from './datacenter.ts'

const mostCopies = 3

export function systemKeyspaces(
  datacenters: readonly Datacenter[],
  otherDatacenters: readonly string[],
  at: Span,
): RenderedFile {
  const copies = [
    ...datacenters.map(({ datacenterName, size }) => [datacenterName.value, Math.min(mostCopies, size.value)] as const),
    ...otherDatacenters.map(name => [name, mostCopies] as const),
  ]
  const map = copies.map(([name, count]) => `, '${name.replaceAll("'", "''")}': ${count}`).join('')
  const text = renderedText()
  for (const name of replicatedSystemKeyspaces)
    text.ship(`ALTER KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy'${map}};\n`, at)
  const folder = joinPath(at.file.path, datacenters[0]?.namespace ?? '')
  return text.finish(`${folder}/${at.start}/system-keyspaces.cql`, at)
}
