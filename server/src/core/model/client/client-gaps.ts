/** Lists the clients that were not analyzed, or only in part. */

import { groupBy } from '../../collections/group-by.ts'
import { listNotAnalyzed, type SkippedInput } from '../../deployments/skipped-input.ts'
import { capitalize } from '../../format/text-format.ts'
import { isGuessed } from '../../source/basis.ts'
import { detectEnvironment, listOtherEnvironments } from '../../source/environments.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { type Cluster, hasKnownNodes, hasShownNodes, listClustersWithNodes } from '../cluster/cluster.ts'
import { completeCluster, listSimulatedClusters } from '../cluster/complete-cluster.ts'
import { getPreparation } from '../cluster/prepared-cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'
import type { PurposeLookup } from '../joins/file-purpose.ts'
import { type Client, describeClient, getApplicationKey, hasIgnoredContactPoints } from './client.ts'
import { hasUndecidedDatacenter, listLocalDatacenters } from './client-routing.ts'
import { isTransaction, listClientStatements } from './client-statements.ts'
import { inferKeyspace, showsKeyspace } from './client-workloads.ts'
import { isExampleFile, isLocalHost } from './contact-nodes.ts'
import { settleOwn, settleUnread, skipClient, skipRequests, skipTransactions, skipTruncation } from './skip-client.ts'
import { listStatementUses } from './statement-uses.ts'

interface ModelClients {
  readonly clusters: readonly Cluster[]
  readonly clients: readonly Client[]
  readonly skippedClients: readonly SkippedInput[]
  readonly getPurpose: PurposeLookup
}

/** Checks whether a client connects only to its own machine, as a profile for development does. */
export const isDevelopmentClient = ({ contactPoints, hasUnknownContactPoints }: Client): boolean =>
  !hasUnknownContactPoints &&
  contactPoints.length > 0 &&
  contactPoints.every(({ host, unlessVariable }) => isLocalHost(host) && unlessVariable === undefined)

export const mayBeDeployed = (client: Client): boolean =>
  client.deployment !== undefined || client.mayRunOnNode || !isDevelopmentClient(client)

/**
 * Beside a configuration that is `tied` to a cluster, leaves out those that are known to be for another environment.
 * A host name that matches no node is no such sign, because it may be a DNS name for the same nodes.
 */
export function omitOtherEnvironments(clients: readonly Client[], tied: readonly Client[]): readonly Client[] {
  const siblings = groupBy(tied, getApplicationKey)
  const isProduction = ({ variant = '' }: Client): boolean => detectEnvironment(variant) === 'production'
  return clients.filter(client => {
    const beside = siblings.get(getApplicationKey(client))
    if (!beside || client.hasUnknownContactPoints || client.deployment || isProduction(client)) return true
    return (
      !client.contactPoints.every(({ host }) => isLocalHost(host)) &&
      listOtherEnvironments(client.variant).length === 0 &&
      (client.variant !== undefined || !beside.some(isProduction))
    )
  })
}

export function listClientsWithoutCluster({
  clusters,
  clients,
}: Pick<ModelClients, 'clusters' | 'clients'>): readonly Client[] {
  const connected = new Set(listClustersWithNodes({ clusters }).flatMap(cluster => cluster.clients))
  // A cluster that only foretell.yaml describes has copies.
  const copied = new Set(
    listClustersWithNodes({ clusters }).flatMap(cluster =>
      hasShownNodes(cluster) ? [] : cluster.clients.map(({ id }) => id),
    ),
  )
  return clients.filter(client => !connected.has(client) && !copied.has(client.id))
}

export function listClientGaps(whole: ModelClients, isFixture: (path: string) => boolean): readonly NotAnalyzed[] {
  const model = { ...whole, clusters: listClustersWithNodes(whole) }
  const tied = model.clusters.flatMap(({ clients }) => clients.filter(client => !isGuessed(client)))

  // One node on a developer's machine has no failures to simulate, and the driver's default contact point leads to it.
  const simulated = model.clusters.filter(cluster => !isDevelopmentCluster(cluster)).map(completeCluster)
  const isDevelopmentProject = model.clusters.length > 0 && simulated.length === 0
  const checked = new Set(tied.map(({ application, id }) => application ?? id))
  const needsNoEntry = ({ contactPoints, hasUnknownContactPoints, deployment, application, id }: Client) =>
    isDevelopmentProject &&
    !hasUnknownContactPoints &&
    (contactPoints.every(({ host }) => isLocalHost(host)) || (!deployment && checked.has(application ?? id)))

  const unconnected = omitOtherEnvironments(listClientsWithoutCluster(model), tied).filter(
    client => mayBeDeployed(client) && !needsNoEntry(client),
  )
  const isReal = ({ span }: SkippedInput) => !isFixture(span.file.path) && !isExampleFile(span, model.getPurpose)

  // Beside a real cluster, a client of a schema without nodes may use that cluster too.
  const assumed = simulated.length === 0 ? listSimulatedClusters(whole).filter(cluster => !hasKnownNodes(cluster)) : []
  const describe = (client: Client): readonly SkippedInput[] => {
    const entries = describeUnconnected(client, model)
    const isSame = ({ id }: Client) => id === client.id
    const joined = entries.length === 0 ? [] : assumed.filter(({ clients }) => clients.some(isSame))
    return joined.length > 0
      ? joined.flatMap(cluster => listGapsInCluster(cluster, cluster.clients.filter(isSame)))
      : entries
  }

  return toClientGaps([
    ...[...settleUnread(model.skippedClients, model.clusters), ...unconnected.flatMap(describe)].filter(
      entry => entry.kind === 'limit' || isReal(entry),
    ),
    ...model.clusters.flatMap(cluster => cluster.clients.flatMap(client => listSkippedSettings(cluster, client))),
    ...simulated.flatMap(cluster => cluster.clients.flatMap(client => listSimulationGaps(cluster, client))),
    ...simulated.flatMap(cluster => listUnplacedStatements(cluster, cluster.clients)),
  ])
}

const toClientGaps = (entries: readonly SkippedInput[]): readonly NotAnalyzed[] => listNotAnalyzed(entries, ['clients'])

export const listOwnClientGaps = (cluster: Cluster): readonly NotAnalyzed[] =>
  toClientGaps([
    ...settleUnread(cluster.skippedClients ?? [], [cluster]),
    ...listGapsInCluster(cluster, cluster.clients),
  ])

function listGapsInCluster(cluster: Cluster, clients: readonly Client[]): readonly SkippedInput[] {
  return [
    ...clients.flatMap(client => [...listSkippedSettings(cluster, client), ...listSimulationGaps(cluster, client)]),
    ...listUnplacedStatements(cluster, clients),
  ]
}

/** An assumed cluster stands in for unknown contact points, and an unknown datacenter is tried in each. */
function listSkippedSettings(cluster: Cluster, client: Client): readonly SkippedInput[] {
  const skipped = client.skipped.filter(({ option }) => option !== 'local-datacenter')
  if (!isGuessed(client) && hasShownNodes(cluster)) return skipped.flatMap(entry => settleOwn(entry, client, [cluster]))
  return skipped
    .filter(({ option }) => option !== 'contact-points' && option !== 'port')
    .flatMap(entry => (entry.affects ? entry : skipRequests(client, entry, [cluster])))
}

/** Lists what coverage says about these clients if their contact points lead to none of the nodes in the files. */
export const listUnconnectedGaps = (clients: readonly Client[], clusters: readonly Cluster[]): readonly NotAnalyzed[] =>
  toClientGaps(
    clients.flatMap(client =>
      hasIgnoredContactPoints(client)
        ? []
        : describeUnconnected(client, { clusters: listClustersWithNodes({ clusters }) }),
    ),
  )

/** Says what is missing about clients whose requests fail in only some of the places where they were tried. */
export const listTriedClientGaps = (clients: readonly Client[], cluster: Cluster): readonly NotAnalyzed[] =>
  toClientGaps(
    clients.flatMap(client => {
      const reason = `The files do not show which ${client.triedIn} ${describeClient(client)} uses.`
      return skipRequests(client, { span: client.span, reason }, [cluster])
    }),
  )

function describeUnconnected(client: Client, { clusters }: Pick<ModelClients, 'clusters'>): readonly SkippedInput[] {
  if (hasIgnoredContactPoints(client))
    return [
      {
        span: client.span,
        reason: `${capitalize(describeClient(client))} was not checked, because its contact points are ignored.`,
      },
    ]
  const cause =
    client.contactPoints.length > 0 && !client.hasUnknownContactPoints
      ? 'its contact points do not identify a cluster in these files'
      : 'the files do not show its contact points'
  const span = client.options.get('basic.contact-points') ?? client.options.get('basic.contact-points.0') ?? client.span
  const reason = `${capitalize(describeClient(client))} was not checked, because ${cause}.`
  return skipRequests(client, { span, reason }, clusters)
}

function listSimulationGaps(cluster: Cluster, client: Client): readonly SkippedInput[] {
  const { keyspace, span } = client
  const skip = (entry: SkippedInput, canSettle = !hasShownNodes(cluster) || isGuessed(client)) =>
    canSettle ? skipRequests(client, entry, [cluster]) : [entry]
  const notSimulated = (cause: string, at = span, canSettle?: true) =>
    skip(
      { span: at, reason: `The requests of ${describeClient(client)} are not simulated, because ${cause}.` },
      canSettle,
    )

  // Each profile gets at most one entry, for the first thing that is missing: its datacenter, its level, or a policy
  // whose failover is known.
  const unknownDatacenter = `no ${getPreparation(cluster).hasAssumedNodes ? 'replica' : 'node'} is known to be in its local datacenter`
  const gaps = client.profiles.flatMap(profile => {
    const { policy, localDatacenter } = profile.loadBalancing
    if (
      listLocalDatacenters(cluster, client, profile).length === 0 &&
      !hasUndecidedDatacenter(cluster, client, profile)
    )
      return localDatacenter.kind === 'known'
        ? notSimulated(unknownDatacenter, localDatacenter.span)
        : notSimulated('the files do not show its local datacenter')

    const { consistency, serialConsistency: serial } = profile
    const level = serial.kind === 'unknown' && serial.span ? serial : consistency
    if (level.kind === 'unknown' && (client.driver || profile.origin))
      return settleOwn(
        skipClient(
          level.span ?? span,
          `A consistency level of ${describeClient(client)} is unknown, because ${level.reason}.`,
        ),
        client,
        [cluster],
      )
    if (profile.consistency.kind !== 'known') return notSimulated('its consistency level is unknown')

    const reason = `${capitalize(describeClient(client))} has its own load balancing, so its failover is not simulated.`
    return policy === 'custom' ? skip({ span, reason }) : []
  })

  // The keyspace belongs to the whole client, so its entry comes once.
  if (keyspace.kind === 'known' && !cluster.keyspaces.some(({ name }) => name === keyspace.value))
    gaps.push(...notSimulated('no schema in these files creates its keyspace', keyspace.span))
  if (showsKeyspace(cluster, client)) return gaps

  // Without a keyspace, the workloads of foretell.yaml may describe the client.
  const inferred = inferKeyspace(cluster, client)
  const canSettle = cluster.config.workloads.length > 0 || undefined
  if (inferred === undefined) return [...gaps, ...notSimulated('the files do not show its keyspace', span, canSettle)]
  const reason = `Keyspace \`${inferred}\` is assumed for ${describeClient(client)}, whose files ${keyspace.kind === 'absent' ? 'name none' : 'do not show its name'}.`
  return [...gaps, ...skip({ span, reason }, canSettle)]
}

/** Any other statement needs about as much as the reads and writes of its client, which are simulated or listed. */
function listUnplacedStatements(cluster: Cluster, clients: readonly Client[]): readonly SkippedInput[] {
  const placed = new Set(listStatementUses(cluster).map(({ statement }) => statement?.code))
  return clients
    .flatMap(client => listClientStatements(cluster, client))
    .filter(({ code }) => !placed.has(code))
    .flatMap(statement => {
      const { span, serialProfiles, code } = statement
      if (code.form === 'truncate') return skipTruncation(span, 'Its keyspace, datacenter or level is unknown.')
      if (!isTransaction(statement)) return []
      const missing = serialProfiles.length === 0 ? 'serial level' : 'keyspace, datacenter or level'
      const entry = skipTransactions(span, `A transaction is not simulated, because its ${missing} is unknown.`)
      return settleOwn(entry, statement.client, [cluster])
    })
}
