/** Says how many replicas a failed request needs, why they are missing, and what still works. */

import { summarizeFailure } from '../../analysis/failure/failure-summary.ts'
import { failureKinds } from '../../analysis/network/failure-kinds.ts'
import { isAnythingDown, noFailure } from '../../analysis/network/reachability.ts'
import { isLocalLevel, isStronglyConsistent } from '../../analysis/requests/consistency-level.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { capitalize, formatAlternatives, formatList } from '../../format/text-format.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getSimulatedCluster, listRequestChanges } from '../../simulation/assessment/simulated-failure.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import { assumedKeyspaceName } from '../../simulation/scenario/scenario.ts'
import { describeTopologyChanges, nameTopologyChanges } from '../../simulation/wording/topology-changes.ts'
import { describeFailureUnit, formatUnitName } from '../../simulation/wording/unit-names.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { countReplicas, findWorkingRequests, type Shortage } from './request-shortages.ts'

export interface ShortageContext {
  readonly isTimeout: boolean
  readonly namesClusters: boolean
  readonly formatPath: (path: string) => string
}

const maxParagraphs = 3

/** Returns one paragraph for each group of keyspaces and clients that fail in the same way. */
export function describeShortages(shortages: readonly Shortage[], context: ShortageContext): readonly string[] {
  const groups = [...groupBy(shortages, getGroupKey).values()]
  const omitted = unique(groups.slice(maxParagraphs).flatMap(listKeyspaces))
  const shown = groups.slice(0, maxParagraphs)
  const more = omitted.filter(name => !shown.some(group => listKeyspaces(group).includes(name)))
  return [
    ...shown.map(group => describeGroup(group, context)),
    ...(more.length > 0 ? [msg`The message also fits [keyspace|keyspaces] ${more}.`] : []),
  ]
}

/** Clients in several datacenters share a paragraph if the level counts replicas everywhere, or if nothing is known. */
function getGroupKey({ subject, request, state, count, extent, hasClients, isAssumed }: Shortage): string {
  const client = state !== 'unknown' && isLocalLevel(request.level) && request.client
  const { level, replication, source } = request
  const numbers = [
    count.needed,
    count.alive,
    countReplicas({ request, count }),
    extent,
    (state === 'all-up' || isAssumed) && formatReplication(replication),
  ]
  return JSON.stringify([
    subject.scenario.cluster.name,
    source === 'login',
    level,
    state,
    client,
    numbers,
    hasClients,
    isAssumed,
  ])
}

const listKeyspaces = (group: readonly Shortage[]): readonly string[] =>
  unique(group.map(({ request }) => request.keyspace))

function describeGroup(group: readonly Shortage[], context: ShortageContext): string {
  const shortage = group[0]!
  return joinSentences(
    describeRequirement(group, context),
    shortage.count.pending !== undefined && describePendingReplicas(shortage),
    shortage.state === 'unknown' ? describePossibleFailures(group, context) : describeState(shortage, context),
    // The nodes choose the level at which they read roles.
    shortage.request.source !== 'login' && describeWorkingRequests(group, context),
  )
}

function describeRequirement(group: readonly Shortage[], { namesClusters, isTimeout }: ShortageContext): string {
  const { subject, request, count, counts, state, isAssumed, hasClients } = group[0]!
  const { level, replication } = request
  const keyspaces = listKeyspaces(group).filter(name => name !== assumedKeyspaceName)
  const datacenters = unique(group.flatMap(other => other.count.datacenter ?? [])).filter(
    name => name !== unknownDatacenter,
  )
  const replicas = countReplicas({ request, count })
  const isTotalKnown = replicas >= count.needed && (replication.kind !== 'simple' || count.datacenter === null)
  const needed = isTotalKnown
    ? msg`${count.needed} of ${replicas} [replica|replicas]`
    : msg`${count.needed} [replica|replicas]`
  const conditions = [
    namesClusters && `in cluster ${subject.scenario.cluster.name}`,
    !hasClients && `for a client in ${nameCandidates(unique(group.map(other => other.request.client)))}`,
    isAssumed && `if the replication is ${formatReplication(replication)}`,
  ].filter(text => text !== false)
  const start = conditions.length > 0 ? `${capitalize(conditions.join(', '))}, ` : ''
  const subjectText = request.source === 'login' ? `${start ? 'r' : 'R'}eading a role at ${level} from` : `${level} on`
  const target = keyspaces.length > 0 ? msg`[keyspace|keyspaces] ${keyspaces}` : 'a keyspace'
  if (isTimeout && state === 'unknown' && level === 'EACH_QUORUM' && counts.length > 1)
    return `${start}${subjectText} ${target} needs a quorum in each of its ${counts.length} datacenters.`
  return `${start}${subjectText} ${target} needs ${needed}${datacenters.length > 0 ? ` in ${nameCandidates(datacenters)}` : ''}.`
}

function describePendingReplicas({ subject: { scenario }, request, count }: Shortage): string {
  const changes = listRequestChanges(scenario, request, addDownNodes(scenario, noFailure))
  const named = nameTopologyChanges(getSimulatedCluster(scenario).topology, changes)
  return msg`That is ${count.pending!} more than usual, because ${describeTopologyChanges(named)}.`
}

function describeState(
  { subject, request, state, count, extent, failure }: Shortage,
  context: ShortageContext,
): string {
  const { alive, needed } = count
  const certainVerb = alive > 1 ? 'are' : 'is'
  const verb = extent === 'maybe-part' ? 'may be' : certainVerb
  const part = extent !== 'all' && alive < needed && 'for some of the data, '
  const number = msg`${part}${alive === 0 ? 'none' : `only ${alive}`} ${verb}`
  if (state === 'all-up')
    return `Even with all nodes up, ${number} available (${formatReplication(request.replication)}).`
  const { topology, network } = getSimulatedCluster(subject.scenario)
  const { names } = summarizeFailure(topology, network, failure)
  const effect =
    alive < needed
      ? 'Requests time out until a coordinator notices that, and are then refused as unavailable.'
      : 'One slow replica is then enough for a timeout.'
  return joinSentences(
    msg`${capitalize(number)} up, because ${names} [is|are] down (${nameSavedOutput(subject, context)}).`,
    context.isTimeout && effect,
  )
}

function nameSavedOutput({ scenario }: Shortage['subject'], { formatPath }: ShortageContext): string {
  return formatList(scenario.savedState!.files.map(formatPath))
}

export const describeContradiction = (source: string): string =>
  `The error contradicts the saved output (${source}), which shows no such outage. Run \`nodetool status\` again.`

function describePossibleFailures(group: readonly Shortage[], context: ShortageContext): string {
  const { subject, lostReplicas } = group[0]!
  const units = group.flatMap(other => other.units)
  const singles = failureKinds
    .flatMap(kind => {
      const names = unique(units.filter(unit => unit.kind === kind).map(formatUnitName)).sort(compareAscending)
      return names.length > 0 ? `${kind} ${nameCandidates(names)}` : []
    })
    .join(', or of ')
  if (context.isTimeout) return singles ? `Besides slow replicas, a failure of ${singles} leaves too few of them.` : ''
  return joinSentences(
    msg`You get this error with ${lostReplicas} [node|nodes] down or cut off${singles && `, or after a failure of ${singles}`}.`,
    subject.scenario.savedState && describeContradiction(nameSavedOutput(subject, context)),
  )
}

function describeWorkingRequests(group: readonly Shortage[], { isTimeout }: ShortageContext): string | false {
  const shortage = group[0]!
  const { request, state, failure, units, count } = shortage
  if (state === 'unknown' ? isTimeout || !isAnythingDown(failure) : count.alive >= count.needed) return false
  const { level, datacenters } = findWorkingRequests(shortage)
  const place = level && isLocalLevel(level) && request.client !== unknownDatacenter && ` in ${request.client}`
  const sent = (sentLevel: typeof request.level) => ({ level: sentLevel, datacenter: request.client })
  const isStale = level && !isStronglyConsistent(request.replication, sent(level), sent(request.level))
  const cost =
    level === 'LOCAL_SERIAL'
      ? ', but is safe only if each partition is changed from one datacenter'
      : isStale && ', but its reads may miss recent writes'
  const condition = state === 'unknown' && `With ${describeFailureUnit(units[0]!)} down, `
  return joinSentences(
    level && msg`${condition}${level} works${place}${cost}.`,
    state !== 'unknown' && datacenters.length > 0 && msg`${request.level} works in ${datacenters}.`,
  )
}

const maxAlternatives = 3

function nameCandidates(names: readonly string[]): string {
  if (names.length > maxAlternatives) return `${names.slice(0, 2).join(', ')} or one of ${names.length - 2} more`
  return formatAlternatives(names)
}
