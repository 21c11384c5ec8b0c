/**
 * Matches a schema to the clusters that it may be intended for, based on its location, its datacenter names and its
 * file name.
 */

import { memoize } from '../../cache/memoize.ts'
import { sumBy } from '../../collections/lists.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { detectEnvironment, type Environment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findCqlProperty, readReplication } from '../../validation/cql/replication-map.ts'
import type { Client } from '../client/client.ts'
import { getNodeCassandraYamlPath } from '../cluster/gather-clusters.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { isOnlyObserved } from '../observed/cluster-membership.ts'
import { listSchemaDatacenters } from './gather-keyspaces.ts'

/**
 * The properties of a cluster that schemas are matched against. The cluster itself is assembled later, from its nodes
 * and its schemas.
 */
export interface SchemaMatchCluster {
  readonly index: number
  /** The name without the folder that tells namesakes apart. */
  readonly name: string
  readonly nodes: readonly Node[]
  /** The clients whose contact points lead to it. */
  readonly clients: readonly Client[]
  readonly config: ProjectConfig
  readonly datacenters: ReadonlySet<string>
  readonly hasUnknownDatacenter: boolean
  /** Some seed is not a node of the cluster, so there can be more datacenters. */
  readonly mayHaveOtherNodes: boolean
  readonly environment: Environment | undefined
}

export interface SchemaClusterMatch {
  readonly clusters: readonly SchemaMatchCluster[]
  /** Nothing points to these clusters; the schema merely does not contradict them. */
  readonly isGuess: boolean
}

export type ClusterOutline = Pick<SchemaMatchCluster, 'name' | 'nodes' | 'clients' | 'config' | 'environment'>

export function profileClusterForSchemas(
  outline: ClusterOutline,
  index: number,
  mayHaveOtherNodes: boolean,
): SchemaMatchCluster {
  const { nodes } = outline
  const datacenters = nodes.map(getNodeDatacenter)
  return {
    ...outline,
    name: outline.name.split(' (', 1)[0]!,
    index,
    datacenters: new Set(datacenters.filter(name => name !== undefined)),
    hasUnknownDatacenter: datacenters.includes(undefined),
    mayHaveOtherNodes,
    environment: outline.environment ?? (nodes.length === 1 && !mayHaveOtherNodes ? 'development' : undefined),
  }
}

/** Finds the clusters that a schema fits. The list of clusters is empty if it fits none. */
export function matchSchemaToClusters(
  schema: ParsedCql,
  clusters: readonly SchemaMatchCluster[],
  schemas: readonly ParsedCql[],
): SchemaClusterMatch {
  const nearest = findNearest(schema, clusters)
  const [onlyNearest] = nearest.length === 1 ? nearest : []
  // A wrong datacenter is a finding in a script or a program, but notes may well describe some other cluster.
  const isNotes = getEmbedding(schema.file) === 'notes'
  if (onlyNearest && !isNotes) return { clusters: [onlyNearest], isGuess: false }
  const fittingNearby = filterClustersByDatacenters(schema, nearest)
  const possible = dropUnplacedExcerpts(
    schema,
    fittingNearby.length > 0 ? fittingNearby : filterClustersByDatacenters(schema, clusters),
  )
  // A cluster whose datacenters are unknown is possible for any script, which says less than a datacenter's name.
  const isSettled = isNotes || possible.some(cluster => hasOwnDatacenter(schema, cluster))
  const fitting = isSettled ? possible : findIntendedClusters(schema, clusters, schemas, possible)
  const environment = detectEnvironment(schema.file.path)
  const sameEnvironment = fitting.filter(cluster => environment && cluster.environment === environment)
  if (sameEnvironment.length > 0) return { clusters: sameEnvironment, isGuess: false }
  const unlabeled = fitting.filter(cluster => environment && cluster.environment === undefined)
  const isIdentified = fitting.length === 1 && (onlyNearest !== undefined || listSchemaDatacenters(schema).length > 0)
  return {
    clusters: unlabeled.length > 0 ? unlabeled : fitting,
    isGuess: !isIdentified && !namesCustomDatacenter(schema),
  }
}

/** An excerpt that shows no datacenter fits any script, and is no rival of a cluster that has the script's own. */
function dropUnplacedExcerpts(
  schema: ParsedCql,
  clusters: readonly SchemaMatchCluster[],
): readonly SchemaMatchCluster[] {
  return clusters.some(cluster => cluster.environment !== 'development' && hasOwnDatacenter(schema, cluster))
    ? clusters.filter(({ datacenters, nodes }) => datacenters.size > 0 || !nodes[0]?.yaml?.isExcerpt)
    : clusters
}

/**
 * Checks whether the schema names a datacenter other than `datacenter1`. Every cluster without a configured datacenter
 * has that name, so it identifies none of them.
 */
export function namesCustomDatacenter(schema: ParsedCql): boolean {
  return listSchemaDatacenters(schema).some(name => name !== 'datacenter1')
}

const hasOwnDatacenter = (schema: ParsedCql, { datacenters }: SchemaMatchCluster): boolean =>
  listSchemaDatacenters(schema).some(name => name !== 'datacenter1' && datacenters.has(name))

/**
 * Finds the clusters of a script whose datacenters may be wrong: those that have them all once its typos are corrected,
 * or else the only one that has any. `schemas` are all scripts of the project, and `possible` is the result if the
 * names point nowhere.
 */
export function findIntendedClusters(
  schema: ParsedCql,
  all: readonly SchemaMatchCluster[],
  schemas: readonly ParsedCql[],
  possible: readonly SchemaMatchCluster[] = [],
): readonly SchemaMatchCluster[] {
  if (!namesCustomDatacenter(schema)) return possible
  const environment = detectEnvironment(schema.file.path)
  const clusters = all.filter(cluster => !environment || (cluster.environment ?? environment) === environment)
  const names = listSchemaDatacenters(schema)
  const corrected = clusters.filter(cluster => {
    const meant = names.map(name =>
      [...cluster.datacenters].find(own => own.toLowerCase() === name.toLowerCase() || isTypoOf(name, own)),
    )
    if (meant.includes(undefined) || meant.includes('datacenter1')) return false
    // Closeness alone proves no typo.
    return (
      hasOwnDatacenter(schema, cluster) ||
      all.every(other => other === cluster || other.environment === 'development') ||
      schemas.some(other => meant.every(name => listSchemaDatacenters(other).includes(name!)))
    )
  })
  if (corrected.length > 0) return corrected
  const sharing = clusters.filter(cluster => hasOwnDatacenter(schema, cluster))
  return sharing.length === 1 && possible.every(other => other.environment === 'development') ? sharing : possible
}

/** Lists `a` and `a/b` for `a/b/c.cql`. */
const listLeadingFolders = (path: string): readonly string[] =>
  path.startsWith('/') ? [] : Array.from(path.matchAll(/\//g), ({ index }) => path.slice(0, index))

const listScriptFolders = memoize(({ file }: ParsedCql) => listLeadingFolders(file.path))

const collectFolders = memoize(
  (nodes: readonly Node[]): ReadonlySet<string> =>
    new Set(nodes.flatMap(node => listLeadingFolders(getNodeCassandraYamlPath(node)))),
)

/** Finds the clusters that share the most leading folders with the schema, or all clusters if none shares any. */
export function findNearest(schema: ParsedCql, clusters: readonly SchemaMatchCluster[]): readonly SchemaMatchCluster[] {
  const folders = listScriptFolders(schema)
  const declared = clusters.filter(cluster => !isOnlyLogged(cluster))
  const skipsLogs = declared.length < clusters.length && filterClustersByDatacenters(schema, declared).length > 0
  const candidates = skipsLogs ? declared : clusters
  const depths = candidates.map(({ nodes }) => folders.findLastIndex(folder => collectFolders(nodes).has(folder)))
  const maxDepth = Math.max(...depths)
  return candidates.filter((_, i) => depths[i] === maxDepth)
}

/** A debug.log that someone committed beside a script says less about it than nodes that fit its datacenters. */
const isOnlyLogged = ({ nodes }: SchemaMatchCluster): boolean =>
  nodes.every(node => isOnlyObserved(node) && !node.observed!.isMember)

/**
 * Keeps the clusters that match the schema's datacenters. A cluster that has none of them, but may have other nodes, is
 * only a last resort.
 */
export function filterClustersByDatacenters(
  schema: ParsedCql,
  clusters: readonly SchemaMatchCluster[],
): readonly SchemaMatchCluster[] {
  const names = listSchemaDatacenters(schema)
  const matching = clusters.filter(
    ({ datacenters, hasUnknownDatacenter, mayHaveOtherNodes }) =>
      hasUnknownDatacenter ||
      names.every(name => datacenters.has(name)) ||
      (mayHaveOtherNodes && names.some(name => datacenters.has(name))),
  )
  if (matching.length > 0) return matching
  // With SimpleSnitch, the other nodes are in `datacenter1` too.
  return clusters.filter(({ mayHaveOtherNodes, datacenters }) => mayHaveOtherNodes && !datacenters.has('datacenter1'))
}

/**
 * Checks whether some keyspace has more than one replica, which means that the schema was not written for a single
 * node.
 */
export function schemaNeedsSeveralNodes({ statements }: ParsedCql): boolean {
  return statements.some(statement => {
    if (statement.kind !== 'create-keyspace' && statement.kind !== 'alter-keyspace') return false
    const replication = readReplication(findCqlProperty(statement.properties, 'replication'), '4.0')
    if (replication?.kind === 'simple') return (knownValue(replication.rf)?.total ?? 0) > 1
    if (replication?.kind !== 'network-topology') return false
    const factors = [replication.otherDatacenters, ...replication.factors.map(({ rf }) => rf)]
    return sumBy(factors, rf => knownValue(rf)?.total ?? 0) > 1
  })
}
