/**
 * Whether repairs come round before tombstones go: a deletion written just after its range was validated is carried by
 * the next repair of that range only. Bytes, seconds and bytes a second throughout.
 */
import { isBefore } from '../../catalog/release.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'

export interface RepairCycle {
  readonly nodes: number
  readonly rf: number
  readonly bytesPerNode: number
  /** Of one node, bytes a second; undefined: not known. */
  readonly validationRate: number | undefined
  readonly isSequential: boolean
  /** `nodetool repair -pr`: each range once, not once for each of its replicas. */
  readonly primaryRange: boolean
}

/** At least, node after node; undefined when nobody says how fast a node validates. */
export function estimateRepairCycleSeconds(cycle: RepairCycle): number | undefined {
  const { nodes, rf, bytesPerNode, validationRate, isSequential, primaryRange } = cycle
  if (!validationRate) return undefined
  const singlePassSeconds = (nodes * bytesPerNode) / rf / validationRate
  return singlePassSeconds * (primaryRange ? 1 : rf) * (isSequential ? rf : 1)
}

/**
 * The most that a node validates in a second: what is declared, in 3.11 also not above compaction_throughput (0: no
 * limit), which all compactions share.
 *
 * Source: 3.11 CompactionManager.doValidationCompaction; 4.0 CassandraValidationIterator has no limiter.
 */
export function computeValidationRate(
  series: VersionSeries,
  configuredRate: number | undefined,
  compactionThroughput: number | undefined,
): number | undefined {
  const throttled = isBefore(series, '4.0') && compactionThroughput ? compactionThroughput : undefined
  if (configuredRate === undefined || throttled === undefined) return configuredRate ?? throttled
  return Math.min(configuredRate, throttled)
}

export interface RepairMargin {
  /** The longest that a deletion waits for its repair. */
  readonly maxWaitSeconds: number
  /** What is left of gc_grace_seconds, or is missing. */
  readonly marginSeconds: number
  /** `within margin`: the length of a cycle is not known; it holds if that is no longer than the margin. */
  readonly verdict: 'holds' | 'fails' | 'within margin'
}

/** Safe if the interval, start to start, and the duration of a cycle are together not above gc_grace_seconds. */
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
