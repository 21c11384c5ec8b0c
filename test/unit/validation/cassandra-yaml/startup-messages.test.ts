/** Tests the descriptions of allowed values. The text is generated from the bounds, so the two cannot disagree. */
import { expect, test } from 'vitest'
import { settingRanges } from '../../../../server/src/core/validation/cassandra-yaml/startup/ranges.ts'
import {
  describeExpectedSetting,
  describeSettingRange,
} from '../../../../server/src/core/validation/cassandra-yaml/startup/startup-messages.ts'

test.each<[string, string, string]>([
  ['phi_convict_threshold', '5.0', 'between 5 and 16'],
  ['concurrent_reads', '5.0', 'at least 2'],
  ['memtable_flush_writers', '5.0', 'at least 1'],
  ['memtable_cleanup_threshold', '5.0', 'between 0.01 and 0.99'],
  ['memtable_heap_space', '5.0', 'greater than 0'],
  ['num_tokens', '5.0', 'at most 1536'],
  ['commitlog_segment_size', '5.0', 'between 1 and 2047 MiB'],
  ['native_transport_max_frame_size', '3.11', 'between 1 and 2047 MiB'],
  ['native_transport_max_frame_size', '4.0', 'between 0 and 2047 MiB'],
  ['native_transport_max_frame_size', '4.1', 'less than 2 GiB'],
  ['column_index_size', '4.0', 'between 0 and 2 GiB'],
  ['repair_session_space', '5.0', 'at least 1 MiB'],
  ['compressed_read_ahead_buffer_size', '5.0', '0 or at least 256 KiB'],
  ['native_transport_max_negotiable_protocol_version', '3.11', '3, 4 or 5'],
  ['stream_throughput_outbound', '5.0', 'less than 2147483647 Mbit/s'],
  ['compaction_throughput', '5.0', 'less than 2147483647 MiB/s'],
  ['sai_options.segment_write_buffer_size', '5.0', 'at most 32768 MiB'],
  ['storage_port', '5.0', 'between 1 and 65535'],
  ['write_tombstone_warn_threshold', '6.0', '-1 or more'],
])('describes the range of %s in %s', (setting, series, expected) => {
  const range = settingRanges.find(
    candidate => candidate.setting === setting && (candidate.series as readonly string[]).includes(series),
  )
  expect(range && describeSettingRange(range)).toBe(expected)
})

test('formats lists of allowed keywords and names', () => {
  expect(describeExpectedSetting({ kind: 'words', words: ['auto', 'direct'] })).toBe('auto or direct')
  expect(describeExpectedSetting({ kind: 'words', words: ['true', 'false', 'optional'] })).toBe(
    'true, false or optional',
  )
  expect(describeExpectedSetting({ kind: 'names', names: ['ALL', 'ONE'] })).toBe('one of ALL, ONE')
})
