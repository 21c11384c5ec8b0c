/**
 * Handler for `foretell/clusterTree`. The tree is cluster › datacenter › rack › node › files, with the keyspaces under
 * their cluster. A WireGuard mesh without Cassandra is mesh › host › files.
 */

import type { CassandraVersion } from '../core/catalog/cassandra-version.ts'
import { pluralize } from '../core/format/text-format.ts'
import type { Cluster } from '../core/model/cluster/cluster.ts'
import type { StandaloneMesh } from '../core/model/mesh/standalone-meshes.ts'
import type { Node } from '../core/model/node/node.ts'
import { describeNodeLocation } from '../core/reports/failure-target-list.ts'
import { summarizeKeyspaceTolerance } from '../core/reports/keyspace-hover.ts'
import { listHostFiles } from '../core/reports/mesh/mesh-hosts-report.ts'
import { describeMeshHost } from '../core/reports/mesh/mesh-map.ts'
import { selectMeshes } from '../core/reports/mesh/select-meshes.ts'
import { resolveOrigin } from '../core/source/rendered-file.ts'
import { baseName, type SourceFile } from '../core/source/source-file.ts'
import type { Span } from '../core/source/span.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import type { ClusterTreeNode, ClusterTreeResponse, LspFileLocation } from './custom-requests.ts'
import { toLspLocation, type UriResolver } from './to-lsp.ts'

export function buildClusterTree(snapshot: Snapshot, toUri: UriResolver): ClusterTreeResponse {
  const meshes = selectMeshes(snapshot, {}).map(mesh => buildMeshItem(mesh, toUri))
  return { clusters: [...snapshot.clusters.map(cluster => buildClusterItem(cluster, toUri)), ...meshes] }
}

function buildMeshItem({ name: cluster, hosts }: StandaloneMesh, toUri: UriResolver): ClusterTreeNode {
  const children = hosts.map(
    (host): ClusterTreeNode => ({
      kind: 'host',
      name: host.name,
      detail: describeMeshHost(host),
      loseId: `node:${host.name}`,
      cluster,
      ...toLocationField(resolveOrigin(host.span), toUri),
      children: listHostFiles(host).map(file => buildFileItem(file, cluster, toUri)),
    }),
  )
  return { kind: 'mesh', name: cluster, detail: `WireGuard · ${pluralize(hosts.length, 'host')}`, cluster, children }
}

function buildClusterItem(cluster: Cluster, toUri: UriResolver): ClusterTreeNode {
  const clusterField = { cluster: cluster.name }
  const datacenters = cluster.datacenters.map((datacenter): ClusterTreeNode => {
    const nodesInRacks = new Set(datacenter.racks.flatMap(rack => rack.nodes))
    const racks = datacenter.racks.map(
      (rack): ClusterTreeNode => ({
        kind: 'rack',
        name: rack.name,
        detail: pluralize(rack.nodes.length, 'node'),
        loseId: `rack:${datacenter.name}/${rack.name}`,
        ...clusterField,
        children: rack.nodes.map(node => buildNodeItem(node, cluster, toUri)),
      }),
    )
    return {
      kind: 'datacenter',
      name: datacenter.name,
      detail: `${pluralize(datacenter.nodes.length, 'node')}, ${pluralize(datacenter.racks.length, 'rack')}`,
      loseId: `dc:${datacenter.name}`,
      ...clusterField,
      ...toLocationField(datacenter.span, toUri),
      children: [
        ...racks,
        ...datacenter.nodes.filter(node => !nodesInRacks.has(node)).map(node => buildNodeItem(node, cluster, toUri)),
      ],
    }
  })
  const keyspaces = cluster.keyspaces
    .filter(keyspace => !keyspace.isSystem)
    .map(
      (keyspace): ClusterTreeNode => ({
        kind: 'keyspace',
        name: keyspace.name,
        detail: summarizeKeyspaceTolerance(keyspace) ?? '',
        ...clusterField,
        ...toLocationField(keyspace.nameSpan, toUri),
        children: [],
      }),
    )
  return {
    kind: 'cluster',
    name: cluster.name,
    detail: `${describeVersion(cluster.version)} · ${pluralize(cluster.nodes.length, 'node')}`,
    ...clusterField,
    children: [
      ...datacenters,
      ...cluster.nodesWithoutDatacenter.map(node => buildNodeItem(node, cluster, toUri)),
      ...keyspaces,
    ],
  }
}

function describeVersion({ series, stated }: CassandraVersion): string {
  return `Cassandra ${series}${stated ? '' : ' (inferred from settings)'}`
}

function buildNodeItem(node: Node, cluster: Cluster, toUri: UriResolver): ClusterTreeNode {
  const clusterField = { cluster: cluster.name }
  return {
    kind: 'node',
    name: node.name,
    detail: describeNodeLocation(node),
    loseId: `node:${node.name}`,
    ...clusterField,
    ...toLocationField(node.span, toUri),
    children: node.files.map(file => buildFileItem(file, cluster.name, toUri)),
  }
}

function buildFileItem(file: SourceFile, cluster: string, toUri: UriResolver): ClusterTreeNode {
  const location = toLocationField({ file, start: 0, end: 0 }, toUri)
  return { kind: 'file', name: baseName(file.path), detail: file.path, cluster, ...location, children: [] }
}

function toLocationField(span: Span, toUri: UriResolver): { readonly at?: LspFileLocation } {
  const location = toLspLocation(span, toUri)
  return location ? { at: location } : {}
}
