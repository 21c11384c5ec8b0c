/** A number that is foretold of a cluster: what it is, how it holds, what limits it and what it rests on. */
import { type Estimate, formatEstimate } from '../../format/told-number.ts'

/** With all that a person needs to work it out again. */
export interface DerivedEstimate extends Estimate {
  readonly title: string
  /** With its relation: `at least 11 h`. */
  readonly told: string
  /** In the names of the inputs. */
  readonly formula: string
  readonly inputs: Readonly<Record<string, string>>
  /** Classes and members of Cassandra. */
  readonly source: string
  readonly limitedBy: string
  readonly assuming: readonly string[]
}

export interface ClusterEstimate extends DerivedEstimate {
  readonly what:
    | 'latencyFloor'
    | 'hintsStored'
    | 'hintDelivery'
    | 'hintsFull'
    | 'extraLoad'
    | 'streaming'
    | 'repairOwed'
  readonly keyspace?: string
  readonly datacenter?: string
  /** Of extra load: who has it. */
  readonly nodes?: readonly string[]
}

export function createEstimate(value: number, unit: Estimate['unit'], relation: Estimate['relation']) {
  return { value, unit, relation, told: formatEstimate({ value, unit, relation }) }
}

/** Where each formula is read; `npm run conformance:sources` looks them up. */
export const formulaSources = {
  storedHints: 'Cassandra: StorageProxy.shouldHint, HintsBuffer.ENTRY_OVERHEAD_SIZE',
  deliveredHints: 'Cassandra: HintsDispatchExecutor.DispatchHintsTask, HintsReader.PAGE_SIZE',
  reads: 'Cassandra: ConsistencyLevel.blockFor, AbstractReadExecutor.getReadExecutor',
  rounds: 'Cassandra: ConsistencyLevel.blockFor, StorageProxy.cas',
  remoteWrites: 'Cassandra: StorageProxy.sendMessagesToNonlocalDC',
} as const
