/**
 * How long it takes at least to stream data to a node that joins, is replaced, rebuilt, or leaves; who sends it, and
 * how much more the others hold afterwards. Bytes, seconds and bytes a second throughout.
 */
import { isSince } from '../../catalog/release.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'

/** Bytes a second that one sending node may emit; 0: no limit. */
export interface StreamLimits {
  readonly outbound: number
  readonly betweenDatacenters: number
  readonly entireSSTable: number
  readonly entireSSTableBetweenDatacenters: number
}

export interface StreamingJob {
  readonly version: VersionSeries
  /** Of all receivers together, compressed, as on disk. */
  readonly bytes: number
  readonly senders: number
  readonly receivers: number
  readonly betweenDatacenters: boolean
  /** The share that goes as whole sstables, 0 to 1; undefined: not known, and taken as it is quickest. */
  readonly entireFraction: number | undefined
  /** Bytes a second of payload; undefined: not known. */
  readonly linkRate: number | undefined
  /** Of one receiver. */
  readonly interfaceRate: number | undefined
  readonly limits: StreamLimits
}

export interface StreamingTime {
  readonly minSeconds: number
  readonly limitedBy: 'throttle' | 'link' | 'interface' | 'nothing known'
}

/** Source: StreamManager.StreamRateLimiter: one limiter a sending node, from 4.1 on another one for whole sstables. */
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
    const limit = pickLowerLimit(outboundLimit, betweenDatacenters ? interDcLimit : 0)
    return limit > 0 ? bytes / Math.max(1, senders) / limit : 0
  }
  const partialSeconds = computeSeconds(limits.outbound, limits.betweenDatacenters)
  if (!hasEntireSSTableThrottle(version)) return partialSeconds
  const entireSeconds = computeSeconds(limits.entireSSTable, limits.entireSSTableBetweenDatacenters)
  // Both limiters work at once: quickest is the share with which they end together.
  if (entireFraction === undefined)
    return entireSeconds === 0 ? 0 : (entireSeconds * partialSeconds) / (entireSeconds + partialSeconds)
  return Math.max((1 - entireFraction) * partialSeconds, entireFraction * entireSeconds)
}

/** Whether whole sstables have limits of their own. Source: StreamManager.getEntireSSTableRateLimiter. */
export const hasEntireSSTableThrottle = (series: VersionSeries): boolean => isSince(series, '4.1')

/** The lower of two limits, of which 0 is none. */
export function pickLowerLimit(a: number, b: number): number {
  return a === 0 || b === 0 ? Math.max(a, b) : Math.min(a, b)
}

export interface DatacenterLayout {
  readonly racks: number
  readonly nodesPerRack: number
  readonly rf: number
}

export type StreamingOperation = 'bootstrap' | 'replace' | 'rebuild' | 'decommission'

/**
 * How many nodes send at the most. A joining node has each range from the one that gives it up: with as many racks as
 * copies a node of its own rack. `sourceNodes`: of the datacenter that a rebuild is fed from.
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
 * Bytes on each node that takes over from `removed` nodes of one rack; undefined when nobody is left who could. With as
 * many racks as copies only the rack's other nodes take over.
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

/** Share of payload in the full segments of a tunnel: TCP with or without timestamps over IPv4, around it WireGuard. */
export function computeTunnelEfficiency(mtu: number, overhead: number, timestamps = true): number {
  return (mtu - (timestamps ? 52 : 40)) / (mtu + overhead)
}

/**
 * Bytes a second that writes put on a link, at least: one copy goes to each other datacenter, whatever its factor.
 *
 * Source: StorageProxy.sendMessagesToNonlocalDC.
 */
export function computeWriteTraffic(writesPerSecond: number, mutationBytes: number, efficiency: number): number {
  return (writesPerSecond * mutationBytes) / efficiency
}
