/**
 * Bounds of single settings that the start-up validation checks (DatabaseDescriptor.applySimpleConfig and its helpers),
 * release by release.
 */

import { type QuantityType, quantityType, textOfAmount } from '../../../catalog/quantity.ts'
import { linesBefore, linesBetween, linesSince } from '../../../catalog/release.ts'
import { type ReleaseLine, releaseLines } from '../../../catalog/releases/release-lines.ts'
import { findProperty, nameInLine, topClass } from '../../../catalog/settings-catalogue.ts'
import { knownValue } from '../../../source/fact.ts'
import { unitOfOldName } from '../load/convert-old-name.ts'
import type { Range } from './setting-range.ts'
import { amountOf, fieldOf, nameOf, type StartConfig } from './start-config.ts'
import { refusalOf, type StartRefusal } from './start-refusal.ts'

const KiB = 1024
const MiB = 1048576
const largestInt = 2147483647

const all = releaseLines
const from40: readonly ReleaseLine[] = linesSince('4.0')
const from41: readonly ReleaseLine[] = linesSince('4.1')
const from50: readonly ReleaseLine[] = linesSince('5.0')
const until40: readonly ReleaseLine[] = linesBefore('4.0')
const only40: readonly ReleaseLine[] = linesBetween('4.0', '4.1')
const from60: readonly ReleaseLine[] = linesSince('6.0')
const before41: readonly ReleaseLine[] = linesBefore('4.1')

export const ranges: readonly Range[] = [
  { setting: 'phi_convict_threshold', lines: all, least: 5, most: 16 },
  { setting: 'concurrent_reads', lines: all, least: 2 },
  { setting: 'concurrent_writes', lines: all, least: 2 },
  { setting: 'concurrent_counter_writes', lines: all, least: 2 },
  { setting: 'concurrent_compactors', lines: all, least: 1 },
  { setting: 'concurrent_materialized_view_builders', lines: from40, least: 1 },
  { setting: 'memtable_flush_writers', lines: all, least: 0 },
  {
    setting: 'memtable_cleanup_threshold',
    lines: all,
    least: 0.01,
    most: 0.99,
    float: true,
  },
  { setting: 'memtable_heap_space', lines: all, above: 0 },
  { setting: 'memtable_offheap_space', lines: before41, least: 0 },
  { setting: 'num_tokens', lines: all, most: 1536 },
  { setting: 'commitlog_segment_size', lines: all, above: 0, below: 2048 * MiB, unit: 'MiB' },
  { setting: 'max_value_size', lines: all, above: 0, below: 2048 * MiB, unit: 'MiB' },
  {
    setting: 'native_transport_max_frame_size',
    lines: until40,
    above: 0,
    below: 2048 * MiB,
    unit: 'MiB',
  },
  {
    setting: 'native_transport_max_frame_size',
    lines: only40,
    least: 0,
    most: 2047 * MiB,
    unit: 'MiB',
  },
  { setting: 'native_transport_max_frame_size', lines: from41, most: largestInt - 1, unit: 'GiB' },
  { setting: 'column_index_size', lines: only40, least: 0, most: 2097151 * KiB, unit: 'GiB' },
  { setting: 'column_index_size', lines: from41, most: largestInt - 1, unit: 'GiB' },
  { setting: 'column_index_cache_size', lines: only40, least: 0, most: 2097151 * KiB, unit: 'GiB' },
  { setting: 'column_index_cache_size', lines: from41, most: largestInt - 1, unit: 'GiB' },
  { setting: 'batch_size_warn_threshold', lines: only40, least: 0, most: 2097151 * KiB, unit: 'GiB' },
  { setting: 'batch_size_warn_threshold', lines: from41, most: largestInt - 1, unit: 'GiB' },
  { setting: 'repair_session_max_tree_depth', lines: all, least: 10 },
  { setting: 'repair_session_space', lines: from40, least: MiB, unit: 'MiB' },
  { setting: 'snapshot_links_per_second', lines: from40, least: 0 },
  { setting: 'max_concurrent_automatic_sstable_upgrades', lines: from40, least: 0 },
  {
    setting: 'max_space_usable_for_compactions_in_percentage',
    lines: from50,
    least: 0,
    most: 1,
  },
  {
    setting: 'compressed_read_ahead_buffer_size',
    lines: from50,
    least: 256 * KiB,
    also: 0,
    unit: 'KiB',
  },
  { setting: 'prepared_statements_cache_size', lines: all, above: 0 },
  { setting: 'thrift_prepared_statements_cache_size_mb', lines: until40, above: 0 },
  { setting: 'key_cache_size', lines: before41, least: 0 },
  { setting: 'counter_cache_size', lines: before41, least: 0 },
  { setting: 'index_summary_capacity', lines: before41, least: 0 },
  { setting: 'gc_warn_threshold', lines: before41, least: 0 },
  { setting: 'user_defined_functions_fail_timeout', lines: before41, least: 0 },
  { setting: 'user_defined_functions_warn_timeout', lines: before41, least: 0 },
  { setting: 'thrift_framed_transport_size_in_mb', lines: until40, above: 0 },
  {
    setting: 'otc_coalescing_enough_coalesced_messages',
    lines: until40,
    least: 1,
    most: 128,
  },
  {
    setting: 'native_transport_max_negotiable_protocol_version',
    lines: until40,
    least: 3,
    most: 5,
  },
  { setting: 'native_transport_min_backoff_on_queue_overload', lines: from41, above: 0 },
  {
    setting: 'stream_throughput_outbound',
    lines: from41,
    below: largestInt * 125000,
    unit: 'Mbit/s',
  },
  {
    setting: 'inter_dc_stream_throughput_outbound',
    lines: from41,
    below: largestInt * 125000,
    unit: 'Mbit/s',
  },
  {
    setting: 'entire_sstable_stream_throughput_outbound',
    lines: from41,
    below: largestInt * MiB,
    unit: 'MiB/s',
  },
  {
    setting: 'entire_sstable_inter_dc_stream_throughput_outbound',
    lines: from41,
    below: largestInt * MiB,
    unit: 'MiB/s',
  },
  { setting: 'compaction_throughput', lines: from41, below: largestInt * MiB, unit: 'MiB/s' },
  { setting: 'sai_options.segment_write_buffer_size', lines: from50, most: 32768 * MiB, unit: 'MiB' },
  { setting: 'storage_port', lines: from40, least: 0, most: 65535 },
  { setting: 'gc_log_threshold', lines: from60, above: 0 },
  { setting: 'gc_concurrent_phase_log_threshold', lines: from60, above: 0 },
  { setting: 'write_tombstone_warn_threshold', lines: from60, least: -1 },
]

export function* rangeRefusals(config: StartConfig): Iterable<StartRefusal> {
  for (const range of ranges) {
    if (!range.lines.includes(config.line)) continue
    const field = fieldOf(config, range.setting)
    const amount = field && knownValue(amountOf(config, range.setting))
    if (amount === undefined || fits(amount, range)) continue
    const nearest = nearestBound(amount, range)
    yield refusalOf(config, range.setting, {
      kind: 'out-of-range',
      check: range.setting,
      settings: [nameOf(config, range.setting)],
      wanted: { kind: 'range', range },
      ...(field?.node?.kind === 'scalar' ? { found: field.node.text } : {}),
      ...(nearest === undefined ? {} : { nearest: textOfBound(nearest, config.line, range.setting, field?.key) }),
    })
  }
}

function fits(value: number, range: Range): boolean {
  const round = (number: number): number => (range.float ? Math.fround(number) : number)
  const amount = round(value)
  if (range.also !== undefined && amount === range.also) return true
  // Written so that NaN passes, as it does in Java.
  if (range.least !== undefined && amount < round(range.least)) return false
  if (range.most !== undefined && amount > round(range.most)) return false
  if (range.above !== undefined && amount <= range.above) return false
  return !(range.below !== undefined && amount >= range.below)
}

function typeOf(line: ReleaseLine, setting: string): QuantityType | undefined {
  const own = nameInLine(line, setting)
  return own === undefined || setting.includes('.')
    ? undefined
    : quantityType(findProperty(line, topClass, own)?.property.type ?? '')
}

/** Nothing where a bound is excluded and no next value is sure. */
function nearestBound(amount: number, { least, most }: Range): number | undefined {
  if (least !== undefined && amount < least) return least
  return most !== undefined && amount > most ? most : undefined
}

/** A bound as the key's own text. */
function textOfBound(bound: number, line: ReleaseLine, setting: string, key: string | undefined): string {
  const type = typeOf(line, setting)
  const isOldName = key !== undefined && findProperty(line, topClass, key)?.renamed?.converter !== undefined
  if (type && !isOldName) return textOfAmount(bound, type)
  return String(bound / ((key === undefined ? undefined : unitOfOldName(key)?.amount) ?? 1))
}
