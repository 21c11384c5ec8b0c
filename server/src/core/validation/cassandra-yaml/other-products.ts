/**
 * Detects configuration files that resemble cassandra.yaml but belong to an unsupported product: DataStax Enterprise,
 * ScyllaDB, or Cassandra before 3.0.
 */

import { memoize } from '../../cache/memoize.ts'
import { isSince } from '../../catalog/cassandra-version.ts'
import { acceptsSetting, listSeriesWithSetting } from '../../catalog/settings-catalog.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { baseName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { createYamlEntrySearch } from '../../syntax/yaml/yaml-tree.ts'

export interface OtherProduct {
  readonly name: 'DataStax Enterprise' | 'ScyllaDB' | 'Cassandra 2 or older'
  /** The span of a key that identifies the product. */
  readonly span: Span
  readonly keys: readonly string[]
}

const enterpriseKeys = new Set([
  'aggregated_request_timeout_in_ms',
  'backup_service',
  'concurrent_lw_transactions',
  'continuous_paging',
  'cross_dc_rtt_in_ms',
  'direct_reads_size_in_mb',
  'echo_attempts_before_reset',
  'emulate_dbaas_defaults',
  'enable_shadow_request_timeout_time_in_ms',
  'file_cache_size_fraction',
  'inflight_data_overhead_in_mb',
  'io_global_queue_depth',
  'leaks_detection_params',
  'max_memory_to_lock_fraction',
  'max_memory_to_lock_mb',
  'max_pending_lw_transactions',
  'memtable_space_in_mb',
  'metadata_directory',
  'metrics_histogram_update_interval_millis',
  'native_transport_address',
  'native_transport_broadcast_address',
  'native_transport_interface',
  'native_transport_interface_prefer_ipv6',
  'native_transport_keepalive',
  'nodesync',
  'otc_large_max_message_buffer_kb',
  'otc_small_max_message_buffer_kb',
  'pick_level_on_streaming',
  'pick_level_on_streaming_min_sstable_size_bytes',
  'seed_gossip_probability',
  'server_id',
  'snapshot_before_dropping_column',
  'snapshot_size_cache_validity_in_secs',
  'stream_max_outbound_buffers_in_kb',
  'stream_outbound_buffer_in_kb',
  'streaming_connections_per_host',
  'system_key_directory',
  'system_keyspaces_filtering',
  'tpc_cores',
  'tpc_io_cores',
  'tpc_pending_requests_limit',
  'user_defined_function_fail_heap_mb',
  'user_defined_function_fail_micros',
  'user_defined_function_warn_heap_mb',
  'user_defined_function_warn_micros',
  'zerocopy_max_sstables',
  'zerocopy_max_unused_metadata_in_mb',
  'zerocopy_streaming_enabled',
])
const scyllaKeys = new Set([
  'api_port',
  'api_address',
  'api_ui_dir',
  'api_doc_dir',
  'murmur3_partitioner_ignore_msb_bits',
  'experimental',
  'experimental_features',
  'developer_mode',
  'alternator_port',
  'alternator_https_port',
  'alternator_address',
  'alternator_write_isolation',
  'alternator_enforce_authorization',
  'consistent_cluster_management',
  'force_schema_commit_log',
  'schema_commitlog_directory',
  'schema_commitlog_segment_size_in_mb',
  'enable_repair_based_node_ops',
  'maintenance_socket',
  'auto_adjust_flush_quota',
  'defragment_memory_on_idle',
  'commitlog_use_o_dsync',
  'native_shard_aware_transport_port',
  'prometheus_port',
  'prometheus_address',
  'force_gossip_topology_changes',
  'rf_rack_valid_keyspaces',
  'view_hints_directory',
  'skip_wait_for_gossip_to_settle',
  'compaction_static_shares',
])
const cassandra2Keys = new Set([
  'multithreaded_compaction',
  'in_memory_compaction_limit_in_mb',
  'preheat_kernel_page_cache',
  'populate_io_cache_on_flush',
  'compaction_preheat_key_cache',
  'flush_largest_memtables_at',
  'reduce_cache_sizes_at',
  'reduce_cache_capacity_to',
  'memtable_total_space_in_mb',
  'memtable_flush_queue_size',
  'row_cache_provider',
  'rpc_timeout_in_ms',
  'hinted_handoff_throttle_delay_in_ms',
  'sliced_buffer_size_in_kb',
  'authority',
  'commitlog_rotation_threshold_in_mb',
  'binary_memtable_throughput_in_mb',
  'memtable_operations_in_millions',
])

const products = [
  { name: 'DataStax Enterprise', keys: enterpriseKeys, classes: 'com.datastax.bdp.', minEntries: 1 },
  { name: 'ScyllaDB', keys: scyllaKeys, minEntries: 2 },
  { name: 'Cassandra 2 or older', keys: cassandra2Keys, minEntries: 2 },
] as const

export const otherProductSettings: readonly string[] = [...enterpriseKeys, ...cassandra2Keys]

/** Finds the product that a key belongs to. Use it for keys that no supported Cassandra version has. */
export function findOtherProductBySetting(key: string): OtherProduct['name'] | undefined {
  return products.find(({ keys }) => keys.has(key))?.name
}

function indicatesProduct(product: (typeof products)[number], { key, value }: YamlEntry): boolean {
  if (key.placeholder) return false
  if (product.keys.has(key.text) && !allVersionSeries.some(series => acceptsSetting(series, key.text))) return true
  return 'classes' in product && value?.kind === 'scalar' && value.text.startsWith(product.classes)
}

const findForeignEntries = createYamlEntrySearch(entry => products.some(product => indicatesProduct(product, entry)))

/** Detects another product's file, by its name or by enough keys or classes that no supported Cassandra version has. */
export const detectOtherProduct: (yaml: ParsedCassandraYaml) => OtherProduct | undefined = memoize(yaml => {
  if (/^scylla[\w.-]*\.ya?ml/i.test(baseName(yaml.file.path)))
    return {
      name: 'ScyllaDB',
      span: yaml.root?.entries[0]?.key.span ?? { file: yaml.file, start: 0, end: 0 },
      keys: [],
    }
  const entries = findForeignEntries(yaml.root)
  for (const product of products) {
    const evidence = entries.filter(entry => indicatesProduct(product, entry))
    if (evidence.length < product.minEntries || (evidence.length === 1 && hasRecentSettings(yaml.root!.entries)))
      continue
    return { name: product.name, span: evidence[0]!.key.span, keys: evidence.map(entry => entry.key.text) }
  }
  return undefined
})

/**
 * Checks for settings from 4.1 or later, which no other product has adopted. A single foreign key in such a file is a
 * mistake.
 */
function hasRecentSettings(entries: readonly YamlEntry[]): boolean {
  return entries.some(({ key }) => {
    const [firstSeries] = listSeriesWithSetting(key.text)
    return firstSeries !== undefined && isSince(firstSeries, '4.1')
  })
}
