/**
 * Assembles a cluster from its nodes: its name, datacenters, racks and keyspaces, and whether it may have nodes outside
 * the workspace.
 */

import { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoizeByKey } from '../../cache/memoize.ts'
import { knownValue } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getCommonFolder } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Client } from '../client/client.ts'
import { gatherKeyspaces, sortSchemasByExecutionOrder } from '../keyspace/gather-keyspaces.ts'
import { gatherKeyspaceContents } from '../keyspace/keyspace-contents.ts'
import { type SelectedKeyspaces, serializeSelection } from '../keyspace/scripted-operations.ts'
import { applyStatedKeyspaces } from '../keyspace/stated-keyspaces.ts'
import { createTableCatalog, listCatalogInputs } from '../keyspace/table-catalog.ts'
import { findGatewayMesh } from '../mesh/gateway-mesh.ts'
import type { Mesh } from '../mesh/mesh.ts'
import type { Node } from '../node/node.ts'
import { listObservedKeyspaces } from '../observed/observed-keyspaces.ts'
import type { ProjectConfig } from '../project-config/project-config.ts'
import type { RepairJob } from '../repair/repair-job.ts'
import { buildDatacenters } from './build-datacenters.ts'
import type { Cluster, Datacenter, Keyspace, KeyspaceContents } from './cluster.ts'
import { hasShownNodes } from './cluster.ts'
import { defaultClusterName, unknownClusterName } from './cluster-name.ts'
import { mayHaveExternalNodes, weighMissingReplicas } from './further-nodes.ts'
import { countCommonFolders, getNodeCassandraYamlPath } from './node-layout.ts'
import { takesStatements } from './single-node.ts'

export interface ClusterAssemblyInput extends Pick<Cluster, 'unplacedClients' | 'mayHaveOtherClients' | 'stated'> {
  /** The only other nodes are for developers. */
  readonly isBesideContainer?: boolean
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
    tables: cache.getOrCompute(`\0tables ${name}`, listCatalogInputs(tables), () => tables),
    ...fields,
    mesh:
      meshes.find(mesh => mesh.interfaces.some(iface => iface.node !== undefined && members.has(iface.node))) ??
      findGatewayMesh(meshes, nodes),
    version: nodes.find(node => !node.config.release)?.version ?? nodes[0]!.version,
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
  return weighMissingReplicas(cluster)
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
  if (!takesStatements(cluster)) return shown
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

/**
 * Names each cluster after the `cluster_name` of its first node, unless foretell.yaml names it. Duplicates get their
 * folder, or the name of their first node, in parentheses. Baselines store these names, so they must not change.
 */
export function nameClusters(groups: readonly (readonly Node[])[]): readonly string[] {
  const plainNames = groups
    .map(
      group =>
        group.find(node => node.config.cluster)?.config.cluster ??
        knownValue(group[0]!.clusterName) ??
        defaultClusterName,
    )
    .map(redactWireGuardKeysInName)
  const withFirstNode = (i: number) => `${plainNames[i]} (${groups[i]![0]!.name})`
  const withFolder = replaceDuplicates(plainNames, i => {
    const folder = getCommonFolder(groups[i]!.map(getNodeCassandraYamlPath))
    return folder === '' ? withFirstNode(i) : `${plainNames[i]} (${folder})`
  })
  const isUnknown = (group: readonly Node[]) =>
    group[0]!.clusterName.kind === 'unknown' && !group.some(node => node.config.cluster)
  return replaceDuplicates(withFolder, withFirstNode).map((name, i) =>
    isUnknown(groups[i]!) ? name.replace(defaultClusterName, unknownClusterName) : name,
  )
}

function replaceDuplicates(names: readonly string[], rename: (index: number) => string): readonly string[] {
  const counts = new Map<string, number>()
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1)
  return names.map((name, i) => (counts.get(name) === 1 ? name : rename(i)))
}

/**
 * Returns the index of the cluster that shares the most leading folders with the file. The result is empty if several
 * clusters tie.
 */
export function findNearestClusterIndexes(
  file: ParsedFile | undefined,
  groups: readonly (readonly Node[])[],
): readonly number[] {
  if (!file || groups.length === 0) return []
  const indexes = groups.map((_, i) => i)
  if (groups.length === 1) return indexes
  const depths = groups.map(group => getProximity(group, file.file.path))
  const maxDepth = Math.max(...depths)
  const nearest = indexes.filter(i => depths[i] === maxDepth)
  return nearest.length === 1 ? nearest : []
}

/** Counts the leading folders that a path shares with the nearest node. */
export const getProximity = memoizeByKey((nodes: readonly Node[], path: string): number =>
  nodes.reduce((max, node) => Math.max(max, countCommonFolders(path, getNodeCassandraYamlPath(node))), 0),
)
