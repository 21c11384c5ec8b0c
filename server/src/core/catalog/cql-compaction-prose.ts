/**
 * Descriptions of compaction strategies and their options.
 *
 * The wording is original to this project. It is based on the Apache Cassandra documentation (Compaction), and on the
 * classes CompactionParams, AbstractCompactionStrategy, the strategies with their options, and unified.Controller.
 */

const descriptions: Readonly<Record<string, string>> = {
  SizeTieredCompactionStrategy:
    'Merges SSTables of a similar size, by default once there are four. ' +
    'It rewrites less data than leveled compaction, but a read may have to search more SSTables.',
  LeveledCompactionStrategy:
    'Keeps SSTables in levels, so that a read needs at most one from each level above level 0. ' +
    'It suits tables with many reads or updates, and costs more disk I/O.',
  TimeWindowCompactionStrategy:
    'Groups SSTables by the time of their newest write, and merges only those of one window. ' +
    'It suits time series that have a TTL and are not updated, because whole SSTables then expire.',
  UnifiedCompactionStrategy:
    'Acts like size-tiered or leveled compaction, as `scaling_parameters` selects, ' +
    'and splits SSTables by token range to compact them in parallel. It needs Cassandra 5.0 or later.',
  DateTieredCompactionStrategy:
    'Groups SSTables into time windows that grow with the age of the data. ' +
    'TimeWindowCompactionStrategy replaces it, and Cassandra 5.0 has removed it.',

  class: 'Names the compaction strategy. The other keys of the map are options of that strategy.',
  enabled: 'With `false`, Cassandra starts no background compactions for this table. The default is `true`.',
  log_all: 'With `true`, Cassandra keeps a detailed log of the compactions of this table. The default is `false`.',
  min_threshold: 'Sets how many SSTables a size-tiered merge needs before it starts. The default is 4.',
  max_threshold: 'Limits how many SSTables one size-tiered merge takes. The default is 32.',
  only_purge_repaired_tombstones:
    'With `true`, compaction removes tombstones only from SSTables that are marked as repaired. ' +
    'They pile up if no incremental repair runs.',
  provide_overlapping_tombstones:
    'With `ROW` or `CELL`, a compaction also reads the other SSTables that overlap, ' +
    'and drops the data that they have deleted. The default is `NONE`.',
  tombstone_threshold:
    'Sets the share of removable tombstones above which an SSTable may be compacted on its own. The default is 0.2.',
  tombstone_compaction_interval:
    'Sets how old an SSTable must be, in seconds, before it may be compacted on its own to remove tombstones. ' +
    'The default is one day.',
  unchecked_tombstone_compaction:
    'With `true`, an SSTable with many tombstones is compacted on its own, ' +
    'even if its overlap with other SSTables may keep them from being removed. The default is `false`.',

  bucket_low:
    'An SSTable joins a group of similar sizes only if it is larger than this factor times their average. ' +
    'The default is 0.5.',
  bucket_high:
    'An SSTable joins a group of similar sizes only if it is smaller than this factor times their average. ' +
    'The default is 1.5.',
  min_sstable_size: 'SSTables below this size, in bytes, all count as similar in size. The default is 50 MiB.',

  sstable_size_in_mb: 'Sets the size, in MiB, of the SSTables that leveled compaction writes. The default is 160.',
  fanout_size: 'Sets how many times more data each level above level 1 holds than the one below it. The default is 10.',
  single_sstable_uplevel:
    'With `true`, an SSTable that needs no merging moves to the next level without being rewritten.',

  compaction_window_unit:
    'Sets the unit of `compaction_window_size`: `MINUTES`, `HOURS` or `DAYS`. The default is `DAYS`.',
  compaction_window_size: 'Sets the length of a time window, in units of `compaction_window_unit`. The default is 1.',
  timestamp_resolution:
    'Says in which unit the clients give their write timestamps, from which the windows are computed. ' +
    'The default is `MICROSECONDS`.',
  expired_sstable_check_frequency_seconds:
    'Sets how often, in seconds, Cassandra looks for SSTables in which everything has expired. The default is 600.',
  unsafe_aggressive_sstable_expiration:
    'With `true`, an expired SSTable is dropped even if it hides older data in another, which can then come back. ' +
    'It also needs the system property `cassandra.allow_unsafe_aggressive_sstable_expiration`.',

  base_time_seconds: 'Sets the length of the newest time window, in seconds. The default is 60.',
  max_window_size_seconds: 'Limits how long a time window can grow, in seconds. The default is one day.',
  max_sstable_age_days: 'SSTables whose newest write is older than this many days are no longer merged.',

  scaling_parameters:
    'Selects how each level is compacted: `T4` is tiered and favors writes, and `L10` is leveled and favors reads. ' +
    'The last value of a list applies to all higher levels, and the default is `T4`.',
  target_sstable_size:
    'Sets the size that SSTables should have, before `sstable_growth` applies. The default is 1 GiB.',
  base_shard_count:
    'Sets into how many token ranges the output is split, before more data makes it split further. The default is 4.',
  sstable_growth:
    'Decides whether more data gives more SSTables (0) or larger ones (1), or some of each. The default is 0.333.',
  flush_size_override: 'Sets the size of a flushed SSTable, which Cassandra otherwise measures.',
  max_sstables_to_compact: 'Limits how many SSTables one compaction takes. With 0, there is no limit.',
  overlap_inclusion_method:
    'Selects the SSTables that join a compaction because they overlap it: none (`NONE`), its neighbors (`SINGLE`), ' +
    'or their neighbors too (`TRANSITIVE`, the default).',
  parallelize_output_shards: 'With `true`, the default, the token ranges of one compaction are written in parallel.',
}

/** Unified compaction has an option of the same name as size-tiered compaction. */
const unifiedMinimum = 'The output is not split by token range into SSTables below this size. The default is 100 MiB.'

/** The options for compacting a single SSTable because of its tombstones. */
const tombstoneOptions = ['tombstone_threshold', 'tombstone_compaction_interval', 'unchecked_tombstone_compaction']

/** Checks for an option that a strategy accepts and never reads. */
export const isIgnoredCompactionOption = (name: string, strategy: string | undefined): boolean =>
  tombstoneOptions.includes(name) && strategy?.split('.').at(-1) === 'UnifiedCompactionStrategy'

const unifiedTombstones =
  'UnifiedCompactionStrategy accepts this option and ignores it. ' +
  'It never compacts an SSTable on its own because of its tombstones.'
const timeWindowTombstones =
  'TimeWindowCompactionStrategy runs such compactions only if the table sets `tombstone_threshold` or ' +
  '`tombstone_compaction_interval`, or turns `unchecked_tombstone_compaction` on.'

/** `strategy` is the one that has the option. Only Cassandra's own strategies are known. */
export function findCompactionDescription(name: string, strategy: string | undefined): string | undefined {
  if (!Object.hasOwn(descriptions, name)) return undefined
  if (name !== 'class' && strategy !== undefined && !Object.hasOwn(descriptions, strategy)) return undefined

  if (isIgnoredCompactionOption(name, strategy)) return unifiedTombstones
  if (tombstoneOptions.includes(name) && strategy === 'TimeWindowCompactionStrategy')
    return `${descriptions[name]} ${timeWindowTombstones}`
  return name === 'min_sstable_size' && strategy === 'UnifiedCompactionStrategy' ? unifiedMinimum : descriptions[name]
}
