/**
 * The sub-options of map-valued table options: compaction (by strategy), compression (by compressor), caching and
 * auto_repair.
 *
 * Records which options and values each version accepts, according to the validators in its jars.
 */
import { isSeriesBefore, isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

/** The type of an option's value. Cassandra's validators receive every value as a string. */
export type CqlMapOptionType =
  | {
      readonly kind: 'integer'
      readonly min: number
      readonly max?: number
      /** Accepts 64-bit values. */
      readonly long?: true
      /** Accepts digits only, without a sign. */
      readonly unsigned?: true
      /** Keywords that are also accepted, case-insensitively. */
      readonly words?: readonly string[]
    }
  | { readonly kind: 'power-of-two'; readonly max: number }
  /** A missing bound is infinite. */
  | { readonly kind: 'number'; readonly min?: number; readonly max?: number }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'words'; readonly words: readonly string[]; readonly ignoreCase?: true }
  /** A size in bytes with a unit, such as `1GiB`. */
  | { readonly kind: 'size'; readonly min: number }
  /** A fraction from 0 to 1, or a percentage. */
  | { readonly kind: 'share' }
  /** `T4`, `L10`, `N`, a number, or a comma-separated list of them. */
  | { readonly kind: 'scaling' }
  /** A duration or size, parsed like a setting of the given type (see catalog/quantity.ts). */
  | { readonly kind: 'quantity'; readonly type: string }
  | { readonly kind: 'compress-ratio' }
  /** `dc1,dc2`, or each with a weight: `dc1:0,dc2:1`. */
  | { readonly kind: 'datacenters' }
  | { readonly kind: 'any' }

interface MapOption {
  readonly value: CqlMapOptionType
  readonly since?: VersionSeries
  /** The first version series that no longer has the option. */
  readonly until?: VersionSeries
}

type MapOptions = Readonly<Record<string, MapOption>>

const anyValue: MapOption = { value: { kind: 'any' } }
const boolean: MapOption = { value: { kind: 'boolean' } }
const number: MapOption = { value: { kind: 'number' } }
const nonNegative: MapOption = { value: { kind: 'number', min: 0 } }
const intAtLeast = (min: number): MapOption => ({ value: { kind: 'integer', min } })
const longAtLeast = (min: number): MapOption => ({ value: { kind: 'integer', min, long: true } })
const oneOf = (...values: readonly string[]): MapOption => ({ value: { kind: 'words', words: values } })
const oneOfIgnoringCase = (...values: readonly string[]): MapOption => ({
  value: { kind: 'words', words: values, ignoreCase: true },
})
const sizeAtLeast = (min: number): MapOption => ({ value: { kind: 'size', min } })

const commonCompactionOptions: MapOptions = {
  enabled: boolean,
  log_all: boolean,
  only_purge_repaired_tombstones: anyValue,
  provide_overlapping_tombstones: oneOfIgnoringCase('NONE', 'ROW', 'CELL'),
  tombstone_compaction_interval: longAtLeast(0),
  tombstone_threshold: nonNegative,
  unchecked_tombstone_compaction: boolean,
}

const sizeTieredOptions: MapOptions = { bucket_high: number, bucket_low: number, min_sstable_size: longAtLeast(0) }

const threshold: MapOption = { value: { kind: 'integer', min: 2, unsigned: true } }
const thresholds: MapOptions = { max_threshold: threshold, min_threshold: threshold }

const minUnifiedSstableBytes = 1_048_576

const strategies: Readonly<Record<string, MapOptions>> = {
  SizeTieredCompactionStrategy: { ...sizeTieredOptions, ...thresholds },
  LeveledCompactionStrategy: {
    ...sizeTieredOptions,
    fanout_size: intAtLeast(1),
    max_threshold: { ...threshold, since: '4.0' },
    min_threshold: { ...threshold, since: '4.0' },
    single_sstable_uplevel: { ...anyValue, since: '4.0' },
    sstable_size_in_mb: intAtLeast(1),
  },
  TimeWindowCompactionStrategy: {
    ...sizeTieredOptions,
    ...thresholds,
    compaction_window_size: intAtLeast(1),
    compaction_window_unit: oneOf('MINUTES', 'HOURS', 'DAYS'),
    expired_sstable_check_frequency_seconds: longAtLeast(0),
    timestamp_resolution: oneOf('SECONDS', 'MILLISECONDS', 'MICROSECONDS', 'NANOSECONDS'),
    unsafe_aggressive_sstable_expiration: boolean,
  },
  DateTieredCompactionStrategy: {
    ...sizeTieredOptions,
    ...thresholds,
    base_time_seconds: longAtLeast(1),
    expired_sstable_check_frequency_seconds: longAtLeast(0),
    max_sstable_age_days: nonNegative,
    max_window_size_seconds: longAtLeast(0),
    timestamp_resolution: oneOf('NANOSECONDS', 'MICROSECONDS', 'MILLISECONDS', 'SECONDS', 'MINUTES', 'HOURS', 'DAYS'),
  },
  UnifiedCompactionStrategy: {
    base_shard_count: intAtLeast(1),
    expired_sstable_check_frequency_seconds: longAtLeast(1),
    flush_size_override: sizeAtLeast(minUnifiedSstableBytes),
    max_sstables_to_compact: { value: { kind: 'integer', min: -2_147_483_648 } },
    min_sstable_size: sizeAtLeast(0),
    overlap_inclusion_method: oneOfIgnoringCase('NONE', 'SINGLE', 'TRANSITIVE'),
    parallelize_output_shards: { ...boolean, since: '6.0' },
    scaling_parameters: { value: { kind: 'scaling' } },
    sstable_growth: { value: { kind: 'share' } },
    target_sstable_size: sizeAtLeast(minUnifiedSstableBytes),
    unsafe_aggressive_sstable_expiration: boolean,
  },
}

type OptionsBySeries = (series: VersionSeries) => ReadonlyMap<string, CqlMapOptionType>

/** Returns a memoized function that selects the options available in a version series. */
function indexBySeries(options: MapOptions): OptionsBySeries {
  const isAvailable = ({ since, until }: MapOption, series: VersionSeries) =>
    (!since || isSince(series, since)) && (!until || isSeriesBefore(series, until))
  const cache = new Map<VersionSeries, ReadonlyMap<string, MapOption['value']>>()
  const selectOptions = (series: VersionSeries) =>
    new Map(
      Object.entries(options).flatMap(([name, option]) => (isAvailable(option, series) ? [[name, option.value]] : [])),
    )
  return series => {
    if (!cache.has(series)) cache.set(series, selectOptions(series))
    return cache.get(series)!
  }
}

const optionsByStrategy = new Map(
  Object.entries(strategies).map(([name, options]) => [
    name,
    indexBySeries({ ...commonCompactionOptions, ...options }),
  ]),
)

/** Returns the options, except `class`, of a bundled compaction strategy given by its simple name. */
export function getCompactionOptions(strategy: string, series: VersionSeries): ReadonlyMap<string, CqlMapOptionType> {
  return optionsByStrategy.get(strategy)!(series)
}

/** The defaults that apply when only one option of a pair is set. */
export const sizeTieredDefaults = { bucketLow: 0.5, bucketHigh: 1.5, minThreshold: 4, maxThreshold: 32 } as const

/** The first version series that rejects options under which the size of a level in bytes overflows a Java long. */
export const lcsLevelSizeCheckSince: VersionSeries = '5.0'
/** The exponent applied to `fanout_size` to compute the size of the highest level. */
export const maxCompactionLevel = 8
/** Returns the default of `sstable_size_in_mb` that the level size check assumes. */
export const getLcsCheckDefaultSstableSize = (series: VersionSeries): number => (isSince(series, '6.0') ? 160 : 1)

/** The default of `target_sstable_size`. `min_sstable_size` must be less than 70% of the target size. */
export const defaultTargetSstableBytes = 1_073_741_824

export const compressorPackage = 'org.apache.cassandra.io.compress.'

const zstdLevel: MapOption = { value: { kind: 'integer', min: -131_072, max: 22 } }

const compressors: Readonly<Record<string, { readonly since: VersionSeries; readonly options: MapOptions }>> = {
  LZ4Compressor: {
    since: '3.11',
    options: {
      lz4_compressor_type: oneOf('fast', 'high'),
      lz4_high_compressor_level: { value: { kind: 'integer', min: 1, max: 17 } },
    },
  },
  SnappyCompressor: { since: '3.11', options: {} },
  DeflateCompressor: { since: '3.11', options: {} },
  ZstdCompressor: { since: '4.0', options: { compression_level: zstdLevel } },
  NoopCompressor: { since: '4.0', options: {} },
  ZstdDictionaryCompressor: {
    since: '6.0',
    options: {
      compression_level: zstdLevel,
      training_max_dictionary_size: { value: { kind: 'quantity', type: 'DataStorageSpec.IntBytesBound' } },
      training_max_total_sample_size: { value: { kind: 'quantity', type: 'DataStorageSpec.IntBytesBound' } },
      training_min_frequency: { value: { kind: 'quantity', type: 'DurationSpec.IntMinutesBound' } },
    },
  },
}

const chunkLength: MapOption = { value: { kind: 'power-of-two', max: 1_048_576 } }

const commonCompressionOptions: MapOptions = {
  chunk_length_in_kb: chunkLength,
  chunk_length_kb: { ...chunkLength, until: '5.0' },
  crc_check_chance: { value: { kind: 'number', min: 0, max: 1 }, until: '5.0' },
  enabled: anyValue,
  min_compress_ratio: { value: { kind: 'compress-ratio' }, since: '4.0' },
  sstable_compression: { ...anyValue, until: '5.0' },
}

export function listCompressors(series: VersionSeries): readonly string[] {
  return Object.keys(compressors).filter(name => isSince(series, compressors[name]!.since))
}

const optionsByCompressor = new Map(
  Object.entries(compressors).map(([name, { options }]) => [
    name,
    indexBySeries({ ...commonCompressionOptions, ...options }),
  ]),
)

/** Returns the options, except `class`, of a bundled compressor given by its simple name. */
export function getCompressionOptions(
  compressor: string,
  series: VersionSeries,
): ReadonlyMap<string, CqlMapOptionType> {
  return optionsByCompressor.get(compressor)!(series)
}

export const getCommonCompressionOptions = indexBySeries(commonCompressionOptions)

/** Legacy names in a compression map, each paired with the newer name that it cannot be combined with. */
export const legacyCompressionNames = [
  ['chunk_length_kb', 'chunk_length_in_kb'],
  ['sstable_compression', 'class'],
] as const

/** The default of `chunk_length_in_kb` since 4.0. */
export const defaultChunkLengthKb = 16

export const getCachingOptions = indexBySeries({
  keys: oneOfIgnoringCase('ALL', 'NONE'),
  rows_per_partition: { value: { kind: 'integer', min: 0, unsigned: true, words: ['ALL', 'NONE'] } },
})

export const getAutoRepairOptions = indexBySeries({
  full_enabled: boolean,
  incremental_enabled: boolean,
  preview_repaired_enabled: boolean,
  priority: { value: { kind: 'integer', min: 0, unsigned: true, long: true } },
})

export const getFastPathOptions = indexBySeries({
  dcs: { value: { kind: 'datacenters' } },
  kind: anyValue,
  size: intAtLeast(1),
})

/** The fast path kinds that take no further options and do not check any. */
export const optionlessFastPathKinds: ReadonlySet<string> = new Set(['simple', 'inherit_keyspace', 'up'])

/**
 * Returns the sub-options of a map-valued table option, or undefined if they depend on a class that is not bundled with
 * Cassandra.
 */
export function findTableMapOptions(
  option: string,
  className: string | undefined,
  series: VersionSeries,
): ReadonlyMap<string, CqlMapOptionType> | undefined {
  const simpleName = className?.split('.').at(-1) ?? ''
  switch (option) {
    case 'compaction':
      return optionsByStrategy.get(simpleName)?.(series)
    case 'compression':
      return (optionsByCompressor.get(simpleName) ?? getCommonCompressionOptions)(series)
    case 'caching':
      return getCachingOptions(series)
    case 'auto_repair':
      return getAutoRepairOptions(series)
    case 'fast_path':
      return getFastPathOptions(series)
    default:
      return undefined
  }
}
