/**
 * Streaming estimates for bootstrap, replace, rebuild and decommission: the minimum duration, the number of senders,
 * and the data on the remaining nodes afterward. Units are bytes, seconds and bytes per second.
 */
import { isSince } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'

/** The throttles of one sending node, in bytes per second. 0 means unlimited. */
export interface StreamLimits {
  readonly outbound: number
  readonly betweenDatacenters: number
  readonly entireSSTable: number
  readonly entireSSTableBetweenDatacenters: number
}

export interface StreamingJob {
  readonly version: VersionSeries
  /** The total for all receivers, compressed as on disk. */
  readonly bytes: number
  readonly senders: number
  readonly receivers: number
  readonly betweenDatacenters: boolean
  /** The share that is streamed as entire SSTables, 0 to 1. If undefined, the fastest share is assumed. */
  readonly entireFraction: number | undefined
  /** The payload rate of the link, in bytes per second. Undefined if unknown. */
  readonly linkRate: number | undefined
  /** The rate of one receiver's network interface. */
  readonly interfaceRate: number | undefined
  readonly limits: StreamLimits
}

export interface StreamingTime {
  readonly minSeconds: number
  readonly limitedBy: 'throttle' | 'link' | 'interface' | 'nothing known'
}

/**
 * Returns a lower bound on the duration, and the bottleneck. Each sending node has one rate limiter, and since 4.1 a
 * second one for entire SSTables. Source: StreamManager.StreamRateLimiter.
 */
export function estimateStreamingTime(job: StreamingJob): StreamingTime {
  const { bytes, receivers, linkRate, interfaceRate } = job
  const bounds = [
    { limitedBy: 'throttle', seconds: computeThrottledSeconds(job) },
    { limitedBy: 'link', seconds: linkRate ? bytes / linkRate : 0 },
    { limitedBy: 'interface', seconds: interfaceRate ? bytes / Math.max(1, receivers) / interfaceRate : 0 },
  ] as const
  const longest = bounds.reduce((slowest, bound) => (bound.seconds > slowest.seconds ? bound : slowest))
  return {
    minSeconds: longest.seconds,
    limitedBy: longest.seconds > 0 ? longest.limitedBy : 'nothing known',
  }
}

function computeThrottledSeconds({
  version,
  bytes,
  senders,
  betweenDatacenters,
  entireFraction,
  limits,
}: StreamingJob): number {
  const computeSeconds = (outboundLimit: number, interDcLimit: number) => {
    const limit = pickLowerNonZeroLimit(outboundLimit, betweenDatacenters ? interDcLimit : 0)
    return limit > 0 ? bytes / Math.max(1, senders) / limit : 0
  }
  const partialSeconds = computeSeconds(limits.outbound, limits.betweenDatacenters)
  if (!hasEntireSSTableThrottle(version)) return partialSeconds
  const entireSeconds = computeSeconds(limits.entireSSTable, limits.entireSSTableBetweenDatacenters)
  // Both limiters run in parallel, so the fastest share is the one with which both finish together.
  if (entireFraction === undefined)
    return entireSeconds === 0 ? 0 : (entireSeconds * partialSeconds) / (entireSeconds + partialSeconds)
  return Math.max((1 - entireFraction) * partialSeconds, entireFraction * entireSeconds)
}

/** Returns whether entire SSTables have their own throttles. Source: StreamManager.getEntireSSTableRateLimiter. */
export const hasEntireSSTableThrottle = (series: VersionSeries): boolean => isSince(series, '4.1')

/** Returns the lower of two limits, where 0 means unlimited. */
export function pickLowerNonZeroLimit(a: number, b: number): number {
  return a === 0 || b === 0 ? Math.max(a, b) : Math.min(a, b)
}

export interface DatacenterLayout {
  readonly racks: number
  readonly nodesPerRack: number
  readonly rf: number
}

export type StreamingOperation = 'bootstrap' | 'replace' | 'rebuild' | 'decommission'

/**
 * Returns the maximum number of nodes that send data. A joining node gets each range from the node that gives it up,
 * which is in its own rack if there are as many racks as replicas. `sourceNodes` is the size of a rebuild's source
 * datacenter.
 *
 * Source: RangeStreamer, with strict consistency.
 */
export function countMaxSenders(
  operation: StreamingOperation,
  { racks, nodesPerRack, rf }: DatacenterLayout,
  { tokensPerNode, sourceNodes }: { readonly tokensPerNode: number; readonly sourceNodes: number },
): number {
  const nodes = racks * nodesPerRack
  const hasOneReplicaPerRack = racks === rf
  switch (operation) {
    case 'decommission':
      return 1
    case 'rebuild':
      return sourceNodes
    case 'replace':
      return hasOneReplicaPerRack ? nodes - nodesPerRack : nodes - 1
    case 'bootstrap': {
      const senders = hasOneReplicaPerRack ? nodesPerRack : nodes
      return tokensPerNode === 1 ? Math.min(senders, rf) : senders
    }
  }
}

/**
 * Returns the bytes on each node that takes over from `removed` nodes of one rack, or undefined if too few nodes
 * remain. With as many racks as replicas, only the other nodes of that rack take over.
 */
export function computeBytesAfterRemoval(
  { racks, nodesPerRack, rf }: DatacenterLayout,
  bytesPerNode: number,
  removed: number,
): number | undefined {
  const sharing = racks === rf ? nodesPerRack : racks * nodesPerRack
  const needed = racks === rf ? 1 : rf
  return sharing - removed < needed ? undefined : (bytesPerNode * sharing) / (sharing - removed)
}

/**
 * Returns the share of payload in a tunnel's full segments: TCP over IPv4, with or without timestamps, inside
 * WireGuard.
 */
export function computeTunnelEfficiency(mtu: number, overhead: number, timestamps = true): number {
  return (mtu - (timestamps ? 52 : 40)) / (mtu + overhead)
}

/**
 * Returns the minimum bytes per second that writes put on a link. Each write is sent once to each remote datacenter,
 * regardless of its RF.
 *
 * Source: StorageProxy.sendMessagesToNonlocalDC.
 */
export function computeWriteTraffic(writesPerSecond: number, mutationBytes: number, efficiency: number): number {
  return (writesPerSecond * mutationBytes) / efficiency
}
