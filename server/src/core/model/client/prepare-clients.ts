/**
 * Fills in what the files do not say about the clients of a cluster, for an answer or for a strict result.
 *
 * People read an answer, so it tries each client wherever it may be. Programs act on the gate and on assertions, so
 * those are strict, and gain none of these assumptions. docs/gate.md has the table of the differences.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { known, knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { listUserKeyspaceNames } from '../cluster/cluster.ts'
import { copyCluster } from '../cluster/copy-cluster.ts'
import { getPreparation, type Preparation } from '../cluster/prepared-cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'
import { listMapDatacenters } from '../keyspace/map-replicas.ts'
import { toAssumedClient } from './assumed-cluster.ts'
import { type Client, type ExecutionProfile, hasIgnoredContactPoints, isStated } from './client.ts'
import { listContactDatacenters, usesEveryDatacenter } from './client-routing.ts'
import { leavesDefaultUnused, listClientStatements } from './client-statements.ts'
import { showsKeyspace } from './client-workloads.ts'
import { isLocalHost } from './contact-nodes.ts'
import { isDescribedOn, listShownKeyspaces } from './described-clients.ts'
import { nameKeyspace } from './name-keyspace.ts'
import { toLevel } from './stated-client.ts'
import { forgetLocalDatacenter, hasReplaceableDatacenter } from './undecided-datacenter.ts'

/** `selected` are the keyspaces that the user asks about. Returns the same cluster if the purpose changes nothing. */
export function prepareClients(
  cluster: Cluster,
  purpose: NonNullable<Preparation['purpose']>,
  selected?: readonly string[],
): Cluster {
  if (getPreparation(cluster).purpose === purpose) return cluster
  return purpose === 'strict' ? prepareStrictly(cluster) : prepareForAnswer(nameKeyspace(cluster, selected))
}

const prepareStrictly = memoize((cluster: Cluster) =>
  getPreparation(cluster).purpose || cluster.clients.some(client => leavesDefaultUnused(cluster, client))
    ? copyCluster(cluster, { purpose: 'strict', sameClientsAs: undefined })
    : cluster,
)

const prepareForAnswer = memoize((cluster: Cluster): Cluster => {
  const { clients, unplacedClients = [] } = cluster
  if (clients.length + unplacedClients.length === 0 || isDevelopmentCluster(cluster)) return cluster
  const answer = { purpose: 'answer', sameClientsAs: undefined } as const
  if (listUserKeyspaceNames(cluster).length === 0) return copyCluster(cluster, answer)
  const needsTrying = (client: Client): boolean => listUndescribedKeyspaces(cluster, client).length > 0
  const fitting = unplacedClients.filter(client => needsTrying(client) && fitsCluster(cluster, client))
  const tried = [...clients, ...fitting.map(client => tryInCluster(cluster, client))].map(client =>
    needsTrying(client) ? tryInKeyspaces(cluster, useDefaultLevels(tryInDatacenters(cluster, client))) : [client],
  )
  const groups = groupBy(tried, copies => (copies.length > 1 ? identifyRequests(cluster, copies) : copies))
  return copyCluster(cluster, {
    ...answer,
    unplacedClients: unplacedClients.filter(client => !fitting.includes(client)),
    clients: [...groups.values()].flatMap(([first, ...others]) => {
      const alike = others.map(([client]) => client!)
      return alike.length === 0 ? first! : first!.map(client => ({ ...client, alike }))
    }),
  })
})

/** Clients that differ only in their names and files send the same requests, so one is tried for all. */
function identifyRequests(cluster: Cluster, copies: readonly Client[]): unknown {
  const client = copies[0]!
  const {
    statements = [],
    skipped,
    profiles,
    driver,
    triedIn,
    user,
    hasCredentials,
    setsEveryLevel,
    showsEveryRequest,
  } = client

  if (skipped.some(({ option }) => !['contact-points', 'port', 'local-datacenter'].includes(option ?? '')))
    return copies

  // Of a statement about an unknown table, only its kind matters.
  const tables = new Set(
    cluster.keyspaces.flatMap(keyspace => keyspace.tables.map(({ name }) => name.value.toLowerCase())),
  )
  const abridge = (words: readonly string[]): readonly string[] =>
    words.some(word => tables.has(word)) ? words : [...words.slice(0, 2), `${words.includes('where')}`]
  const sent = unique(
    statements.map(({ span, form, levels }) =>
      [form, abridge(getSpanText(span).toLowerCase().split(/\W+/)), levels.map(getSpanText)].join(),
    ),
  )

  const places = [copies.map(({ keyspace }) => keyspace), listContactDatacenters(cluster, client), triedIn]
  const isSuperuser = user && { ...user, value: user.value === 'cassandra' }
  const traits = [profiles, driver, isSuperuser, hasCredentials, setsEveryLevel, showsEveryRequest]
  return JSON.stringify([sent, places, traits], (_, value) => (value?.file ? true : value))
}

/** Lists the keyspaces that a client may use, and on which no workload stands for it. */
function listUndescribedKeyspaces(cluster: Cluster, client: Client): readonly string[] {
  const shown = listShownKeyspaces(cluster, client)
  // A workload's read and write levels say nothing about these.
  const hasMore = client.statements?.some(({ form }) => form === 'transaction' || form === 'truncate')
  return (shown.length > 0 ? shown : listUserKeyspaceNames(cluster)).filter(
    name => hasMore || !isDescribedOn(cluster, client, name),
  )
}

/** A packaged application that creates its keyspace would also supply replication, which no assumption may do. */
function fitsCluster(cluster: Cluster, client: Client): boolean {
  if (client.dialsItself || client.schemas?.length || hasIgnoredContactPoints(client)) return false
  const keyspace = knownValue(client.keyspace)
  const datacenters = listDatacenterNames(cluster)
  return (
    (keyspace === undefined || listUserKeyspaceNames(cluster).includes(keyspace)) &&
    (datacenters.length === 0 || listStatedDatacenters(client).every(name => datacenters.includes(name)))
  )
}

/** Hosts that match no node, such as public addresses, may be those of another cluster. */
function tryInCluster({ isOnlyCluster }: Cluster, client: Client): Client {
  const isOnlyPlace = isOnlyCluster && client.contactPoints.every(({ host }) => isLocalHost(host))
  return { ...toAssumedClient(client), triedIn: isOnlyPlace ? undefined : 'cluster' }
}

const listDatacenterNames = ({ datacenters, keyspaces }: Cluster): readonly string[] =>
  datacenters.length > 0 ? datacenters.map(({ name }) => name) : keyspaces.flatMap(listMapDatacenters)

const listStatedDatacenters = ({ profiles }: Client): readonly string[] =>
  profiles.flatMap(({ loadBalancing: { localDatacenter } }) => (isStated(localDatacenter) ? localDatacenter.value : []))

function tryInDatacenters(cluster: Cluster, client: Client): Client {
  const names = listDatacenterNames(cluster)
  // Nodes without a known datacenter are taken to share one, unless their clients name several.
  if (names.length === 0) {
    const stated = unique([client, ...cluster.clients].flatMap(listStatedDatacenters))
    return forgetLocalDatacenter(
      client,
      ({ loadBalancing }) => stated.length < 2 && !usesEveryDatacenter(loadBalancing),
    )
  }
  return forgetLocalDatacenter(client, profile => {
    const { policy, localDatacenter } = profile.loadBalancing
    // Spring's own default of `datacenter1` is nothing that a deployment replaces.
    if (localDatacenter.kind === 'known')
      return localDatacenter.unlessVariable !== 'framework-version' && hasReplaceableDatacenter(profile, names)
    return policy === 'inferring' && listContactDatacenters(cluster, client).length === 0
  })
}

function useDefaultLevels(client: Client): Client {
  const settle = (level: ExecutionProfile['consistency']) =>
    level.kind === 'unknown' && level.byDefault ? toLevel(level.byDefault) : level
  const levels = client.profiles.flatMap(({ consistency, serialConsistency }) => [consistency, serialConsistency])
  if (levels.every(level => settle(level) === level)) return client
  const [main, ...others] = client.profiles.map(profile => ({
    ...profile,
    consistency: settle(profile.consistency),
    serialConsistency: settle(profile.serialConsistency),
    loadBalancing: { ...profile.loadBalancing, consistency: settle(profile.loadBalancing.consistency) },
  }))
  return { ...client, profiles: [main!, ...others] }
}

/** Beyond this, a client without a known keyspace stays listed as not analyzed. */
const maxTriedKeyspaces = 20

/** Returns one copy of the client for each keyspace that it may use. */
function tryInKeyspaces(cluster: Cluster, client: Client): readonly Client[] {
  const names = listUserKeyspaceNames(cluster)
  if (showsKeyspace(cluster, client) || names.length > maxTriedKeyspaces) return [client]
  // Its statements may name a keyspace that no script creates.
  if (listClientStatements(cluster, client).some(({ keyspace }) => keyspace !== undefined)) return [client]
  return listUndescribedKeyspaces(cluster, client).map(name => ({
    ...client,
    keyspace: known(name),
    hasAssumedKeyspace: true,
    triedIn: client.triedIn ?? (names.length > 1 ? 'keyspace' : undefined),
    skipped: client.skipped.filter(({ option }) => option !== 'session-keyspace'),
  }))
}
