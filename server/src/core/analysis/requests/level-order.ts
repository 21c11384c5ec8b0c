/** The strength of consistency levels, the order in which reports list them, and those that they show by default. */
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

/** Roughly how many replicas a level waits for. */
export const levelStrengths: { readonly [L in ConsistencyLevel]: number } = {
  ANY: 0,
  LOCAL_ONE: 1,
  ONE: 1,
  TWO: 3,
  THREE: 4,
  LOCAL_QUORUM: 5,
  LOCAL_SERIAL: 5,
  QUORUM: 6,
  SERIAL: 6,
  EACH_QUORUM: 7,
  ALL: 8,
}

/** Negative if the new level is weaker. */
export const compareLevels = ({ level, to }: Readonly<Record<'level' | 'to', ConsistencyLevel>>): number =>
  levelStrengths[to] - levelStrengths[level]
