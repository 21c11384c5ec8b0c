/** The hover of a consistency level in the configuration of a client: the quorum table for that client. */

import { type ConsistencyLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatBold, renderMarkdownText } from '../../format/escape.ts'
import { joinSentences } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { type Client, describeClient, type ExecutionProfile } from '../../model/client/client.ts'
import { canFailOver, hasUnknownFailover, listLocalDatacenters } from '../../model/client/client-routing.ts'
import { listProfileKeyspaces, showsKeyspace } from '../../model/client/client-workloads.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { completeKeyspace } from '../../model/cluster/complete-cluster.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import type { QuorumHover } from '../../reports/keyspace/keyspace-hover.ts'
import { renderKeyspaceHover, renderUnsimulatedHover } from '../../reports/keyspace/keyspace-hover.ts'
import { answerForKeyspace } from '../../reports/keyspace/level-in-use.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import { isSentBy } from '../../simulation/verdict/moved-traffic.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { renderConsistencyLevelHover } from '../cql/hover.ts'
import type { LayeredHover } from '../editor-types.ts'

const maxListedClients = 4

export function getClientLevelHover(snapshot: Snapshot, path: string, offset: number): LayeredHover | undefined {
  const shownClusters = snapshot.keyspaces.flatMap(keyspace => completeKeyspace(keyspace).cluster ?? [])
  const clusters = unique([...shownClusters, ...snapshot.clusters.filter(({ keyspaces }) => keyspaces.length === 0)])
    // A client of the developers' container may also use the schema for production, which tells more.
    .sort((a, b) => Number(isDevelopmentCluster(a)) - Number(isDevelopmentCluster(b)))

  // A client can be listed twice, as part of a cluster and by the snapshot. The one of the cluster is kept.
  const placed = unique(clusters.flatMap(cluster => cluster.clients))
  const clients = [...groupBy([...placed, ...snapshot.clients], ({ id }) => id).values()].map(([first]) => first!)

  const uses = clients.flatMap(client =>
    client.profiles.flatMap(profile =>
      [profile.consistency, profile.serialConsistency].flatMap(setting => {
        if (setting.kind !== 'known' || setting.span?.file.path !== path) return []
        const { span, value: level } = setting
        return span.start <= offset && offset <= span.end ? { client, profile, level, span } : []
      }),
    ),
  )
  const [first] = uses
  if (!first) return undefined

  // Execution profiles inherit the level, and usually the datacenter, so those with the same text are shown once.
  const distinct = new Map<string, ClientDetails>()
  for (const { client, profile, level } of uses) {
    const cluster = clusters.find(candidate => candidate.clients.includes(client))
    const { quorum, notes, keyspace }: ClientDetails = cluster
      ? renderDetails(snapshot, cluster, { client, profile }, level)
      : { notes: 'Its contact points lead to no cluster in this workspace.' }
    const name = capitalize(renderMarkdownText(describeClient(client, profile)))
    const key = JSON.stringify([quorum, notes])
    if (!distinct.has(key)) distinct.set(key, { quorum, keyspace, notes: `${name}: ${notes}` })
  }

  // The answer for the first client leads the hover, and everything else becomes its background.
  const shown = [...distinct.values()].slice(0, maxListedClients)
  const [markdown = '', ...rest] = shown.flatMap(({ quorum, notes }) =>
    quorum ? [quorum.markdown, quorum.background ?? [], notes].flat() : notes,
  )
  const omitted = distinct.size > maxListedClients ? [`Not shown: ${distinct.size - maxListedClients} more.`] : []
  // The numbers of the cluster replace the general description of the level.
  const description = shown[0]!.quorum ? [] : [renderConsistencyLevelHover({ keyspaces: [] }, first.level)]
  const background = [...rest, ...omitted, ...description].join('\n\n')

  return {
    span: first.span,
    ...(shown[0]!.keyspace && { keyspace: shown[0]!.keyspace }),
    ...(shown[0]!.quorum && { ...shown[0]!.quorum, explainsQuorum: true }),
    markdown,
    background,
  }
}

interface ClientDetails {
  /** What the level needs and tolerates, if the files show that. */
  readonly quorum?: QuorumHover | undefined
  /** Set if one node breaks the level. Its finding is on the replication factor, and its help belongs here too. */
  readonly keyspace?: Keyspace | undefined
  readonly notes: string
}

function renderDetails(
  snapshot: Snapshot,
  cluster: Cluster,
  { client, profile }: { readonly client: Client; readonly profile: ExecutionProfile },
  level: ConsistencyLevel,
): ClientDetails {
  const [name] = showsKeyspace(cluster, client) ? listProfileKeyspaces(cluster, { client, profile }) : []
  const keyspace = cluster.keyspaces.find(candidate => candidate.name === name)
  const datacenters = listLocalDatacenters(cluster, client, profile)
  if (name === undefined) return { notes: 'The files do not show its keyspace.' }
  if (!keyspace) return { notes: `The files do not show the replication of keyspace ${formatBold(name)}.` }
  if (datacenters.length === 0)
    return {
      notes: `Its local datacenter is unknown, or is not in cluster ${formatBold(cluster.name)}.`,
    }

  const answer = answerForKeyspace(snapshot, keyspace, ({ scenario, expected, selection }) => {
    const own = expected.requests.filter(
      request => request.level === level && isSentBy(scenario.cluster, request, client),
    )
    // A level that no statement uses shows what it would need.
    return own.length > 0
      ? own
      : listExpectedRequests(scenario.cluster, { ...selection, levels: [level], clientDatacenters: datacenters })
          .requests
  })

  return {
    keyspace: answer?.row?.kind === 'node' ? keyspace : undefined,
    quorum: answer ? renderKeyspaceHover(answer, 1) : renderUnsimulatedHover(keyspace, level),
    notes: joinSentences(
      `Keyspace ${formatBold(name)}, from datacenter ${datacenters.map(formatBold).join(' or ')}.`,
      !isSerialLevel(level) && describeFailover(cluster, profile, datacenters),
    ),
  }
}

function describeFailover(cluster: Cluster, profile: ExecutionProfile, local: readonly string[]): string | undefined {
  if (hasUnknownFailover(profile.loadBalancing) || local.length > 1 || cluster.datacenters.length < 2) return undefined
  const datacenter = `datacenter ${formatBold(local[0]!)}`
  return canFailOver(profile)
    ? `If ${datacenter} is down, the driver will send requests to another datacenter.`
    : 'These settings allow no failover.'
}
