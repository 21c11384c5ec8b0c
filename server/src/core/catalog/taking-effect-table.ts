/**
 * When a node that runs takes up an edited setting, where no program can read it from the sources: rows here go before
 * those of live-settings-table.ts, and what is in neither is read at the next start. A command of nodetool or a method
 * of JMX changes it at once, until the next start. `saved`: compared with the node's data. `npm run
 * conformance:sources` looks the commands up in the sources of each release; `npm run lab:changes` restarts nodes.
 */
import type { VersionSeries } from './releases/release-lines.ts'

type ActivationMethod =
  | 'restart'
  | 'saved'
  | 'ordered'
  | 'ignored'
  | 'loses-data'
  | `nodetool ${string}`
  | `${string}MBean${string}`

/** By newest name, nested ones dotted, and the release from which it holds. */
export type ActivationTable = Readonly<Record<string, { readonly [L in VersionSeries]?: ActivationMethod }>>

export const activationOverrides: ActivationTable = {
  // More than one node's start is concerned: its data, its neighbours, its clients.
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
  // The command changes the running thing, and leaves Config as it is.
  concurrent_counter_writes: { '4.0': 'nodetool setconcurrency CounterMutationStage' },
  concurrent_reads: { '4.0': 'nodetool setconcurrency ReadStage' },
  concurrent_writes: { '4.0': 'nodetool setconcurrency MutationStage' },
  counter_cache_size: { '3.11': 'nodetool setcachecapacity' },
  key_cache_size: { '3.11': 'nodetool setcachecapacity' },
  row_cache_size: { '3.11': 'nodetool setcachecapacity' },
  seed_provider: { '4.0': 'nodetool reloadseeds' },
  start_native_transport: { '3.11': 'nodetool enablebinary or disablebinary' },
  start_rpc: { '3.11': 'nodetool enablethrift or disablethrift' },
  // Without its option the command sets another limit, or counts megabits where the file counts MiB.
  entire_sstable_inter_dc_stream_throughput_outbound: { '4.1': 'nodetool setinterdcstreamthroughput -e' },
  entire_sstable_stream_throughput_outbound: { '4.1': 'nodetool setstreamthroughput -e' },
  inter_dc_stream_throughput_outbound: {
    '3.11': 'nodetool setinterdcstreamthroughput',
    '4.1': 'nodetool setinterdcstreamthroughput -m (in MiB/s)',
  },
  stream_throughput_outbound: {
    '3.11': 'nodetool setstreamthroughput',
    '4.1': 'nodetool setstreamthroughput -m (in MiB/s)',
  },
}
