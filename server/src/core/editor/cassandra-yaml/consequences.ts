/**
 * What the number of a setting means on this node and in this cluster: seconds until a node counts as down, neighbours
 * of a node, shares of a throttle.
 */

import { convictionSeconds, freshConvictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { expectedNeighbours, outagesPerCentury } from '../../analysis/failure/outage-probability.ts'
import { batchReplayRate } from '../../analysis/time/hint-backlog.ts'
import { formatDuration } from '../../format/duration.ts'
import { sayTold } from '../../format/told-number.ts'
import { count, trimNumber } from '../../format/words.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting, textSetting } from '../../model/node/setting.ts'
import { worstHourOfHints } from '../../simulation/time/hint-forecast.ts'
import { replacementTime } from '../../simulation/time/streaming-forecast.ts'
import { knownValue } from '../../source/fact.ts'

type Say = (value: number, node: Node, cluster: Cluster | undefined) => readonly string[]

const timeout: Say = (value, node, cluster) => {
  const farthest = farthestLink(node, cluster)
  if (!farthest || value === 0) return []
  const trips = Math.floor(value / farthest.millis)
  const fitting = trips < 1 ? 'longer than this' : `about ${count(trips, 'trip')} fit into it`
  return [`The round trip to ${farthest.other} takes ${formatDuration(farthest.millis)}: ${fitting}.`]
}

const atLeastSeconds = (value: number) => sayTold({ value, unit: 's', relation: 'atLeast' })

function farthestLink(node: Node, cluster: Cluster | undefined) {
  const here = knownValue(node.location.datacenter)
  const links = (cluster?.declared.links ?? []).flatMap(({ between, roundTripMillis }) => {
    const other = between.find(name => name !== here)
    return roundTripMillis && other !== undefined && between.some(name => name === here)
      ? [{ other, millis: roundTripMillis }]
      : []
  })
  return links.sort((a, b) => b.millis - a.millis)[0]
}

/** Which of the two timeouts a conditional update runs into hangs on the variant of Paxos. */
const ofConditionalUpdates =
  (name: 'write_request_timeout' | 'cas_contention_timeout'): Say =>
  (value, node, cluster) => {
    const isSecond = /^v2/i.test(knownValue(textSetting(node, 'paxos_variant')) ?? '')
    const trips = timeout(value, node, cluster)
    if (name === 'write_request_timeout')
      return isSecond || trips.length === 0
        ? trips
        : [...trips, 'A conditional update needs four of them at SERIAL, all within this time (paxos v1).']
    return isSecond
      ? [
          ...trips,
          'Prepare and propose of a conditional update need two of them at SERIAL, within this time (paxos v2).',
        ]
      : ['With paxos v1 a conditional update has to fit into write_request_timeout; this is for trying again.']
  }

/** Of one node, and what it takes to send it on; nothing where no load is declared. */
const streamLimit: Say = (_value, node, cluster) => {
  const datacenter = cluster?.datacenters.find(({ name }) => name === knownValue(node.location.datacenter))
  const time = cluster && datacenter && replacementTime(cluster, datacenter)
  if (!time || time.limitedBy === 'nothing known') return []
  const told = atLeastSeconds(time.atLeastSeconds)
  const load = sayTold({ value: time.bytes, unit: 'B', relation: 'about' })
  return [`Replacing a node of ${datacenter.name} (${load}, up to ${count(time.senders, 'sender')}) takes ${told}.`]
}

const consequences: { readonly [newestName: string]: Say } = {
  phi_convict_threshold: value => {
    const [silence, afterStart] = [seconds(convictionSeconds(value)), seconds(freshConvictionSeconds(value))]
    const others = [8, 10, 12].filter(other => other !== value)
    return [
      [
        `**${silence}** of silence until others take a node for down (${value} × ln 10 × 1 s between heartbeats)`,
        `just after a start twice that, ${afterStart}.`,
      ].join('; '),
      others.map(other => `${other}: ${seconds(convictionSeconds(other))}`).join(' · '),
    ]
  },
  num_tokens: tokensMean,
  max_hint_window: (value, node, cluster) => {
    const declared = (cluster?.declared ?? undefined)?.longestOutageMillis
    const missed = `A node that is down for longer than ${formatDuration(value)} misses writes until it is repaired.`
    if (!declared || !node) return [missed]
    const covered = declared.value <= value ? 'hints cover them' : 'what is written later than that needs a repair'
    return [missed, `foretell.yaml expects outages of up to ${formatDuration(declared.value)}: ${covered}.`]
  },
  hinted_handoff_throttle: (value, _node, cluster) => {
    const others = (cluster?.nodes.length ?? 0) - 1
    if (others < 2 || value === 0) return []
    const each = sayTold({ value: value / others, unit: 'B/s', relation: 'about' })
    const hour = cluster && worstHourOfHints(cluster)
    return [
      `Divided by the ${others} other nodes, lost ones too: **${each}** from each to a node that is back.`,
      hour
        ? `Hints of each hour without ${hour.lost} take ${atLeastSeconds(hour.backlog.deliverySeconds)} to deliver.`
        : '',
    ]
  },
  batchlog_replay_throttle: (value, _node, cluster) => {
    const nodes = cluster?.nodes.length ?? 0
    if (nodes < 2 || value === 0) return []
    const rate = batchReplayRate(value / 1024, nodes)
    return [
      rate === undefined
        ? `Divided by the ${nodes} nodes that is less than 1 KiB/s for each, which Cassandra takes for no limit.`
        : `Divided by the ${nodes} nodes, in whole KiB: ${sayTold({ value: rate, unit: 'B/s', relation: 'about' })} on each.`,
    ]
  },
  compaction_throughput: (value, node, cluster) => {
    const load = cluster?.datacenters.find(({ name }) => name === knownValue(node.location.datacenter))?.declared
      ?.loadBytes
    if (!load || value === 0) return []
    const pass = atLeastSeconds(load / value)
    return [
      `To write all data of a node once (${sayTold({ value: load, unit: 'B', relation: 'about' })}) takes ${pass}.`,
    ]
  },
  stream_throughput_outbound: streamLimit,
  entire_sstable_stream_throughput_outbound: streamLimit,
  read_request_timeout: timeout,
  write_request_timeout: ofConditionalUpdates('write_request_timeout'),
  range_request_timeout: timeout,
  counter_write_request_timeout: timeout,
  cas_contention_timeout: ofConditionalUpdates('cas_contention_timeout'),
  internode_tcp_connect_timeout: timeout,
  inter_dc_stream_throughput_outbound: (value, node, cluster) => {
    const here = knownValue(node.location.datacenter)
    const thin = cluster?.declared.links
      .filter(
        ({ between, rateBitsPerSecond }) => rateBitsPerSecond !== undefined && between.some(name => name === here),
      )
      .sort((a, b) => a.rateBitsPerSecond! - b.rateBitsPerSecond!)[0]
    if (!thin || value === 0) return []
    const share = Math.round((value * 800) / thin.rateBitsPerSecond!)
    const declared = `${trimNumber(thin.rateBitsPerSecond! / 1e6)} Mbit/s between ${thin.between.join(' and ')}`
    return [`${share} % of the declared ${declared}, from this node alone.`]
  },
}

/** Sentences that follow from a setting's value; none where the value or the facts are missing. */
export function consequencesOf(newestName: string, node: Node, cluster: Cluster | undefined): readonly string[] {
  const say = Object.hasOwn(consequences, newestName) ? consequences[newestName] : undefined
  const value =
    say && (newestName === 'num_tokens' ? knownValue(node.tokenCount) : knownValue(numberSetting(node, newestName)))
  if (!say || value === undefined) return []
  return say(value, node, cluster).filter(sentence => sentence !== '')
}

function seconds(value: number): string {
  return `${value.toFixed(1)} s`
}

/** Failures of a node in a century by which outages are counted: one in two years. */
const failures = 50

function tokensMean(value: number, node: Node, cluster: Cluster | undefined): readonly string[] {
  const datacenter = cluster?.datacenters.find(({ name }) => name === knownValue(node.location.datacenter))
  if (!datacenter || value < 1) return []
  const nodes = datacenter.nodes.length
  const known = cluster && factorIn(cluster, datacenter)
  const replicationFactor = known ?? 3
  if (nodes <= replicationFactor || replicationFactor < 2) return []
  const row = (tokens: number) => {
    const shape = { nodes, tokens, replicationFactor }
    const outages = outagesPerCentury(shape, failures)
    const cells = [
      tokens === value ? `**${tokens}**` : tokens,
      trimNumber(expectedNeighbours(shape)),
      outages < 10 ? Number(outages.toPrecision(2)) : trimNumber(outages),
    ]
    return `| ${cells.join(' | ')} |`
  }
  const tried = [...new Set([1, 4, 16, 256, value])].sort((a, b) => a - b)
  const assumed = known === undefined ? ' (assumed: no keyspace here says)' : ''
  return [
    `In ${datacenter.name}, ${count(nodes, 'node')}, ${replicationFactor} copies${assumed}, with random tokens:`,
    `| tokens | nodes that share ranges with one | outages in a century |\n|--:|--:|--:|\n${tried.map(row).join('\n')}`,
    'An outage: two such nodes are down at once. Each node fails once in two years, holds 300 GiB and is rebuilt with 12 MB/s from each neighbour, 125 MB/s at most (Lynch and Snyder 2018).',
  ]
}

/** The most copies that a keyspace keeps in a datacenter. */
function factorIn(cluster: Cluster, datacenter: Datacenter): number | undefined {
  const factors = cluster.keyspaces
    .filter(keyspace => !keyspace.isSystem)
    .flatMap(keyspace => {
      const { replication } = keyspace
      const total =
        replication.kind === 'simple'
          ? knownValue(replication.factor)?.total
          : factorsOf(keyspace)?.get(datacenter.name)?.total
      return total === undefined ? [] : [total]
    })
  return factors.length === 0 ? undefined : Math.max(...factors)
}
