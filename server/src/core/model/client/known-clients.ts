/** Decides whether an answer may take the clients in the files for all the clients of a keyspace. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { isGuessed } from '../../source/basis.ts'
import { type Cluster, hasShownNodes, type Keyspace, listUserKeyspaceNames } from '../cluster/cluster.ts'
import { getClientSource, getPreparation } from '../cluster/prepared-cluster.ts'
import type { Client } from './client.ts'
import { isDevelopmentClient, listOwnClientGaps } from './client-gaps.ts'
import { listClientStatements } from './client-statements.ts'
import { listProfileKeyspaces } from './client-workloads.ts'
import { usesTables } from './table-clients.ts'

export const hasOnlyKnownClients = ({ cluster, name }: Keyspace): boolean =>
  getPreparation(cluster).purpose === 'answer' && listKeyspacesWithKnownClients(getClientSource(cluster!)).has(name)

/** Checks for a client that was not read, or only in part. It may use any keyspace. */
export const hasUnreadClients = memoize((cluster: Cluster): boolean => {
  const { clients, mayHaveOtherClients, unplacedClients = [] } = cluster
  return (
    mayHaveOtherClients === true ||
    unplacedClients.length + listOwnClientGaps(cluster).length > 0 ||
    clients.some(mayHideLevel)
  )
})

/** A running cluster usually has more clients than one repository shows. */
const listKeyspacesWithKnownClients = memoize((cluster: Cluster): ReadonlySet<string> => {
  const { clients, observed } = cluster
  if (observed || hasUnreadClients(cluster)) return new Set()

  const hasChoice = cluster.keyspaces.filter(({ isSystem }) => !isSystem).length > 1
  const statements = clients.flatMap(client => listClientStatements(cluster, client))
  if (hasChoice && statements.some(({ keyspace }) => keyspace === undefined)) return new Set()
  const listKeyspaces = (client: Client) => listProfileKeyspaces(cluster, { client, profile: client.profiles[0] })
  const withoutCode = new Set(clients.filter(client => !client.statements && !client.isSetupJob).flatMap(listKeyspaces))
  return new Set(
    clients
      .filter(client => isCertainlyDeployed(cluster, client))
      .flatMap(client => listKeyspaces(client).filter(name => usesTables(cluster, client, name)))
      .filter(name => !withoutCode.has(name)),
  )
})

/** In a file that does not import the driver, only a literal is read as a level, and not `{ consistency: level }`. */
function mayHideLevel({ statements = [], profiles }: Client): boolean {
  return unique(statements.flatMap(({ isBesideDriver, span }) => (isBesideDriver ? [] : span.file))).some(
    file =>
      (file.text.match(/consistency\w{0,9} ?[:=(,}]/gi) ?? []).length >
      profiles.filter(({ origin }) => origin?.span.file === file).length,
  )
}

/** Beside real hosts, a client on localhost may be for a developer's machine, and so may its settings anywhere. */
export const mayBeLocal = (cluster: Cluster, client: Client): boolean =>
  isGuessed(client) && isDevelopmentClient(client) && (!client.codeFile || hasShownNodes(cluster))

function isCertainlyDeployed(cluster: Cluster, client: Client): boolean {
  // With a second deployment, the client is tried in both. It is still all that is known to use either.
  const isInEach = client.triedIn === 'cluster' && !cluster.isOnlyCluster
  const hasOneKeyspace = !client.hasAssumedKeyspace || listUserKeyspaceNames(cluster).length === 1
  return (!client.triedIn || (isInEach && hasOneKeyspace)) && !mayBeLocal(cluster, client)
}
