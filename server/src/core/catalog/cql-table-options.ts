/** CQL table options and the values that each version accepts, as observed on real servers. */

import { isSince } from './cassandra-version.ts'
import type { VersionSeries } from './versions/version-series.ts'

/** The type of an option's value. Values of kind `any` are not validated here. */
export type TableOptionType =
  | { readonly kind: 'integer'; readonly min?: number; readonly max?: number }
  /**
   * `exclusiveMin`: the minimum itself is rejected. `unset`: an extra value that means "use the default", and the first
   * version series that accepts it.
   */
  | {
      readonly kind: 'number'
      readonly min: number
      readonly max: number
      readonly exclusiveMin?: boolean
      readonly unset?: readonly [number, VersionSeries]
    }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'text' }
  | { readonly kind: 'map' }
  /** `unchecked` matches values that only the server can validate. */
  | { readonly kind: 'words'; readonly words: readonly string[]; readonly unchecked?: RegExp }
  | { readonly kind: 'words-or-map'; readonly words: readonly string[] }
  | { readonly kind: 'speculation' }
  | { readonly kind: 'memtable' }
  | { readonly kind: 'any' }

export interface TableOption {
  readonly since: VersionSeries
  /** The first version series that no longer has the option. */
  readonly until?: VersionSeries
  readonly value: TableOptionType
  /** The option that replaces this one, for the suggested fix. */
  readonly successor?: string
}

/** The smallest false positive chance in Cassandra's Bloom filter tables. This value itself is rejected. */
const minFalsePositiveChance = 0.000_067_1
/** The defaults that apply when a statement sets only one of `min_index_interval` and `max_index_interval`. */
export const defaultIndexIntervals = { min: 128, max: 2048 } as const
/** Accord's test modes, which require a Java system property. */
const testModePattern = /^test_(?:unsafe|unsafe_writes|interop_read)$/i

/** 20 years, in seconds. */
export const maxTtlSeconds = 630_720_000

export const tableOptions: Readonly<Record<string, TableOption>> = {
  additional_write_policy: { since: '4.0', value: { kind: 'speculation' } },
  allow_auto_snapshot: { since: '5.0', value: { kind: 'boolean' } },
  auto_repair: { since: '5.0', value: { kind: 'map' } },
  bloom_filter_fp_chance: {
    since: '3.11',
    value: { kind: 'number', min: minFalsePositiveChance, max: 1, exclusiveMin: true, unset: [-1, '5.0'] },
  },
  caching: { since: '3.11', value: { kind: 'map' } },
  cdc: { since: '3.11', value: { kind: 'boolean' } },
  comment: { since: '3.11', value: { kind: 'text' } },
  compaction: { since: '3.11', value: { kind: 'map' } },
  compression: { since: '3.11', value: { kind: 'map' } },
  crc_check_chance: { since: '3.11', value: { kind: 'number', min: 0, max: 1 } },
  dclocal_read_repair_chance: {
    since: '3.11',
    until: '4.0',
    value: { kind: 'number', min: 0, max: 1 },
    successor: 'read_repair',
  },
  default_time_to_live: { since: '3.11', value: { kind: 'integer', min: 0, max: maxTtlSeconds } },
  extensions: { since: '3.11', value: { kind: 'any' } },
  fast_path: { since: '6.0', value: { kind: 'words-or-map', words: ['keyspace', 'simple', 'up'] } },
  gc_grace_seconds: { since: '3.11', value: { kind: 'integer', min: 0 } },
  id: { since: '3.11', value: { kind: 'any' } },
  incremental_backups: { since: '5.0', value: { kind: 'boolean' } },
  max_index_interval: { since: '3.11', value: { kind: 'integer', min: 1 } },
  memtable: { since: '4.1', value: { kind: 'memtable' } },
  memtable_flush_period_in_ms: { since: '3.11', value: { kind: 'integer', min: 0 } },
  min_index_interval: { since: '3.11', value: { kind: 'integer', min: 1 } },
  pending_drop: { since: '6.0', value: { kind: 'any' } },
  read_repair: { since: '4.0', value: { kind: 'words', words: ['blocking', 'none'] } },
  read_repair_chance: {
    since: '3.11',
    until: '4.0',
    value: { kind: 'number', min: 0, max: 1 },
    successor: 'read_repair',
  },
  speculative_retry: { since: '3.11', value: { kind: 'speculation' } },
  transactional_migration_from: {
    since: '6.0',
    value: { kind: 'words', words: ['none', 'off', 'mixed_reads', 'full'], unchecked: testModePattern },
  },
  transactional_mode: {
    since: '6.0',
    value: { kind: 'words', words: ['off', 'mixed_reads', 'full'], unchecked: testModePattern },
  },
}

export function findTableOption(name: string): TableOption | undefined {
  return Object.hasOwn(tableOptions, name) ? tableOptions[name] : undefined
}

/** Returns whether a version series accepts a table option. */
export function acceptsTableOption(name: string, series: VersionSeries): boolean {
  const option = findTableOption(name)
  return option !== undefined && isSince(series, option.since) && !(option.until && isSince(series, option.until))
}

/** Returns the table options to suggest in completion for a version series. */
export function listTableOptionNames(series: VersionSeries): readonly string[] {
  return Object.keys(tableOptions).filter(
    name => acceptsTableOption(name, series) && !['id', 'extensions', 'pending_drop'].includes(name),
  )
}

const compactionStrategies: readonly (readonly [string, VersionSeries, VersionSeries?])[] = [
  ['SizeTieredCompactionStrategy', '3.11'],
  ['LeveledCompactionStrategy', '3.11'],
  ['TimeWindowCompactionStrategy', '3.11'],
  ['DateTieredCompactionStrategy', '3.11', '5.0'],
  ['UnifiedCompactionStrategy', '5.0'],
]
export const compactionPackage = 'org.apache.cassandra.db.compaction.'

export function listCompactionStrategies(series: VersionSeries): readonly string[] {
  return compactionStrategies
    .filter(([, since, until]) => isSince(series, since) && !(until && isSince(series, until)))
    .map(([name]) => name)
}

/** Versions before this series reject table names longer than 48 characters. */
export const longTableNamesSince: VersionSeries = '4.0'

/** Table options that only ScyllaDB or DataStax Enterprise have. A schema that uses one is not meant for Cassandra. */
export const nonCassandraTableOptions: ReadonlySet<string> = new Set(
  'tombstone_gc in_memory paxos_grace_seconds per_partition_rate_limit synchronous_updates nodesync vertex_label edge_label'.split(
    ' ',
  ),
)
/** The simple names of compaction and compression classes that only ScyllaDB or DataStax Enterprise have. */
export const nonCassandraTableClasses: ReadonlySet<string> = new Set([
  'IncrementalCompactionStrategy',
  'InMemoryCompactionStrategy',
  'LZ4WithDictsCompressor',
  'ZstdWithDictsCompressor',
  'Encryptor',
  'EncryptingLZ4Compressor',
  'EncryptingSnappyCompressor',
  'EncryptingDeflateCompressor',
])
