/**
 * The valid ranges of individual settings in each version, as checked at startup by
 * DatabaseDescriptor.applySimpleConfig and its helpers.
 */

import { listSeriesBefore, listSeriesBetween, listSeriesSince } from '../../../catalog/cassandra-version.ts'
import { findQuantityType, formatQuantity, type QuantityType } from '../../../catalog/quantity.ts'
import { findConfigClassProperty, findSettingNameInSeries, rootConfigClass } from '../../../catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../../catalog/versions/version-series.ts'
import { knownValue } from '../../../source/fact.ts'
import { findLegacyUnit } from '../load/legacy-converters.ts'
import type { SettingRange } from './setting-range.ts'
import {
  findStartupField,
  getStartupSettingAmount,
  getStartupSettingName,
  type StartupConfig,
} from './startup-config.ts'
import { createStartupError, type StartupError } from './startup-error.ts'

const KiB = 1024
const MiB = 1048576
const maxInt = 2147483647

const allSeries = allVersionSeries
const since40: readonly VersionSeries[] = listSeriesSince('4.0')
const since41: readonly VersionSeries[] = listSeriesSince('4.1')
const since50: readonly VersionSeries[] = listSeriesSince('5.0')
const before40: readonly VersionSeries[] = listSeriesBefore('4.0')
const only40: readonly VersionSeries[] = listSeriesBetween('4.0', '4.1')
const since60: readonly VersionSeries[] = listSeriesSince('6.0')
const before41: readonly VersionSeries[] = listSeriesBefore('4.1')

export const settingRanges: readonly SettingRange[] = [
  { setting: 'phi_convict_threshold', series: allSeries, min: 5, max: 16 },
  { setting: 'concurrent_reads', series: allSeries, min: 2 },
  { setting: 'concurrent_writes', series: allSeries, min: 2 },
  { setting: 'concurrent_counter_writes', series: allSeries, min: 2 },
  { setting: 'concurrent_compactors', series: allSeries, min: 1 },
  { setting: 'concurrent_materialized_view_builders', series: since40, min: 1 },
  { setting: 'memtable_flush_writers', series: allSeries, min: 0 },
  {
    setting: 'memtable_cleanup_threshold',
    series: allSeries,
    min: 0.01,
    max: 0.99,
    isFloat: true,
  },
  { setting: 'memtable_heap_space', series: allSeries, above: 0 },
  { setting: 'memtable_offheap_space', series: before41, min: 0 },
  { setting: 'num_tokens', series: allSeries, max: 1536 },
  { setting: 'commitlog_segment_size', series: allSeries, above: 0, below: 2048 * MiB, unit: 'MiB' },
  { setting: 'max_value_size', series: allSeries, above: 0, below: 2048 * MiB, unit: 'MiB' },
  {
    setting: 'native_transport_max_frame_size',
    series: before40,
    above: 0,
    below: 2048 * MiB,
    unit: 'MiB',
  },
  {
    setting: 'native_transport_max_frame_size',
    series: only40,
    min: 0,
    max: 2047 * MiB,
    unit: 'MiB',
  },
  { setting: 'native_transport_max_frame_size', series: since41, max: maxInt - 1, unit: 'GiB' },
  { setting: 'column_index_size', series: only40, min: 0, max: 2097151 * KiB, unit: 'GiB' },
  { setting: 'column_index_size', series: since41, max: maxInt - 1, unit: 'GiB' },
  { setting: 'column_index_cache_size', series: only40, min: 0, max: 2097151 * KiB, unit: 'GiB' },
  { setting: 'column_index_cache_size', series: since41, max: maxInt - 1, unit: 'GiB' },
  { setting: 'batch_size_warn_threshold', series: only40, min: 0, max: 2097151 * KiB, unit: 'GiB' },
  { setting: 'batch_size_warn_threshold', series: since41, max: maxInt - 1, unit: 'GiB' },
  { setting: 'repair_session_max_tree_depth', series: allSeries, min: 10 },
  { setting: 'repair_session_space', series: since40, min: MiB, unit: 'MiB' },
  { setting: 'snapshot_links_per_second', series: since40, min: 0 },
  { setting: 'max_concurrent_automatic_sstable_upgrades', series: since40, min: 0 },
  {
    setting: 'max_space_usable_for_compactions_in_percentage',
    series: since50,
    min: 0,
    max: 1,
  },
  {
    setting: 'compressed_read_ahead_buffer_size',
    series: since50,
    min: 256 * KiB,
    alsoValid: 0,
    unit: 'KiB',
  },
  { setting: 'prepared_statements_cache_size', series: allSeries, above: 0 },
  { setting: 'thrift_prepared_statements_cache_size_mb', series: before40, above: 0 },
  { setting: 'key_cache_size', series: before41, min: 0 },
  { setting: 'counter_cache_size', series: before41, min: 0 },
  { setting: 'index_summary_capacity', series: before41, min: 0 },
  { setting: 'gc_warn_threshold', series: before41, min: 0 },
  { setting: 'user_defined_functions_fail_timeout', series: before41, min: 0 },
  { setting: 'user_defined_functions_warn_timeout', series: before41, min: 0 },
  { setting: 'thrift_framed_transport_size_in_mb', series: before40, above: 0 },
  {
    setting: 'otc_coalescing_enough_coalesced_messages',
    series: before40,
    min: 1,
    max: 128,
  },
  {
    setting: 'native_transport_max_negotiable_protocol_version',
    series: before40,
    min: 3,
    max: 5,
  },
  { setting: 'native_transport_min_backoff_on_queue_overload', series: since41, above: 0 },
  {
    setting: 'stream_throughput_outbound',
    series: since41,
    below: maxInt * 125000,
    unit: 'Mbit/s',
  },
  {
    setting: 'inter_dc_stream_throughput_outbound',
    series: since41,
    below: maxInt * 125000,
    unit: 'Mbit/s',
  },
  {
    setting: 'entire_sstable_stream_throughput_outbound',
    series: since41,
    below: maxInt * MiB,
    unit: 'MiB/s',
  },
  {
    setting: 'entire_sstable_inter_dc_stream_throughput_outbound',
    series: since41,
    below: maxInt * MiB,
    unit: 'MiB/s',
  },
  { setting: 'compaction_throughput', series: since41, below: maxInt * MiB, unit: 'MiB/s' },
  { setting: 'sai_options.segment_write_buffer_size', series: since50, max: 32768 * MiB, unit: 'MiB' },
  { setting: 'storage_port', series: since40, min: 0, max: 65535 },
  { setting: 'gc_log_threshold', series: since60, above: 0 },
  { setting: 'gc_concurrent_phase_log_threshold', series: since60, above: 0 },
  { setting: 'write_tombstone_warn_threshold', series: since60, min: -1 },
]

export function* validateSettingRanges(config: StartupConfig): Iterable<StartupError> {
  for (const range of settingRanges) {
    if (!range.series.includes(config.series)) continue
    const field = findStartupField(config, range.setting)
    const amount = field && knownValue(getStartupSettingAmount(config, range.setting))
    if (amount === undefined || isInRange(amount, range)) continue
    const nearest = findNearestBound(amount, range)
    yield createStartupError(config, range.setting, {
      kind: 'out-of-range',
      check: range.setting,
      settings: [getStartupSettingName(config, range.setting)],
      expected: { kind: 'range', range },
      ...(field?.node?.kind === 'scalar' ? { actual: field.node.text } : {}),
      ...(nearest === undefined ? {} : { nearest: formatBound(nearest, config.series, range.setting, field?.key) }),
    })
  }
}

function isInRange(value: number, range: SettingRange): boolean {
  const round = (number: number): number => (range.isFloat ? Math.fround(number) : number)
  const amount = round(value)
  if (range.alsoValid !== undefined && amount === range.alsoValid) return true
  // The comparisons are written so that NaN passes, as it does in Java.
  if (range.min !== undefined && amount < round(range.min)) return false
  if (range.max !== undefined && amount > round(range.max)) return false
  if (range.above !== undefined && amount <= range.above) return false
  return !(range.below !== undefined && amount >= range.below)
}

function typeOf(series: VersionSeries, setting: string): QuantityType | undefined {
  const nameInSeries = findSettingNameInSeries(series, setting)
  return nameInSeries === undefined || setting.includes('.')
    ? undefined
    : findQuantityType(findConfigClassProperty(series, rootConfigClass, nameInSeries)?.property.type ?? '')
}

/**
 * Returns the inclusive bound that the amount violates. Returns undefined for an exclusive bound, where the nearest
 * valid value is not certain.
 */
function findNearestBound(amount: number, { min, max }: SettingRange): number | undefined {
  if (min !== undefined && amount < min) return min
  return max !== undefined && amount > max ? max : undefined
}

/** Formats a bound as a value for the key that the file uses. */
function formatBound(bound: number, series: VersionSeries, setting: string, key: string | undefined): string {
  const type = typeOf(series, setting)
  const isOldName =
    key !== undefined && findConfigClassProperty(series, rootConfigClass, key)?.renamed?.converter !== undefined
  if (type && !isOldName) return formatQuantity(bound, type)
  return String(bound / ((key === undefined ? undefined : findLegacyUnit(key)?.amount) ?? 1))
}
