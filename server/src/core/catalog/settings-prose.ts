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
  [/^paxos/, 'Apache Cassandra: Paxos, Config.PaxosVariant; NEWS.txt of 4.1'],
]
const defaultSource = 'Apache Cassandra documentation: cassandra.yaml; class DatabaseDescriptor'

/** The first text of an entry is the description. The others are joined into the advice. */
const settingDocs: { readonly [name: string]: readonly [description: string, ...advice: string[]] } = {
  cluster_name: [
    'The name of the cluster. A node ignores gossip from nodes that have a different cluster name.',
    'The name cannot be changed once the node has data.',
    'Give each cluster its own name. Two clusters with the default name will merge if their nodes contact each other.',
  ],
  num_tokens: [
    'The number of tokens (vnodes) of this node.',
    'A node with more tokens than the other nodes gets more token ranges and a larger share of the data.',
    'The number cannot be changed after the node has joined.',
    'Since 4.0, the default file sets 16 tokens and allocates them for replication factor 3.',
    'Fewer tokens lower the risk that two failed nodes cause an outage.',
  ],
  initial_token: [
    'A comma-separated list of tokens that this node takes instead of automatically chosen ones.',
    'The list must have as many tokens as num_tokens. Use this setting only if you plan the token ring yourself.',
  ],
  allocate_tokens_for_local_replication_factor: [
    'The replication factor (RF) that a new node assumes when it chooses tokens to spread data evenly.',
    'Set it to the RF that most keyspaces have in this datacenter.',
    'The datacenter must have either a single rack or at least as many racks as the RF.',
  ],
  allocate_tokens_for_keyspace: [
    'Makes a new node choose tokens that balance the data of this keyspace across the nodes.',
    'The keyspace must already exist. An easier alternative is allocate_tokens_for_local_replication_factor.',
  ],
  partitioner: [
    'The class that maps each partition key to a token on the ring.',
    'All nodes of a cluster must use the same partitioner. Never change it on a node that has data.',
  ],
  endpoint_snitch: [
    'The snitch, which tells Cassandra the datacenter and rack of each node.',
    'Replica placement and local consistency levels, such as LOCAL_QUORUM, depend on the snitch.',
    'With several datacenters, use `GossipingPropertyFileSnitch`.',
    'That snitch needs the file cassandra-rackdc.properties on each node.',
    'If a node already has data and you change its datacenter or rack, reads can miss data.',
  ],
  initial_location_provider: [
    'The class that gives a node its own datacenter and rack when it joins the cluster.',
    'Together with node_proximity, it replaces endpoint_snitch.',
  ],
  node_proximity: [
    'The class that sorts replicas by their distance from the coordinator.',
    'Together with initial_location_provider, it replaces endpoint_snitch.',
  ],
  addresses_config: ['The class that finds the public and private address of this node in a cloud environment.'],
  seed_provider: [
    'The class that provides the list of seeds. A starting node contacts the seeds to find the cluster.',
    'Use the same list on all nodes. From each datacenter, list two nodes that are in different racks.',
    'Do not list a new node as a seed until it has joined, because a seed joins without streaming any data.',
  ],
  listen_address: [
    'The address on which this node accepts connections from other nodes.',
    'The node also advertises this address, unless broadcast_address is set.',
    'In a WireGuard mesh, use the tunnel address. Never use 0.0.0.0.',
  ],
  listen_interface: [
    'The network interface for connections from other nodes. Cassandra listens on the address of this interface.',
    'Set either listen_interface or listen_address, never both.',
    'You can use a WireGuard interface such as `wg0` if the tunnel is up before Cassandra starts.',
  ],
  broadcast_address: [
    'The address that this node advertises to other nodes, if it differs from listen_address.',
    'Set it if this node is behind NAT, or if other datacenters reach this node at a different address.',
    'Every node must be able to connect to this address.',
  ],
  listen_on_broadcast_address: [
    'Whether this node accepts connections from other nodes on broadcast_address as well as on listen_address.',
  ],
  rpc_address: [
    'The address on which this node accepts client connections.',
    'If you use 0.0.0.0, you must also set broadcast_rpc_address to the address that drivers should connect to.',
  ],
  rpc_interface: [
    'The network interface for client connections. Cassandra listens on the address of this interface.',
    'Set either rpc_interface or rpc_address, never both.',
  ],
  broadcast_rpc_address: [
    'The address that this node advertises to client drivers.',
    'Set it if rpc_address is a wildcard address, or if clients connect through a different network.',
  ],
  storage_port: [
    'The port for traffic between nodes.',
    'Since 4.0, this port carries both encrypted and unencrypted connections.',
    'Firewalls and tunnels must allow this port between all nodes. In 3.x, all nodes must use the same port.',
  ],
  ssl_storage_port: [
    'The port for encrypted traffic between nodes in 3.x. Since 4.0, it is only a legacy port for upgrades.',
  ],
  native_transport_port: [
    'The port for CQL clients.',
    'Since 4.0, this port carries both encrypted and unencrypted connections.',
  ],
  native_transport_port_ssl: [
    'A separate port for CQL clients that use TLS.',
    'This setting is gone in 6.0, where native_transport_port serves both TLS clients and unencrypted clients.',
  ],
  start_native_transport: ['Whether this node accepts CQL clients.'],
  native_transport_max_threads: ['The maximum number of client requests that this node processes at the same time.'],
  native_transport_max_frame_size: ['The maximum size of a frame in the CQL protocol. The node rejects larger frames.'],
  native_transport_max_concurrent_connections: [
    'The maximum number of client connections to this node, or -1 for no limit.',
  ],
  native_transport_max_concurrent_connections_per_ip: [
    'The maximum number of client connections from one IP address, or -1 for no limit.',
  ],
  native_transport_allow_older_protocols: [
    'Whether clients may use versions of the CQL protocol that are older than the current one.',
  ],
  native_transport_idle_timeout: [
    'How long a client connection may be idle before the node closes it, or 0 to keep idle connections open.',
  ],
  native_transport_flush_in_batches_legacy: [
    'Whether the node sends responses to clients in batches, as older versions of Cassandra did.',
  ],
  authenticator: [
    'The class that authenticates clients, by password or by certificate.',
    '`AllowAllAuthenticator` lets anyone connect without logging in.',
    'Require logins before you make a node reachable from outside your network.',
    'To do so, first replicate keyspace `system_auth` to every datacenter and run a full repair of that keyspace.',
    'Next, configure credentials in all clients. Only after that, switch to `PasswordAuthenticator`.',
  ],
  authorizer: [
    'The class that checks the permissions of roles.',
    '`AllowAllAuthorizer` lets every role do everything. `CassandraAuthorizer` allows only what was granted.',
    'Checking permissions requires an authenticator that makes clients log in.',
  ],
  role_manager: ['The class that stores roles.', 'Password authentication works only with `CassandraRoleManager`.'],
  network_authorizer: [
    'The class that decides which datacenters a role may connect to.',
    'For example, `CassandraNetworkAuthorizer` can block analytics users from the datacenter that serves live traffic.',
  ],
  cidr_authorizer: ['The class that decides from which IP address ranges a role may connect.'],
  internode_authenticator: ['The class that decides which other nodes may connect to this node.'],
  roles_validity: [
    'How long a node caches roles and role memberships before it reads them again.',
    'A longer time means fewer reads of keyspace `system_auth`, whose replicas may be in a remote datacenter.',
    'However, a revoked role also keeps working for longer.',
  ],
  roles_update_interval: ['How often cached roles are refreshed in the background.'],
  permissions_validity: [
    'How long a node caches permissions before it reads them again.',
    'A longer time means fewer reads of keyspace `system_auth`, whose replicas may be in a remote datacenter.',
    'However, a revoked permission also keeps working for longer.',
  ],
  permissions_update_interval: ['How often cached permissions are refreshed in the background.'],
  credentials_validity: [
    'How long a node caches login credentials before it reads them again.',
    'A longer time means fewer reads of keyspace `system_auth`, whose replicas may be in a remote datacenter.',
    'However, an old password also keeps working for longer.',
  ],
  credentials_update_interval: ['How often cached login credentials are refreshed in the background.'],
  hinted_handoff_enabled: [
    'Whether a coordinator stores hints for replicas that are down, to deliver the missed writes later.',
    'Keep it enabled. Without hints, every missed write stays missing until a repair.',
  ],
  hinted_handoff_disabled_datacenters: [
    'This node stores no hints for nodes in these datacenters.',
    'Spell each name exactly as the snitch reports it.',
  ],
  max_hint_window: [
    'How long coordinators keep storing hints for a node that is down.',
    'Choose a time that covers the longest outage that you expect.',
    'If a node is down for longer than this time, it needs a repair.',
  ],
  hinted_handoff_throttle: [
    'Limits how fast this node sends hints to a node that is back after an outage.',
    'The sending rate is this value divided by the number of other nodes in the cluster.',
    'If many writes were missed, delivering the hints can take longer than the outage itself.',
    'A running delivery keeps its old rate, so raise the value on the sending nodes before the down node returns.',
  ],
  max_hints_delivery_threads: [
    'The number of nodes to which this node delivers hints at the same time.',
    'More threads help after several nodes were down together.',
  ],
  hints_directory: ['The directory in which hints are stored.', 'It must differ from the other Cassandra directories.'],
  hints_flush_period: [
    'How often buffered hints are written to disk.',
    'If the coordinator crashes, it loses the hints that it has not written yet.',
  ],
  max_hints_file_size: ['The maximum size of one hints file.'],
  max_hints_size_per_host: [
    'The maximum total size of the hints stored for one node. If it is 0 or empty, there is no limit.',
  ],
  auto_hints_cleanup_enabled: [
    'Whether the node automatically deletes expired hints files for nodes that have left the cluster.',
  ],
  hints_compression: ['The compressor for hints files.'],
  transfer_hints_on_decommission: [
    'Whether a node that is being decommissioned hands its stored hints over to other nodes.',
  ],
  batchlog_replay_throttle: [
    'The maximum rate at which the whole cluster replays logged batches.',
    'Each node divides this rate by the number of nodes and rounds down to whole KiB. A result of 0 means no limit.',
  ],
  commitlog_sync: [
    'Controls when the commit log is synced to disk. A write is durable on this node only after the sync.',
    '`periodic` syncs at a fixed interval and does not make writes wait.',
    '`batch` syncs each write before acknowledging it. `group` syncs several writes together before acknowledging them.',
    'If one power failure can hit all replicas, use `batch`.',
    'If the replicas are in racks that do not lose power together, use `periodic`.',
  ],
  commitlog_sync_period: [
    'How often the commit log is synced to disk when commitlog_sync is `periodic`.',
    'In a power failure, this node loses the writes that arrived since the last sync.',
  ],
  commitlog_sync_group_window: [
    'How long writes are collected before they are synced and acknowledged. Applies when commitlog_sync is `group`.',
  ],
  commitlog_sync_batch_window_in_ms: [
    'The maximum time between commit log syncs when commitlog_sync is `batch`.',
    'It has little or no effect, because every write triggers a sync.',
  ],
  commitlog_segment_size: [
    'The size of one commit log file (segment).',
    'A single write (mutation) can be at most half this size.',
  ],
  commitlog_total_space: [
    'The disk space for all commit log files. ' +
      'When it is used up, Cassandra flushes memtables so that it can delete old commit log files.',
  ],
  commitlog_directory: [
    'The directory in which the commit log is stored.',
    'It must differ from the other Cassandra directories. With spinning disks, give it a disk of its own.',
  ],
  commitlog_compression: ['The compressor for the commit log.'],
  commitlog_disk_access_mode: [
    'Whether the commit log is written with memory-mapped, direct or standard I/O. With `auto`, Cassandra chooses.',
  ],
  commit_failure_policy: [
    'What the node does when it cannot write the commit log.',
    'With `stop` or `die`, the broken node stops serving requests. With `ignore`, acknowledged writes can be lost.',
  ],
  disk_failure_policy: [
    'What the node does when a data disk fails.',
    'Use `stop` or `die` if other nodes have replicas.',
    '`best_effort` may return stale data at consistency level ONE, and `ignore` hides the failure.',
  ],
  data_file_directories: [
    'The directories in which SSTables are stored.',
    'Put each directory on a separate disk. These directories must differ from the other Cassandra directories.',
  ],
  local_system_data_file_directory: [
    'A separate directory for the local system tables of this node, outside data_file_directories.',
  ],
  saved_caches_directory: ['The directory in which caches are saved for the next start.'],
  cdc_raw_directory: ['The directory in which commit log files wait for a change data capture (CDC) consumer.'],
  cdc_enabled: [
    'Whether the node keeps commit log files for change data capture (CDC).',
    'When the CDC directory is full, writes to tables with CDC are rejected, unless cdc_block_writes is `false`.',
  ],
  max_mutation_size: [
    'The maximum size of a single write (mutation).',
    'It must be at most half of commitlog_segment_size.',
  ],
  concurrent_reads: [
    'The number of reads that this node executes at the same time.',
    'Cassandra recommends 16 per data disk.',
  ],
  concurrent_writes: [
    'The number of writes that this node executes at the same time.',
    'Cassandra recommends 8 per CPU core.',
  ],
  concurrent_counter_writes: [
    'The number of counter writes that this node executes at the same time. Each one includes a read.',
  ],
  concurrent_materialized_view_writes: [
    'The number of materialized view updates that this node executes at the same time. Each one includes a read.',
  ],
  concurrent_materialized_view_builders: ['The number of materialized view build tasks that run at the same time.'],
  concurrent_compactors: [
    'The number of compactions that run at the same time.',
    'The default is between 2 and 8, depending on the number of CPU cores and data directories.',
    'All compactions share the limit in compaction_throughput.',
  ],
  concurrent_validations: [
    'The number of Merkle trees that this node builds for repairs at the same time.',
    'With 0, the number is the same as concurrent_compactors.',
  ],
  compaction_throughput: [
    'The maximum throughput of all compactions on this node together, or 0 for no limit.',
    'If it is too low, SSTables pile up and each read has to check more of them.',
  ],
  stream_throughput_outbound: [
    'The maximum rate at which this node streams data to all other nodes together, or 0 for no limit.',
    'The old name, stream_throughput_outbound_megabits_per_sec, uses Mbit/s. The new name uses MiB/s.',
    'For comparison, 200 Mbit/s is about 24 MiB/s.',
  ],
  inter_dc_stream_throughput_outbound: [
    'The maximum rate at which this node streams data to other datacenters, or 0 for no limit.',
    'Since 4.1, streaming of entire SSTables has a separate limit.',
    'Keep the total streaming rate below the bandwidth of the tunnel, to leave room for requests.',
  ],
  entire_sstable_stream_throughput_outbound: [
    'The maximum rate at which this node streams entire SSTables (zero-copy streaming).',
  ],
  entire_sstable_inter_dc_stream_throughput_outbound: [
    'The maximum rate at which this node streams entire SSTables (zero-copy streaming) to other datacenters.',
  ],
  streaming_keep_alive_period: [
    'How often a streaming session sends a keep-alive message. The session fails if it stalls for two periods.',
    'Choose a period that is longer than any network pause that you expect.',
  ],
  streaming_connections_per_host: [
    'The number of streaming connections to each other node.',
    'On a link with a long round-trip time, several connections help to use the full bandwidth.',
  ],
  stream_entire_sstables: [
    'Whether SSTables are streamed as whole files where possible, without being deserialized (zero-copy streaming).',
  ],
  read_request_timeout: [
    'How long a coordinator waits for the replicas in a read of one partition.',
    'The timeout must be longer than the round-trip time to the slowest replica that the consistency level needs.',
    'Allow extra time for pauses, such as garbage collection.',
  ],
  range_request_timeout: ['How long a coordinator waits for the replicas in a range scan.'],
  write_request_timeout: [
    'How long a coordinator waits for the replicas to acknowledge a write.',
    'The coordinator stores a hint for each replica that does not respond in time.',
    'Set the timeout higher than the round-trip time to the farthest datacenter that the consistency level needs.',
  ],
  counter_write_request_timeout: ['How long a coordinator waits for the replicas to acknowledge a counter write.'],
  cas_contention_timeout: [
    'How long a lightweight transaction retries while other transactions are updating the same partition.',
    'With paxos_variant `v2`, the prepare and propose phases also count toward this time.',
    'With paxos_variant `v1`, write_request_timeout is a second limit on the whole transaction.',
  ],
  truncate_request_timeout: ['How long a coordinator waits for `TRUNCATE`, which needs a response from every node.'],
  request_timeout: ['How long a coordinator waits for requests that have no timeout setting of their own.'],
  internode_timeout: [
    'Whether a replica counts a timeout from the moment when the coordinator sent the request.',
    'With `false`, the replica counts from the moment when the request arrives.',
    'With `true`, the replica can drop requests that have already timed out on the coordinator.',
    'The value `true` works correctly only if the clocks of all nodes are synchronized.',
    'By default, this setting is on from 4.0 onward.',
  ],
  slow_query_log_timeout: ['How long a query may take before it is logged as slow, or 0 to log no slow queries.'],
  phi_convict_threshold: [
    'How certain the failure detector must be before it marks another node as down.',
    'Higher values tolerate longer network and GC pauses.',
  ],
  failure_detector: ['The class that decides when another node is marked as down.'],
  internode_compression: [
    'Which traffic between nodes is compressed: `all`, `dc` (only traffic between datacenters) or `none`.',
    '`dc` saves bandwidth on tunnels.',
    'Within a datacenter, the saved bandwidth is not worth the CPU time for compression.',
  ],
  inter_dc_tcp_nodelay: [
    'Whether small packets to other datacenters are sent immediately (TCP_NODELAY).',
    'With `false`, the node sends fewer packets over a slow link, but latency is higher.',
  ],
  internode_tcp_connect_timeout: [
    'How long this node waits for a TCP connection to another node to open.',
    'Choose a timeout that is several times the round-trip time, or longer.',
  ],
  internode_tcp_user_timeout: [
    'How long data sent to another node may stay unacknowledged before the TCP connection is closed.',
  ],
  internode_streaming_tcp_user_timeout: [
    'How long streamed data may stay unacknowledged before the TCP connection is closed.',
    'With 0, the operating system decides when to close it.',
  ],
  internode_application_send_queue_capacity: [
    'The amount of memory for the queue of outgoing messages on one connection to another node.',
    'When the queue is full, further messages use extra memory that the connections share.',
    'The extra memory is limited by internode_application_send_queue_reserve_endpoint_capacity (per node)',
    'and internode_application_send_queue_reserve_global_capacity (in total).',
  ],
  internode_application_receive_queue_capacity: [
    'The amount of memory for the queue of incoming messages on one connection from another node.',
    'When the queue is full, further messages use extra memory that the connections share.',
    'The extra memory is limited by internode_application_receive_queue_reserve_endpoint_capacity (per node)',
    'and internode_application_receive_queue_reserve_global_capacity (in total).',
  ],
  internode_max_message_size: ['The maximum size of a message between nodes.'],
  internode_socket_send_buffer_size: [
    'The TCP send buffer size for connections between nodes, or 0 to let the operating system choose.',
    'Set a size only if the operating system does not tune it automatically.',
    'To calculate the size, multiply the round-trip time by the bandwidth.',
  ],
  internode_socket_receive_buffer_size: [
    'The TCP receive buffer size for connections between nodes, or 0 to let the operating system choose.',
  ],
  server_encryption_options: [
    'The TLS settings for connections between nodes.',
    'Use `internode_encryption: all`. Even traffic inside a tunnel needs TLS if other systems may share the tunnel.',
    'On a running cluster, enable TLS in several steps.',
    'If you enable it in one step, restarted nodes will not reach the other nodes.',
    'Since 4.0, storage_port carries both encrypted and unencrypted connections.',
  ],
  client_encryption_options: [
    'The TLS settings for client connections.',
    'Set `optional: true` while clients are switching to TLS.',
    'Then set `optional: false` to reject unencrypted connections.',
  ],
  transparent_data_encryption_options: ['The settings for encrypting the commit log and hints on disk.'],
  crypto_provider: ['The Java cryptography provider that Cassandra uses.'],
  auto_bootstrap: [
    'Whether a new node streams its data from other nodes before it serves requests.',
    'Leave it unset, except on the nodes of a new datacenter. Use `false` only on those nodes.',
    'After those nodes have joined, add the datacenter to the replication settings of your keyspaces.',
    'Then run `nodetool rebuild` on each new node before you send clients there.',
  ],
  auto_snapshot: [
    'Whether the node takes a snapshot of a table before the table is dropped or truncated.',
    'Keep it enabled.',
  ],
  snapshot_before_compaction: [
    'Whether the node takes a snapshot before each compaction.',
    'These snapshots are not deleted automatically, so they will fill the disk.',
  ],
  snapshot_links_per_second: ['The maximum number of hard links that snapshots create per second, or 0 for no limit.'],
  incremental_backups: [
    'Whether every flushed SSTable is hard-linked into a backups directory.',
    'Cassandra does not delete these files, so you must remove them yourself.',
  ],
  trickle_fsync: [
    'Whether large files are synced to disk in small steps while they are written.',
    'It is worth enabling on SSDs, where it avoids latency spikes.',
  ],
  trickle_fsync_interval: ['How much data is written between two syncs when trickle_fsync is enabled.'],
  disk_optimization_strategy: [
    'The type of disk that reads are tuned for, `ssd` or `spinning`. It affects how much data is read ahead.',
  ],
  disk_access_mode: [
    'How SSTables are read. Cassandra can memory-map all files, memory-map only index files, or use standard I/O.',
  ],
  memtable_allocation_type: ['Whether memtables keep their data on the Java heap or off the heap.'],
  memtable_heap_space: ['The heap memory for all memtables together.', 'The default is a quarter of the heap.'],
  memtable_offheap_space: [
    'The off-heap memory for all memtables together.',
    'The default is a quarter of the heap size.',
  ],
  memtable_flush_writers: [
    'The number of threads that flush memtables to disk. Each data directory gets this many threads.',
    'With a single data directory, the default is two threads.',
    'With several data directories, the default is one thread for each directory.',
  ],
  memtable_cleanup_threshold: [
    'When memtables use this fraction of their memory, Cassandra flushes the largest one.',
    'This setting is deprecated, because Cassandra calculates the fraction from memtable_flush_writers.',
  ],
  memtable: ['The named memtable configurations that tables can choose from.'],
  key_cache_size: [
    'The memory for the key cache, or 0 to disable the cache.',
    'The default is 5 % of the heap, but at most 100 MiB.',
  ],
  key_cache_save_period: ['How often the key cache is saved to disk.'],
  row_cache_size: [
    'The memory for the row cache, or 0 to disable the cache.',
    'Use the row cache only for small tables that are read very often.',
  ],
  row_cache_save_period: ['How often the row cache is saved to disk.'],
  counter_cache_size: ['The memory for the counter cache.', 'The default is 2.5 % of the heap, but at most 50 MiB.'],
  counter_cache_save_period: ['How often the counter cache is saved to disk.'],
  file_cache_size: [
    'The memory for the chunk cache, which holds recently read parts of SSTables.',
    'The default is a quarter of the heap, but at most 512 MiB.',
    'In versions that have file_cache_enabled, the cache is used only if that setting is `true`.',
  ],
  networking_cache_size: [
    'The memory for the pool of network buffers.',
    'The default is a sixteenth of the heap, but at most 128 MiB.',
  ],
  prepared_statements_cache_size: [
    'The memory for the cache of prepared statements.',
    'The default is 1/256 of the heap, but at least 10 MiB.',
    'A log warning about discarded statements usually means that clients use literal values instead of bind markers.',
  ],
  index_summary_capacity: ['The memory for the index summaries of all SSTables.', 'The default is 5 % of the heap.'],
  index_summary_resize_interval: [
    'How often the index summaries of SSTables are resized. An empty value disables resizing.',
  ],
  column_index_size: [
    'Cassandra indexes the rows of a partition in blocks of this size. ' +
      'A partition smaller than one block has no row index.',
  ],
  column_index_cache_size: ['A row index is kept in the key cache only if it is no larger than this size.'],
  sstable_preemptive_open_interval: [
    'How much data a compaction writes before it opens its unfinished SSTable for reads.',
    'An empty value disables early opening.',
  ],
  sstable: [
    'The format in which new SSTables are written.',
    'With `bti`, the node will not start if storage_compatibility_mode is `CASSANDRA_4`.',
  ],
  storage_compatibility_mode: [
    'Whether 5.0 keeps its data compatible with 4.x, so that an upgrade can still be rolled back.',
    'Keep `CASSANDRA_4` until every node runs 5.0. Then change to `UPGRADING`, and finally to `NONE`.',
    'Each change needs its own rolling restart.',
  ],
  tombstone_warn_threshold: ['Cassandra logs a warning if one read scans more tombstones than this.'],
  tombstone_failure_threshold: ['A read fails if it scans more tombstones than this.'],
  batch_size_warn_threshold: ['Cassandra logs a warning if a multi-partition batch is larger than this.'],
  batch_size_fail_threshold: [
    'Cassandra rejects a multi-partition batch that is larger than this.',
    'A batch that spans many partitions is slower than separate writes.',
  ],
  unlogged_batch_across_partitions_warn_threshold: [
    'Cassandra logs a warning if an unlogged batch writes to more partitions than this.',
  ],
  gc_log_threshold: ['Cassandra logs garbage collection (GC) pauses that are longer than this.'],
  gc_warn_threshold: [
    'Cassandra logs a warning for garbage collection (GC) pauses that are longer than this.',
    'During a very long pause, other nodes may mark this node down.',
  ],
  dynamic_snitch: ['Whether coordinators prefer the replicas that have recently responded fastest.'],
  dynamic_snitch_update_interval: [
    'How often the dynamic snitch recalculates the latency scores by which it ranks replicas.',
  ],
  dynamic_snitch_reset_interval: [
    'How often the dynamic snitch resets its latency scores, so that a slow replica gets another chance.',
  ],
  dynamic_snitch_badness_threshold: [
    'How much slower the nearest replica may be than the fastest replica, as a fraction (not a time).',
    'Within this margin, reads go to the nearest replica. Beyond this margin, reads prefer a faster replica.',
  ],
  user_defined_functions_enabled: [
    'Whether users may create user-defined functions (UDFs) in CQL.',
    'Keep it disabled unless you need them.',
  ],
  scripted_user_defined_functions_enabled: [
    'Whether user-defined functions may be written in JavaScript.',
    'Support for JavaScript was removed in 5.0.',
  ],
  materialized_views_enabled: [
    'Whether users may create materialized views.',
    'By default, this setting is off from 4.0 onward.',
    'Views are risky because they can become permanently inconsistent with their base table.',
  ],
  sasi_indexes_enabled: ['Whether users may create SASI indexes.'],
  transient_replication_enabled: [
    'Whether keyspaces may have transient replicas, which store only unrepaired data.',
    'The feature is experimental and does not work with vnodes.',
  ],
  drop_compact_storage_enabled: ['Whether users may run `ALTER TABLE … DROP COMPACT STORAGE`.'],
  auto_optimise_full_repair_streams: ['Whether full repairs avoid streaming the same data from several replicas.'],
  repair_session_space: [
    'The memory for the Merkle trees of one repair session.',
    'The default is a sixteenth of the heap.',
  ],
  repair_session_max_tree_depth: [
    'The maximum depth of the Merkle trees in a repair session.',
    'Use repair_session_space instead.',
  ],
  audit_logging_options: ['The settings for the audit log, which records who ran which request.'],
  full_query_logging_options: [
    'The settings for the full query log, which records every query so that it can be replayed.',
  ],
  diagnostic_events_enabled: ['Whether the node publishes diagnostic events about its internal activity.'],
  ideal_consistency_level: [
    'A consistency level to monitor. Metrics show how often writes would have succeeded at this level.',
    'For example, with EACH_QUORUM, the metrics count the writes that missed a quorum in any datacenter.',
  ],
  default_keyspace_rf: ['The replication factor of a new keyspace that does not specify one.'],
  minimum_replication_factor_fail_threshold: [
    'Guardrail that rejects keyspaces with a replication factor below this number. Use -1 for no limit.',
  ],
  minimum_replication_factor_warn_threshold: [
    'Guardrail that warns about keyspaces with a replication factor below this number. Use -1 for no limit.',
  ],
  maximum_replication_factor_fail_threshold: [
    'Guardrail that rejects keyspaces with a replication factor above this number. Use -1 for no limit.',
  ],
  tables_warn_threshold: [
    'Guardrail that warns when users create more than this number of tables. Use -1 for no limit.',
  ],
  keyspaces_warn_threshold: [
    'Guardrail that warns when users create more than this number of keyspaces. Use -1 for no limit.',
  ],
  read_consistency_levels_disallowed: [
    'Guardrail that rejects reads at these consistency levels.',
    'For example, list QUORUM and ALL so that clients cannot read across datacenters by mistake.',
  ],
  write_consistency_levels_disallowed: ['Guardrail that rejects writes at these consistency levels.'],
  startup_checks: [
    'The checks that a node runs at startup, such as whether it was down for longer than gc_grace_seconds.',
  ],
  windows_timer_interval: ['The timer resolution on Windows. It has no effect on other operating systems.'],
  start_rpc: ['Whether this node accepts Thrift clients.'],
  rpc_port: ['The port for Thrift clients.'],
  rpc_server_type: ['The threading model of the Thrift server.'],
  rpc_keepalive: ['Whether client connections use TCP keepalive.'],
  back_pressure_enabled: ['Whether coordinators slow down writes when replicas fall behind.'],
  otc_coalescing_strategy: ['How messages to another node are combined before they are sent. It is only used in 3.x.'],
  max_value_size: ['The maximum size of a value in an SSTable. An SSTable with a larger value is treated as corrupt.'],
  request_scheduler: ['The class that schedules the requests of Thrift clients.'],
  thrift_framed_transport_size_in_mb: ['The maximum size of a Thrift frame.'],
  snapshot_on_duplicate_row_detection: ['Whether a snapshot is taken when duplicate rows are detected.'],
  check_for_duplicate_rows_during_reads: ['Whether reads check for duplicate rows.'],
  check_for_duplicate_rows_during_compaction: ['Whether compactions check for duplicate rows.'],
  use_offheap_merkle_trees: ['Whether repairs keep their Merkle trees off the Java heap.'],
  dump_heap_on_uncaught_exception: [
    'Whether the node writes a heap dump when an uncaught exception occurs.',
    'The dump needs a directory (heap_dump_path) with enough free disk space for the whole heap.',
  ],
  heap_dump_path: [
    'The directory in which heap dumps are written.',
    'The JVM option `-XX:HeapDumpPath` overrides this setting.',
  ],
  uuid_sstable_identifiers_enabled: [
    'Whether SSTable file names contain unique identifiers instead of sequence numbers.',
    'Versions before 4.1 cannot read SSTables with such names.',
  ],
  trace_type_query_ttl: ['How long query traces are kept.'],
  trace_type_repair_ttl: ['How long repair traces are kept.'],
  replica_filtering_protection: [
    'In a filtered read, the coordinator keeps rows in memory to detect stale results. ' +
      'This setting limits the number of these rows.',
  ],
  partition_size_warn_threshold: [
    'Guardrail that logs a warning when a flush or compaction writes a partition larger than this size.',
  ],
  partition_size_fail_threshold: [
    'Guardrail that logs an error when a flush or compaction writes a partition larger than this size.',
    'The partition is still written.',
  ],
  partition_tombstones_warn_threshold: [
    'Guardrail that logs a warning when a flush or compaction writes a partition with more tombstones than this.',
  ],
  partition_tombstones_fail_threshold: [
    'Guardrail that logs an error when a flush or compaction writes a partition with more tombstones than this.',
    'The partition is still written.',
  ],
  repaired_data_tracking_for_range_reads_enabled: [
    'Whether range reads check that the replicas have the same repaired data.',
    'This check makes reads more expensive. Use it to find the cause of inconsistent replicas.',
  ],
  repaired_data_tracking_for_partition_reads_enabled: [
    'Whether single-partition reads compare the repaired data of replicas when their responses differ.',
    'This check makes reads more expensive. Use it to find the cause of inconsistent replicas.',
  ],
  report_unconfirmed_repaired_data_mismatches: [
    'Whether metrics also count mismatches between replicas that may be false alarms.',
    'When repaired data tracking is enabled, reads check that the replicas hold the same repaired data.',
    'Cassandra calls a mismatch unconfirmed if it may be a false alarm, for example while a repair is running.',
  ],
  thrift_prepared_statements_cache_size_mb: ['The memory for the cache of statements prepared by Thrift clients.'],
  back_pressure_strategy: ['The class that slows down writes when replicas fall behind. It has no effect since 4.0.'],
  triggers_policy: [
    'What happens on a write to a table with triggers. Cassandra can run them, skip them or reject the write.',
  ],
  jmx_server_options: ['The JMX settings, as an alternative to the JVM options in cassandra-env.sh.'],
  batchlog_endpoint_strategy: [
    'How a coordinator chooses the nodes that store a logged batch until it is applied.',
    'It can choose random nodes in other racks, prefer its own rack, or prefer the fastest nodes.',
  ],
  default_compaction: [
    'The compaction strategy for tables that do not specify one.',
    'The cassandra_latest.yaml of 5.0 uses `UnifiedCompactionStrategy`.',
  ],
  default_secondary_index: ['The type of index that `CREATE INDEX` creates when the statement has no `USING` clause.'],
  default_secondary_index_enabled: [
    'Whether `CREATE INDEX` is allowed without a `USING` clause.',
    'With `true`, such a statement creates the index type that is set in default_secondary_index.',
    'With `false`, such a statement is rejected.',
  ],
  allow_filtering_enabled: [
    'Whether queries may use `ALLOW FILTERING`. Such a query can read much more data than it returns.',
  ],
  alter_table_enabled: ['Whether users may run `ALTER TABLE`.'],
  auth_cache_warming_enabled: [
    'Whether the node loads roles and permissions into its caches before it accepts clients.',
    'Loading them early speeds up the first logins after a restart, especially if keyspace `system_auth` is large.',
  ],
  auth_read_consistency_level: [
    'The consistency level for reading roles and permissions.',
    'With LOCAL_QUORUM, a login reads only from the local datacenter.',
    'Every datacenter then needs replicas of keyspace `system_auth`.',
    'The default superuser `cassandra` is always read at QUORUM.',
  ],
  auth_write_consistency_level: [
    'The consistency level for writing roles and permissions.',
    'EACH_QUORUM needs a quorum in every datacenter.',
  ],
  auto_snapshot_ttl: [
    'How long the snapshots of dropped or truncated tables are kept. By default, they are never deleted.',
  ],
  automatic_sstable_upgrade: [
    'Whether SSTables from older versions of Cassandra are rewritten in the current format in the background.',
    'The rewrite cannot be undone, so enable this setting only after every node runs the new version.',
  ],
  max_concurrent_automatic_sstable_upgrades: [
    'The number of SSTables that automatic_sstable_upgrade rewrites at the same time.',
  ],
  buffer_pool_use_heap_if_exhausted: [
    'Whether buffers are allocated on the Java heap when the buffer pool is used up.',
  ],
  bulk_load_enabled: ['Whether SSTables may be loaded with `sstableloader`.'],
  cache_load_timeout: ['How long a starting node waits for its saved caches to load.'],
  cdc_block_writes: [
    'What happens when the change data capture (CDC) directory is full.',
    '`true` rejects writes to tables with CDC, and `false` deletes the oldest CDC files.',
  ],
  cdc_free_space_check_interval: [
    'How often the node checks whether a full change data capture (CDC) directory has free space again.',
  ],
  cdc_on_repair_enabled: [
    'Whether data streamed by repair goes through the write path, so that change data capture (CDC) sees it.',
  ],
  cdc_total_space: [
    'The disk space for commit log files that wait for a change data capture (CDC) consumer.',
    'When this space is full, writes to tables with CDC are rejected, unless cdc_block_writes is `false`.',
  ],
  client_error_reporting_exclusions: [
    'Cassandra does not report client connection errors from these subnets.',
    'For example, list the subnets of your port scanners to keep their errors out of the log.',
  ],
  internode_error_reporting_exclusions: [
    'Cassandra does not report internode connection errors from these subnets.',
    'For example, list the subnets of your port scanners to keep their errors out of the log.',
  ],
  concurrent_merkle_tree_requests: [
    'The number of Merkle tree requests that one repair runs at the same time.',
    'A limit keeps the repair coordinator from running out of memory.',
  ],
  corrupted_tombstone_strategy: [
    'Whether a tombstone with an invalid deletion time is ignored, logged as a warning, or treated as an error.',
  ],
  counter_cache_keys_to_save: [
    'The number of counter cache keys that are saved to disk. By default, all keys are saved.',
  ],
  key_cache_keys_to_save: [
    'The number of key cache entries that are saved to disk. By default, all entries are saved.',
  ],
  row_cache_keys_to_save: ['The number of row cache keys that are saved to disk. By default, all keys are saved.'],
  row_cache_class_name: ['The class that implements the row cache.'],
  credentials_cache_active_update: [
    'Whether cached login credentials are refreshed in the background, even when no request uses them.',
  ],
  permissions_cache_active_update: [
    'Whether cached permissions are refreshed in the background, even when no request uses them.',
  ],
  roles_cache_active_update: ['Whether cached roles are refreshed in the background, even when no request uses them.'],
  data_disk_usage_max_disk_size: [
    'The disk size that the data_disk_usage_percentage guardrails assume. The default is the real disk size.',
  ],
  partition_denylist_enabled: ['Whether requests for the partitions on the denylist are rejected.'],
  denylist_consistency_level: [
    'The consistency level for reading the partition denylist.',
    'QUORUM spans all datacenters. If too few replicas respond, the denylist on this node may be stale or empty.',
  ],
  denylist_initial_load_retry: [
    'If the first load of the partition denylist fails, the node waits this long before it tries again.',
  ],
  denylist_max_keys_per_table: ['The maximum number of partitions of one table on the denylist.'],
  denylist_max_keys_total: ['The maximum number of partitions on the denylist, across all tables.'],
  denylist_range_reads_enabled: ['Whether range reads that include a partition on the denylist are rejected.'],
  denylist_reads_enabled: ['Whether reads of partitions on the denylist are rejected.'],
  denylist_writes_enabled: ['Whether writes to partitions on the denylist are rejected.'],
  denylist_refresh: ['How often the node reloads the partition denylist.'],
  drop_keyspace_enabled: ['Whether users may run `DROP KEYSPACE`.'],
  drop_truncate_table_enabled: ['Whether users may run `DROP TABLE` and `TRUNCATE`.'],
  dynamic_data_masking_enabled: ['Whether column values can be masked for roles that lack the `UNMASK` permission.'],
  file_cache_enabled: ['Whether the chunk cache keeps recently read parts of SSTables in memory.'],
  flush_compression: [
    'Whether flushed SSTables use no compression, a fast compressor, or the compressor of their table.',
    '`fast` keeps flushes short. Compaction later recompresses the data with the compressor of the table.',
  ],
  group_by_enabled: ['Whether queries may use `GROUP BY`.'],
  hint_window_persistent_enabled: [
    'Whether old, undelivered hints stop a node from storing new hints.',
    'For example, node B is down, and node A still has a hint for node B from an earlier outage.',
    'With `true`, node A stops storing hints for node B once that hint is older than max_hint_window.',
    'With `false`, each outage of node B starts a new max_hint_window.',
  ],
  internode_application_receive_queue_reserve_endpoint_capacity: [
    'Limits the extra memory that this node uses for incoming messages from any single node.',
    'A connection uses extra memory when its own queue is full.',
  ],
  internode_application_receive_queue_reserve_global_capacity: [
    'Limits the total extra memory that this node uses for incoming messages.',
    'A connection uses extra memory when its own queue is full.',
  ],
  internode_application_send_queue_reserve_endpoint_capacity: [
    'Limits the extra memory that this node uses for outgoing messages to any single node.',
    'A connection uses extra memory when its own queue is full.',
  ],
  internode_application_send_queue_reserve_global_capacity: [
    'Limits the total extra memory that this node uses for outgoing messages.',
    'A connection uses extra memory when its own queue is full.',
    'When the extra memory is used up, messages are dropped.',
    'Leave enough room for the messages that queue up while a datacenter is unreachable.',
  ],
  listen_interface_prefer_ipv6: ['Whether the node uses an IPv6 address if listen_interface has several addresses.'],
  rpc_interface_prefer_ipv6: ['Whether the node uses an IPv6 address if rpc_interface has several addresses.'],
  native_transport_max_auth_threads: [
    'The number of threads that authenticate clients.',
    'Checking a password is slow by design. Separate threads keep a burst of logins from delaying other requests.',
  ],
  native_transport_max_requests_per_second: [
    'The maximum number of client requests per second, if native_transport_rate_limiting_enabled is `true`.',
  ],
  native_transport_rate_limiting_enabled: [
    'Whether client requests are limited to native_transport_max_requests_per_second.',
  ],
  native_transport_max_request_data_in_flight: [
    'The maximum total size of the client requests in progress.',
    'Further requests wait, or are rejected if the connection uses the THROW_ON_OVERLOAD option.',
    'The default is a tenth of the heap.',
  ],
  native_transport_max_request_data_in_flight_per_ip: [
    'The maximum total size of the requests in progress from one IP address.',
    'Further requests wait, or are rejected if the connection uses the THROW_ON_OVERLOAD option.',
    'The default is a fortieth of the heap.',
  ],
  non_partition_restricted_index_query_enabled: [
    'Whether secondary index queries may omit the partition key. Such queries can involve every node.',
  ],
  otc_backlog_expiration_interval_ms: [
    'How often expired messages are dropped from the queue to another node. It is only used in 3.x.',
  ],
  otc_coalescing_enough_coalesced_messages: [
    'How many messages must be queued before the node sends them without waiting for more. It is only used in 3.x.',
  ],
  otc_coalescing_window_us: [
    'How long messages to another node are collected before they are sent together. It is only used in 3.x.',
  ],
  periodic_commitlog_sync_lag_block: [
    'If commit log syncs are late by more than this time, writes wait. Applies when commitlog_sync is `periodic`.',
  ],
  prefer_local_connections: [
    'Whether this node connects to nodes in the same datacenter at their local addresses (listen_address).',
    'Enable it only if the nodes in this datacenter can reach each other at those addresses.',
  ],
  read_before_write_list_operations_enabled: [
    'Whether users may run list operations that need a read before the write, such as setting an element by index.',
  ],
  read_thresholds_enabled: ['Whether the warning and failure thresholds for the size of a read are checked.'],
  repair: ['The settings for retrying repair messages.'],
  request_scheduler_id: ['The property by which the requests of Thrift clients are grouped for scheduling.'],
  request_scheduler_options: ['The options of the request scheduler for Thrift clients.'],
  rpc_max_threads: ['The maximum number of threads for Thrift clients.'],
  rpc_min_threads: ['The minimum number of threads for Thrift clients.'],
  rpc_recv_buff_size_in_bytes: ['The TCP receive buffer size for Thrift connections.'],
  rpc_send_buff_size_in_bytes: ['The TCP send buffer size for Thrift connections.'],
  sai_options: ['The settings for storage-attached indexes (SAI).'],
  secondary_indexes_enabled: ['Whether users may create secondary indexes.'],
  simplestrategy_enabled: [
    'Whether keyspaces may use `SimpleStrategy`.',
    'That strategy ignores datacenters when it places replicas.',
    'With `false`, statements that use `SimpleStrategy` are rejected.',
  ],
  streaming_socket_timeout_in_ms: [
    'How long a streaming connection may be idle before it fails.',
    'Use streaming_keep_alive_period instead.',
  ],
  streaming_state_expires: ['How long a stream stays listed in table `system_views.streaming`.'],
  streaming_state_size: ['The memory for the stream statistics in table `system_views.streaming`.'],
  streaming_stats_enabled: ['Whether the node collects stream statistics for table `system_views.streaming`.'],
  tombstone_read_purgeable_metric_granularity: [
    'Which kinds of tombstones are counted in the metric for purgeable tombstones that reads find. ' +
      '`row` counts partition, range and row tombstones. `cell` also counts cell tombstones.',
  ],
  traverse_auth_from_root: [
    'The order in which permissions are looked up.',
    'With `true`, Cassandra first checks permissions on `ALL KEYSPACES`, then on the keyspace, then on the table.',
    'With `false`, it starts at the table.',
  ],
  uncompressed_tables_enabled: ['Whether users may create tables without compression.'],
  use_statements_enabled: ['Whether clients may run `USE` statements.'],
  user_timestamps_enabled: ['Whether clients may set write timestamps with `USING TIMESTAMP`.'],
  zero_ttl_on_twcs_enabled: ['Whether tables may use `TimeWindowCompactionStrategy` without a default TTL.'],
  auto_repair: [
    'The settings for the built-in repair scheduler, with which the nodes take turns repairing their data.',
    'You can use it instead of an external repair tool. All nodes must be repaired within gc_grace_seconds.',
  ],
  paxos_variant: [
    'The version of the Paxos protocol that lightweight transactions use.',
    '`v2` is available since 4.1 and needs fewer round trips than `v1`. The gain is largest on high-latency links.',
    'To switch, first run Paxos repairs, then set `v2` on all nodes.',
  ],
  paxos_state_purging: [
    'Controls when Cassandra deletes the Paxos state of lightweight transactions.',
    '`legacy` uses a TTL, `gc_grace` waits for gc_grace_seconds, and `repaired` waits for a Paxos repair.',
    'Change this setting only after paxos_variant is `v2`. Use `repaired` only if Paxos repairs run regularly.',
    'It is unsafe to change back to `legacy`. If you need to stop using `repaired`, change to `gc_grace`.',
  ],
}

/** The subjects of guardrails. `NAME_warn_threshold` warns about them and `NAME_fail_threshold` rejects them. */
const guardrailSubjects: { readonly [name: string]: string } = {
  collection_size: 'collections whose elements together are larger than this size',
  collection_list_size: 'lists larger than this size',
  collection_map_size: 'maps larger than this size',
  collection_set_size: 'sets larger than this size',
  column_value_size: 'column values larger than this size',
  column_ascii_value_size: '`ascii` values larger than this size',
  column_blob_value_size: '`blob` values larger than this size',
  column_text_and_varchar_value_size: '`text` and `varchar` values larger than this size',
  columns_per_table: 'tables with more than this number of columns',
  coordinator_read_size: 'reads whose result on the coordinator is larger than this size',
  local_read_size: 'reads that load more than this amount of data on one replica',
  row_index_read_size: 'reads of partitions whose row index is larger than this size',
  data_disk_usage_percentage: 'writes to a replica whose data disk usage is above this percentage',
  fields_per_udt: 'user-defined types with more than this number of fields',
  in_select_cartesian_product: 'queries whose `IN` clauses produce more than this number of combinations',
  partition_keys_in_select: 'queries that select more than this number of partition keys with `IN`',
  items_per_collection: 'collections with more than this number of elements',
  keyspaces: '`CREATE KEYSPACE` when it would exceed this number of keyspaces',
  tables: '`CREATE TABLE` when it would exceed this number of tables',
  materialized_views_per_table: 'more than this number of materialized views on one table',
  secondary_indexes_per_table: 'more than this number of secondary indexes on one table',
  maximum_replication_factor: 'keyspaces with a replication factor above this number',
  minimum_replication_factor: 'keyspaces with a replication factor below this number',
  maximum_timestamp: 'writes with a client-supplied timestamp more than this far in the future',
  minimum_timestamp: 'writes with a client-supplied timestamp more than this far in the past',
  page_size: 'queries with a page size above this number of rows',
  sai_frozen_term_size: 'frozen values larger than this size in a storage-attached index (SAI)',
  sai_string_term_size: 'strings larger than this size in a storage-attached index (SAI)',
  sai_vector_term_size: 'vectors larger than this size in a storage-attached index (SAI)',
  sai_sstable_indexes_per_query: 'queries that search the storage-attached indexes (SAI) of more SSTables than this',
  vector_dimensions: 'vectors with more than this number of dimensions',
  write_consistency_levels: 'writes at these consistency levels',
  read_consistency_levels: 'reads at these consistency levels',
  table_properties: 'these options in `CREATE TABLE` and `ALTER TABLE`',
  keyspace_properties: 'these options in `CREATE KEYSPACE` and `ALTER KEYSPACE`',
  minimum_client_driver_versions: 'client drivers older than these versions',
  zero_ttl_on_twcs: 'tables that use `TimeWindowCompactionStrategy` without a default TTL',
}
const guardrailActions: { readonly [ending: string]: string } = {
  warn_threshold: 'Guardrail that warns about',
  fail_threshold: 'Guardrail that rejects',
  warned: 'Guardrail that warns about',
  disallowed: 'Guardrail that rejects',
  ignored: 'Guardrail that ignores, with a warning,',
}

function describeGuardrail(name: string): string | undefined {
  const match = /^(.+)_(warn_threshold|fail_threshold|warned|disallowed|ignored)$/.exec(name)
  if (!match || !Object.hasOwn(guardrailSubjects, match[1]!)) return undefined
  return `${guardrailActions[match[2]!]} ${guardrailSubjects[match[1]!]}.`
}

/** Returns the documentation of a setting, given its latest name. */
export function findSettingDoc(latestName: string): SettingDoc | undefined {
  const [description, ...advice] = (Object.hasOwn(settingDocs, latestName) ? settingDocs[latestName] : undefined) ?? [
    describeGuardrail(latestName),
  ]
  if (description === undefined) return undefined
  const source = sources.find(([pattern]) => pattern.test(latestName))?.[1] ?? defaultSource
  return { description, ...(advice.length === 0 ? {} : { advice: advice.join(' ') }), source }
}

export const documentedSettings: readonly string[] = Object.keys(settingDocs)
