/**
 * Hover text that explains the effect of a numeric setting on a node and its cluster, such as the seconds until a node
 * is marked down, the number of a node's neighbors, or each node's share of a throttle.
 */

import { computeBatchReplayRate } from '../../analysis/estimates/hint-backlog.ts'
import { computeConvictionSeconds, computeStartupConvictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { computeExpectedNeighbors, computeOutagesPerCentury } from '../../analysis/failure/outage-probability.ts'
import { unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import { formatDecimal, formatList, pluralize } from '../../format/text-format.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { getNumberSetting, getStringSetting } from '../../model/node/setting.ts'
import { findWorstHourlyHintForecast } from '../../simulation/estimates/hint-forecast.ts'
import { forecastReplacement } from '../../simulation/estimates/streaming-forecast.ts'
import { knownValue } from '../../source/fact.ts'

type EffectDescriber = (value: number, node: Node, cluster: Cluster | undefined) => readonly string[]

const describeTimeout: EffectDescriber = (value, node, cluster) => {
  const slowest = findSlowestLink(node, cluster)
  if (!slowest || value === 0) return []
  const roundTrips = Math.floor(value / slowest.millis)
  const roundTrip = `A round trip to datacenter ${slowest.remote} takes ${formatDuration(slowest.millis)}`
  return [
    roundTrips < 1
      ? `${roundTrip}, which is longer than this timeout.`
      : `${roundTrip}, so this timeout allows about ${pluralize(roundTrips, 'round trip')}.`,
  ]
}

const formatMinSeconds = (value: number) => formatEstimate({ value, unit: 's', relation: 'atLeast' })

function findSlowestLink(node: Node, cluster: Cluster | undefined) {
  const localDatacenter = getNodeDatacenter(node)
  const links = (cluster?.config.links ?? []).flatMap(({ between, roundTripMillis }) => {
    const remote = between.find(name => name !== localDatacenter)
    return roundTripMillis && remote !== undefined && between.some(name => name === localDatacenter)
      ? [{ remote, millis: roundTripMillis }]
      : []
  })
  return links.sort((a, b) => b.millis - a.millis)[0]
}

/** Describes a timeout of lightweight transactions. The Paxos variant decides which of the two timeouts applies. */
const createPaxosTimeoutDescriber =
  (name: 'write_request_timeout' | 'cas_contention_timeout'): EffectDescriber =>
  (value, node, cluster) => {
    const isPaxosV2 = /^v2/i.test(knownValue(getStringSetting(node, 'paxos_variant')) ?? '')
    const sentences = describeTimeout(value, node, cluster)
    if (name === 'write_request_timeout')
      return isPaxosV2 || sentences.length === 0
        ? sentences
        : [...sentences, 'With Paxos v1, a lightweight transaction at SERIAL needs four round trips within this time.']
    return isPaxosV2
      ? [...sentences, 'With Paxos v2, the prepare and propose phases at SERIAL need two round trips within this time.']
      : ['With Paxos v1, this setting only limits retries. Each transaction must fit into write_request_timeout.']
  }

/**
 * Describes the load of one node and the time needed to stream it. Returns nothing if the project config gives no load.
 */
const describeStreamLimit: EffectDescriber = (_value, node, cluster) => {
  const datacenter = cluster?.datacenters.find(({ name }) => name === getNodeDatacenter(node))
  const time = cluster && datacenter && forecastReplacement(cluster, datacenter)
  if (!time || time.limitedBy === 'nothing known') return []
  const duration = formatMinSeconds(time.minSeconds)
  const load = formatEstimate({ value: time.bytes, unit: 'B', relation: 'about' })
  return [
    joinSentences(
      `Replacing a node in datacenter ${datacenter.name} will take ${duration}.`,
      `The new node streams ${load} from up to ${pluralize(time.senders, 'node')}.`,
    ),
  ]
}

const effectDescribers: { readonly [newestName: string]: EffectDescriber } = {
  phi_convict_threshold: value => {
    const [silence, afterStart] = [
      formatSeconds(computeConvictionSeconds(value)),
      formatSeconds(computeStartupConvictionSeconds(value)),
    ]
    const alternatives = [8, 10, 12]
      .filter(phi => phi !== value)
      .map(phi => `${phi} gives ${formatSeconds(computeConvictionSeconds(phi))}`)
    return [
      joinSentences(
        `An unresponsive node is marked down after **${silence}** (${value} × ln 10 × 1 s heartbeat interval).`,
        `Shortly after startup, it takes twice as long (${afterStart}).`,
      ),
      `For comparison, ${formatList(alternatives)}.`,
    ]
  },
  num_tokens: describeTokenCount,
  max_hint_window: (value, node, cluster) => {
    const longestOutage = (cluster?.config ?? undefined)?.longestOutageMillis
    const missed = `A node that is down for longer than ${formatDuration(value)} will miss writes. When it is back, run ${formatRepair(onThatNode)}.`
    if (!longestOutage || !node) return [missed]
    const coverage = longestOutage.value <= value ? 'Hints cover such an outage.' : 'Such an outage will need a repair.'
    return [missed, `foretell.yaml expects outages of up to ${formatDuration(longestOutage.value)}. ${coverage}`]
  },
  hinted_handoff_throttle: (value, _node, cluster) => {
    const otherNodeCount = (cluster?.nodes.length ?? 0) - 1
    if (otherNodeCount < 2 || value === 0) return []
    const ratePerNode = formatEstimate({ value: value / otherNodeCount, unit: 'B/s', relation: 'about' })
    const worstHour = cluster && findWorstHourlyHintForecast(cluster)
    return [
      joinSentences(
        `Each node sends hints to a returning node at **${ratePerNode}**.`,
        `The limit is divided among the ${otherNodeCount} other nodes, including any that are down.`,
      ),
      worstHour
        ? `For each hour that datacenter ${worstHour.failedDatacenter} is down, ` +
          `delivering the hints will take ${formatMinSeconds(worstHour.backlog.deliverySeconds)}.`
        : '',
    ]
  },
  batchlog_replay_throttle: (value, _node, cluster) => {
    const nodes = cluster?.nodes.length ?? 0
    if (nodes < 2 || value === 0) return []
    const rate = computeBatchReplayRate(value / 1024, nodes)
    return [
      rate === undefined
        ? `Divided among ${nodes} nodes, this is less than 1 KiB/s per node, which Cassandra treats as no limit.`
        : `Divided among ${nodes} nodes and rounded down to whole KiB, ` +
          `this is ${formatEstimate({ value: rate, unit: 'B/s', relation: 'about' })} per node.`,
    ]
  },
  compaction_throughput: (value, node, cluster) => {
    const load = cluster?.datacenters.find(({ name }) => name === getNodeDatacenter(node))?.config?.loadBytes
    if (!load || value === 0) return []
    const duration = formatMinSeconds(load / value)
    const size = formatEstimate({ value: load, unit: 'B', relation: 'about' })
    return [`At this rate, compacting all the data of a node (${size}) once will take ${duration}.`]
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
    const localDatacenter = getNodeDatacenter(node)
    const narrowestLink = cluster?.config.links
      .filter(
        ({ between, rateBitsPerSecond }) =>
          rateBitsPerSecond !== undefined && between.some(name => name === localDatacenter),
      )
      .sort((a, b) => a.rateBitsPerSecond! - b.rateBitsPerSecond!)[0]
    if (!narrowestLink || value === 0) return []
    const percent = Math.round((value * 800) / narrowestLink.rateBitsPerSecond!)
    const bandwidth = `${formatDecimal(narrowestLink.rateBitsPerSecond! / 1e6)} Mbit/s in foretell.yaml`
    const link = `the link between datacenters ${narrowestLink.between.join(' and ')}`
    return [`This limit lets one node use ${percent} % of ${link} (${bandwidth}).`]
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
  const datacenter = cluster?.datacenters.find(({ name }) => name === getNodeDatacenter(node))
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

  const tokenCounts = unique([1, 4, 16, 256, value]).sort((a, b) => a - b)
  const rf = `${knownRf === undefined ? 'assumed ' : ''}RF ${replicationFactor}`
  const header = ['| Tokens per node | Neighbors per node | Outages per century |', '|--:|--:|--:|']
  return [
    `Estimates for datacenter ${datacenter.name} (${pluralize(nodes, 'node')}, ${rf}) with random tokens:`,
    [...header, ...tokenCounts.map(formatRow)].join('\n'),
    joinSentences(
      'Neighbors are nodes that share a token range. An outage means that two neighbors are down at the same time.',
      'The model assumes that each node fails once in two years,',
      'holds 300 GiB, and is rebuilt at 12 MB/s per neighbor, up to 125 MB/s (Lynch and Snyder 2018).',
    ),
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
