/**
 * Hints of an outage: how many bytes coordinators store, when they stop, and how long it takes to deliver them. Bytes,
 * seconds and bytes a second throughout.
 */
import { isSince } from '../../catalog/release.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { computeConvictionSeconds } from '../failure/failure-detection.ts'

/** Around the mutation in a file of hints: size, two checksums, time of creation; gc_grace_seconds as a vint. */
const hintOverheadBytes = 4 + 4 + 8 + 4

/** A page of hints is sent, and all of its answers awaited, before the next one. Source: HintsReader.PAGE_SIZE. */
const pageBytes = 512 * 1024

/** Source: Hint.Serializer, HintsBuffer.ENTRY_OVERHEAD_SIZE; measured: 1042 bytes of mutation, 1065 of hint. */
export function computeHintBytes(mutationBytes: number, gcGraceSeconds: number): number {
  return mutationBytes + hintOverheadBytes + countVintBytes(gcGraceSeconds)
}

/** Seven bits in the first byte, seven more with each further one. Source: VIntCoding.computeUnsignedVIntSize. */
function countVintBytes(value: number): number {
  let bytes = 1
  for (let limit = 128; value >= limit && bytes < 9; limit *= 128) bytes++
  return bytes
}

export interface HintSettings {
  /** hinted_handoff_throttle, bytes a second; 0: no limit. */
  readonly throttle: number
  /** max_hints_delivery_threads. */
  readonly threads: number
  /** max_hint_window, seconds. */
  readonly window: number
  /** max_hints_size_per_host, bytes; 0: no cap. */
  readonly sizePerHost: number
  /** hint_window_persistent_enabled; false where the release has no such setting. */
  readonly windowIsPersistent: boolean
  readonly enabled: boolean
  readonly phiConvictThreshold: number
}

/** One coordinator, and what it cannot write to while the outage lasts. */
export interface HintedOutage {
  readonly version: VersionSeries
  /** Bytes of hints that it stores in a second, for each lost node. */
  readonly targetRates: readonly number[]
  /** All endpoints of the ring, dead ones included. */
  readonly endpoints: number
  readonly outageSeconds: number
  /** Between it and what was lost. */
  readonly roundTripMillis: number
  readonly settings: HintSettings
}

/** The throttle; or the round trip, for a page is sent and its answers awaited before the next one. */
export type DeliveryLimit = 'throttle' | 'round trip' | 'nothing known'

/** Seconds after the loss. `until` at the earliest: deliveries may take longer. */
export interface HintBlackout {
  readonly from: number
  readonly until: number
}

/** What one coordinator has to deliver once the nodes are back. */
export interface HintBacklog {
  /** Seconds for which hints are stored, from the first timeout on. */
  readonly hintedSeconds: number
  /** Some write of the outage has no hint. */
  readonly needsRepair: boolean
  /** For all lost nodes together. */
  readonly bytes: number
  /** The most for one of them. */
  readonly bytesPerTarget: number
  /** Seconds until the cap is reached; missing when it is not. */
  readonly capReachedSeconds?: number
  /** Bytes a second to one node; undefined: nothing known limits it. */
  readonly rate: number | undefined
  readonly limitedBy: DeliveryLimit
  /** At least; from the first page on, which is sent up to 20 s after the node is seen again. */
  readonly deliverySeconds: number
  /** When after the loss a second one is not hinted; missing when it always is. */
  readonly blackout?: HintBlackout
}

/** Whether the release has a cap for each target. Source: max_hints_size_per_host, HintsStore.getTotalFileSize. */
const hasHintSizeLimit = (series: VersionSeries): boolean => isSince(series, '4.1')

/**
 * What one outage leaves behind on a coordinator. Every lost replica has a hint of its own.
 *
 * Source: StorageProxy.shouldHint, HintsDispatchExecutor.DispatchHintsTask.
 */
export function estimateHintBacklog(outage: HintedOutage): HintBacklog {
  const { version, outageSeconds, settings } = outage
  // Hints begin with the first timeout, the window with the conviction.
  const maxHintedSeconds = settings.window + computeConvictionSeconds(settings.phiConvictThreshold)
  const hintedSeconds = Math.min(outageSeconds, maxHintedSeconds)
  const cap = hasHintSizeLimit(version) && settings.sizePerHost > 0 ? settings.sizePerHost : Number.POSITIVE_INFINITY
  const rates = settings.enabled ? outage.targetRates : []
  const targetBytes = rates.map(bytes => Math.min(bytes * hintedSeconds, cap)).sort((a, b) => b - a)
  const maxRate = Math.max(0, ...rates)
  const capReached = maxRate * hintedSeconds > cap
  const { rate, limitedBy } = computeHintDeliveryRate(outage)
  const deliverySeconds = rate === undefined ? 0 : boundBusiestThread(targetBytes, settings.threads) / rate
  const bytesPerTarget = targetBytes[0] ?? 0
  const lastNodeSeconds = rate === undefined ? 0 : bytesPerTarget / rate
  const blackout = findHintBlackout(outage, { hintedSeconds, deliverySeconds, lastNodeSeconds })
  return {
    hintedSeconds,
    needsRepair: !settings.enabled || outageSeconds > maxHintedSeconds || capReached,
    bytes: targetBytes.reduce((sum, bytes) => sum + bytes, 0),
    bytesPerTarget,
    ...(capReached ? { capReachedSeconds: cap / maxRate } : {}),
    rate,
    limitedBy,
    deliverySeconds,
    ...(blackout ? { blackout } : {}),
  }
}

/** Bytes a second of one coordinator to one node. The throttle is divided by all other endpoints, dead ones too. */
export function computeHintDeliveryRate({
  endpoints,
  roundTripMillis,
  settings,
}: Pick<HintedOutage, 'endpoints' | 'roundTripMillis'> & {
  readonly settings: Pick<HintSettings, 'throttle'>
}): Pick<HintBacklog, 'rate' | 'limitedBy'> {
  const throttled = settings.throttle > 0 ? settings.throttle / Math.max(1, endpoints - 1) : Number.POSITIVE_INFINITY
  const paged = roundTripMillis > 0 ? (pageBytes * 1000) / roundTripMillis : Number.POSITIVE_INFINITY
  const rate = Math.min(throttled, paged)
  if (!Number.isFinite(rate)) return { rate: undefined, limitedBy: 'nothing known' }
  return { rate, limitedBy: throttled <= paged ? 'throttle' : 'round trip' }
}

/**
 * One thread serves one target until its end: of the first k × threads + 1 targets some thread has k + 1, each no
 * smaller than the last of them. `targets`: descending.
 */
function boundBusiestThread(targets: readonly number[], threads: number): number {
  let maxBytes = 0
  for (let index = 0, targetCount = 1; index < targets.length; index += Math.max(1, threads), targetCount++)
    maxBytes = Math.max(maxBytes, targetCount * targets[index]!)
  return maxBytes
}

/** When the files that wait for delivery grow older than the window. */
interface DeliveryTimes {
  readonly hintedSeconds: number
  readonly deliverySeconds: number
  /** Of the last node that is served. */
  readonly lastNodeSeconds: number
}

/**
 * While a file of hints older than the window waits for a node, that node gets no new hints: a second loss is not
 * hinted at all. The oldest file waits until its node's turn; from then on files go in the order in which they were
 * written. Measured with 4.1.10: 0 hints of 3,000 writes.
 *
 * Source: StorageProxy.shouldHint, HintsStore.findOldestHintTimestamp.
 */
function findHintBlackout(
  { outageSeconds, settings }: HintedOutage,
  { hintedSeconds, deliverySeconds, lastNodeSeconds }: DeliveryTimes,
): HintBlackout | undefined {
  const { window, windowIsPersistent } = settings
  if (!windowIsPersistent || lastNodeSeconds === 0) return undefined
  const end = outageSeconds + deliverySeconds
  const lastNodeStart = end - lastNodeSeconds
  // In a second of its delivery the oldest hint that is left gets younger by so much, and older by one.
  const catchUp = hintedSeconds / lastNodeSeconds
  const startsExpired = lastNodeStart > window
  const crossing = catchUp === 1 ? end : (lastNodeStart * catchUp - window) / (catchUp - 1)
  if (startsExpired)
    return { from: Math.max(window, outageSeconds), until: catchUp > 1 ? Math.min(end, crossing) : end }
  return catchUp < 1 && crossing < end ? { from: crossing, until: end } : undefined
}

/**
 * Bytes a second with which a node replays logged batches whose coordinator was lost; undefined: no limit. More
 * endpoints than KiB divide to 0, which is none either.
 *
 * Source: BatchlogManager.setRate.
 */
export function computeBatchReplayRate(throttleKibibytes: number, endpoints: number): number | undefined {
  const kibibytes = Math.trunc(throttleKibibytes / Math.max(1, endpoints))
  return kibibytes > 0 ? kibibytes * 1024 : undefined
}

/** Seconds between two looks at the batchlog. Source: BatchlogManager.REPLAY_INTERVAL. */
export const batchReplayIntervalSeconds = 10

/** Seconds until a batch counts as left behind. Source: BatchlogManager.getBatchlogTimeout. */
export function computeBatchReplayAge(writeTimeoutMillis: number): number {
  return (2 * writeTimeoutMillis) / 1000
}
