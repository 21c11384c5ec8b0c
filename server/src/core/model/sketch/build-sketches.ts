/**
 * Sketches of the clusters that a workspace has only a schema for. A sketch has the datacenters of a replication map,
 * each with as many nodes as replicas, and is simulated like any other cluster.
 *
 * Its nodes are no facts. It is not among the clusters of the model, and its keyspaces are copies. Only code that
 * calls `listSimulatedClusters` sees it, and `simulation/assessment/assumed-nodes.ts` limits its outcomes.
 */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { unique } from '../../collections/lists.ts'
import { type Basis, isGuessed } from '../../source/basis.ts'
import { known, unknown } from '../../source/fact.ts'
import { inputLimits } from '../../source/limits.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { KeyspaceRecord } from '../../syntax/saved-output/saved-output.ts'
import { isExampleFile, mayUseNodes } from '../client/contact-nodes.ts'
import type { GatheredClients } from '../client/gather-clients.ts'
import { assembleCluster, buildDatacenters } from '../cluster/assemble-cluster.ts'
import {
  type Cluster,
  type Datacenter,
  type Keyspace,
  type KeyspaceContents,
  unnamedDatacenter,
} from '../cluster/cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'
import type { Project } from '../joins/file-purpose.ts'
import { sortSchemasByExecutionOrder } from '../keyspace/gather-keyspaces.ts'
import { gatherKeyspaceContents } from '../keyspace/keyspace-contents.ts'
import { getCqlSchemaPath } from '../keyspace/schema-precedence.ts'
import type { SelectedKeyspaces } from '../keyspace/scripted-operations.ts'
import { toDatacenterName, toNodeName } from '../names.ts'
import { createNode } from '../node/create-node.ts'
import { createDraft } from '../node/gather-nodes.ts'
import type { Node } from '../node/node.ts'
import { listStandaloneKeyspaces } from '../observed/observed-keyspaces.ts'
import { getClusterConfig, isStatedSchema } from '../project-config/cluster-config.ts'
import type { ProjectConfigIndex } from '../project-config/project-config-index.ts'
import { findClientSketches, toSketchClient } from './sketch-clients.ts'
import { countReplicas, groupKeyspaces, type KeyspaceGroup } from './sketch-keyspaces.ts'

/** The files under one foretell.yaml. */
export interface SketchSource extends Project {
  readonly clusters: readonly Cluster[]
  /** The schemas that belong to no cluster, and their keyspaces. */
  readonly standaloneSchemas: readonly ParsedCql[]
  readonly standaloneKeyspaces: readonly Keyspace[]
  readonly records: readonly KeyspaceRecord[]
  readonly selected: SelectedKeyspaces
}

interface Outline extends KeyspaceGroup {
  readonly source: SketchSource
  readonly unplacedContents: readonly KeyspaceContents[]
}

/** `readClients` is called only if there is a sketch, because finding the clients in code takes time. */
export function buildSketches(
  sources: readonly SketchSource[],
  readClients: () => GatheredClients,
  configs: ProjectConfigIndex,
): readonly Cluster[] {
  const outlines = sources.flatMap(listOutlines)
  if (outlines.length === 0) return []
  const clusters = sources.flatMap(source => source.clusters)
  const names = nameSketches(outlines, clusters)
  const nodeNames = generateNodeNames(clusters.flatMap(({ nodes }) => nodes))
  const sketches = outlines.map((outline, index) =>
    assembleSketch(outline, names[index]!, nodeNames, outlines.length + clusters.length === 1),
  )
  const real = clusters.filter(cluster => !isDevelopmentCluster(cluster))
  const taken = new Set(real.flatMap(cluster => cluster.clients.filter(client => !isGuessed(client))))
  const { clients, skipped } = readClients()
  const isFixture = ({ file }: Span) =>
    sources.some(source => source.config === configs.getConfig(file.path) && source.getPurpose(file.path) === 'fixture')
  const skippedClients = skipped.filter(({ span }) => !isExampleFile(span, configs) && !isFixture(span))
  const joins = clients
    .filter(client => !taken.has(client))
    .map(client => {
      const config = configs.getConfig(client.span.file.path)
      const usable = sketches.filter(({ nodes }) => mayUseNodes(client, nodes, configs))
      const own = usable.filter(sketch => sketch.config.file === config.file)
      return { client, chosen: findClientSketches(client, own.length > 0 ? own : usable, clusters) }
    })
  return sketches.map(sketch =>
    adoptParts({
      ...sketch,
      skippedClients,
      clients: joins.flatMap(({ client, chosen }) => (chosen.includes(sketch) ? toSketchClient(client, sketch) : [])),
    }),
  )
}

/** A script that fits no cluster is no longer in doubt once sketches simulate all the keyspaces that it defines. */
export function dropSketchedScripts(
  bases: ReadonlyMap<SourceFile, Basis>,
  sketches: readonly Cluster[],
): ReadonlyMap<SourceFile, Basis> {
  const keyspaces = sketches.flatMap(sketch => sketch.keyspaces)
  const listFiles = (some: readonly Keyspace[]) =>
    new Set(some.flatMap(({ statements }) => statements.map(({ statement }) => statement.span.file)))
  const [simulated, open] = [
    keyspaces.filter(countReplicas),
    keyspaces.filter(keyspace => !countReplicas(keyspace)),
  ].map(listFiles)
  return new Map([...bases].filter(([file]) => !simulated!.has(file) || open!.has(file)))
}

function listOutlines(source: SketchSource): readonly Outline[] {
  const { getPurpose, clusters, standaloneSchemas, standaloneKeyspaces, records, selected } = source
  if (standaloneKeyspaces.length === 0) return []
  const schemas = standaloneSchemas.filter(
    ({ file }) => getEmbedding(file) !== 'notes' && getPurpose(file.path) !== 'fixture',
  )
  const gather = (some: readonly ParsedCql[]): readonly Keyspace[] =>
    some.length === standaloneSchemas.length
      ? standaloneKeyspaces
      : listStandaloneKeyspaces(some, records, standaloneKeyspaces[0]!.version, selected)
  // A script that repeats a keyspace of a real cluster is a leftover or an alternative, and not a cluster of its own.
  const real = clusters.filter(cluster => !isDevelopmentCluster(cluster))
  const deployed = new Set(real.flatMap(({ keyspaces }) => keyspaces.map(({ name }) => name)))
  const groups = groupKeyspaces(schemas, some => gather(some).filter(({ name }) => !deployed.has(name)))
  if (groups.length === 0) return []
  const unplacedContents = [...gatherKeyspaceContents(sortSchemasByExecutionOrder(schemas), selected)].flatMap(
    ([name, contents]) => (standaloneKeyspaces.some(keyspace => keyspace.name === name) ? [] : contents),
  )
  return groups.map(group => ({ ...group, source, unplacedContents }))
}

/** Each sketch gets the shortest name that tells it apart, unless foretell.yaml lists its schema under a cluster. */
function nameSketches(outlines: readonly Outline[], clusters: readonly Cluster[]): readonly string[] {
  const candidates = outlines.map(({ source: { config }, sizes, keyspaces }, index) => {
    const schema = keyspaces[0]!.scripts.find(({ file }) => file === keyspaces[0]!.statement.file)
    const path = schema ? getCqlSchemaPath(schema) : keyspaces[0]!.statement.file.path
    const [name = 'sketch'] = [...config.clusters].flatMap(([key, own]) =>
      isStatedSchema(config, own, path) ? key : [],
    )
    const datacenters = sizes.has(unnamedDatacenter) ? 'unnamed' : [...sizes.keys()].join(', ')
    return [name, ...[datacenters, path, `${path}, ${index + 1}`].map(detail => `${name} (${detail})`)]
  })
  const taken = [...candidates.flatMap(unique), ...clusters.map(({ name }) => name)]
  return candidates.map(names => names.find(name => taken.indexOf(name) === taken.lastIndexOf(name)) ?? names.at(-1)!)
}

/** The names are those of `--sketch`, without any that another node has. */
function* generateNodeNames(others: readonly Node[], first = 1): Generator<string, never> {
  const taken = new Set<string>(others.map(({ name }) => name))
  for (let number = first; ; number++) if (!taken.has(`db${number}`)) yield `db${number}`
}

function assembleSketch(
  outline: Outline,
  name: string,
  nodeNames: Iterator<string, never>,
  isOnlyCluster: boolean,
): Cluster {
  const { source, sizes, keyspaces, unknownKeyspaces, unplacedContents } = outline
  const { nameSpan: span } = keyspaces[0]!
  const version = narrowVersion(keyspaces)
  const nodes = [...sizes].flatMap(([datacenter, size]) =>
    Array.from({ length: size }, (): Node => {
      const init = { hostFolder: '', yaml: undefined, yamlIsShared: false, role: 'node', config: {} } as const
      const rack = unknown('the node is assumed')
      return {
        ...createNode(createDraft({ name: nodeNames.next().value, ...init }), version),
        span,
        location: { datacenter: known(toDatacenterName(datacenter), span), rack, source: 'unknown' },
      }
    }),
  )
  const config = getClusterConfig(source.config, name)
  return adoptParts({
    ...assembleCluster({ name, nodes, templates: [], schemas: [], clients: [], meshes: [], config, isOnlyCluster }),
    hasAssumedNodes: true,
    mayHaveExternalNodes: true,
    keyspaces: [...keyspaces, ...unknownKeyspaces],
    schemas: unique(keyspaces.flatMap(({ scripts }) => scripts)),
    unplacedContents,
  })
}

/**
 * Returns a sketch with enough nodes for a replication that is being tried, or else the same cluster. The present nodes
 * keep their names.
 */
export function growSketch(cluster: Cluster, getRf: (datacenter: string) => number): Cluster {
  if (!cluster.hasAssumedNodes) return cluster
  const names = generateNodeNames(cluster.nodes, Number(cluster.nodes[0]!.name.slice('db'.length)))
  const added = cluster.datacenters.flatMap(({ name, nodes }) =>
    Array.from(
      { length: Math.min(getRf(name), inputLimits.designNodes.max) - nodes.length },
      (): Node => ({ ...nodes[0]!, name: toNodeName(names.next().value) }),
    ),
  )
  return added.length === 0 ? cluster : adoptParts({ ...cluster, nodes: [...cluster.nodes, ...added] })
}

/** Only some versions accept `replication_factor` with NetworkTopologyStrategy, so the cluster runs one of those. */
function narrowVersion(keyspaces: readonly Keyspace[]): CassandraVersion {
  const { version } = keyspaces[0]!
  const isExpanded = keyspaces.some(
    ({ replication }) => replication.kind === 'network-topology' && replication.otherDatacenters.kind === 'known',
  )
  const candidates = version.candidates.filter(series => hasReplicationBehavior('expands-replication-factor', series))
  return isExpanded && candidates.includes(version.series) ? { ...version, candidates } : version
}

/** Returns a copy whose datacenters and keyspaces refer to it. */
function adoptParts(original: Cluster): Cluster {
  const datacenters: Datacenter[] = []
  const keyspaces: Keyspace[] = []
  const cluster: Cluster = { ...original, datacenters, keyspaces }
  datacenters.push(...buildDatacenters(cluster))
  for (const keyspace of original.keyspaces) keyspaces.push({ ...keyspace, cluster, version: cluster.version })
  return cluster
}
