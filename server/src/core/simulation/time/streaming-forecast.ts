/** How long a datacenter is rebuilt, or a node replaced, at the very least: from the declared load and links. */
import { tunnelOverhead } from '../../analysis/network/tunnel-mtu.ts'
import {
  type StreamingTime,
  type StreamLimits,
  streamingTime,
  tunnelEfficiency,
} from '../../analysis/time/streaming-time.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'

export interface StreamingForecast extends StreamingTime {
  readonly senders: number
  /** Of all receivers together. */
  readonly bytes: number
  /** The datacenter that sends. */
  readonly from: string
}

/** Every node of the datacenter anew, from the best of the others; undefined without a declared load. */
export function rebuildTime(cluster: Cluster, datacenter: Datacenter): StreamingForecast | undefined {
  const load = datacenter.declared?.loadBytes
  if (load === undefined) return undefined
  const times = cluster.datacenters.flatMap(source => {
    if (source === datacenter || source.nodes.length === 0) return []
    const limits = limitsOf(source.nodes)
    if (!limits) return []
    const [senders, receivers] = [source.nodes.length, datacenter.nodes.length]
    const time = streamingTime({
      release: cluster.release.line,
      bytes: load * receivers,
      senders,
      receivers,
      betweenDatacenters: true,
      entireFraction: undefined,
      linkRate: linkRate(cluster, source.name, datacenter.name),
      interfaceRate: undefined,
      limits,
    })
    return [{ ...time, senders, bytes: load * receivers, from: source.name }]
  })
  // Any of them may be the source: only what holds for the quickest is certain.
  return times.length < cluster.datacenters.length - 1 ? undefined : quickest(times)
}

const quickest = (times: readonly StreamingForecast[]) =>
  times.length === 0 ? undefined : times.reduce((a, b) => (b.atLeastSeconds < a.atLeastSeconds ? b : a))

/** One node anew, from those that share its data; undefined without a declared load. */
export function replacementTime(cluster: Cluster, datacenter: Datacenter): StreamingForecast | undefined {
  const load = datacenter.declared?.loadBytes
  const limits = limitsOf(datacenter.nodes)
  if (load === undefined || !limits || datacenter.nodes.length < 2) return undefined
  const senders = sendersToReplacement(datacenter, mostCopies(cluster, datacenter.name))
  if (senders < 1) return undefined
  const time = streamingTime({
    release: cluster.release.line,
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
function sendersToReplacement({ nodes, racks, racksUnknown }: Datacenter, factor: number): number {
  const own = racks.length === factor && !racksUnknown ? Math.min(...racks.map(rack => rack.nodes.length)) : 1
  return nodes.length - own
}

/** Of the keyspaces that are no system's; 3 where none is described. */
export function mostCopies(cluster: Cluster, datacenter: string): number {
  const factors = cluster.keyspaces.flatMap(keyspace =>
    keyspace.isSystem ? [] : ([...(factorsOf(keyspace) ?? [])].find(([name]) => name === datacenter)?.[1].total ?? []),
  )
  return factors.length > 0 ? Math.max(...factors) : 3
}

/** The greatest of each limit: a bound holds for slower nodes all the same. Undefined where one is not known. */
function limitsOf(nodes: readonly Node[]): StreamLimits | undefined {
  const greatest = (name: string) => {
    const values = nodes.map(node => knownValue(numberSetting(node, name, 0)))
    if (values.includes(undefined)) return undefined
    return values.includes(0) ? 0 : Math.max(...(values as number[]))
  }
  const outbound = greatest('stream_throughput_outbound')
  const betweenDatacenters = greatest('inter_dc_stream_throughput_outbound')
  const entire = greatest('entire_sstable_stream_throughput_outbound')
  const entireBetweenDatacenters = greatest('entire_sstable_inter_dc_stream_throughput_outbound')
  if (outbound === undefined || betweenDatacenters === undefined) return undefined
  if (entire === undefined || entireBetweenDatacenters === undefined) return undefined
  return { outbound, betweenDatacenters, entire, entireBetweenDatacenters }
}

/** Bytes a second of payload on the declared link; through a tunnel less, where there are tunnels. */
export function linkRate(cluster: Cluster, one: string, other: string): number | undefined {
  const link = cluster.declared.links.find(
    ({ between: [a, b] }) => (a === one && b === other) || (a === other && b === one),
  )
  if (link?.rateBitsPerSecond === undefined) return undefined
  const isTunnelled = cluster.nodes.some(({ wireguard }) => wireguard.length > 0)
  const underlay = link.mtu ?? cluster.declared.underlayMtu?.value ?? 1500
  const overhead = tunnelOverhead(4)
  const efficiency = isTunnelled ? tunnelEfficiency(underlay - overhead, overhead) : 1
  return (link.rateBitsPerSecond / 8) * efficiency
}
