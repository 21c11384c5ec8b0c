/**
 * Table of when a changed setting takes effect, for the cases that cannot be derived from Cassandra's source code.
 *
 * These rows override those of live-settings-table.ts. A setting in neither table takes effect at the next restart. A
 * nodetool command or JMX method changes the value immediately, until the next restart. `saved` means that the value is
 * compared with the one in the node's data.
 *
 * `npm run conformance -- sources` looks up the commands in the source code of each version, and `npm run lab:changes`
 * restarts nodes.
 */
import type { VersionSeries } from './versions/version-series.ts'

type ActivationMethod =
  | 'restart'
  | 'saved'
  | 'ordered'
  | 'ignored'
  | 'loses-data'
  | `nodetool ${string}`
  | `${string}MBean${string}`
  | { readonly call: `nodetool ${string}`; readonly unit: string }

/**
 * Keyed by the latest setting name (dotted for nested settings), then by the version series from which the entry
 * applies.
 */
export type SettingActivationTable = Readonly<Record<string, { readonly [L in VersionSeries]?: ActivationMethod }>>

export const settingActivationOverrides: SettingActivationTable = {
  // These changes involve more than a restart of one node: they affect its data, its peers or its clients.
  allocate_tokens_for_keyspace: { '3.11': 'ignored' },
  allocate_tokens_for_local_replication_factor: { '4.0': 'ignored' },
  authenticator: { '3.11': 'ordered' },
  authorizer: { '3.11': 'ordered' },
  auto_bootstrap: { '3.11': 'ignored' },
  client_encryption_options: { '3.11': 'ordered' },
  cluster_name: { '3.11': 'saved' },
  commitlog_directory: { '3.11': 'loses-data' },
  data_file_directories: { '3.11': 'loses-data' },
  default_keyspace_rf: { '4.1': 'ordered' },
  endpoint_snitch: { '3.11': 'ordered' },
  hints_directory: { '3.11': 'loses-data' },
  initial_location_provider: { '6.0': 'ordered' },
  initial_token: { '3.11': 'ignored' },
  internode_authenticator: { '3.11': 'ordered' },
  local_system_data_file_directory: { '4.0': 'loses-data' },
  network_authorizer: { '4.0': 'ordered' },
  num_tokens: { '3.11': 'saved' },
  partitioner: { '3.11': 'saved' },
  paxos_variant: { '4.1': 'ordered' },
  role_manager: { '3.11': 'ordered' },
  server_encryption_options: { '3.11': 'ordered' },
  ssl_storage_port: { '3.11': 'ordered' },
  storage_compatibility_mode: { '5.0': 'ordered' },
  storage_port: { '3.11': 'ordered' },
  transient_replication_enabled: { '4.0': 'ordered' },
  // These commands change the running component and leave Cassandra's Config object unchanged.
  concurrent_counter_writes: { '4.0': 'nodetool setconcurrency CounterMutationStage' },
  concurrent_reads: { '4.0': 'nodetool setconcurrency ReadStage' },
  concurrent_writes: { '4.0': 'nodetool setconcurrency MutationStage' },
  counter_cache_size: { '3.11': 'nodetool setcachecapacity' },
  key_cache_size: { '3.11': 'nodetool setcachecapacity' },
  row_cache_size: { '3.11': 'nodetool setcachecapacity' },
  seed_provider: { '4.0': 'nodetool reloadseeds' },
  start_native_transport: { '3.11': 'nodetool enablebinary or disablebinary' },
  start_rpc: { '3.11': 'nodetool enablethrift or disablethrift' },
  // Without the option, the command sets a different limit, or takes megabits where the file uses MiB.
  entire_sstable_inter_dc_stream_throughput_outbound: { '4.1': 'nodetool setinterdcstreamthroughput -e' },
  entire_sstable_stream_throughput_outbound: { '4.1': 'nodetool setstreamthroughput -e' },
  inter_dc_stream_throughput_outbound: {
    '3.11': 'nodetool setinterdcstreamthroughput',
    '4.1': { call: 'nodetool setinterdcstreamthroughput -m', unit: 'MiB/s' },
  },
  stream_throughput_outbound: {
    '3.11': 'nodetool setstreamthroughput',
    '4.1': { call: 'nodetool setstreamthroughput -m', unit: 'MiB/s' },
  },
}
