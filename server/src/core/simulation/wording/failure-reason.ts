/** Says why requests fail: how many replicas their level needs and has, or what else is in their way. */

import type { RequirementCount } from '../../analysis/requests/range-evaluation.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatUnavailableShare } from '../../format/percent.ts'
import { capitalize, pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findTightestReplicaRequirement } from '../assessment/tightest-requirement.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { RequestResult } from '../verdict/assess-failure.ts'
import { nameKeyspaces } from './request-names.ts'
import { isNumeralLevel } from './summary-lines.ts'

export interface ReasonContext {
  readonly scenario: Scenario
  /** What the replicas that count are. A scorecard speaks of failures that have not happened, so it says `left`. */
  readonly state: 'up' | 'left' | 'reachable'
  /** The node that is down, if nothing else is. */
  readonly lostNode?: string | undefined
  /** The headline has said how much of the data is affected. */
  readonly hasShare?: boolean
  /** The sentence stands for several failures, which affect different shares of the data. */
  readonly isGeneral?: boolean
}

/** `results` fail in the same way, and have a coordinator and their dependencies. */
export function explainShortage(results: readonly RequestResult[], context: ReasonContext): string {
  const first = results[0]!
  const { outcome } = first
  const count = findTightestReplicaRequirement(outcome.required)
  const target = outcome.clientDatacenter
  const haveMoved = results.every(other => other.client !== target && other.outcome.clientDatacenter === target)
  const failover = haveMoved && !context.isGeneral && `The clients fail over to ${target}.`

  // The outcome has its own words for batchlogs, transient or empty replicas, and coordinators that disagree.
  if (count.alive >= count.needed || count.batchlog || count.full || outcome.freshness)
    return joinSentences(failover, `${capitalize(outcome.because)}.`)

  // Keyspaces that fail alike may still differ in their numbers.
  const isTypical = results.every(other => countReplicas(other) === countReplicas(first))
  const sentence = compareCounts(first, count, context)
  return joinSentences(failover, `${capitalize(isTypical ? sentence : `in ${nameKeyspaces([first])}, ${sentence}`)}.`)
}

/** Says why requests have enough replicas, by the count of those that have the fewest to spare. */
export function explainSurplus(results: readonly RequestResult[], cluster: Cluster): string | false {
  const [tightest] = results
    .filter(
      ({ source, operation, outcome }) => source !== 'login' && operation !== 'truncate' && outcome.required.length > 0,
    )
    .map(request => ({ request, count: findTightestReplicaRequirement(request.outcome.required) }))
    .sort((a, b) => a.count.alive - a.count.needed - (b.count.alive - b.count.needed))
  if (!tightest) return false

  const { request, count } = tightest
  const { alive, needed, datacenter, batchlog, full } = count
  if (alive < needed || needed === 0 || batchlog || full) return false
  const total = countPlacedReplicas(count, request.replication)
  const left = `${alive} ${alive === 1 ? 'is' : 'are'} ${alive === total ? 'up' : 'left'}`
  return `${capitalize(nameDemand(request))} needs ${describeQuota(needed, total)}${namePlace(cluster, datacenter)}, and ${left}.`
}

const countReplicas = ({ outcome, replication }: RequestResult): number =>
  countPlacedReplicas(findTightestReplicaRequirement(outcome.required), replication)

/** Counts the replicas, live or not, that a requirement is about. */
export function countPlacedReplicas(count: RequirementCount, replication: RingReplication): number {
  const { alive, datacenter, full, batchlog, pending = 0 } = count
  const isCluster = datacenter === null || replication.kind === 'simple'
  const rf = isCluster ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
  return full || batchlog ? alive : Math.max(alive, rf + pending)
}

/** Returns the subject of "needs". A transaction has two levels, and either may lack replicas. */
export function nameDemand({ source, operation, level }: RequestResult): string {
  if (source === 'login') return `a login reads system_auth at ${level}, which`
  if (operation === 'lwt') return 'a transaction'
  return isNumeralLevel(level) ? `level ${level}` : level
}

/** Returns text such as ` in east`, unless all datacenters count or there is only one. */
export const namePlace = ({ datacenters }: Cluster, datacenter: string | null): string =>
  datacenter !== null && datacenters.length > 1 ? ` in ${datacenter}` : ''

function compareCounts(request: RequestResult, count: RequirementCount, context: ReasonContext): string {
  const { replication } = request
  const { needed, datacenter } = count
  const total = countPlacedReplicas(count, replication)
  const place = namePlace(context.scenario.cluster, datacenter)
  const needs = `${nameDemand(request)} needs`

  if (needed > total) {
    const has = total === 0 ? 'none' : `only ${total}`
    return `${needs} ${pluralize(needed, 'replica')}${place}, but ${nameKeyspaces([request])} has ${has}${place && ' there'}`
  }

  const { cluster } = context.scenario
  const { nodes } = cluster.datacenters.find(({ name }) => name === datacenter) ?? cluster
  if (needed > nodes.length && !cluster.hasAssumedNodes && !context.scenario.savedState?.isPartial)
    return msg`${needs} ${needed} replicas${place}, but only ${nodes.length} [node|nodes] can hold them`

  // SimpleStrategy has no fixed number of replicas in a datacenter.
  if (replication.kind === 'simple' && place !== '') {
    const supply = describeSupply(request, count, { ...context, lostNode: undefined })
    return `${needs} ${pluralize(needed, 'replica')}${place}, ${supply}. SimpleStrategy places replicas without regard to datacenters`
  }
  return `${needs} ${describeQuota(needed, total)}${place}, ${describeSupply(request, count, context)}`
}

/** Returns a clause such as `but only 1 is up`. */
function describeSupply(request: RequestResult, count: RequirementCount, context: ReasonContext): string {
  const { outcome, replication, source } = request
  const { needed, alive, pending } = count
  const { state, lostNode, hasShare, isGeneral } = context
  const left = alive === 0 ? 'none' : `only ${alive}`
  if (outcome.verdict === 'fails') return `but ${left} ${alive > 1 ? 'are' : 'is'} ${state}`

  const share = hasShare ? 'that part' : (!isGeneral && formatUnavailableShare(outcome.ring)) || 'part'
  const start = source === 'login' ? `and ${share} of the roles have` : `and ${share} of the data has`

  // `alive` is the count of the worst range. Other ranges may have more, and still too few.
  if (alive < needed - 1) return `${start} fewer ${state}`
  const needsAll = needed === countPlacedReplicas(count, replication) && !pending
  return lostNode && needsAll ? `${start} ${needed === 1 ? 'it' : 'one'} on ${lostNode}` : `${start} ${left} ${state}`
}

function describeQuota(needed: number, total: number): string {
  if (needed < total) return `${needed} of the ${total} replicas`
  return ['the only replica', 'both replicas'][total - 1] ?? `all ${total} replicas`
}

/** Says why clients have no node to send their requests to. */
export function explainStranding(results: readonly RequestResult[]): string {
  const { client, loadBalancing, failover } = results[0]!
  if (failover.length > 0) return 'No node is up in their own datacenter, or in any that they fail over to.'
  const datacenter = results.every(other => other.client === client) ? client : 'their own datacenter'
  return `${loadBalancing ? 'Their driver connects' : 'They connect'} only to ${datacenter}, where no node is up.`
}
