/** The range of values that Cassandra accepts for a numeric setting at startup. */
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'

/** The units in which messages show bounds, with their sizes in milliseconds, bytes or bytes per second. */
export const settingRangeUnitSizes = {
  ms: 1,
  KiB: 1024,
  MiB: 1048576,
  GiB: 1073741824,
  'MiB/s': 1048576,
  'Mbit/s': 125000,
} as const

export type SettingRangeUnit = keyof typeof settingRangeUnitSizes

export interface SettingRange {
  /** The newest name of the setting. */
  readonly setting: string
  readonly series: readonly VersionSeries[]
  /** Inclusive bounds, in milliseconds, bytes or bytes per second, or as plain numbers. */
  readonly min?: number
  readonly max?: number
  /** An exclusive lower bound. */
  readonly above?: number
  /** An exclusive upper bound. */
  readonly below?: number
  /** A value that is valid even though it is outside the bounds. */
  readonly alsoValid?: number
  /** Cassandra compares the values as single-precision floats. */
  readonly isFloat?: true
  /** The unit in which messages show the bounds. Omitted for plain numbers. */
  readonly unit?: SettingRangeUnit
}
