/**
 * Assembles a cluster from its nodes: its name, datacenters, racks and keyspaces, and whether it may have nodes outside
 * the workspace.
 */

import { GenerationalCache } from '../../cache/generational-cache.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Client } from '../client/client.ts'
import { buildDatacenters } from '../cluster/build-datacenters.ts'
import type { Cluster, Datacenter, Keyspace, KeyspaceContents } from '../cluster/cluster.ts'
import { hasShownNodes } from '../cluster/cluster.ts'
import { mayHaveExternalNodes, weighMissingReplicas } from '../cluster/further-nodes.ts'
import { takesStatedFacts } from '../cluster/single-node.ts'
import { gatherKeyspaces, sortSchemasByExecutionOrder } from '../keyspace/gather-keyspaces.ts'
import { gatherKeyspaceContents } from '../keyspace/keyspace-contents.ts'
import { type SelectedKeyspaces, serializeSelection } from '../keyspace/scripted-operations.ts'
import { createTableCatalog, listCatalogInputs } from '../keyspace/table-catalog.ts'
import { applyStatedKeyspaces } from '../members/stated-keyspaces.ts'
import { findGatewayMesh } from '../mesh/gateway-mesh.ts'
import type { Mesh } from '../mesh/mesh.ts'
import type { Node } from '../node/node.ts'
import { separateOutput } from '../observed/declared-cluster.ts'
import { listObservedKeyspaces } from '../observed/observed-keyspaces.ts'
import type { RepairJob } from '../repair/repair-job.ts'

export interface ClusterAssemblyInput
  extends Pick<Cluster, 'shortName' | 'environment' | 'unplacedClients' | 'mayHaveOtherClients' | 'stated'> {
  /** The only other nodes are for developers. */
  readonly isBesideContainer?: boolean
  readonly assumedSchemas?: readonly ParsedCql[]
  /** The keyspaces that scripts create in other clusters. */
  readonly elsewhere?: readonly string[]
  readonly name: string
  readonly nodes: readonly Node[]
  readonly unpairedNodes?: readonly Node[] | undefined
  readonly templates: readonly Node[]
  readonly schemas: readonly ParsedCql[]
  readonly selected?: SelectedKeyspaces
  readonly clients: readonly Client[]
  readonly repairJobs?: readonly RepairJob[]
  readonly namesIgnoredDatacenter?: boolean
  readonly meshes: readonly Mesh[]
  readonly config: ProjectConfig
  readonly isOnlyCluster: boolean
  /** Keeps the tables replayed after an edit of the nodes, the replication or a client. */
  readonly cache?: GenerationalCache
}

export function assembleCluster({
  name,
  nodes,
  unpairedNodes,
  templates,
  schemas,
  selected = new Map(),
  meshes,
  config,
  isOnlyCluster,
  cache = new GenerationalCache(),
  isBesideContainer,
  elsewhere,
  ...fields
}: ClusterAssemblyInput): Cluster {
  const members = new Set(nodes)
  const datacenters: Datacenter[] = []
  const keyspaces: Keyspace[] = []
  const unplacedContents: KeyspaceContents[] = []
  const scripts = sortSchemasByExecutionOrder(schemas)
  const tables = createTableCatalog(scripts)
  // Clusters with the same scripts share their catalog, so that each table is replayed once.
  const tablesKey = `\0tables ${scripts.map(({ file }) => file.path).join('\n')}`

  const cluster: Cluster = {
    kind: 'cluster',
    name,
    nodes,
    datacenters,
    nodesWithoutDatacenter: nodes.filter(node => node.location.datacenter.kind !== 'known'),
    templates,
    mayHaveExternalNodes: mayHaveExternalNodes(nodes),
    isOnlyCluster,
    keyspaces,
    unplacedContents,
    schemas,
    tables: cache.getOrCompute(tablesKey, listCatalogInputs(tables), () => tables),
    ...fields,
    mesh:
      meshes.find(mesh => mesh.interfaces.some(iface => iface.node !== undefined && members.has(iface.node))) ??
      findGatewayMesh(meshes, nodes),
    version: nodes.find(node => !node.config.version)?.version ?? nodes[0]!.version,
    config,
    observed: nodes[0]!.draft.observedCluster,
    unpairedNodes,
  }

  for (const datacenter of buildDatacenters(cluster)) datacenters.push(datacenter)
  const contents = cache.getOrCompute(`\0contents ${name}`, [...scripts, serializeSelection(selected, scripts)], () =>
    gatherKeyspaceContents(scripts, selected),
  )
  const sources = { selected, contents, isBesideContainer, elsewhere }
  for (const keyspace of listKeyspaces(cluster, sources)) keyspaces.push(keyspace)
  for (const [name, content] of contents)
    if (!keyspaces.some(keyspace => keyspace.name === name)) unplacedContents.push(content)

  return separateOutput(weighMissingReplicas(cluster))
}

interface KeyspaceSources {
  readonly selected: SelectedKeyspaces
  readonly contents: ReturnType<typeof gatherKeyspaceContents>
  readonly isBesideContainer: boolean | undefined
  readonly elsewhere: readonly string[] | undefined
}

/** Scripts come before saved output, and that before foretell.yaml, which says nothing about a developer's node. */
function listKeyspaces(
  cluster: Cluster,
  { selected, contents, isBesideContainer, elsewhere }: KeyspaceSources,
): readonly Keyspace[] {
  const { schemas, version, config } = cluster
  const declared = gatherKeyspaces(schemas, cluster, version, { selected, contents })
  const names = new Set(declared.map(({ name }) => name))
  const saved = listObservedKeyspaces(cluster).flatMap(keyspace =>
    names.has(keyspace.name) ? [] : { ...keyspace, ...contents.get(keyspace.name) },
  )
  const shown = [...declared, ...saved]
  if (!takesStatedFacts(cluster)) return shown
  const withoutFiles = isBesideContainer ? 'for-container' : 'unclear'
  const singleReplica = hasShownNodes(cluster) ? 'real' : withoutFiles
  return applyStatedKeyspaces(shown, {
    config,
    cluster,
    version,
    elsewhere,
    singleReplica,
    getContents: name => contents.get(name),
  })
}
