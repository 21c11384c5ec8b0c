/** The files that configure a new cluster. A sketch is analyzed from them, and `foretell new` writes them. */

import type { SourceFile } from '../source/source-file.ts'
import {
  formatCassandraYaml,
  formatForetellYaml,
  formatRackdc,
  formatSchema,
  formatSystemSchema,
  systemSchemaPath,
} from './cassandra-files.ts'
import type { ClusterDesign, TunnelHost } from './design.ts'
import { formatWireGuardFile } from './wireguard-files.ts'

/** The path names no datacenter, because a folder such as `test` or `vendor` would change how its files are read. */
export const getHostFilePath = (host: { readonly name: string }, file: string): string => `hosts/${host.name}/${file}`

export function generateConfiguration(
  design: ClusterDesign,
  publicKeys: ReadonlyMap<TunnelHost, string> = new Map(),
  unmetAssertions: readonly string[] = [],
): readonly SourceFile[] {
  return [
    { path: 'foretell.yaml', text: formatForetellYaml(design, unmetAssertions) },
    { path: 'schema.cql', text: formatSchema(design) },
    { path: systemSchemaPath, text: formatSystemSchema(design) },
    ...design.datacenters.flatMap(datacenter =>
      datacenter.nodes.flatMap(node => [
        { path: getHostFilePath(node, 'cassandra.yaml'), text: formatCassandraYaml(design, datacenter, node) },
        { path: getHostFilePath(node, 'cassandra-rackdc.properties'), text: formatRackdc(node) },
      ]),
    ),
    ...design.tunnelHosts.map(host => ({
      path: getHostFilePath(host, 'wg0.conf'),
      text: formatWireGuardFile(host, publicKeys),
    })),
  ]
}
