/** Values of table options that Cassandra accepts but that are rarely intended. */

import { acceptsTableOption } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import type { CqlConstant, CqlMap } from '../../syntax/cql/syntax-tree.ts'
import { findCqlMapValue } from '../../validation/cql/replication-map.ts'
import { readNumberOption, type SchemaTable } from '../../validation/cql/schema/schema-state.ts'
import type { ViolationText } from '../rule.ts'

interface OptionUse {
  /** Such as "table orders". */
  readonly label: string
  readonly table: SchemaTable
  /** The versions that the cluster may run, now and after a planned upgrade. */
  readonly versions: readonly VersionSeries[]
  /** The option's value or, given a key, an entry of its map. In lowercase, and undefined if absent or templated. */
  readonly read: (key?: string) => string | undefined
}

interface TableOptionRisk {
  readonly cause: string
  readonly option: string
  /** Describes the risk if the value has it. */
  readonly describe: (use: OptionUse) => ViolationText | false
}

export function readOptionValue(value: CqlConstant | CqlMap, key: string | undefined): string | undefined {
  const constant = value.kind === 'map' ? key && findCqlMapValue(value, key) : key === undefined && value
  return constant && !constant.placeholder ? constant.text.toLowerCase() : undefined
}

/** Cassandra's documentation recommends 20 to 30 windows. The margin allows daily windows for 90 days. */
const maxWindows = 100
const secondsPerWindowUnit: Readonly<Record<string, number>> = { minutes: 60, hours: 3600, days: 86_400 }

const usesStrategy = ({ read }: OptionUse, name: string) => read('class')?.endsWith(name.toLowerCase()) === true

function describeWindowCount(use: OptionUse): ViolationText | false {
  const { label, table, read } = use
  const value = table.options.get('compaction')?.value
  const isTemplated = value?.kind === 'map' && value.entries.some(entry => entry.value?.placeholder)
  if (!usesStrategy(use, 'TimeWindowCompactionStrategy') || isTemplated) return false
  const ttl = readNumberOption(table.options.get('default_time_to_live')) ?? 0
  const unit = secondsPerWindowUnit[read('compaction_window_unit') ?? 'days'] ?? 0
  const windowSeconds = unit * Number(read('compaction_window_size') ?? 1)
  return (
    windowSeconds > 0 &&
    ttl / windowSeconds > maxWindows && {
      headline: `Each node will keep about ${Math.round(ttl / windowSeconds).toLocaleString('en-US')} SSTables for ${label}, which slows down reads and repairs`,
      detail: `The TTL is ${formatDuration(ttl * 1000)}, and each compaction window of ${formatDuration(windowSeconds * 1000)} keeps one SSTable.`,
      help: `Use a compaction window of about ${formatDuration((ttl / 30) * 1000, 'estimate')}, which gives 30 windows`,
    }
  )
}

function hasNoTtl({ options, isView }: SchemaTable): boolean {
  const ttl = options.get('default_time_to_live')
  return !isView && (ttl === undefined || readNumberOption(ttl) === 0)
}

export const tableOptionRisks: readonly TableOptionRisk[] = [
  { cause: 'many windows', option: 'compaction', describe: describeWindowCount },
  {
    cause: 'windows without TTL',
    option: 'compaction',
    describe: use =>
      usesStrategy(use, 'TimeWindowCompactionStrategy') &&
      hasNoTtl(use.table) && {
        headline: `The number of SSTables of ${use.label} will grow without limit unless every write sets a TTL`,
        detail: 'TimeWindowCompactionStrategy never merges old windows, and the table has no default TTL.',
        help: 'Set default_time_to_live if the data should expire, or else consider another compaction strategy',
      },
  },
  {
    cause: 'compaction disabled',
    option: 'compaction',
    describe: ({ label, read }) =>
      read('enabled') === 'false' && {
        headline: `Compaction is disabled for ${label}`,
        detail: 'Reads will get slower, and deleted data will stay on disk.',
        help: "Remove `'enabled': 'false'` unless a bulk load is running",
      },
  },
  {
    cause: 'small SSTables',
    option: 'compaction',
    // A tenth of the default.
    describe: use =>
      usesStrategy(use, 'LeveledCompactionStrategy') &&
      Number(use.read('sstable_size_in_mb')) <= 16 && {
        headline: `With SSTables of ${use.read('sstable_size_in_mb')} MiB, ${use.label} will have many small files`,
        detail: 'This slows down compaction, repair and startup.',
        help: 'Remove sstable_size_in_mb to use the default of 160 MiB',
      },
  },
  {
    cause: 'row cache',
    option: 'caching',
    describe: ({ label, read }) =>
      read('rows_per_partition') === 'all' && {
        headline: `If the row cache is enabled, a read of ${label} will cache the whole partition`,
        detail: 'Any write to that partition will evict it.',
        help: "Set rows_per_partition to 'NONE' unless partitions are small and rarely written",
      },
  },
  {
    cause: 'no key cache',
    option: 'caching',
    describe: ({ label, read }) =>
      read('keys') === 'none' && {
        headline: `Reads of ${label} will not use the key cache`,
        detail: 'They will search the index of each SSTable every time.',
        help: "Set `'keys': 'ALL'` unless the table is rarely read",
      },
  },
  {
    cause: 'no compression',
    option: 'compression',
    describe: ({ label, read }) =>
      (read('enabled') === 'false' || read('sstable_compression') === '') && {
        headline: `Compression is disabled for ${label}`,
        detail: 'It will need more disk space, and reads will not verify checksums.',
        help: "Set `compression = {'class': 'LZ4Compressor'}` unless the data is already compressed",
      },
  },
  {
    cause: 'large chunks',
    option: 'compression',
    // 64 KiB was the default before 4.0, so nearly every older schema has it.
    describe: ({ label, read }) =>
      Number(read('chunk_length_in_kb')) > 64 &&
      read('enabled') !== 'false' && {
        headline: `Every read of ${label} from disk will decompress at least ${read('chunk_length_in_kb')} KiB, even for one row`,
        help: 'Set chunk_length_in_kb to 16 unless queries read large ranges',
      },
  },
  {
    cause: 'no checksums',
    option: 'crc_check_chance',
    describe: ({ label, read }) =>
      Number(read()) === 0 && {
        headline: `Reads of ${label} will not verify checksums, so corrupt data can reach clients`,
        help: 'Set crc_check_chance to 1.0',
      },
  },
  {
    cause: 'always speculates',
    option: 'speculative_retry',
    describe: ({ label, read }) =>
      read() === 'always' && {
        headline: `Every read of ${label} will query an extra replica`,
        detail: 'This adds load even when all nodes are fast.',
        help: "Set speculative_retry to '99PERCENTILE' to do so only for slow reads",
      },
  },
  {
    cause: 'weak Bloom filter',
    option: 'bloom_filter_fp_chance',
    describe: ({ label, read }) =>
      Number(read()) > 0.1 &&
      Number(read()) <= 1 && {
        headline: `A read of ${label} will search about ${Math.round(Number(read()) * 100)}% of the SSTables that lack the requested partition`,
        help: 'Set bloom_filter_fp_chance to 0.1 or less unless the table is only scanned',
      },
  },
  {
    cause: 'large Bloom filter',
    option: 'bloom_filter_fp_chance',
    describe: ({ label, read }) =>
      Number(read()) > 0 &&
      Number(read()) < 0.001 && {
        headline: `The Bloom filters of ${label} will use up to twice the default memory, with little benefit`,
        help: 'Set bloom_filter_fp_chance to 0.01 unless most reads are for partitions that do not exist',
      },
  },
  {
    cause: 'global read repair',
    option: 'read_repair_chance',
    // Other rules report the option if a version rejects it.
    describe: ({ label, read, versions }) =>
      Number(read()) > 0 &&
      versions.every(series => acceptsTableOption('read_repair_chance', series)) && {
        headline: `Some reads of ${label} will query all replicas in every datacenter, whatever their consistency level`,
        help: `Set read_repair_chance to 0, and regularly run ${formatRepair()}`,
      },
  },
]
