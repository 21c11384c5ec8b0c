/** The range of values that Cassandra accepts for a numeric setting at startup. */
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'

/** Units that bounds are said in, in milliseconds, bytes or bytes a second. */
export const rangeUnitSizes = {
  ms: 1,
  KiB: 1024,
  MiB: 1048576,
  GiB: 1073741824,
  'MiB/s': 1048576,
  'Mbit/s': 125000,
} as const

export type RangeUnit = keyof typeof rangeUnitSizes

export interface SettingRange {
  /** Newest name. */
  readonly setting: string
  readonly series: readonly VersionSeries[]
  /** Least and greatest value that are taken: milliseconds, bytes, bytes a second or a plain number. */
  readonly min?: number
  readonly max?: number
  /** The value must be greater than this. */
  readonly above?: number
  /** And smaller than this. */
  readonly below?: number
  /** A value that is taken although it lies outside. */
  readonly alsoValid?: number
  /** Compared as single-precision numbers. */
  readonly isFloat?: true
  /** What the bounds are said in; plain numbers without it. */
  readonly unit?: RangeUnit
}
