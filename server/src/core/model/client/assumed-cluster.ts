/** Ties a client whose hosts the files leave open to the cluster that a reader would choose. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { likely, onBasis } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { mayHaveExternalNodes } from '../cluster/assemble-cluster.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { PurposeLookup } from '../joins/file-purpose.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import { listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import type { Node } from '../node/node.ts'
import type { ObservedCluster } from '../observed/observed.ts'
import type { Client } from './client.ts'
import { describeClient } from './client.ts'
import { mayBeDeployed, omitOtherEnvironments } from './client-gaps.ts'
import { isExampleFile, isLocalHost, mayUseNodes } from './contact-nodes.ts'

interface CandidateCluster {
  readonly nodes: readonly Node[]
  readonly schemas: readonly ParsedCql[] | undefined
  readonly saved: ObservedCluster | undefined
}

const listKeyspaces = ({ schemas = [], saved }: CandidateCluster): readonly string[] => [
  ...schemas.flatMap(listCreatedKeyspaces).map(({ text }) => text),
  ...(saved?.keyspaces ?? []).map(({ name }) => name.value),
]

/**
 * A default of `localhost` is for a developer's machine. Any other host names another cluster. A packaged application
 * that creates its keyspace would supply replication, and an assumption may only add requests.
 */
function hasOpenHosts({ contactPoints, hasUnknownContactPoints, dialsItself, schemas = [] }: Client): boolean {
  if (dialsItself || schemas.length > 0 || !contactPoints.every(({ host }) => isLocalHost(host))) return false
  return hasUnknownContactPoints || contactPoints.some(({ unlessVariable }) => unlessVariable !== undefined)
}

/** The contact points may be nodes without files, if the client's keyspace and datacenter fit the cluster's schema. */
function mayNameMissingHosts(client: Client, cluster: CandidateCluster): boolean {
  const { contactPoints, dialsItself, schemas = [], keyspace, profiles } = client
  if (dialsItself || schemas.length > 0 || cluster.saved) return false
  const keyspaces = listKeyspaces(cluster)
  const local = knownValue(profiles[0].loadBalancing.localDatacenter)
  const datacenters = [
    ...(cluster.schemas ?? []).flatMap(listSchemaDatacenters),
    ...cluster.nodes.flatMap(({ location }) => knownValue(location.datacenter) ?? []),
  ]
  // A client on `localhost` is for a developer's machine, unless it names a datacenter of the cluster.
  const isLocal = contactPoints.every(({ host }) => isLocalHost(host))
  return (
    keyspaces.some(name => name === (knownValue(keyspace) ?? name)) &&
    (local === undefined || datacenters.length === 0
      ? !isLocal
      : findNearMiss(local, unique(datacenters)) !== undefined) &&
    mayHaveExternalNodes(cluster.nodes)
  )
}

/** Returns the same copy each time, so that an unchanged cluster keeps its identity. */
export const toAssumedClient = memoize(
  (client: Client): Client => ({
    ...client,
    ...onBasis(likely({ kind: 'client-cluster', client: describeClient(client) })),
  }),
)

/** Returns the only cluster, or the only one that has the client's keyspace. */
function findAssumedCluster(
  client: Client,
  clusters: readonly CandidateCluster[],
  getPurpose: PurposeLookup,
): CandidateCluster | undefined {
  const keyspace = knownValue(client.keyspace) ?? ''
  const [only, second] =
    clusters.length > 1 ? clusters.filter(cluster => listKeyspaces(cluster).includes(keyspace)) : clusters
  if (!only || second || !mayUseNodes(client, only.nodes, getPurpose)) return undefined
  return hasOpenHosts(client) || mayNameMissingHosts(client, only) ? only : undefined
}

/** Lists the clients that are assumed for each of the clusters. */
export function listAssumedClients(
  clients: readonly Client[],
  clusters: readonly CandidateCluster[],
  getPurpose: PurposeLookup,
): readonly (readonly Client[])[] {
  const chosen = clients.map(client => findAssumedCluster(client, clusters, getPurpose))
  return clusters.map(cluster => clients.filter((_, index) => chosen[index] === cluster))
}

interface ProjectClients {
  readonly clientsByGroup: ReadonlyMap<readonly Node[], readonly Client[]>
  readonly untiedClients: readonly Client[]
  readonly hasUnreadClients: boolean
  readonly getAnyPurpose: PurposeLookup
}

/** Finds the clients that belong to no cluster, even by assumption. */
export function findOtherClients(
  { clientsByGroup, untiedClients, hasUnreadClients, getAnyPurpose }: ProjectClients,
  assumed: readonly Client[],
): Pick<Cluster, 'unplacedClients' | 'mayHaveOtherClients'> {
  const others = omitOtherEnvironments(
    untiedClients.filter(client => !assumed.includes(client)),
    [...clientsByGroup.values()].flat(),
  )
  const unplacedClients = others.filter(client => mayBeDeployed(client) && !isExampleFile(client.span, getAnyPurpose))
  return { unplacedClients, mayHaveOtherClients: hasUnreadClients || unplacedClients.length < others.length }
}
