/** Decides whether an answer may take the clients in the files for all the clients of a keyspace. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { isGuessed } from '../../source/basis.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import type { Client } from './client.ts'
import { isDevelopmentClient, listOwnClientGaps } from './client-gaps.ts'
import { listClientStatements } from './client-statements.ts'
import { listProfileKeyspaces } from './client-workloads.ts'

export const hasOnlyKnownClients = ({ cluster, name }: Keyspace): boolean =>
  cluster?.purpose === 'answer' && listKeyspacesWithKnownClients(cluster.sameClientsAs ?? cluster).has(name)

/** A running cluster usually has more clients than one repository shows, and an unread one may use any keyspace. */
const listKeyspacesWithKnownClients = memoize((cluster: Cluster): ReadonlySet<string> => {
  const { clients, observed, mayHaveOtherClients, unplacedClients = [] } = cluster
  if (observed || mayHaveOtherClients || unplacedClients.length + listOwnClientGaps(cluster).length > 0)
    return new Set()
  if (clients.some(mayHideLevel)) return new Set()
  const hasChoice = cluster.keyspaces.filter(({ isSystem }) => !isSystem).length > 1
  const statements = clients.flatMap(client => listClientStatements(cluster, client))
  if (hasChoice && statements.some(({ keyspace }) => keyspace === undefined)) return new Set()
  const listKeyspaces = (client: Client) => listProfileKeyspaces(cluster, { client, profile: client.profiles[0] })
  const withoutCode = new Set(clients.filter(client => !client.statements && !client.isSetupJob).flatMap(listKeyspaces))
  return new Set(
    clients
      .filter(isApplication)
      .flatMap(listKeyspaces)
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

/** A script that only creates the schema, or a profile for developers, says nothing about the real requests. */
function isApplication(client: Client): boolean {
  const { codeFile, statements = [], triedIn, isSetupJob } = client
  if (triedIn || isSetupJob) return false
  if (!codeFile) return !isGuessed(client) || !isDevelopmentClient(client)
  const { schemaStatements = [], namedFiles = [], baseClass } = findDriverUse(codeFile)!
  return statements.length > 0 || baseClass !== undefined || schemaStatements.length + namedFiles.length === 0
}
