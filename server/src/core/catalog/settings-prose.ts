/**
 * Descriptions of cassandra.yaml settings, keyed by their latest name.
 *
 * Each entry says what the setting does, and may add advice on when to change it and what multi-datacenter clusters and
 * tunnels need. Its source is a Cassandra class or documentation page. The wording is original to this project, and the
 * catalog generator never changes it.
 */

export interface SettingDoc {
  readonly description: string
  readonly advice?: string
  readonly source: string
}

/** The source of each description, by a pattern of setting names. The first match wins. */
const sources: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:num_tokens|initial_token|allocate_tokens)/,
    'Apache Cassandra documentation: Production recommendations; class TokenAllocation',
  ],
  [/^partitioner/, 'Apache Cassandra: IPartitioner'],
  [/^dynamic_snitch/, 'Apache Cassandra documentation: Snitches; class DynamicEndpointSnitch'],
  [
    /^(?:endpoint_snitch|initial_location|node_proximity|addresses_config|prefer_local)/,
    'Apache Cassandra documentation: Snitches',
  ],
  [/^seed_provider/, 'Apache Cassandra documentation: FAQ, seeds; class SimpleSeedProvider'],
  [/^(?:hint|max_hint|transfer_hints|auto_hints)/, 'Apache Cassandra documentation: Hints; class HintsService'],
  [/^cdc_/, 'Apache Cassandra documentation: Change data capture; class CommitLogSegmentManagerCDC'],
  [
    /^(?:commitlog|commit_|periodic_commitlog|max_mutation)/,
    'Apache Cassandra documentation: Storage engine; class CommitLog',
  ],
  [/^(?:memtable|flush_)/, 'Apache Cassandra documentation: Storage engine; class AbstractAllocatorMemtable'],
  [/^(?:phi_|failure_detector)/, 'Apache Cassandra documentation: Dynamo, failure detection; class FailureDetector'],
  [
    /^(?:server_enc|client_enc|ssl_context|internode_authenticator|crypto)/,
    'Apache Cassandra documentation: Security, TLS',
  ],
  [
    /^(?:auth|role|permission|credential|network_auth|cidr|traverse_auth)/,
    'Apache Cassandra documentation: Security, roles',
  ],
  [/^tombstone/, 'Apache Cassandra documentation: Tombstones'],
  [/^(?:audit)/, 'Apache Cassandra documentation: Audit logging'],
  [/^(?:full_query)/, 'Apache Cassandra documentation: Full query logging'],
  [
    /^(?:denylist|partition_denylist)/,
    'Apache Cassandra documentation: Denylisting partitions; class PartitionDenylist',
  ],
  [
    /(?:warn|fail)_threshold$|_(?:warned|disallowed|ignored)$|^(?:min|max)imum_replication/,
    'Apache Cassandra documentation: Guardrails; class GuardrailsOptions',
  ],
  [/^(?:stream|entire_sstable|inter_dc_stream)/, 'Apache Cassandra documentation: Streaming; class StreamManager'],
  [
    /^(?:compaction|concurrent_compactors|default_compaction|sstable_preemptive)/,
    'Apache Cassandra documentation: Compaction; class CompactionManager',
  ],
  [
    /^(?:internode|otc_|inter_dc_tcp)/,
    'Apache Cassandra documentation: cassandra.yaml; class OutboundConnectionSettings',
  ],
  [
    /^(?:native_transport|start_native)/,
    'Apache Cassandra documentation: cassandra.yaml; class NativeTransportService',
  ],
  [/(?:_cache_|^cache_load|^index_summary)/, 'Apache Cassandra documentation: cassandra.yaml; class CacheService'],
  [
    /^(?:repair|auto_repair|concurrent_validations|concurrent_merkle)/,
    'Apache Cassandra documentation: Repair; class ActiveRepairService',
  ],
  [/^paxos/, 'Apache Cassandra: Paxos, Config.PaxosVariant; NEWS of 4.1'],
]
const defaultSource = 'Apache Cassandra documentation: cassandra.yaml; class DatabaseDescriptor'

const settingDocs: { readonly [name: string]: readonly [what: string, advice?: string] } = {
  cluster_name: [
    'The name that keeps clusters apart: a node drops gossip of nodes with another name.',
    'Cannot be changed once the node has data. Give each cluster its own; two clusters with the stock name that meet would merge.',
  ],
  num_tokens: [
    'How many ranges of the ring the node takes: its share of the data, and in how many pieces it lies.',
    'Fixed for life when the node joins. The files of 4.0 and later come with 16 and allocation for a factor of 3; fewer pieces mean that fewer pairs of lost nodes hurt.',
  ],
  initial_token: [
    'The very tokens that the node takes, separated by commas, instead of chosen ones.',
    'As many as num_tokens. Only for rings that are planned by hand.',
  ],
  allocate_tokens_for_local_replication_factor: [
    'Chooses tokens so that nodes of the datacenter own equal shares for this replication factor.',
    'Set it to the factor of most keyspaces in this datacenter. Needs at least as many racks as the factor, or exactly one.',
  ],
  allocate_tokens_for_keyspace: [
    'Chooses tokens so that nodes own equal shares of this keyspace.',
    'The keyspace must exist; the setting by local factor is easier.',
  ],
  partitioner: [
    'Turns a partition key into its place on the ring.',
    'Never change it on a node with data. All nodes of a cluster must have the same.',
  ],
  endpoint_snitch: [
    'Tells which datacenter and rack each node is in; replication and LOCAL levels go by it.',
    'Several datacenters want GossipingPropertyFileSnitch with cassandra-rackdc.properties on each node. Changing the place of a node with data loses reads.',
  ],
  initial_location_provider: [
    'From 6.0: where the node takes its own datacenter and rack from when it joins.',
    'Together with node_proximity it stands in for endpoint_snitch.',
  ],
  node_proximity: [
    'From 6.0: orders replicas by how near they are.',
    'Together with initial_location_provider it stands in for endpoint_snitch.',
  ],
  addresses_config: ['From 6.0: how the node learns its public and private address, for clouds.'],
  seed_provider: [
    'The nodes that a starting node asks for the cluster.',
    'The same list on all nodes, two of each datacenter, in different racks. A seed never streams data when it joins.',
  ],
  listen_address: [
    'The address at which other nodes reach this one, and which it tells them unless broadcast_address is set.',
    'On a mesh the address of the tunnel. Never 0.0.0.0.',
  ],
  listen_interface: [
    'The network interface whose address becomes the listen address.',
    'Instead of listen_address, never beside it; wg0 works where the tunnel is up first.',
  ],
  broadcast_address: [
    'The address that the node tells the others, where it differs from the one it listens on.',
    'Behind address translation, or where datacenters see each other under other addresses. Every node must be able to dial it.',
  ],
  listen_on_broadcast_address: ['Listen on the broadcast address too, besides the listen address.'],
  rpc_address: [
    'The address at which clients connect.',
    '0.0.0.0 is allowed, and then broadcast_rpc_address must say what drivers dial.',
  ],
  rpc_interface: [
    'The network interface whose address clients connect to.',
    'Instead of rpc_address, never beside it.',
  ],
  broadcast_rpc_address: [
    'The address that drivers are told to dial.',
    'Needed with a wildcard rpc_address, and where clients come in through another network.',
  ],
  storage_port: [
    'The port of traffic between nodes; from 4.0 with and without TLS.',
    'Let firewalls and tunnels pass it between all nodes. In 3.x all nodes must use the same.',
  ],
  ssl_storage_port: ['The port of TLS between nodes in 3.x; from 4.0 only the legacy port during an upgrade.'],
  native_transport_port: ['The port of CQL clients; from 4.0 with and without TLS.'],
  native_transport_port_ssl: ['A second port for clients with TLS.', 'Gone in 6.0: one port takes both.'],
  start_native_transport: ['Whether CQL clients are served.'],
  native_transport_max_threads: ['The most requests that are worked on at once.'],
  native_transport_max_frame_size: [
    'The largest frame of the client protocol that is taken.',
    'A larger one is refused.',
  ],
  native_transport_max_concurrent_connections: ['The most client connections; −1 for no limit.'],
  native_transport_max_concurrent_connections_per_ip: ['The most client connections of one address; −1 for no limit.'],
  native_transport_allow_older_protocols: ['Whether clients may speak protocol versions older than the newest.'],
  native_transport_idle_timeout: ['Closes client connections that are silent this long; 0 never.'],
  native_transport_flush_in_batches_legacy: ['Gathers answers to a client before they are sent, as old releases did.'],
  authenticator: [
    'Who may log in: everybody (AllowAllAuthenticator), users with a password, or holders of a certificate.',
    'PasswordAuthenticator before a node can be reached from outside. Replicate system_auth to every datacenter first.',
  ],
  authorizer: [
    'What roles may do: everything (AllowAllAuthorizer) or what they were granted.',
    'Needs an authenticator that asks for a login.',
  ],
  role_manager: ['Where roles are kept.', 'CassandraRoleManager is the only one that goes with passwords.'],
  network_authorizer: [
    'Which datacenters a role may connect to.',
    'CassandraNetworkAuthorizer keeps analytics users out of the operational datacenter.',
  ],
  cidr_authorizer: ['From which addresses a role may connect.'],
  internode_authenticator: ['Which nodes may connect.'],
  roles_validity: [
    'How long a role and its grants are kept before they are read again.',
    'Longer spares reads of system_auth, which may lie in a far datacenter; then a revoked right lasts longer too.',
  ],
  roles_update_interval: ['How often a kept role is refreshed in the background.'],
  permissions_validity: ['How long permissions are kept before they are read again.', 'As roles_validity.'],
  permissions_update_interval: ['How often kept permissions are refreshed in the background.'],
  credentials_validity: ['How long a checked password is kept.', 'As roles_validity.'],
  credentials_update_interval: ['How often a kept password is refreshed in the background.'],
  hinted_handoff_enabled: [
    'Whether a coordinator keeps writes for replicas that are down.',
    'Leave it on: without hints every missed write waits for repair.',
  ],
  hinted_handoff_disabled_datacenters: [
    'Datacenters for which no hints are kept.',
    'Names must be spelled exactly as the snitch has them.',
  ],
  max_hint_window: [
    'How long a node may be down until no more hints are kept for it.',
    'At least the longest outage that is expected; what is missed beyond it needs repair.',
  ],
  hinted_handoff_throttle: [
    'The most that a node which is back receives of hints, from all others together: each sends its share, and so less in a bigger cluster.',
    'With many writes, delivery takes longer than the outage did: raise it before the nodes are back.',
  ],
  max_hints_delivery_threads: [
    'How many nodes get their hints at once.',
    'More threads help where several nodes were lost together.',
  ],
  hints_directory: ['The folder of hints.', 'None of the other folders.'],
  hints_flush_period: [
    'How often hints go from memory to disk.',
    'Hints of this long are lost when the coordinator stops hard.',
  ],
  max_hints_file_size: ['The largest file of hints.'],
  max_hints_size_per_host: ['The most that is kept for one node; 0 or empty for no limit.'],
  auto_hints_cleanup_enabled: ['Drops hint files that are too old for any table.'],
  hints_compression: ['How hint files are compressed.'],
  transfer_hints_on_decommission: ['Whether a leaving node hands its hints to others.'],
  batchlog_replay_throttle: [
    'The most that is replayed of logged batches, divided by the number of nodes in whole KiB; 0 is no limit, after the division, too.',
  ],
  commitlog_sync: [
    'When a write counts as safe on this node: every period (periodic), before it is acknowledged (batch), or in groups.',
    'periodic with replicas in several racks; batch where one power cut may hit all replicas.',
  ],
  commitlog_sync_period: [
    'In periodic mode, how often the commit log reaches the disk.',
    'Writes of this long are lost on this node at a power cut.',
  ],
  commitlog_sync_group_window: ['In group mode, how long writes are gathered before they are synced and acknowledged.'],
  commitlog_sync_batch_window_in_ms: ['In batch mode, how long writes are gathered; gone in 5.0.'],
  commitlog_segment_size: ['The size of one commit log file.', 'The largest mutation is half of it.'],
  commitlog_total_space: ['Room of all commit log files; beyond it tables are flushed.'],
  commitlog_directory: [
    'The folder of the commit log.',
    'A disk of its own where disks spin; none of the other folders.',
  ],
  commitlog_compression: ['How the commit log is compressed.'],
  commitlog_disk_access_mode: ['How the commit log is written: mapped, direct, or plain. auto chooses.'],
  commit_failure_policy: [
    'What happens when the commit log cannot be written.',
    'stop and die keep a broken node from serving; ignore loses acknowledged writes.',
  ],
  disk_failure_policy: [
    'What happens when a data disk fails.',
    'stop or die with replicas elsewhere; best_effort may serve old data at ONE; ignore hides the fault.',
  ],
  data_file_directories: ['The folders of data.', 'Each on a disk of its own; none may be another of the folders.'],
  local_system_data_file_directory: ['Where the system tables of this node lie, apart from the data folders.'],
  saved_caches_directory: ['The folder of saved caches.'],
  cdc_raw_directory: ['The folder of commit logs that wait for change data capture.'],
  cdc_enabled: [
    'Keeps commit log files for change data capture.',
    'Writes to tables with CDC are refused when its folder is full.',
  ],
  max_mutation_size: ['The largest write that is taken.', 'At most half of commitlog_segment_size.'],
  concurrent_reads: ['Reads at once.', "16 for each disk is the release's advice."],
  concurrent_writes: ['Writes at once.', "8 for each core is the release's advice."],
  concurrent_counter_writes: ['Counter writes at once; each reads first.'],
  concurrent_materialized_view_writes: ['View updates at once; each reads first.'],
  concurrent_materialized_view_builders: ['Builders of views at once.'],
  concurrent_compactors: [
    'Compactions at once.',
    'Not set: between 2 and 8, by cores and data folders. The throttle is shared by all.',
  ],
  concurrent_validations: ['Merkle trees built at once for repair; 0 as many as compactors.'],
  compaction_throughput: [
    'The most that all compactions write together; 0 for no limit.',
    'Too little, and reads look into ever more files.',
  ],
  partition_tombstones_warn_threshold: ['Warns in the log when a compacted partition holds more tombstones.'],
  stream_throughput_outbound: [
    'The most that streams send, all targets together; 0 for no limit.',
    'Old name in Mbit/s, new one in MiB/s: 200 Mbit/s are 25 MB/s.',
  ],
  inter_dc_stream_throughput_outbound: [
    'The most that streams send to other datacenters; 0 for no limit. From 4.1 on whole sstables have a limit of their own.',
    'Below the rate of the tunnel, so that requests keep a share of it.',
  ],
  entire_sstable_stream_throughput_outbound: ['The most that streams of whole files send.'],
  entire_sstable_inter_dc_stream_throughput_outbound: [
    'The most that streams of whole files send to other datacenters.',
  ],
  streaming_keep_alive_period: [
    'How often a stream shows that it is alive; two silent periods end it.',
    'Above the longest pause of a tunnel that rekeys.',
  ],
  streaming_connections_per_host: [
    'Connections of a stream to each node.',
    'More than one fills a link with a long round trip.',
  ],
  stream_entire_sstables: ['Whether whole files are streamed without reading them, where that is possible.'],
  read_request_timeout: [
    'How long a coordinator waits for a read of one partition.',
    'Must be longer than the slowest round trip that the level waits for, with room for a pause.',
  ],
  range_request_timeout: ['How long a coordinator waits for a scan.'],
  write_request_timeout: [
    'How long a coordinator waits for a write; later answers become hints.',
    'Longer than the round trip to the farthest datacenter that the level waits for.',
  ],
  counter_write_request_timeout: ['How long a coordinator waits for a counter write.'],
  cas_contention_timeout: [
    'How long a conditional write tries again against others.',
    'With paxos_variant v2 prepare and propose have to fit into it; with v1 the whole write into write_request_timeout.',
  ],
  truncate_request_timeout: ['How long a coordinator waits for TRUNCATE; it needs every node.'],
  request_timeout: ['How long a coordinator waits for everything else.'],
  internode_timeout: [
    'Whether a replica drops a request that has already timed out, by the clock of its coordinator.',
    'Needs clocks in step; on from 4.0.',
  ],
  slow_query_log_timeout: ['Logs queries that take longer; 0 never.'],
  phi_convict_threshold: [
    'How sure the failure detector must be before it calls a node down.',
    'The larger, the longer a silence may be: more forgives pauses of tunnels and of collectors.',
  ],
  failure_detector: ['The class that decides when a node counts as down.'],
  internode_compression: [
    'Compresses traffic between nodes: all, dc (to other datacenters) or none.',
    'dc saves tunnels; inside a datacenter it costs more than it gives.',
  ],
  inter_dc_tcp_nodelay: [
    'Sends small packets to other datacenters at once.',
    'Off saves packets over a thin link and adds delay.',
  ],
  internode_tcp_connect_timeout: [
    'How long a connection to another node may take to open.',
    'Longer than a few round trips.',
  ],
  internode_tcp_user_timeout: ['How long sent data may stay unanswered before the connection is given up.'],
  internode_streaming_tcp_user_timeout: ['The same for streams; 0 leaves it to the system.'],
  internode_application_send_queue_capacity: [
    'Room of messages that wait for one node, before the shared reserve is used.',
  ],
  internode_application_receive_queue_capacity: [
    'Room of received messages of one connection, before the shared reserve is used.',
  ],
  internode_max_message_size: ['The largest message between nodes.'],
  internode_socket_send_buffer_size: [
    'Send buffer of sockets between nodes; 0 leaves it to the system.',
    'Round trip × rate, where the system does not tune it.',
  ],
  internode_socket_receive_buffer_size: ['Receive buffer of sockets between nodes; 0 leaves it to the system.'],
  server_encryption_options: [
    'TLS between nodes.',
    'internode_encryption: all, also inside of tunnels that others may share. From 4.0 one port takes both.',
  ],
  client_encryption_options: ['TLS for clients.', 'optional: true while clients change over.'],
  transparent_data_encryption_options: ['Encrypts commit log and hints on disk.'],
  crypto_provider: ['The provider of encryption in Java.'],
  auto_bootstrap: [
    'Whether a new node fetches its data before it serves.',
    'Leave it out. false only for the nodes of a new datacenter that is rebuilt afterwards.',
  ],
  auto_snapshot: ['Keeps a snapshot before a table is dropped or truncated.', 'Leave it on.'],
  snapshot_before_compaction: ['Keeps a snapshot before each compaction.', 'Fills disks; nobody deletes them.'],
  snapshot_links_per_second: ['How fast snapshots are made; 0 for no limit.'],
  incremental_backups: ['Links every flushed file into a backup folder.', 'Something must take the files away.'],
  trickle_fsync: [
    'Flushes files in small steps while they are written.',
    'Worth switching on with SSD: it avoids sudden waits.',
  ],
  trickle_fsync_interval: ['How much is written between two flushes.'],
  disk_optimization_strategy: ['For which disks files are read, ssd or spinning: how much is read ahead.'],
  disk_access_mode: ['How data files are read: mapped, indexes mapped only, or plain.'],
  memtable_allocation_type: ['Where the data of memtables lies: heap, or outside of it.'],
  memtable_heap_space: ['Room of memtables in the heap.', 'Not set: a quarter of the heap.'],
  memtable_offheap_space: ['Room of memtables outside of the heap.', 'Not set: as much as a quarter of the heap.'],
  memtable_flush_writers: [
    'Threads that flush memtables, for each data folder.',
    'Not set: two for a single data folder, else one.',
  ],
  memtable_cleanup_threshold: [
    'The share of memtable room at which the largest is flushed.',
    'Deprecated: follows from memtable_flush_writers.',
  ],
  memtable: ['Kinds of memtables that tables may name.'],
  key_cache_size: ['Room of the key cache; 0 switches it off.', 'Not set: the smaller of 5 % of the heap and 100 MiB.'],
  key_cache_save_period: ['How often the key cache is saved.'],
  row_cache_size: ['Room of the row cache; 0 switches it off.', 'Only for small tables that are read again and again.'],
  row_cache_save_period: ['How often the row cache is saved.'],
  counter_cache_size: ['Room of the counter cache.', 'Not set: the smaller of 2.5 % of the heap and 50 MiB.'],
  counter_cache_save_period: ['How often the counter cache is saved.'],
  file_cache_size: ['Room of the cache of file chunks.', 'Not set: the smaller of a quarter of the heap and 512 MiB.'],
  networking_cache_size: [
    'Room of buffers for the network.',
    'Not set: the smaller of a sixteenth of the heap and 128 MiB.',
  ],
  prepared_statements_cache_size: [
    'Room of prepared statements.',
    'Not set: the larger of 1/256 of the heap and 10 MiB. A warning about evicted statements means that values are written into texts.',
  ],
  index_summary_capacity: ['Room of index summaries.', 'Not set: 5 % of the heap.'],
  index_summary_resize_interval: ['How often summaries are resized; empty never.'],
  column_index_size: ['From which size a partition gets an index of its rows.'],
  column_index_cache_size: ['The largest row index that is kept in the key cache.'],
  sstable_preemptive_open_interval: ['How often a file that is being compacted is opened early; empty never.'],
  sstable: ['The format in which files are written.', 'bti only after storage_compatibility_mode allows it.'],
  storage_compatibility_mode: [
    'What 5.0 writes while an upgrade from 4.x may still be undone.',
    'CASSANDRA_4 until every node runs 5.0, then UPGRADING, then NONE.',
  ],
  tombstone_warn_threshold: ['Warns when one read meets more tombstones.'],
  tombstone_failure_threshold: ['Ends a read that meets more tombstones.'],
  batch_size_warn_threshold: ['Warns of larger batches.'],
  batch_size_fail_threshold: ['Refuses larger batches.', 'A batch over many partitions is slower than its parts.'],
  unlogged_batch_across_partitions_warn_threshold: ['Warns of unlogged batches over more partitions.'],
  gc_log_threshold: ['Logs pauses of the collector that are longer.'],
  gc_warn_threshold: [
    'Warns of pauses of the collector that are longer.',
    "Pauses near the failure detector's patience look like an outage.",
  ],
  dynamic_snitch: ['Prefers replicas that answer quickly.'],
  dynamic_snitch_update_interval: ['How often the order of replicas is worked out.'],
  dynamic_snitch_reset_interval: ['How often scores are forgotten, so that a bad replica gets another chance.'],
  dynamic_snitch_badness_threshold: ['How much worse the nearest replica must be before another is asked.'],
  user_defined_functions_enabled: ['Whether functions may be created in CQL.', 'Off unless they are needed.'],
  scripted_user_defined_functions_enabled: ['Functions in JavaScript; gone in 5.0.'],
  materialized_views_enabled: [
    'Whether views may be created.',
    'Off from 4.0: views and their base may drift apart for good.',
  ],
  sasi_indexes_enabled: ['Whether SASI indexes may be created.'],
  transient_replication_enabled: ['Whether replicas may hold only unrepaired data.', 'An experiment; not with vnodes.'],
  drop_compact_storage_enabled: ['Whether COMPACT STORAGE may be dropped.'],
  auto_optimise_full_repair_streams: ['Spares streams of full repairs that several replicas would send.'],
  repair_session_space: ['Room of Merkle trees of one repair.', 'Not set: a sixteenth of the heap.'],
  repair_session_max_tree_depth: ['The depth of Merkle trees.', 'Replaced by repair_session_space.'],
  audit_logging_options: ['Logs who did what.'],
  full_query_logging_options: ['Logs every query, to replay them.'],
  diagnostic_events_enabled: ['Publishes what happens inside of the node.'],
  ideal_consistency_level: [
    'Measures how often writes would have met this level.',
    'EACH_QUORUM tells how far behind other datacenters are.',
  ],
  default_keyspace_rf: ['The factor of a keyspace that does not say one.'],
  minimum_replication_factor_fail_threshold: ['Refuses keyspaces with a smaller factor; −1 off.'],
  minimum_replication_factor_warn_threshold: ['Warns of keyspaces with a smaller factor; −1 off.'],
  maximum_replication_factor_fail_threshold: ['Refuses keyspaces with a larger factor; −1 off.'],
  tables_warn_threshold: ['Warns when there are more tables; −1 off.'],
  keyspaces_warn_threshold: ['Warns when there are more keyspaces; −1 off.'],
  read_consistency_levels_disallowed: [
    'Levels that reads may not ask for.',
    'Keeps QUORUM and ALL from crossing datacenters by mistake.',
  ],
  write_consistency_levels_disallowed: ['Levels that writes may not ask for.'],
  startup_checks: ['What is checked before the node joins, such as data that was dead for longer than gc_grace.'],
  windows_timer_interval: ['The timer of Windows; without effect elsewhere.'],
  start_rpc: ['Whether Thrift clients are served; gone in 4.0.'],
  rpc_port: ['The port of Thrift clients; gone in 4.0.'],
  rpc_server_type: ['How Thrift clients are served; gone in 4.0.'],
  rpc_keepalive: ['Whether sockets of clients are kept alive.'],
  back_pressure_enabled: ['Slows writes down for replicas that fall behind.'],
  otc_coalescing_strategy: ['Gathers messages before they are sent, in 3.x.'],
  max_value_size: ['The largest value that is read from a file; a larger one counts as corrupt.'],
  request_scheduler: ['Shares requests among Thrift clients; gone in 4.0.'],
  thrift_framed_transport_size_in_mb: ['The largest Thrift frame; gone in 4.0.'],
  snapshot_on_duplicate_row_detection: ['Keeps a snapshot when duplicate rows are found.'],
  check_for_duplicate_rows_during_reads: ['Looks for duplicate rows while reading.'],
  check_for_duplicate_rows_during_compaction: ['Looks for duplicate rows while compacting.'],
  use_offheap_merkle_trees: ['Keeps Merkle trees outside of the heap.'],
  dump_heap_on_uncaught_exception: [
    'Writes the heap to disk at an error that nobody caught.',
    'Needs heap_dump_path, and room for a heap.',
  ],
  heap_dump_path: ['The folder of heap dumps.'],
  uuid_sstable_identifiers_enabled: [
    'Names data files by unique identifiers instead of numbers.',
    'Once on, the files cannot be read by releases before 4.1.',
  ],
  trace_type_query_ttl: ['How long traces of queries are kept.'],
  trace_type_repair_ttl: ['How long traces of repairs are kept.'],
  replica_filtering_protection: [
    'How many rows a coordinator may hold while it checks filtered reads against stale replicas.',
  ],
  partition_size_warn_threshold: ['Warns of partitions that grow larger.'],
  repaired_data_tracking_for_range_reads_enabled: [
    'Compares what replicas hold as repaired, when scans disagree.',
    'Costs reads; for finding the cause of drift.',
  ],
  repaired_data_tracking_for_partition_reads_enabled: [
    'Compares what replicas hold as repaired, when reads disagree.',
    'Costs reads; for finding the cause of drift.',
  ],
  report_unconfirmed_repaired_data_mismatches: [
    'Counts differences of repaired data also where something may still be pending.',
  ],
  thrift_prepared_statements_cache_size_mb: ['Room of prepared statements of Thrift clients; gone in 4.0.'],
  back_pressure_strategy: ['How writes are slowed down for replicas that fall behind; without effect from 4.0.'],
  triggers_policy: [
    'What happens with writes to tables that have triggers: run them, forbid them, or leave the triggers out.',
  ],
  jmx_server_options: ['From 6.0: JMX without the flags of cassandra-env.sh.'],
  batchlog_endpoint_strategy: [
    'Where logged batches are kept until they are applied: on random nodes of other racks, on near ones, or on those that answer fast.',
  ],
  default_compaction: [
    'The compaction of tables that name none.',
    'UnifiedCompactionStrategy stands in cassandra_latest.yaml of 5.0.',
  ],
  default_secondary_index: ['The kind of index that CREATE INDEX makes without a class.'],
  default_secondary_index_enabled: ['Whether default_secondary_index counts; otherwise legacy_local_table.'],
  allow_filtering_enabled: ['Whether queries may say ALLOW FILTERING, which reads more than it answers with.'],
  alter_table_enabled: ['Whether ALTER TABLE is allowed.'],
  auth_cache_warming_enabled: [
    'Reads roles and rights before clients are served.',
    'Spares the first logins after a restart; helps where system_auth is large.',
  ],
  auth_read_consistency_level: [
    'At which level roles and rights are read.',
    'LOCAL_QUORUM keeps logins inside of the datacenter: replicate system_auth to each of them.',
  ],
  auth_write_consistency_level: ['At which level roles and rights are written.', 'EACH_QUORUM needs every datacenter.'],
  auto_snapshot_ttl: ['After how long automatic snapshots are deleted; not set: never.'],
  automatic_sstable_upgrade: [
    'Rewrites files of older releases in the background.',
    'Not before every node runs the new release: there is no way back from it.',
  ],
  max_concurrent_automatic_sstable_upgrades: ['Files of older releases that are rewritten at once.'],
  buffer_pool_use_heap_if_exhausted: ['Takes buffers from the heap when the pool is used up.'],
  bulk_load_enabled: ['Whether files may be loaded with sstableloader.'],
  cache_load_timeout: ['How long the start waits for saved caches.'],
  cdc_block_writes: ['With a full folder: refuse writes to tables with CDC (true), or drop the oldest log.'],
  cdc_free_space_check_interval: ['How often a full CDC folder is looked at again.'],
  cdc_on_repair_enabled: ['Whether repaired data goes through the write path, so that CDC sees it.'],
  cdc_total_space: [
    'Room of commit logs that wait for change data capture.',
    'Too little stops writes to tables with CDC.',
  ],
  client_error_reporting_exclusions: [
    'Networks of clients whose errors are not counted, such as those of port scanners.',
  ],
  internode_error_reporting_exclusions: [
    'Networks of peers whose errors are not counted, such as those of port scanners.',
  ],
  concurrent_merkle_tree_requests: [
    'Merkle trees that are asked for at once in repairs.',
    'A limit keeps coordinators of repairs from running out of memory.',
  ],
  corrupted_tombstone_strategy: [
    'What happens with deletions whose time makes no sense: nothing, a warning, or an error.',
  ],
  counter_cache_keys_to_save: ['Keys of the counter cache that are saved; not set: all.'],
  key_cache_keys_to_save: ['Keys of the key cache that are saved; not set: all.'],
  row_cache_keys_to_save: ['Keys of the row cache that are saved; not set: all.'],
  row_cache_class_name: ['The class that holds the row cache.'],
  credentials_cache_active_update: ['Refreshes checked passwords in the background.'],
  permissions_cache_active_update: ['Refreshes permissions in the background.'],
  roles_cache_active_update: ['Refreshes roles in the background.'],
  data_disk_usage_max_disk_size: [
    'What counts as a full disk for data_disk_usage_percentage; not set: the disk itself.',
  ],
  partition_denylist_enabled: ['Whether partitions that are on the denylist are refused.'],
  denylist_consistency_level: [
    'At which level the denylist is read.',
    'QUORUM crosses datacenters; where that cannot be met, the list may be stale or empty.',
  ],
  denylist_initial_load_retry: ['How long after a failed reading of the denylist it is tried again.'],
  denylist_max_keys_per_table: ['Partitions of a table that may be denied.'],
  denylist_max_keys_total: ['Partitions that may be denied.'],
  denylist_range_reads_enabled: ['Whether scans over denied partitions are refused.'],
  denylist_reads_enabled: ['Whether reads of denied partitions are refused.'],
  denylist_writes_enabled: ['Whether writes to denied partitions are refused.'],
  denylist_refresh: ['How often the denylist is read again.'],
  drop_keyspace_enabled: ['Whether DROP KEYSPACE is allowed.'],
  drop_truncate_table_enabled: ['Whether DROP TABLE and TRUNCATE are allowed.'],
  dynamic_data_masking_enabled: ['Whether columns may be masked for roles without the right to see them.'],
  file_cache_enabled: ['Whether chunks of files are kept in memory.'],
  flush_compression: [
    'How flushed files are compressed: not at all, fast, or as the table says.',
    'fast keeps flushes short; compaction compresses again.',
  ],
  group_by_enabled: ['Whether GROUP BY is allowed.'],
  hint_window_persistent_enabled: [
    "Counts the hint window from the oldest hint on disk, so that a coordinator's restart does not begin it anew.",
    'While hints older than the window wait for delivery, another loss of that node is not hinted at all.',
  ],
  internode_application_receive_queue_reserve_endpoint_capacity: [
    'Room for received messages of one node, beyond the queues of its connections.',
  ],
  internode_application_receive_queue_reserve_global_capacity: [
    'Room for received messages of all nodes, beyond the queues.',
  ],
  internode_application_send_queue_reserve_endpoint_capacity: [
    'Room for messages to one node, beyond the queues of its connections.',
  ],
  internode_application_send_queue_reserve_global_capacity: [
    'Room for messages to all nodes, beyond the queues.',
    'When it is used up, messages are dropped: a datacenter that cannot be reached must not fill it.',
  ],
  listen_interface_prefer_ipv6: ['Of an interface with several addresses, takes one of IPv6.'],
  rpc_interface_prefer_ipv6: ['Of an interface with several addresses, takes one of IPv6.'],
  native_transport_max_auth_threads: [
    'Threads that check passwords.',
    'Checking is slow on purpose; threads of their own keep a storm of logins from requests.',
  ],
  native_transport_max_requests_per_second: [
    'Requests that clients may send in a second, where native_transport_rate_limiting_enabled is on.',
  ],
  native_transport_rate_limiting_enabled: ['Whether the rate of clients is limited.'],
  native_transport_max_request_data_in_flight: [
    'Bytes of requests that are worked on; beyond them clients wait or are refused.',
    'Not set: a tenth of the heap.',
  ],
  native_transport_max_request_data_in_flight_per_ip: ['The same for one address.', 'Not set: a fortieth of the heap.'],
  non_partition_restricted_index_query_enabled: [
    'Whether index queries may leave out the partition key, and so ask every node.',
  ],
  otc_backlog_expiration_interval_ms: ['How often messages that waited too long are dropped, in 3.x.'],
  otc_coalescing_enough_coalesced_messages: ['Messages that are enough to send at once, in 3.x.'],
  otc_coalescing_window_us: ['How long messages are gathered before they are sent, in 3.x.'],
  periodic_commitlog_sync_lag_block: ['In periodic mode, how late the commit log may be until writes wait for it.'],
  prefer_local_connections: [
    'From 6.0: dials nodes of the same datacenter at their local address.',
    'Only where local addresses can be reached without the tunnel.',
  ],
  read_before_write_list_operations_enabled: ['Whether list operations that read first are allowed.'],
  read_thresholds_enabled: ['Whether limits on what a read takes are watched.'],
  repair: ['How messages of repairs are sent again.'],
  request_scheduler_id: ['By what requests of Thrift clients are shared; gone in 4.0.'],
  request_scheduler_options: ['Options of the scheduler; gone in 4.0.'],
  rpc_max_threads: ['Threads of Thrift clients at most; gone in 4.0.'],
  rpc_min_threads: ['Threads of Thrift clients at least; gone in 4.0.'],
  rpc_recv_buff_size_in_bytes: ['Receive buffer of Thrift sockets; gone in 4.0.'],
  rpc_send_buff_size_in_bytes: ['Send buffer of Thrift sockets; gone in 4.0.'],
  sai_options: ['Options of storage-attached indexes.'],
  secondary_indexes_enabled: ['Whether indexes may be created.'],
  simplestrategy_enabled: [
    'Whether keyspaces may use SimpleStrategy.',
    'With several datacenters it places copies wherever the ring has it; false refuses it.',
  ],
  streaming_socket_timeout_in_ms: [
    "How long a stream's socket may be silent; streaming_keep_alive_period stands in for it.",
  ],
  streaming_state_expires: ['How long finished streams are shown.'],
  streaming_state_size: ['Room of what is shown of streams.'],
  streaming_stats_enabled: ['Whether streams are counted by node and file.'],
  tombstone_read_purgeable_metric_granularity: [
    'Counts tombstones that could be gone already: not at all, by row, or by cell.',
  ],
  traverse_auth_from_root: [
    'Where rights are looked for first: the whole, down to the table, or the table, up to the whole.',
  ],
  uncompressed_tables_enabled: ['Whether tables without compression may be created.'],
  use_statements_enabled: ['Whether USE is allowed.'],
  user_timestamps_enabled: ['Whether clients may say USING TIMESTAMP.'],
  zero_ttl_on_twcs_enabled: ['Whether tables with TimeWindowCompactionStrategy may be without expiry.'],
  auto_repair: [
    'Repairs that the nodes run themselves, in turn.',
    'With it, no schedule outside is needed; the whole round must fit into gc_grace_seconds.',
  ],
  paxos_variant: [
    'How conditional writes agree: v1, or from 4.1 v2, which needs fewer round trips.',
    'v2 pays most over long links. Choose it on all nodes, and run repairs with Paxos first.',
  ],
  paxos_state_purging: [
    'When the state of conditional writes is forgotten: after a time as ever (legacy), after gc_grace, or once it is repaired.',
    'repaired only where Paxos repairs run regularly.',
  ],
}

/** The subjects of guardrails. `NAME_warn_threshold` warns about them and `NAME_fail_threshold` rejects them. */
const guardrailSubjects: { readonly [name: string]: string } = {
  collection_size: 'collections that are larger, all elements together',
  collection_list_size: 'lists that are larger',
  collection_map_size: 'maps that are larger',
  collection_set_size: 'sets that are larger',
  column_value_size: 'values that are larger',
  column_ascii_value_size: 'ascii values that are larger',
  column_blob_value_size: 'blobs that are larger',
  column_text_and_varchar_value_size: 'texts that are larger',
  columns_per_table: 'tables with more columns',
  coordinator_read_size: 'reads whose answers, gathered on the coordinator, are larger',
  local_read_size: 'reads that take more from one replica',
  row_index_read_size: 'reads of partitions whose row index is larger',
  data_disk_usage_percentage: 'writes once the data folders of a replica are fuller, in percent',
  fields_per_udt: 'types with more fields',
  in_select_cartesian_product: 'queries whose IN clauses combine to more rows',
  partition_keys_in_select: 'queries with more partition keys in IN',
  items_per_collection: 'collections with more elements',
  keyspaces: 'CREATE KEYSPACE beyond this number',
  tables: 'CREATE TABLE beyond this number',
  materialized_views_per_table: 'tables with more views',
  secondary_indexes_per_table: 'tables with more indexes',
  maximum_replication_factor: 'keyspaces with a larger factor',
  minimum_replication_factor: 'keyspaces with a smaller factor',
  maximum_timestamp: 'writes whose own timestamp lies further in the future',
  minimum_timestamp: 'writes whose own timestamp lies further in the past',
  page_size: 'queries with larger pages',
  partition_size: 'partitions that are larger, when they are written to files',
  partition_tombstones: 'partitions with more tombstones, when they are written to files',
  sai_frozen_term_size: 'frozen values that are too large to index',
  sai_string_term_size: 'texts that are too large to index',
  sai_vector_term_size: 'vectors that are too large to index',
  sai_sstable_indexes_per_query: 'queries that look into the index of more files',
  vector_dimensions: 'vectors with more dimensions',
  write_consistency_levels: 'writes at these levels',
  read_consistency_levels: 'reads at these levels',
  table_properties: 'these options in CREATE and ALTER TABLE',
  keyspace_properties: 'these options in CREATE and ALTER KEYSPACE',
  minimum_client_driver_versions: 'drivers older than this',
  zero_ttl_on_twcs: 'tables with TimeWindowCompactionStrategy that never expire',
}
const guardrailActions: { readonly [ending: string]: string } = {
  warn_threshold: 'Warns of',
  fail_threshold: 'Refuses',
  warned: 'Warns of',
  disallowed: 'Refuses',
  ignored: 'Leaves out, with a warning,',
}

function describeGuardrail(name: string): string | undefined {
  const match = /^(.+)_(warn_threshold|fail_threshold|warned|disallowed|ignored)$/.exec(name)
  if (!match || !Object.hasOwn(guardrailSubjects, match[1]!)) return undefined
  return `${guardrailActions[match[2]!]} ${guardrailSubjects[match[1]!]}.`
}

/** Returns the documentation of a setting, given its latest name. */
export function findSettingDoc(latestName: string): SettingDoc | undefined {
  const [description, advice] = (Object.hasOwn(settingDocs, latestName) ? settingDocs[latestName] : undefined) ?? [
    describeGuardrail(latestName),
  ]
  if (description === undefined) return undefined
  const source = sources.find(([pattern]) => pattern.test(latestName))?.[1] ?? defaultSource
  return { description, ...(advice === undefined ? {} : { advice }), source }
}

export const documentedSettings: readonly string[] = Object.keys(settingDocs)
