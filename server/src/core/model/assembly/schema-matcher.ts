/**
 * Weighs the evidence for the clusters of a script. The first of these decides: foretell.yaml, a command that runs it,
 * a cluster's name in its path, the clients of its service, saved output or a client with its keyspace, and the nearest
 * cluster in the folder tree. A path that names an environment admits only the clusters of that environment.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { isStatedSchema } from '../../project-config/cluster-config.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { hasShownNodes } from '../cluster/cluster.ts'
import { getNameStem } from '../joins/cluster-names.ts'
import { bypassesContainer, mayRunLocally } from '../joins/development-container.ts'
import { findKeyspaceCreators } from '../joins/keyspace-creators.ts'
import { isOperatorScript, isRenderedFor, isScriptBuiltFor } from '../joins/overlay-files.ts'
import {
  createTargetFinder,
  isNamedAfterKeyspace,
  selectByKeyspace,
  selectByName,
  selectByService,
} from '../joins/script-clusters.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import type { SchemaMatchCluster } from '../keyspace/schema-fit.ts'
import { filterClustersByDatacenters, findNearest, matchSchemaToClusters } from '../keyspace/schema-fit.ts'
import type { SchemaEvidence } from '../keyspace/schema-precedence.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'

type Clusters = readonly SchemaMatchCluster[]
type Match = Map<SchemaMatchCluster, SchemaEvidence>

export interface SchemaMatcher {
  /** Finds the clusters of a script that creates keyspaces. */
  readonly match: (schema: ParsedCql) => Match
  /** Finds the clusters of any other script, given those of the scripts that create keyspaces. */
  readonly follow: (schema: ParsedCql, placed: ReadonlyMap<ParsedCql, Clusters>) => Match
}

/**
 * `match` tries the evidence in the order above. A command that runs the script only on a developer's single node does
 * not end the search, because the script may be written for another cluster too.
 *
 * `follow` sends a script where its keyspaces are: `add_index.cql` for `shop` goes to the clusters of the script that
 * creates `shop`, unless foretell.yaml, an operator or a command says otherwise.
 *
 * A script that bypasses the clusters gets none, and neither do its followers. An example is a schema for two
 * datacenters beside a developer's container that does not run it.
 */
export function createSchemaMatcher(
  schemas: readonly ParsedCql[],
  clusters: Clusters,
  users: readonly SourceFile[],
): SchemaMatcher {
  const findTargets = createTargetFinder(schemas, users, clusters)
  const getCreators = lazy(() => groupBy(schemas.flatMap(listCreatedKeyspaces), ({ text }) => text))
  const isOnlyCreator = (schema: ParsedCql) =>
    listCreatedKeyspaces(schema).every(({ text }) =>
      getCreators()
        .get(text)!
        .every(({ span }) => span.file === schema.file),
    )

  const isRun = (schema: ParsedCql) =>
    listStatedClusters(schema, clusters).length > 0 || mayRunLocally(schema, schemas, users)
  const getBypassing = lazy(() => schemas.filter(schema => bypassesClusters(schema, clusters, isRun)))
  const match = (schema: ParsedCql, candidates: Clusters = clusters): Match => {
    const stated = matchStated(schema, clusters, isOnlyCreator)
    if (stated.size > 0) return stated

    // With one cluster, the search for commands only matters if it has to choose between scripts.
    const targets =
      clusters.length > 1 || !isOnlyCreator(schema) ? findTargets(schema) : { clusters: [], isExact: true }
    const run = targets.isExact ? targets.clusters : []
    if (!run.every(isSandbox)) return toMatch(run, () => 'run')

    const pool = narrow(
      candidates,
      targets.isExact ? [] : candidates.filter(cluster => targets.clusters.includes(cluster)),
    )
    const names = isOnlyCreator(schema) ? listCreatedKeyspaces(schema).map(({ text }) => text) : []
    const identified = clusters.length > 1 ? identify(schema, pool, clusters, names) : []
    const own = toMatch(run, () => 'run')
    if (identified.length > 0) return new Map([...toIdentifiedMatch(schema, identified, clusters), ...own])
    return own.size > 0 ? own : guess(schema, pool, clusters, schemas)
  }

  const followsBypassing = (schema: ParsedCql, all: readonly ParsedCql[]): boolean => {
    if (getBypassing().length === 0) return false
    if (getBypassing().includes(schema)) return true
    const own = findKeyspaceCreators(schema, all)
    return (own.length > 0 ? own : all).every(creator => getBypassing().includes(creator)) && !isRun(schema)
  }

  // A history has hundreds of scripts, and only their folder and environment speak for most of them.
  const matchesByPlace = new Map<string, Match>()
  const matchFollower = (schema: ParsedCql, candidates: Clusters = clusters): Match => {
    const { path } = schema.file
    if (!isAnonymous(schema, clusters) || findTargets(schema).clusters.length > 0) return match(schema, candidates)
    const place = [dirName(path), detectEnvironment(path), ...candidates.map(({ index }) => index)].join('\n')
    if (!matchesByPlace.has(place)) matchesByPlace.set(place, match(schema, candidates))
    return matchesByPlace.get(place)!
  }

  const follow: SchemaMatcher['follow'] = (schema, placed) => {
    const isTied = clusters.some(({ nodes }) => isOperatorScript(schema, nodes) || isRenderedFor(schema, nodes))

    if (isTied || listStatedClusters(schema, clusters).length > 0) return match(schema)
    if (clusters.length < 2) return followsBypassing(schema, listScripts(placed)) ? new Map() : match(schema)

    const creators = findKeyspaceCreators(schema, listScripts(placed))
    const homes = unique(creators.flatMap(creator => placed.get(creator)!))
    if (homes.length === 0) return matchFollower(schema)

    const { clusters: run, isExact } = findTargets(schema)
    if (isExact && !run.every(isSandbox)) return match(schema)
    const chosen = creators.length > 1 ? narrow(homes, [...matchFollower(schema, homes).keys()]) : homes
    const fitting = narrow(chosen, filterClustersByDatacenters(schema, chosen))
    return toMatch([...narrowByEnvironment(schema, fitting), ...(isExact ? run : [])], () => 'identified')
  }

  const matchCreator: SchemaMatcher['match'] = schema => (getBypassing().includes(schema) ? new Map() : match(schema))
  return { match: matchCreator, follow }
}

const bypassesClusters = (schema: ParsedCql, clusters: Clusters, isRun: (schema: ParsedCql) => boolean): boolean =>
  bypassesContainer(schema, clusters, isRun) || bypassesStated(schema, clusters)

/** Stating one of several schemas as a cluster does not give it the others, whose datacenters it lacks. */
const bypassesStated = (schema: ParsedCql, clusters: Clusters): boolean =>
  clusters.length > 0 &&
  clusters.every(
    ({ nodes, config }) =>
      config.own?.schemas.length &&
      !hasShownNodes({ nodes }) &&
      !listSchemaDatacenters(schema).some(name => config.datacenters.has(name)),
  ) &&
  listSchemaDatacenters(schema).length > 0 &&
  listStatedClusters(schema, clusters).length === 0

/** Checks for a migration whose own name, datacenters and overlay point to no cluster. */
const isAnonymous = (schema: ParsedCql, clusters: Clusters): boolean =>
  !isRendered(schema.file) &&
  isNumberedScript(schema.file.path) &&
  listSchemaDatacenters(schema).length === 0 &&
  !clusters.some(({ nodes }) => isScriptBuiltFor(schema, nodes))

const listScripts = memoize((placed: ReadonlyMap<ParsedCql, Clusters>) => [...placed.keys()])

const toMatch = (clusters: Clusters, getEvidence: (cluster: SchemaMatchCluster) => SchemaEvidence): Match =>
  new Map(clusters.map(cluster => [cluster, getEvidence(cluster)]))

/** Evidence that fits no candidate leaves all of them. */
const narrow = (candidates: Clusters, selected: Clusters): Clusters => (selected.length > 0 ? selected : candidates)

/** A single node for development runs scripts that are written for other clusters. */
const isSandbox = ({ nodes, environment }: SchemaMatchCluster): boolean =>
  nodes.length === 1 && environment === 'development'

const listStatedClusters = (schema: ParsedCql, clusters: Clusters): Clusters =>
  clusters.filter(({ config }) => config.own && isStatedSchema(config, config.own, getCqlSchemaPath(schema)))

/**
 * Finds the clusters that foretell.yaml, an operator or an overlay gives a script to. An overlay may replace a script
 * of its base, so one that has a rival is left to the other evidence.
 */
function matchStated(schema: ParsedCql, clusters: Clusters, hasNoRival: (schema: ParsedCql) => boolean): Match {
  const stated = listStatedClusters(schema, clusters)
  if (stated.length > 0 || clusters.length < 2) return toMatch(stated, () => 'stated')
  const operated = clusters.filter(({ nodes }) => isOperatorScript(schema, nodes) || isRenderedFor(schema, nodes))
  const built = clusters.filter(({ nodes }) => isScriptBuiltFor(schema, nodes) && hasNoRival(schema))
  const fitting = narrow(built, filterClustersByDatacenters(schema, built))
  return toMatch(operated.length > 0 ? operated : fitting, () => 'run')
}

function narrowByEnvironment(schema: ParsedCql, candidates: Clusters): Clusters {
  const environment = detectEnvironment(schema.file.path)
  return narrow(
    candidates,
    candidates.filter(cluster => environment && cluster.environment === environment),
  )
}

/**
 * Returns the clusters that a script's name, service or keyspaces point to, or none. `keyspaces` are those that no
 * other script creates.
 */
function identify(schema: ParsedCql, candidates: Clusters, all: Clusters, keyspaces: readonly string[]): Clusters {
  const nearest = findNearest(schema, candidates)
  const isInOwnFolder = nearest.length === 1 && !isSandbox(nearest[0]!)
  const named = selectByName(schema, candidates, all)
  // Among the files of one cluster, `search.cql` is more likely to be named after its keyspace than after another
  // cluster.
  if (isInOwnFolder && !named.includes(nearest[0]!) && isNamedAfterKeyspace(schema)) return []
  const byName = narrow(candidates, named)
  const served = selectByService(schema, byName)
  const used = isInOwnFolder ? [] : selectByKeyspace(keyspaces, narrow(byName, served))
  const pointers = [named, served, used].filter(selected => !selected.every(isSandbox))
  if (pointers.length === 0) return []
  // A client of one environment says nothing against the others.
  const stems = new Set(pointers.at(-1)!.map(({ name }) => getNameStem(name)))
  const family = narrowByEnvironment(
    schema,
    byName.filter(
      cluster => pointers.at(-1)!.includes(cluster) || (cluster.environment && stems.has(getNameStem(cluster.name))),
    ),
  )
  const fitting = narrow(family, filterClustersByDatacenters(schema, family))
  return pointers[0] === named && served.length === 0 ? findNearest(schema, fitting) : fitting
}

/** A single node beside the script gets it too. */
function toIdentifiedMatch(schema: ParsedCql, identified: Clusters, all: Clusters): Match {
  const nearest = findNearest(schema, all)
  const local = nearest.length === 1 ? nearest.filter(isSandbox) : []
  return toMatch([...identified, ...local], cluster => rate(schema, cluster, false))
}

/** Goes by folders and datacenters. One of several clusters that lists its scripts takes no others that way. */
function guess(schema: ParsedCql, candidates: Clusters, all: Clusters, schemas: readonly ParsedCql[]): Match {
  const unlisted = candidates.filter(({ config }) => all.length === 1 || !config.own?.schemas.length)
  const { clusters, isGuess } = matchSchemaToClusters(schema, unlisted, schemas)
  return toMatch(clusters, cluster => rate(schema, cluster, isGuess || areUnrelated(clusters)))
}

/** The environments of one cluster share a schema, and so does a cluster for development. */
export function areUnrelated(clusters: Clusters): boolean {
  const real = clusters.filter(({ environment }) => environment !== 'development')
  return new Set(real.map(({ name }) => getNameStem(name))).size > 1
}

/** Rates a match that no file states, so that the better of two definitions of a keyspace wins. */
function rate(schema: ParsedCql, cluster: SchemaMatchCluster, isGuess: boolean): SchemaEvidence {
  const environment = detectEnvironment(schema.file.path)
  if (filterClustersByDatacenters(schema, [cluster]).length === 0) return 'misfit'
  if (isGuess) return 'guess'
  if (environment === undefined) return 'identified'
  if (environment === cluster.environment) return 'environment'
  return environment === 'production' && !cluster.environment ? 'identified' : 'misfit'
}
