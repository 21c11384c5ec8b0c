/** Assigns schemas to clusters, and records why a schema that was found applies to none. See docs/schemas.md. */

import { list } from '../../format/words.ts'
import { nameWithoutKeys } from '../../source/hidden-secret.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { mayHaveNodesElsewhere } from '../cluster/assemble-cluster.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { commonDepth, nodePath } from '../cluster/gather-clusters.ts'
import type { Node } from '../node/node.ts'
import { isTestResource } from '../node/standing.ts'
import { datacentersNamedIn, inRunningOrder } from './gather-keyspaces.ts'
import {
  type ClusterProfile,
  filterByDatacenters,
  fitSchema,
  namesOwnDatacenter,
  needsSeveralNodes,
  profileCluster,
} from './schema-fit.ts'
import {
  findSuperseded,
  getSourcePath,
  listAlteredKeyspaces,
  listCreatedKeyspaces,
  rankSource,
  type SchemaCandidate,
} from './schema-precedence.ts'

/** A keyspace that a file creates and that belongs to no cluster. */
export interface UnassignedKeyspace {
  readonly name: string
  /** The path in the workspace. */
  readonly file: string
}

export interface SchemaAssignment {
  /** By the index of the cluster. */
  readonly schemasOf: ReadonlyMap<number, readonly ParsedCql[]>
  /** Schemas that are checked without a cluster. */
  readonly homeless: readonly ParsedCql[]
  readonly unassignedKeyspaces: readonly UnassignedKeyspace[]
  readonly leftOut: readonly { readonly file: string; readonly why: string }[]
  /** For a schema that applies to several clusters, the indexes of those whose findings in it are reported. */
  readonly reportingClusters: ReadonlyMap<SourceFile, readonly number[]>
}

/** For each schema its clusters, each with whether that is a guess. */
type Ties = Map<ParsedCql, Map<ClusterProfile, boolean>>

/** `base` is the folder of the governing foretell.yaml. */
export function schemasByCluster(
  files: readonly ParsedFile[],
  nodesByCluster: readonly (readonly Node[])[],
  base: string,
): SchemaAssignment {
  const schemas = files.filter((file): file is ParsedCql => file.kind === 'cql')
  const clusters =
    schemas.length === 0 ? [] : nodesByCluster.map((nodes, i) => profileCluster(nodes, i, mayHaveNodesElsewhere(nodes)))
  const ties: Ties = new Map(schemas.map(schema => [schema, new Map()]))
  /** Why a schema is left out, other than that it fits no cluster. */
  const reasons = new Map<ParsedCql, string>()
  for (const schema of schemas) {
    const reason = explainExclusion(schema, schemas, clusters, base)
    if (reason !== undefined) reasons.set(schema, reason)
    else {
      const fit = fitSchema(schema, clusters)
      for (const cluster of fit.clusters) ties.get(schema)!.set(cluster, fit.isGuess)
    }
  }
  const eligible = schemas.filter(schema => !reasons.has(schema))
  shareBeyondSingleNodes(eligible, clusters, ties)
  for (const cluster of clusters) dropSuperseded(cluster, ties, reasons)
  followCreatingFiles(
    eligible.filter(schema => !reasons.has(schema)),
    ties,
  )

  const untied = schemas.filter(schema => ties.get(schema)!.size === 0)
  const unfitting = untied.filter(schema => !reasons.has(schema))
  for (const [schema, reason] of findSuperseded(unfitting.map(schema => ({ schema, isGuess: false }))))
    reasons.set(schema, reason)
  return {
    schemasOf: new Map(clusters.map(cluster => [cluster.index, listCandidates(cluster, ties).map(one => one.schema)])),
    homeless: untied.filter(schema => !reasons.has(schema) || rankSource(schema) === 0),
    unassignedKeyspaces: listKeyspaces(unfitting.filter(schema => !reasons.has(schema))),
    leftOut: [
      ...untied.filter(definesKeyspace).map(schema => ({
        file: getSourcePath(schema),
        why: reasons.get(schema) ?? explainMisfit(schema, clusters),
      })),
      ...listUndoScripts(clusters, ties),
    ],
    reportingClusters: new Map(
      [...ties].flatMap(([schema, tied]) => (tied.size > 1 ? [[schema.file, chooseReporting(schema, tied)]] : [])),
    ),
  }
}

/** The fields of the model for the parts of a workspace, each of which has its own foretell.yaml. */
export function mergeSchemaAssignments(
  parts: readonly { readonly assignment: SchemaAssignment; readonly clusters: readonly Cluster[] }[],
): {
  readonly unassignedKeyspaces: readonly UnassignedKeyspace[]
  readonly leftOutSchemas: SchemaAssignment['leftOut']
  readonly reportingClusters: ReadonlyMap<SourceFile, readonly Cluster[]>
} {
  return {
    unassignedKeyspaces: parts.flatMap(({ assignment }) => assignment.unassignedKeyspaces),
    leftOutSchemas: parts.flatMap(({ assignment }) => assignment.leftOut),
    reportingClusters: new Map(
      parts.flatMap(({ assignment, clusters }) =>
        [...assignment.reportingClusters].map(([file, indexes]) => [file, indexes.map(i => clusters[i]!)] as const),
      ),
    ),
  }
}

const definesKeyspace = (schema: ParsedCql): boolean =>
  listCreatedKeyspaces(schema).length > 0 || listAlteredKeyspaces(schema).length > 0

function listCandidates(cluster: ClusterProfile, ties: Ties): readonly SchemaCandidate[] {
  return [...ties].flatMap(([schema, tied]) => (tied.has(cluster) ? { schema, isGuess: tied.get(cluster)! } : []))
}

function explainExclusion(
  schema: ParsedCql,
  schemas: readonly ParsedCql[],
  clusters: readonly ClusterProfile[],
  base: string,
): string | undefined {
  if (isTestResource(schema.file.path, base)) return 'the schema is a test resource'
  if (clusters.length !== 1 || rankSource(schema) > 0) return undefined
  // A script far from the only cluster that repeats a keyspace of a script beside it is for some other cluster.
  const nearness = ({ file }: ParsedCql) =>
    clusters[0]!.nodes.reduce((max, node) => Math.max(max, commonDepth(file.path, nodePath(node))), 0)
  const names = new Set(listCreatedKeyspaces(schema).map(({ text }) => text))
  const nearer = schemas.find(
    other =>
      other !== schema &&
      rankSource(other) === 0 &&
      listCreatedKeyspaces(other).some(({ text }) => names.has(text)) &&
      nearness(other) > nearness(schema),
  )
  return nearer && `${getSourcePath(nearer)} creates the same keyspace and is closer to the nodes`
}

/**
 * An application often has a one-node compose file beside its schema, and the real cluster elsewhere. A schema with
 * several replicas is then also meant for a larger cluster that has no schema of its own.
 */
function shareBeyondSingleNodes(schemas: readonly ParsedCql[], clusters: readonly ClusterProfile[], ties: Ties): void {
  const withoutSchema = clusters.filter(
    cluster =>
      cluster.nodes.length > 1 &&
      listCandidates(cluster, ties).every(
        ({ schema, isGuess }) => isGuess || listCreatedKeyspaces(schema).length === 0,
      ),
  )
  for (const schema of schemas) {
    const tied = ties.get(schema)!
    const [only] = tied.keys()
    if (tied.size !== 1 || only!.nodes.length > 1 || only!.mayHaveOtherNodes || !needsSeveralNodes(schema)) continue
    const larger = filterByDatacenters(schema, withoutSchema)
    if (larger.length > 0 && filterByDatacenters(schema, [only!]).length === 0) tied.clear()
    for (const cluster of larger) tied.set(cluster, true)
  }
}

function dropSuperseded(cluster: ClusterProfile, ties: Ties, reasons: Map<ParsedCql, string>): void {
  const candidates = listCandidates(cluster, ties)
  const running = new Set(inRunningOrder(candidates.map(({ schema }) => schema)))
  for (const [schema, reason] of findSuperseded(candidates.filter(({ schema }) => running.has(schema)))) {
    const tied = ties.get(schema)!
    tied.delete(cluster)
    if (tied.size === 0) reasons.set(schema, reason)
  }
}

/** A migration that only alters keyspaces goes where they are created, unless its own datacenter names say more. */
function followCreatingFiles(schemas: readonly ParsedCql[], ties: Ties): void {
  for (const schema of schemas) {
    const tied = ties.get(schema)!
    const altered = new Set(listAlteredKeyspaces(schema).map(({ text }) => text))
    const isUndecided = [...tied.values()].every(isGuess => isGuess)
    if (altered.size === 0 || !isUndecided || listCreatedKeyspaces(schema).length > 0 || rankSource(schema) > 1)
      continue
    const creators = schemas.filter(other => listCreatedKeyspaces(other).some(({ text }) => altered.has(text)))
    const clusters = new Set(creators.flatMap(creator => [...ties.get(creator)!.keys()]))
    // If it fits no cluster, it can only be a mistake when there is just one that it can be meant for.
    if (creators.length === 0 || (tied.size === 0 && clusters.size > 1)) continue
    const followed = [...clusters].filter(cluster => tied.size === 0 || tied.has(cluster))
    ties.set(schema, new Map(followed.map(cluster => [cluster, true])))
  }
}

/**
 * Findings are reported for the main cluster: the production one, or else the largest. Other clusters count only if the
 * schema names their datacenters and they are not for development.
 */
function chooseReporting(schema: ParsedCql, tied: ReadonlyMap<ClusterProfile, boolean>): readonly number[] {
  const priority = ({ environment }: ClusterProfile) =>
    Number(environment === 'production') - Number(environment === 'development')
  const [main, ...others] = [...tied.keys()].sort(
    (a, b) => priority(b) - priority(a) || b.nodes.length - a.nodes.length,
  )
  const identified = others.filter(
    ({ environment, nodes }) => namesOwnDatacenter(schema) && environment !== 'development' && nodes.length > 1,
  )
  return [main!, ...identified].map(({ index }) => index)
}

function explainMisfit(schema: ParsedCql, clusters: readonly ClusterProfile[]): string {
  const names = [...listCreatedKeyspaces(schema), ...listAlteredKeyspaces(schema)]
  const quoted = (texts: readonly string[]) =>
    list(
      [...new Set(texts)].map(text => `\`${nameWithoutKeys(text)}\``),
      5,
    )
  const subject = `the schema of ${quoted(names.map(({ text }) => text))}`
  if (clusters.length === 0) return `${subject} is not applied because no cluster was found`
  const datacenters = datacentersNamedIn(schema)
  if (filterByDatacenters(schema, clusters).length > 0)
    return `${subject} is not applied because no cluster that it fits has the keyspace`
  const noun = datacenters.length === 1 ? 'datacenter' : 'the datacenters'
  return `${subject} is not applied because no cluster has ${noun} ${quoted(datacenters)}`
}

function listKeyspaces(schemas: readonly ParsedCql[]): readonly UnassignedKeyspace[] {
  const keyspaces = schemas.flatMap(schema =>
    listCreatedKeyspaces(schema).map(({ text }) => ({ name: nameWithoutKeys(text), file: getSourcePath(schema) })),
  )
  return [...new Map(keyspaces.map(keyspace => [`${keyspace.name} ${keyspace.file}`, keyspace])).values()]
}

/** Scripts that create a keyspace but are skipped for their name, such as `drop_and_create.cql`. */
function listUndoScripts(clusters: readonly ClusterProfile[], ties: Ties): SchemaAssignment['leftOut'] {
  return clusters.flatMap(cluster => {
    const schemas = listCandidates(cluster, ties).map(({ schema }) => schema)
    const running = new Set(inRunningOrder(schemas))
    return schemas
      .filter(schema => !running.has(schema) && listCreatedKeyspaces(schema).length > 0)
      .map(schema => ({ file: getSourcePath(schema), why: 'the file name suggests a rollback or cleanup script' }))
  })
}
