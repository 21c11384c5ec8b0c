/** How long a datacenter is rebuilt, or a node replaced, at the very least: from the declared load and links. */
import { getTunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import {
  computeTunnelEfficiency,
  estimateStreamingTime,
  type StreamingTime,
  type StreamLimits,
} from '../../analysis/time/streaming-time.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'

export interface StreamingForecast extends StreamingTime {
  readonly senders: number
  /** Of all receivers together. */
  readonly bytes: number
  /** The datacenter that sends. */
  readonly from: string
}

/** Every node of the datacenter anew, from the best of the others; undefined without a declared load. */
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
  // Any of them may be the source: only what holds for the quickest is certain.
  return times.length < cluster.datacenters.length - 1 ? undefined : findFastest(times)
}

const findFastest = (times: readonly StreamingForecast[]) =>
  times.length === 0 ? undefined : times.reduce((a, b) => (b.minSeconds < a.minSeconds ? b : a))

/** One node anew, from those that share its data; undefined without a declared load. */
export function forecastReplacement(cluster: Cluster, datacenter: Datacenter): StreamingForecast | undefined {
  const load = datacenter.config?.loadBytes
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

/** With as many racks as copies the nodes of a rack share no data: the others of the smallest one are most. */
function countReplacementSenders({ nodes, racks, racksUnknown }: Datacenter, rf: number): number {
  const excluded = racks.length === rf && !racksUnknown ? Math.min(...racks.map(rack => rack.nodes.length)) : 1
  return nodes.length - excluded
}

/** Of the keyspaces that are no system's; 3 where none is described. */
export function getMaxReplicationFactor(cluster: Cluster, datacenter: string): number {
  const factors = cluster.keyspaces.flatMap(keyspace =>
    keyspace.isSystem
      ? []
      : ([...(getReplicationFactors(keyspace) ?? [])].find(([name]) => name === datacenter)?.[1].total ?? []),
  )
  return factors.length > 0 ? Math.max(...factors) : 3
}

/** The greatest of each limit: a bound holds for slower nodes all the same. Undefined where one is not known. */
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

/** Bytes a second of payload on the declared link; through a tunnel less, where there are tunnels. */
export function findLinkPayloadRate(cluster: Cluster, from: string, to: string): number | undefined {
  const link = cluster.config.links.find(({ between: [a, b] }) => (a === from && b === to) || (a === to && b === from))
  if (link?.rateBitsPerSecond === undefined) return undefined
  const isTunneled = cluster.nodes.some(({ wireguard }) => wireguard.length > 0)
  const underlayMtu = link.mtu ?? cluster.config.underlayMtu?.value ?? 1500
  const overhead = getTunnelOverhead(4)
  const efficiency = isTunneled ? computeTunnelEfficiency(underlayMtu - overhead, overhead) : 1
  return (link.rateBitsPerSecond / 8) * efficiency
}
