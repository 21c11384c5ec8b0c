/**
 * Checks whether a repair cycle finishes before tombstones can be purged.
 *
 * A deletion that is written just after its range was validated is only propagated by the next repair of that range.
 * Units are bytes, seconds and bytes per second.
 */
import { isSeriesBefore } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'

export interface RepairCycle {
  readonly nodes: number
  readonly rf: number
  readonly bytesPerNode: number
  /** The bytes per second that one node validates. Undefined if unknown. */
  readonly validationRate: number | undefined
  readonly isSequential: boolean
  /** `nodetool repair -pr`, which repairs each range once instead of once per replica. */
  readonly primaryRange: boolean
}

/** Returns a lower bound for repairing one node after another, or undefined if the validation rate is unknown. */
export function estimateRepairCycleSeconds(cycle: RepairCycle): number | undefined {
  const { nodes, rf, bytesPerNode, validationRate, isSequential, primaryRange } = cycle
  if (!validationRate) return undefined
  const singlePassSeconds = (nodes * bytesPerNode) / rf / validationRate
  return singlePassSeconds * (primaryRange ? 1 : rf) * (isSequential ? rf : 1)
}

/**
 * Returns the maximum bytes per second that a node validates. That is the configured rate, which in 3.11 is also
 * limited by compaction_throughput (0 means unlimited), shared by all compactions.
 *
 * Source: CompactionManager.doValidationCompaction in 3.11. CassandraValidationIterator in 4.0 has no limiter.
 */
export function computeRepairValidationRate(
  series: VersionSeries,
  configuredRate: number | undefined,
  compactionThroughput: number | undefined,
): number | undefined {
  const throttled = isSeriesBefore(series, '4.0') && compactionThroughput ? compactionThroughput : undefined
  if (configuredRate === undefined || throttled === undefined) return configuredRate ?? throttled
  return Math.min(configuredRate, throttled)
}

export interface RepairMargin {
  /** The longest time that a deletion waits for its repair. */
  readonly maxWaitSeconds: number
  /** The remainder of gc_grace_seconds. Negative if the wait exceeds it. */
  readonly marginSeconds: number
  /**
   * `within margin` means that the cycle's duration is unknown, and that the schedule is safe if it fits in the margin.
   */
  readonly verdict: 'holds' | 'fails' | 'within margin'
}

/** A schedule is safe if the interval between starts plus the duration of a cycle is at most gc_grace_seconds. */
export function computeRepairMargin(
  intervalSeconds: number,
  gcGraceSeconds: number,
  cycleSeconds: number | undefined,
): RepairMargin {
  const maxWaitSeconds = intervalSeconds + (cycleSeconds ?? 0)
  const marginSeconds = gcGraceSeconds - maxWaitSeconds
  if (cycleSeconds === undefined)
    return { maxWaitSeconds, marginSeconds, verdict: marginSeconds > 0 ? 'within margin' : 'fails' }
  return { maxWaitSeconds, marginSeconds, verdict: marginSeconds >= 0 ? 'holds' : 'fails' }
}
