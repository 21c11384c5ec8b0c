/** The edits of command-lab.ts, in order. Within one, similar settings differ, so that no command can pass for another. */

import type { Settings } from './typed-repository.ts'

/** Where a setting has a unit, it is not that of the command. */
const newNames = {
  hinted_handoff_enabled: true,
  hinted_handoff_throttle: '3MiB',
  max_hint_window: '5h',
  cas_contention_timeout: '3s',
  counter_write_request_timeout: '7s',
  range_request_timeout: '1m',
  read_request_timeout: '8s',
  request_timeout: '2m',
  truncate_request_timeout: '3m',
  write_request_timeout: '9s',
  batchlog_replay_throttle: '2MiB',
  column_index_size: '1MiB',
  compaction_throughput: '131072KiB/s',
  concurrent_counter_writes: 12,
  concurrent_materialized_view_builders: 3,
  concurrent_reads: 16,
  default_keyspace_rf: 2,
  incremental_backups: true,
  snapshot_links_per_second: 500,
  entire_sstable_inter_dc_stream_throughput_outbound: '10240KiB/s',
  entire_sstable_stream_throughput_outbound: '52428800B/s',
  inter_dc_stream_throughput_outbound: '12288KiB/s',
  stream_throughput_outbound: '41943040B/s',
}

/** The names of 4.0, by those of 4.1. The smallest whole number of megabits that is also one of MiB is 131,072. */
const oldNames = {
  hinted_handoff_throttle: ['hinted_handoff_throttle_in_kb', 512],
  max_hint_window: ['max_hint_window_in_ms', 7_200_000],
  cas_contention_timeout: ['cas_contention_timeout_in_ms', 1500],
  counter_write_request_timeout: ['counter_write_request_timeout_in_ms', 6500],
  range_request_timeout: ['range_request_timeout_in_ms', 20_500],
  read_request_timeout: ['read_request_timeout_in_ms', 7500],
  request_timeout: ['request_timeout_in_ms', 30_500],
  truncate_request_timeout: ['truncate_request_timeout_in_ms', 90_500],
  write_request_timeout: ['write_request_timeout_in_ms', 8500],
  batchlog_replay_throttle: ['batchlog_replay_throttle_in_kb', 768],
  column_index_size: ['column_index_size_in_kb', 16],
  compaction_throughput: ['compaction_throughput_mb_per_sec', 48],
  inter_dc_stream_throughput_outbound: ['inter_dc_stream_throughput_outbound_megabits_per_sec', 131_072],
  stream_throughput_outbound: ['stream_throughput_outbound_megabits_per_sec', 262_144],
} as const

const withoutLimits = {
  hinted_handoff_enabled: false,
  hinted_handoff_throttle_in_kb: 0,
  batchlog_replay_throttle_in_kb: 0,
  compaction_throughput_mb_per_sec: 0,
  entire_sstable_inter_dc_stream_throughput_outbound: '0KiB/s',
  entire_sstable_stream_throughput_outbound: '0B/s',
  inter_dc_stream_throughput_outbound_megabits_per_sec: 0,
  stream_throughput_outbound_megabits_per_sec: 0,
}

const deleting = (names: readonly string[]): Settings => Object.fromEntries(names.map(name => [name, undefined]))

/** Since 5.0, it has no default, so deleting its line needs a restart. */
const kept = ['column_index_size_in_kb']

export const settingRounds: Readonly<Record<string, Settings>> = {
  'other units': newNames,
  'old names': { ...deleting(Object.keys(oldNames)), ...Object.fromEntries(Object.values(oldNames)) },
  'no limits': withoutLimits,
  'deleted lines': deleting(
    [...Object.keys(newNames), ...Object.values(oldNames).map(([name]) => name)].filter(name => !kept.includes(name)),
  ),
}
