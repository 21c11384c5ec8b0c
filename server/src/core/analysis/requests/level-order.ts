/** The order in which reports list consistency levels, and the levels that they show by default. */
import type { ConsistencyLevel } from './consistency-level.ts'

/** From the level that needs the fewest replicas to the one that needs the most, then the serial ones. */
export const consistencyLevelOrder: readonly ConsistencyLevel[] = [
  'ANY',
  'ONE',
  'LOCAL_ONE',
  'TWO',
  'THREE',
  'LOCAL_QUORUM',
  'QUORUM',
  'EACH_QUORUM',
  'ALL',
  'LOCAL_SERIAL',
  'SERIAL',
]

/**
 * Lists the levels that reports show by default. EACH_QUORUM is left out for a single datacenter, where it equals
 * QUORUM.
 */
export function listCommonLevels(datacenterCount: number): readonly ConsistencyLevel[] {
  return ['LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', ...(datacenterCount > 1 ? (['EACH_QUORUM'] as const) : []), 'ALL']
}
