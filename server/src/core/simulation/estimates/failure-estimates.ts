/**
 * Estimates the cost of an outage: hint delivery afterward, and higher latency and extra load while it lasts. The
 * result has both the estimates and sentences for the user. It is empty if foretell.yaml declares none of the required
 * inputs.
 */

import type { HintBlackout } from '../../analysis/estimates/hint-backlog.ts'
import { summarizeFailure } from '../../analysis/failure/failure-summary.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { isAnythingDown } from '../../analysis/network/reachability.ts'
import { sum } from '../../collections/lists.ts'
import { formatEstimate, formatEstimateAmount } from '../../format/estimate.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getNodeSettingName } from '../../model/node/setting.ts'
import type { UnknownFact } from '../assessment/simulate-failure.ts'
import { getOutageSettings } from '../recovery/failure-timeline.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { type ClusterEstimate, createEstimate, formulaSources } from './cluster-estimate.ts'
import { describeHintDeliveryLimit, listHintEstimates } from './hint-estimates.ts'
import {
  findSignificantHintGap,
  forecastHints,
  type HintForecast,
  type HintTuning,
  suggestHintTuning,
} from './hint-forecast.ts'
import { estimateLatencies } from './latency-estimates.ts'
import { computeReadGrowth, type ReadLoadGrowth } from './read-growth.ts'
import { computeWriteRates } from './write-rates.ts'

export interface FailureEstimates {
  readonly estimates: readonly ClusterEstimate[]
  readonly messages: readonly string[]
  /** Inputs that foretell.yaml declares only in part. */
  readonly unknown: readonly UnknownFact[]
}

const noEstimates: FailureEstimates = { estimates: [], messages: [], unknown: [] }

/** Estimates the cost of an outage of `forSeconds`, or the cost per hour if `forSeconds` is undefined. */
export function estimateOutageImpact(
  cluster: Cluster,
  failure: Failure,
  forSeconds: number | undefined,
): FailureEstimates {
  if (!isAnythingDown(failure)) return noEstimates
  const parts = [
    estimateHintCost(cluster, failure, forSeconds),
    estimateLatencies(cluster, failure),
    ...computeReadGrowth(cluster, failure).map(estimateExtraLoad),
  ]
  return {
    estimates: parts.flatMap(({ estimates }) => estimates),
    messages: parts.flatMap(({ messages }) => messages),
    unknown: parts.flatMap(({ unknown }) => unknown),
  }
}

function estimateHintCost(cluster: Cluster, failure: Failure, forSeconds: number | undefined): FailureEstimates {
  if (!getOutageSettings(cluster, failure, undefined).hintsEnabled) return noEstimates
  const result = forecastHints(cluster, failure, forSeconds ?? 3600)
  if (!result.ok) {
    const why = msg`the files do not state ${result.error}`
    return { ...noEstimates, unknown: [{ fact: 'how long hints take', why }] }
  }
  const forecast = result.value
  if (!forecast) return noEstimates
  const { topology, network } = getClusterAnalysisInput(cluster)
  const summary = summarizeFailure(topology, network, failure)
  const assuming = [...describeWriteRates(cluster, failure), ...forecast.assuming]
  return {
    estimates: listHintEstimates(
      forecast,
      forSeconds === undefined ? [...assuming, 'The outage lasts 1 hour.'] : assuming,
    ).map(estimate => ({ ...estimate, outageSeconds: forSeconds ?? 3600 })),
    messages:
      forSeconds === undefined
        ? [describeHourlyCost(forecast, summary.names)]
        : describeHintForecast(cluster, forecast, summary.names),
    unknown: [],
  }
}

function describeWriteRates(cluster: Cluster, failure: Failure): readonly string[] {
  return computeWriteRates(cluster, failure).writes.map(({ keyspace, perSecond, meanWriteBytes }) => {
    const total = sum([...perSecond.values()])
    return `Keyspace ${keyspace} receives ${Math.round(total)} writes/s of ${meanWriteBytes} bytes.`
  })
}

function describeHourlyCost({ backlog, ...rest }: HintForecast, names: readonly string[]): string {
  if (backlog.rate === undefined) return describeStoredHints({ backlog, ...rest }, 'After one hour,')
  const time = formatEstimate({ value: backlog.deliverySeconds, unit: 's', relation: 'atLeast' })
  const limit = describeHintDeliveryLimit({ backlog, ...rest })
  return msg`For each hour that ${names} [is|are] down, hint delivery takes ${time}, because ${limit}.`
}

function describeStoredHints({ datacenter, coordinatorCount, backlog }: HintForecast, prefix: string): string {
  const location = coordinatorCount === 1 ? `one node in ${datacenter}` : `each node in ${datacenter}`
  return `${prefix} ${formatEstimate({ value: backlog.bytes, unit: 'B', relation: 'about' })} of hints are stored on ${location}.`
}

function describeHintForecast(cluster: Cluster, forecast: HintForecast, names: readonly string[]): readonly string[] {
  const { backlog } = forecast
  const recovered = msg`${names} [is|are] back`
  const lines = [describeStoredHints(forecast, 'By the end of the outage,')]
  if (backlog.rate === undefined) return lines
  const time = formatEstimate({ value: backlog.deliverySeconds, unit: 's', relation: 'atLeast' })
  lines.push(`After ${recovered}, hint delivery takes ${time}, because ${describeHintDeliveryLimit(forecast)}.`)
  const gap = findSignificantHintGap(backlog)
  if (gap) lines.push(describeHintGap(gap, names))
  const tuning = suggestHintTuning(forecast)
  if (tuning) lines.push(describeTuning(cluster, forecast, tuning, recovered))
  return lines
}

function describeHintGap({ from, until }: HintBlackout, names: readonly string[]): string {
  const first = formatEstimate({ value: from, unit: 's', relation: 'about' })
  const last = formatEstimate({ value: until, unit: 's', relation: 'atLeast' })
  return joinSentences(
    msg`If ${names} [goes|go] down again before all hints are delivered, run ${formatRepair({ on: 'each node that was down' })}.`,
    'A node gets no new hints while its undelivered hints are older than the hint window',
    '(hint_window_persistent_enabled).',
    `Counted from the start of the first outage, this risk lasts from ${first} to ${last}.`,
  )
}

function describeTuning(
  cluster: Cluster,
  { datacenter, coordinatorCount }: HintForecast,
  { setting, value, deliverySeconds, arrivingPerSecond }: HintTuning,
  recovered: string,
): string {
  const node = cluster.nodes.find(
    ({ location }) => location.datacenter.kind === 'known' && location.datacenter.value === datacenter,
  )
  const action =
    setting === 'throttle'
      ? `run \`nodetool sethintedhandoffthrottlekb ${value}\``
      : `set \`${node ? getNodeSettingName(node, 'max_hints_delivery_threads') : 'max_hints_delivery_threads'}: ${value}\``
  const time = formatEstimate({ value: deliverySeconds, unit: 's', relation: 'atLeast' })
  const location = coordinatorCount === 1 ? `on the node in ${datacenter}` : `on each node in ${datacenter}`
  const arriving = formatEstimate({ value: arrivingPerSecond, unit: 'B/s', relation: 'about' })
  return joinSentences(
    `To speed up hint delivery, ${action} ${location} before ${recovered}.`,
    `Delivery then takes ${time}.`,
    `Each returning node then receives ${arriving}.`,
  )
}

function estimateExtraLoad({
  keyspace,
  level,
  datacenter,
  growth,
  shareBefore,
  nodes,
  isMean,
}: ReadLoadGrowth): FailureEstimates {
  const assuming = [
    isMean
      ? 'Reads are spread evenly over the remaining nodes.'
      : 'Reads are spread evenly over the remaining replicas.',
  ]
  const extraLoad: ClusterEstimate = {
    what: 'extraLoad',
    title: msg`Extra ${level} reads of keyspace ${keyspace} on ${nodes}${isMean ? ', on average' : ''}`,
    keyspace,
    datacenter,
    nodes,
    ...(isMean && { isMean }),
    ...createEstimate(growth, 'share', 'about'),
    limitedBy: 'the remaining replicas',
    formula: 'share of reads during the outage ÷ share with all nodes up − 1',
    inputs: {
      'share of reads during the outage': formatEstimateAmount(shareBefore * (1 + growth), 'share'),
      'share with all nodes up': formatEstimateAmount(shareBefore, 'share'),
    },
    source: formulaSources.reads,
    assuming,
  }

  const increase = `${extraLoad.told} more ${level} reads of keyspace ${keyspace}`
  return {
    estimates: [extraLoad],
    messages: [msg`Expect ${increase} on ${nodes}${isMean ? ', on average' : ''}.`],
    unknown: [],
  }
}
