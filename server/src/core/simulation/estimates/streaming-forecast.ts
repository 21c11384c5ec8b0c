/**
 * Computes lower bounds for the time to rebuild a datacenter or replace a node, from the load and the links that
 * foretell.yaml declares.
 */

import {
  computeTunnelEfficiency,
  estimateStreamingTime,
  type StreamingTime,
  type StreamLimits,
} from '../../analysis/estimates/streaming-time.ts'
import { getTunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { hasAllRacks } from '../../model/cluster/knowledge.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'

export interface StreamingForecast extends StreamingTime {
  readonly senders: number
  /** The total for all receivers. */
  readonly bytes: number
  /** The source datacenter. */
  readonly from: string
}

/**
 * Forecasts the rebuild of every node of a datacenter from the fastest other datacenter. Returns undefined if no load
 * is declared.
 */
export function forecastRebuild(cluster: Cluster, datacenter: Datacenter): StreamingForecast | undefined {
  const load = datacenter.config?.loadBytes
  if (load === undefined) return undefined
  const times = cluster.datacenters.flatMap(source => {
    if (source === datacenter || source.nodes.length === 0) return []
    const limits = findStreamLimits(source.nodes)
    if (!limits) return []
    const [senders, receivers] = [source.nodes.length, datacenter.nodes.length]
    const time = estimateStreamingTime({
      version: cluster.version.series,
      bytes: load * receivers,
      senders,
      receivers,
      betweenDatacenters: true,
      entireFraction: undefined,
      linkRate: findLinkPayloadRate(cluster, source.name, datacenter.name),
      interfaceRate: undefined,
      limits,
    })
    return [{ ...time, senders, bytes: load * receivers, from: source.name }]
  })
  // Any other datacenter may be the source, so only the bound for the fastest one is certain.
  return times.length < cluster.datacenters.length - 1 ? undefined : findFastest(times)
}

const findFastest = (times: readonly StreamingForecast[]) =>
  times.length === 0 ? undefined : times.reduce((a, b) => (b.minSeconds < a.minSeconds ? b : a))

/**
 * Forecasts the replacement of one node, streamed from the nodes that share its data. Returns undefined if no load is
 * declared.
 */
export function forecastReplacement(
  cluster: Cluster,
  datacenter: Datacenter,
  load = datacenter.config?.loadBytes,
): StreamingForecast | undefined {
  const limits = findStreamLimits(datacenter.nodes)
  if (load === undefined || !limits || datacenter.nodes.length < 2) return undefined
  const senders = countReplacementSenders(datacenter, getMaxReplicationFactor(cluster, datacenter.name))
  if (senders < 1) return undefined
  const time = estimateStreamingTime({
    version: cluster.version.series,
    bytes: load,
    senders,
    receivers: 1,
    betweenDatacenters: false,
    entireFraction: undefined,
    linkRate: undefined,
    interfaceRate: undefined,
    limits,
  })
  return { ...time, senders, bytes: load, from: datacenter.name }
}

/**
 * Returns the maximum number of nodes that stream to a replacement. If the number of racks equals the replication
 * factor, the nodes of a rack share no data, so the maximum is the number of nodes outside the smallest rack.
 */
function countReplacementSenders({ cluster, name, nodes, racks }: Datacenter, rf: number): number {
  const excluded =
    racks.length === rf && hasAllRacks(cluster, name) ? Math.min(...racks.map(rack => rack.nodes.length)) : 1
  return nodes.length - excluded
}

/** Returns the highest replication factor of any user keyspace in a datacenter, or 3 if none is known. */
export function getMaxReplicationFactor(cluster: Cluster, datacenter: string): number {
  const factors = cluster.keyspaces.flatMap(keyspace =>
    keyspace.isSystem
      ? []
      : ([...(getReplicationFactors(keyspace) ?? [])].find(([name]) => name === datacenter)?.[1].total ?? []),
  )
  return factors.length > 0 ? Math.max(...factors) : 3
}

/**
 * Returns the highest value of each streaming limit, so that the lower bound also holds for slower nodes. Returns
 * undefined if any limit is unknown.
 */
function findStreamLimits(nodes: readonly Node[]): StreamLimits | undefined {
  const findHighest = (name: string) => {
    const values = nodes.map(node => knownValue(getNumberSetting(node, name, 0)))
    if (values.includes(undefined)) return undefined
    return values.includes(0) ? 0 : Math.max(...(values as number[]))
  }
  const outbound = findHighest('stream_throughput_outbound')
  const betweenDatacenters = findHighest('inter_dc_stream_throughput_outbound')
  const entireSSTable = findHighest('entire_sstable_stream_throughput_outbound')
  const entireSSTableBetweenDatacenters = findHighest('entire_sstable_inter_dc_stream_throughput_outbound')
  if (outbound === undefined || betweenDatacenters === undefined) return undefined
  if (entireSSTable === undefined || entireSSTableBetweenDatacenters === undefined) return undefined
  return { outbound, betweenDatacenters, entireSSTable, entireSSTableBetweenDatacenters }
}

/**
 * Returns the payload rate of a declared link in bytes per second. If the cluster uses WireGuard, the tunnel overhead
 * is deducted.
 */
export function findLinkPayloadRate(cluster: Cluster, from: string, to: string): number | undefined {
  const link = cluster.config.links.find(({ between: [a, b] }) => (a === from && b === to) || (a === to && b === from))
  if (link?.rateBitsPerSecond === undefined) return undefined
  const isTunneled = cluster.nodes.some(({ wireguard }) => wireguard.length > 0)
  const underlayMtu = link.mtu ?? cluster.config.underlayMtu?.value ?? 1500
  const overhead = getTunnelOverhead(4)
  const efficiency = isTunneled ? computeTunnelEfficiency(underlayMtu - overhead, overhead) : 1
  return (link.rateBitsPerSecond / 8) * efficiency
}
