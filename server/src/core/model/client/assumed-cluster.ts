/** Ties a client whose hosts the files leave undecided to the cluster that a reader would choose. */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { likely, onBasis } from '../../source/basis.ts'
import { detectEnvironment, isForDevelopers } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { mayHaveExternalNodes } from '../cluster/further-nodes.ts'
import type { PurposeLookup } from '../joins/file-purpose.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import { listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { ObservedCluster } from '../observed/observed.ts'
import { type Client, describeClient, getApplicationKey } from './client.ts'
import { isDevelopmentClient, mayBeDeployed, omitOtherEnvironments } from './client-gaps.ts'
import { isExampleFile, isLocalHost, mayUseNodes } from './contact-nodes.ts'
import { isProbe } from './table-clients.ts'
import { forgetLocalDatacenter } from './undecided-datacenter.ts'

interface CandidateCluster {
  readonly nodes: readonly Node[]
  readonly schemas: readonly ParsedCql[] | undefined
  readonly saved: ObservedCluster | undefined
}

const listKeyspaces = ({ schemas = [], saved }: CandidateCluster): readonly string[] => [
  ...schemas.flatMap(listCreatedKeyspaces).map(({ text }) => text),
  ...(saved?.keyspaces ?? []).map(({ name }) => name.value),
]

const listDatacenters = ({ schemas = [], nodes }: CandidateCluster): readonly string[] => [
  ...schemas.flatMap(listSchemaDatacenters),
  ...nodes.flatMap(node => getNodeDatacenter(node) ?? []),
]

/**
 * Marks the clients on localhost that may run on a node, or behind a proxy. A container for developers explains that
 * address, and so does another profile of the application.
 */
export function markClientsOnNodes(
  clients: readonly Client[],
  tied: ReadonlySet<Client>,
  parts: readonly { readonly groups: readonly (readonly Node[])[]; readonly files: readonly ParsedFile[] }[],
): readonly Client[] {
  const groups = parts.flatMap(part => part.groups)
  const hasContainer = groups.some(([node, second]) => !second && node!.deployment?.kind === 'compose')
  if (hasContainer || !clients.some(isDevelopmentClient)) return clients

  const schemas = parts.flatMap(({ files }) => files.filter(file => file.kind === 'cql'))
  const candidates = [
    { nodes: [], schemas, saved: undefined },
    ...groups.map(nodes => ({ nodes, schemas: [], saved: nodes[0]!.draft.observedCluster })),
  ]
  const [keyspaces, datacenters] = [candidates.flatMap(listKeyspaces), unique(candidates.flatMap(listDatacenters))]

  const elsewhere = new Set(clients.filter(client => !isDevelopmentClient(client)).map(getApplicationKey))
  const isExplained = (client: Client): boolean =>
    detectEnvironment(client.variant ?? '') !== 'production' &&
    (isForDevelopers(client.variant ?? '') || elsewhere.has(getApplicationKey(client)))

  return clients.map(client => {
    if (tied.has(client) || mayBeDeployed(client) || isExplained(client) || isProbe(client)) return client
    // A client that creates its own keyspace, or names one that no file has, shows no tie to these clusters.
    if (client.schemas?.length || !keyspaces.some(name => name === (knownValue(client.keyspace) ?? name))) return client

    const local = knownValue(client.profiles[0].loadBalancing.localDatacenter)
    return markOnNode(client, local === undefined || findNearMiss(local, datacenters) ? undefined : local)
  })
}

/** A datacenter that no cluster has, such as `datacenter1`, is left undecided, so that each is tried. */
const markOnNode = memoizeByKey(
  (client: Client, foreignDatacenter: string | undefined): Client => ({
    ...forgetLocalDatacenter(client, () => foreignDatacenter !== undefined),
    mayRunOnNode: true,
  }),
)

/**
 * A default of `localhost` is for a developer's machine. Any other host names another cluster. A packaged application
 * that creates its keyspace would supply replication, and an assumption may only add requests.
 */
function hasUndecidedHosts({ contactPoints, hasUnknownContactPoints, dialsItself, schemas = [] }: Client): boolean {
  if (dialsItself || schemas.length > 0 || !contactPoints.every(({ host }) => isLocalHost(host))) return false
  return hasUnknownContactPoints || contactPoints.some(({ unlessVariable }) => unlessVariable !== undefined)
}

/** The contact points may be nodes without files, if the client's keyspace and datacenter fit the cluster's schema. */
function mayNameMissingHosts(client: Client, cluster: CandidateCluster): boolean {
  const { contactPoints, dialsItself, schemas = [], keyspace, profiles } = client
  if (dialsItself || schemas.length > 0 || cluster.saved) return false
  const keyspaces = listKeyspaces(cluster)
  const local = knownValue(profiles[0].loadBalancing.localDatacenter)
  const datacenters = listDatacenters(cluster)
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
  return client.mayRunOnNode || hasUndecidedHosts(client) || mayNameMissingHosts(client, only) ? only : undefined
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
