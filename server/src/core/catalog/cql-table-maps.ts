/**
 * Options inside of the maps that tables take: compaction by strategy, compression by compressor, caching and
 * auto_repair. Which release takes which, and which values, as the validators in its jars have them.
 */
import { isBefore, isSince } from './release.ts'
import type { ReleaseLine } from './releases/release-lines.ts'

/** How a value is read; every value is a text to the validators. */
export type MapOptionValue =
  | {
      readonly kind: 'integer'
      readonly least: number
      readonly most?: number
      /** Takes 64 bits. */
      readonly long?: true
      /** Digits alone, without a sign. */
      readonly unsigned?: true
      /** Words that are taken, too, in any case. */
      readonly words?: readonly string[]
    }
  | { readonly kind: 'power-of-two'; readonly most: number }
  /** Infinite where no bound is given. */
  | { readonly kind: 'number'; readonly least?: number; readonly most?: number }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'words'; readonly words: readonly string[]; readonly anyCase?: true }
  /** Bytes with a unit: `1GiB`. */
  | { readonly kind: 'size'; readonly least: number }
  /** 0 to 1, or per cent. */
  | { readonly kind: 'share' }
  /** `T4`, `L10`, `N`, numbers, or several with commas. */
  | { readonly kind: 'scaling' }
  /** A setting's type (catalog/quantity.ts). */
  | { readonly kind: 'quantity'; readonly type: string }
  | { readonly kind: 'compress-ratio' }
  /** `dc1,dc2`, or each with a weight: `dc1:0,dc2:1`. */
  | { readonly kind: 'datacenters' }
  | { readonly kind: 'any' }

interface MapOption {
  readonly value: MapOptionValue
  readonly since?: ReleaseLine
  /** The first line without it. */
  readonly until?: ReleaseLine
}

type MapOptions = Readonly<Record<string, MapOption>>

const any: MapOption = { value: { kind: 'any' } }
const boolean: MapOption = { value: { kind: 'boolean' } }
const number: MapOption = { value: { kind: 'number' } }
const notNegative: MapOption = { value: { kind: 'number', least: 0 } }
const from = (least: number): MapOption => ({ value: { kind: 'integer', least } })
const longFrom = (least: number): MapOption => ({ value: { kind: 'integer', least, long: true } })
const words = (...all: readonly string[]): MapOption => ({ value: { kind: 'words', words: all } })
const wordsInAnyCase = (...all: readonly string[]): MapOption => ({
  value: { kind: 'words', words: all, anyCase: true },
})
const size = (least: number): MapOption => ({ value: { kind: 'size', least } })

const ofEveryStrategy: MapOptions = {
  enabled: boolean,
  log_all: boolean,
  only_purge_repaired_tombstones: any,
  provide_overlapping_tombstones: wordsInAnyCase('NONE', 'ROW', 'CELL'),
  tombstone_compaction_interval: longFrom(0),
  tombstone_threshold: notNegative,
  unchecked_tombstone_compaction: boolean,
}

const sizeTiers: MapOptions = { bucket_high: number, bucket_low: number, min_sstable_size: longFrom(0) }

const threshold: MapOption = { value: { kind: 'integer', least: 2, unsigned: true } }
const thresholds: MapOptions = { max_threshold: threshold, min_threshold: threshold }

const smallestUnifiedTable = 1_048_576

const strategies: Readonly<Record<string, MapOptions>> = {
  SizeTieredCompactionStrategy: { ...sizeTiers, ...thresholds },
  LeveledCompactionStrategy: {
    ...sizeTiers,
    fanout_size: from(1),
    max_threshold: { ...threshold, since: '4.0' },
    min_threshold: { ...threshold, since: '4.0' },
    single_sstable_uplevel: { ...any, since: '4.0' },
    sstable_size_in_mb: from(1),
  },
  TimeWindowCompactionStrategy: {
    ...sizeTiers,
    ...thresholds,
    compaction_window_size: from(1),
    compaction_window_unit: words('MINUTES', 'HOURS', 'DAYS'),
    expired_sstable_check_frequency_seconds: longFrom(0),
    timestamp_resolution: words('SECONDS', 'MILLISECONDS', 'MICROSECONDS', 'NANOSECONDS'),
    unsafe_aggressive_sstable_expiration: boolean,
  },
  DateTieredCompactionStrategy: {
    ...sizeTiers,
    ...thresholds,
    base_time_seconds: longFrom(1),
    expired_sstable_check_frequency_seconds: longFrom(0),
    max_sstable_age_days: notNegative,
    max_window_size_seconds: longFrom(0),
    timestamp_resolution: words('NANOSECONDS', 'MICROSECONDS', 'MILLISECONDS', 'SECONDS', 'MINUTES', 'HOURS', 'DAYS'),
  },
  UnifiedCompactionStrategy: {
    base_shard_count: from(1),
    expired_sstable_check_frequency_seconds: longFrom(1),
    flush_size_override: size(smallestUnifiedTable),
    max_sstables_to_compact: { value: { kind: 'integer', least: -2_147_483_648 } },
    min_sstable_size: size(0),
    overlap_inclusion_method: wordsInAnyCase('NONE', 'SINGLE', 'TRANSITIVE'),
    parallelize_output_shards: { ...boolean, since: '6.0' },
    scaling_parameters: { value: { kind: 'scaling' } },
    sstable_growth: { value: { kind: 'share' } },
    target_sstable_size: size(smallestUnifiedTable),
    unsafe_aggressive_sstable_expiration: boolean,
  },
}

type KnownInLine = (line: ReleaseLine) => ReadonlyMap<string, MapOptionValue>

/** What each release has of a table of options. */
function byLine(options: MapOptions): KnownInLine {
  const isIn = ({ since, until }: MapOption, line: ReleaseLine) =>
    (!since || isSince(line, since)) && (!until || isBefore(line, until))
  const known = new Map<ReleaseLine, ReadonlyMap<string, MapOption['value']>>()
  const optionsIn = (line: ReleaseLine) =>
    new Map(Object.entries(options).flatMap(([name, option]) => (isIn(option, line) ? [[name, option.value]] : [])))
  return line => {
    if (!known.has(line)) known.set(line, optionsIn(line))
    return known.get(line)!
  }
}

const ofStrategies = new Map(
  Object.entries(strategies).map(([name, options]) => [name, byLine({ ...ofEveryStrategy, ...options })]),
)

/** Options of a strategy of Cassandra's without its package, `class` left out. */
export function compactionOptions(strategy: string, line: ReleaseLine): ReadonlyMap<string, MapOptionValue> {
  return ofStrategies.get(strategy)!(line)
}

/** What stands where one of the pair is not written. */
export const tierDefaults = { bucketLow: 0.5, bucketHigh: 1.5, minThreshold: 4, maxThreshold: 32 } as const

/** A level may hold no more bytes than a long; refused since that line. */
export const levelsAreBoundSince: ReleaseLine = '5.0'
export const levelsBelowTheLast = 8
/** Of `sstable_size_in_mb` where it is not written, as the bound of levels counts it. */
export const leveledSizeForBound = (line: ReleaseLine): number => (isSince(line, '6.0') ? 160 : 1)

/** Of `target_sstable_size` where it is not written. `min_sstable_size` must be smaller than 70 % of it. */
export const defaultUnifiedTarget = 1_073_741_824

export const compressorPackage = 'org.apache.cassandra.io.compress.'

const zstdLevel: MapOption = { value: { kind: 'integer', least: -131_072, most: 22 } }

const compressors: Readonly<Record<string, { readonly since: ReleaseLine; readonly options: MapOptions }>> = {
  LZ4Compressor: {
    since: '3.11',
    options: {
      lz4_compressor_type: words('fast', 'high'),
      lz4_high_compressor_level: { value: { kind: 'integer', least: 1, most: 17 } },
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

const chunkLength: MapOption = { value: { kind: 'power-of-two', most: 1_048_576 } }

const ofEveryCompressor: MapOptions = {
  chunk_length_in_kb: chunkLength,
  chunk_length_kb: { ...chunkLength, until: '5.0' },
  crc_check_chance: { value: { kind: 'number', least: 0, most: 1 }, until: '5.0' },
  enabled: any,
  min_compress_ratio: { value: { kind: 'compress-ratio' }, since: '4.0' },
  sstable_compression: { ...any, until: '5.0' },
}

export function compressorsOf(line: ReleaseLine): readonly string[] {
  return Object.keys(compressors).filter(name => isSince(line, compressors[name]!.since))
}

const ofCompressors = new Map(
  Object.entries(compressors).map(([name, { options }]) => [name, byLine({ ...ofEveryCompressor, ...options })]),
)

/** Options of a compressor of Cassandra's without its package, `class` left out. */
export function compressionOptions(compressor: string, line: ReleaseLine): ReadonlyMap<string, MapOptionValue> {
  return ofCompressors.get(compressor)!(line)
}

export const anyCompressionOptions = byLine(ofEveryCompressor)

/** Old names inside of a compression map, and the newer ones beside which they may not stand. */
export const oldCompressionNames = [
  ['chunk_length_kb', 'chunk_length_in_kb'],
  ['sstable_compression', 'class'],
] as const

/** Chunks are as long where `chunk_length_in_kb` is not written, from 4.0 on. */
export const defaultChunkLength = 16

export const cachingOptions = byLine({
  keys: wordsInAnyCase('ALL', 'NONE'),
  rows_per_partition: { value: { kind: 'integer', least: 0, unsigned: true, words: ['ALL', 'NONE'] } },
})

export const autoRepairOptions = byLine({
  full_enabled: boolean,
  incremental_enabled: boolean,
  preview_repaired_enabled: boolean,
  priority: { value: { kind: 'integer', least: 0, unsigned: true, long: true } },
})

export const fastPathOptions = byLine({ dcs: { value: { kind: 'datacenters' } }, kind: any, size: from(1) })

/** Kinds of fast path that take no other option, and look at none. */
export const plainFastPaths: ReadonlySet<string> = new Set(['simple', 'inherit_keyspace', 'up'])

/** Options of a map that a table takes; undefined where they depend on a class that is not Cassandra's own. */
export function tableMapOptions(
  option: string,
  className: string | undefined,
  line: ReleaseLine,
): ReadonlyMap<string, MapOptionValue> | undefined {
  const simple = className?.split('.').at(-1) ?? ''
  switch (option) {
    case 'compaction':
      return ofStrategies.get(simple)?.(line)
    case 'compression':
      return (ofCompressors.get(simple) ?? anyCompressionOptions)(line)
    case 'caching':
      return cachingOptions(line)
    case 'auto_repair':
      return autoRepairOptions(line)
    case 'fast_path':
      return fastPathOptions(line)
    default:
      return undefined
  }
}
