/**
 * An estimate for a cluster: its value, its precision, the limiting factor, and the inputs and assumptions behind it.
 */
import { type Estimate, formatEstimate } from '../../format/estimate.ts'

/** An estimate with everything that a reader needs to recompute it. */
export interface DerivedEstimate extends Estimate {
  readonly title: string
  /** The formatted value with its precision, such as `at least 11 hours`. */
  readonly told: string
  /** The formula, in terms of the keys of `inputs`. */
  readonly formula: string
  readonly inputs: Readonly<Record<string, string>>
  /** The Cassandra classes and members that the formula is based on. */
  readonly source: string
  readonly limitedBy: string
  readonly assuming: readonly string[]
}

export interface ClusterEstimate extends DerivedEstimate {
  /**
   * The kind of estimate. `latencyFloor` is a minimum latency, and `repairOwed` is the time after which a repair is
   * needed.
   */
  readonly what:
    | 'latencyFloor'
    | 'hintsStored'
    | 'hintDelivery'
    | 'hintsFull'
    | 'extraLoad'
    | 'streaming'
    | 'repairOwed'
  /** For hints, the length of the outage that the estimate is for. */
  readonly outageSeconds?: number
  readonly keyspace?: string
  readonly datacenter?: string
  /** For `extraLoad`, the nodes that receive the extra load. */
  readonly nodes?: readonly string[]
  /** For `extraLoad`, set if the value is the average of those nodes, because their tokens are unknown. */
  readonly isMean?: true
}

export function createEstimate(value: number, unit: Estimate['unit'], relation: Estimate['relation']) {
  return { value, unit, relation, told: formatEstimate({ value, unit, relation }) }
}

/** The source of each formula in Cassandra's code. `npm run conformance -- sources` looks them up. */
export const formulaSources = {
  storedHints: 'Cassandra: StorageProxy.shouldHint, HintsBuffer.ENTRY_OVERHEAD_SIZE',
  deliveredHints: 'Cassandra: HintsDispatchExecutor.DispatchHintsTask, HintsReader.PAGE_SIZE',
  reads: 'Cassandra: ConsistencyLevel.blockFor, AbstractReadExecutor.getReadExecutor',
  rounds: 'Cassandra: ConsistencyLevel.blockFor, StorageProxy.cas',
  remoteWrites: 'Cassandra: StorageProxy.sendMessagesToNonlocalDC',
} as const
