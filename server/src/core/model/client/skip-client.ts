/** The entries of coverage for unknown requests, and the keyspaces for which workloads leave them standing. */

import { unique } from '../../collections/lists.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { formatList } from '../../format/text-format.ts'
import type { Span } from '../../source/span.ts'
import { mayBeSql } from '../../syntax/source-code/query-recipient.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type Client, isStated } from './client.ts'
import {
  hasLevels,
  isDescribedOn,
  listLevelWorkloads,
  listPossibleTargets,
  listShownKeyspaces,
  listUndeclaredLevels,
} from './described-clients.ts'

/** Lists a client whose requests are unknown, with the ways to settle that. `problem` is a sentence. */
export function skipClient(span: Span, problem: string): SkippedInput {
  return { span, reason: `${problem} Describe the client as a workload in foretell.yaml.`, kind: 'client' }
}

export const skipTransactions = (span: Span, problem: string): SkippedInput => ({
  span,
  reason: `${problem} Describe the client as a workload with \`serial\` in foretell.yaml.`,
  hasTransactions: true,
})

/** No workload can describe it. */
export const skipTruncation = (span: Span, problem: string): SkippedInput => ({
  span,
  reason: `A TRUNCATE, which fails while any node is down, is not simulated. ${problem}`,
})

/** A workload that names levels stands for the unread clients of its keyspace. */
export function settleUnread(entries: readonly SkippedInput[], clusters: readonly Cluster[]): readonly SkippedInput[] {
  return entries.flatMap(entry =>
    limitToUnsettled(entry, clusters, (cluster, keyspace) =>
      listLevelWorkloads(cluster, keyspace).some(({ serial }) =>
        entry.hasTransactions ? serial : entry.kind === 'client',
      ),
    ),
  )
}

/** What is unknown about a client that states its keyspace changes nothing in the other keyspaces. */
function limitToClient(entry: SkippedInput, client: Client, clusters: readonly Cluster[]): SkippedInput {
  const keyspaces = unique(clusters.flatMap(cluster => listShownKeyspaces(cluster, client)))
  const all = unique(clusters.flatMap(listPossibleTargets))
  const isKnown = isStated(client.keyspace) && keyspaces.every(name => all.includes(name))
  return isKnown && keyspaces.length < all.length ? { ...entry, keyspaces } : entry
}

export const settleOwn = (
  entry: SkippedInput,
  client: Client,
  clusters: readonly Cluster[],
): readonly SkippedInput[] =>
  entry.kind === 'client' || entry.hasTransactions
    ? settleUnread([limitToClient(entry, client, clusters)], clusters)
    : [entry]

/** A workload settles the entry, but cannot correct a level that the client's files state. */
export function skipRequests(
  client: Client,
  { span, reason }: SkippedInput,
  clusters: readonly Cluster[],
): readonly SkippedInput[] {
  const scoped = limitToClient({ span, reason }, client, clusters)
  const [entry] = limitToUnsettled(scoped, clusters, (cluster, name) => isDescribedOn(cluster, client, name))
  const missing = entry ? listLevelsToDeclare(client, clusters, entry.keyspaces) : []
  const help = `Describe its requests at ${formatList(missing)} as workloads in foretell.yaml.`
  const levels = missing.length > 0 ? [{ ...entry!, reason: `${reason} ${help}` }] : []
  // Where a workload has the levels, a TRUNCATE or a transaction may still be missing.
  if (levels.length > 0 && entry === scoped) return levels
  const { statements = [] } = client
  if (statements.some(({ form, recipient }) => form === 'truncate' && !mayBeSql(recipient)))
    return [skipTruncation(span, reason)]
  if (statements.some(({ form }) => form === 'transaction'))
    return [...levels, ...settleOwn(skipTransactions(span, reason), client, clusters)]
  return levels.length > 0 || !entry ? levels : [{ ...entry, ...skipClient(span, reason) }]
}

/** A driver's default is named only once a workload has failed to replace it. */
function listLevelsToDeclare(
  client: Client,
  clusters: readonly Cluster[],
  keyspaces: readonly string[] | undefined,
): readonly string[] {
  const stated = client.profiles.flatMap(({ consistency }) => (isStated(consistency) ? consistency.value : []))
  const undeclared = clusters.flatMap(cluster =>
    (keyspaces ?? listPossibleTargets(cluster))
      .filter(name => listLevelWorkloads(cluster, name).length > 0)
      .flatMap(name => listUndeclaredLevels(cluster, client, name)),
  )
  return unique(undeclared.length > 0 ? undeclared : stated)
}

/** Limits an entry to the keyspaces for which it is not settled, and drops it if there are none. */
function limitToUnsettled(
  entry: SkippedInput,
  clusters: readonly Cluster[],
  isSettled: (cluster: Cluster, keyspace: string) => boolean,
): readonly SkippedInput[] {
  if (clusters.some(cluster => !cluster.config.workloads.some(hasLevels))) return [entry]
  const all = clusters.flatMap(cluster =>
    listPossibleTargets(cluster)
      .filter(name => entry.keyspaces?.includes(name) ?? true)
      .map(name => ({ cluster, name })),
  )
  const left = all.filter(({ cluster, name }) => !isSettled(cluster, name))
  if (left.length === all.length) return [entry]
  return left.length === 0 ? [] : [{ ...entry, keyspaces: unique(left.map(({ name }) => name)) }]
}
