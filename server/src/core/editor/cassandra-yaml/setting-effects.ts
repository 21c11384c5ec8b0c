/**
 * Hover text that explains the effect of a numeric setting on a node and its cluster, such as the seconds until a node
 * is marked down, the number of a node's neighbors, or each node's share of a throttle.
 */

import { computeBatchReplayRate } from '../../analysis/estimates/hint-backlog.ts'
import { computeConvictionSeconds, computeStartupConvictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { computeExpectedNeighbors, computeOutagesPerCentury } from '../../analysis/failure/outage-probability.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { formatDecimal, pluralize } from '../../format/text-format.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting, getStringSetting } from '../../model/node/setting.ts'
import { findWorstHourlyHintForecast } from '../../simulation/estimates/hint-forecast.ts'
import { forecastReplacement } from '../../simulation/estimates/streaming-forecast.ts'
import { knownValue } from '../../source/fact.ts'

type EffectDescriber = (value: number, node: Node, cluster: Cluster | undefined) => readonly string[]

const describeTimeout: EffectDescriber = (value, node, cluster) => {
  const slowest = findSlowestLink(node, cluster)
  if (!slowest || value === 0) return []
  const roundTrips = Math.floor(value / slowest.millis)
  const comparison = roundTrips < 1 ? 'longer than this' : `about ${pluralize(roundTrips, 'trip')} fit into it`
  return [`The round trip to ${slowest.remote} takes ${formatDuration(slowest.millis)}: ${comparison}.`]
}

const formatMinSeconds = (value: number) => formatEstimate({ value, unit: 's', relation: 'atLeast' })

function findSlowestLink(node: Node, cluster: Cluster | undefined) {
  const localDatacenter = knownValue(node.location.datacenter)
  const links = (cluster?.config.links ?? []).flatMap(({ between, roundTripMillis }) => {
    const remote = between.find(name => name !== localDatacenter)
    return roundTripMillis && remote !== undefined && between.some(name => name === localDatacenter)
      ? [{ remote, millis: roundTripMillis }]
      : []
  })
  return links.sort((a, b) => b.millis - a.millis)[0]
}

/** Describes a timeout of conditional updates. The Paxos variant decides which of the two timeouts applies. */
const createPaxosTimeoutDescriber =
  (name: 'write_request_timeout' | 'cas_contention_timeout'): EffectDescriber =>
  (value, node, cluster) => {
    const isPaxosV2 = /^v2/i.test(knownValue(getStringSetting(node, 'paxos_variant')) ?? '')
    const sentences = describeTimeout(value, node, cluster)
    if (name === 'write_request_timeout')
      return isPaxosV2 || sentences.length === 0
        ? sentences
        : [...sentences, 'A conditional update needs four of them at SERIAL, all within this time (paxos v1).']
    return isPaxosV2
      ? [
          ...sentences,
          'Prepare and propose of a conditional update need two of them at SERIAL, within this time (paxos v2).',
        ]
      : ['With paxos v1 a conditional update has to fit into write_request_timeout; this is for trying again.']
  }

/**
 * Describes the load of one node and the time needed to stream it. Returns nothing if the project config gives no load.
 */
const describeStreamLimit: EffectDescriber = (_value, node, cluster) => {
  const datacenter = cluster?.datacenters.find(({ name }) => name === knownValue(node.location.datacenter))
  const time = cluster && datacenter && forecastReplacement(cluster, datacenter)
  if (!time || time.limitedBy === 'nothing known') return []
  const duration = formatMinSeconds(time.minSeconds)
  const load = formatEstimate({ value: time.bytes, unit: 'B', relation: 'about' })
  return [
    `Replacing a node of ${datacenter.name} (${load}, up to ${pluralize(time.senders, 'sender')}) takes ${duration}.`,
  ]
}

const effectDescribers: { readonly [newestName: string]: EffectDescriber } = {
  phi_convict_threshold: value => {
    const [silence, afterStart] = [
      formatSeconds(computeConvictionSeconds(value)),
      formatSeconds(computeStartupConvictionSeconds(value)),
    ]
    const alternatives = [8, 10, 12].filter(phi => phi !== value)
    return [
      [
        `**${silence}** of silence until others take a node for down (${value} × ln 10 × 1 s between heartbeats)`,
        `just after a start twice that, ${afterStart}.`,
      ].join('; '),
      alternatives.map(phi => `${phi}: ${formatSeconds(computeConvictionSeconds(phi))}`).join(' · '),
    ]
  },
  num_tokens: describeTokenCount,
  max_hint_window: (value, node, cluster) => {
    const longestOutage = (cluster?.config ?? undefined)?.longestOutageMillis
    const missed = `A node that is down for longer than ${formatDuration(value)} misses writes until it is repaired.`
    if (!longestOutage || !node) return [missed]
    const coverage =
      longestOutage.value <= value ? 'hints cover them' : 'what is written later than that needs a repair'
    return [missed, `foretell.yaml expects outages of up to ${formatDuration(longestOutage.value)}: ${coverage}.`]
  },
  hinted_handoff_throttle: (value, _node, cluster) => {
    const otherNodeCount = (cluster?.nodes.length ?? 0) - 1
    if (otherNodeCount < 2 || value === 0) return []
    const ratePerNode = formatEstimate({ value: value / otherNodeCount, unit: 'B/s', relation: 'about' })
    const worstHour = cluster && findWorstHourlyHintForecast(cluster)
    return [
      `Divided by the ${otherNodeCount} other nodes, lost ones too: **${ratePerNode}** from each to a node that is back.`,
      worstHour
        ? `Hints of each hour without ${worstHour.failedDatacenter} take ${formatMinSeconds(worstHour.backlog.deliverySeconds)} to deliver.`
        : '',
    ]
  },
  batchlog_replay_throttle: (value, _node, cluster) => {
    const nodes = cluster?.nodes.length ?? 0
    if (nodes < 2 || value === 0) return []
    const rate = computeBatchReplayRate(value / 1024, nodes)
    return [
      rate === undefined
        ? `Divided by the ${nodes} nodes that is less than 1 KiB/s for each, which Cassandra takes for no limit.`
        : `Divided by the ${nodes} nodes, in whole KiB: ${formatEstimate({ value: rate, unit: 'B/s', relation: 'about' })} on each.`,
    ]
  },
  compaction_throughput: (value, node, cluster) => {
    const load = cluster?.datacenters.find(({ name }) => name === knownValue(node.location.datacenter))?.config
      ?.loadBytes
    if (!load || value === 0) return []
    const duration = formatMinSeconds(load / value)
    return [
      `To write all data of a node once (${formatEstimate({ value: load, unit: 'B', relation: 'about' })}) takes ${duration}.`,
    ]
  },
  stream_throughput_outbound: describeStreamLimit,
  entire_sstable_stream_throughput_outbound: describeStreamLimit,
  read_request_timeout: describeTimeout,
  write_request_timeout: createPaxosTimeoutDescriber('write_request_timeout'),
  range_request_timeout: describeTimeout,
  counter_write_request_timeout: describeTimeout,
  cas_contention_timeout: createPaxosTimeoutDescriber('cas_contention_timeout'),
  internode_tcp_connect_timeout: describeTimeout,
  inter_dc_stream_throughput_outbound: (value, node, cluster) => {
    const localDatacenter = knownValue(node.location.datacenter)
    const narrowestLink = cluster?.config.links
      .filter(
        ({ between, rateBitsPerSecond }) =>
          rateBitsPerSecond !== undefined && between.some(name => name === localDatacenter),
      )
      .sort((a, b) => a.rateBitsPerSecond! - b.rateBitsPerSecond!)[0]
    if (!narrowestLink || value === 0) return []
    const percent = Math.round((value * 800) / narrowestLink.rateBitsPerSecond!)
    const bandwidth = `${formatDecimal(narrowestLink.rateBitsPerSecond! / 1e6)} Mbit/s between ${narrowestLink.between.join(' and ')}`
    return [`${percent} % of the declared ${bandwidth}, from this node alone.`]
  },
}

/** Returns sentences about the effects of a setting's value, or none if the value or the facts are missing. */
export function describeSettingEffects(
  settingName: string,
  node: Node,
  cluster: Cluster | undefined,
): readonly string[] {
  const describe = Object.hasOwn(effectDescribers, settingName) ? effectDescribers[settingName] : undefined
  const value =
    describe &&
    (settingName === 'num_tokens' ? knownValue(node.tokenCount) : knownValue(getNumberSetting(node, settingName)))
  if (!describe || value === undefined) return []
  return describe(value, node, cluster).filter(sentence => sentence !== '')
}

function formatSeconds(value: number): string {
  return `${value.toFixed(1)} s`
}

/** The failure rate assumed when counting outages: one failure per node every two years. */
const failuresPerCentury = 50

function describeTokenCount(value: number, node: Node, cluster: Cluster | undefined): readonly string[] {
  const datacenter = cluster?.datacenters.find(({ name }) => name === knownValue(node.location.datacenter))
  if (!datacenter || value < 1) return []
  const nodes = datacenter.nodes.length
  const knownRf = cluster && findMaxReplicationFactor(cluster, datacenter)
  const replicationFactor = knownRf ?? 3
  if (nodes <= replicationFactor || replicationFactor < 2) return []
  const formatRow = (tokens: number) => {
    const ring = { nodes, tokens, replicationFactor }
    const outages = computeOutagesPerCentury(ring, failuresPerCentury)
    const cells = [
      tokens === value ? `**${tokens}**` : tokens,
      formatDecimal(computeExpectedNeighbors(ring)),
      outages < 10 ? Number(outages.toPrecision(2)) : formatDecimal(outages),
    ]
    return `| ${cells.join(' | ')} |`
  }
  const tokenCounts = [...new Set([1, 4, 16, 256, value])].sort((a, b) => a - b)
  const assumed = knownRf === undefined ? ' (assumed: no keyspace here says)' : ''
  return [
    `In ${datacenter.name}, ${pluralize(nodes, 'node')}, ${replicationFactor} copies${assumed}, with random tokens:`,
    `| tokens | nodes that share ranges with one | outages in a century |\n|--:|--:|--:|\n${tokenCounts.map(formatRow).join('\n')}`,
    'An outage: two such nodes are down at once. Each node fails once in two years, holds 300 GiB and is rebuilt with 12 MB/s from each neighbour, 125 MB/s at most (Lynch and Snyder 2018).',
  ]
}

/** Finds the highest replication factor of any non-system keyspace in a datacenter. */
function findMaxReplicationFactor(cluster: Cluster, datacenter: Datacenter): number | undefined {
  const factors = cluster.keyspaces
    .filter(keyspace => !keyspace.isSystem)
    .flatMap(keyspace => {
      const { replication } = keyspace
      const total =
        replication.kind === 'simple'
          ? knownValue(replication.rf)?.total
          : getReplicationFactors(keyspace)?.get(datacenter.name)?.total
      return total === undefined ? [] : [total]
    })
  return factors.length === 0 ? undefined : Math.max(...factors)
}
