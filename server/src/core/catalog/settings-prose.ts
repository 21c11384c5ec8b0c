/**
 * Descriptions of cassandra.yaml settings, keyed by their latest name.
 *
 * Each entry says what the setting does, and may add advice on when to change it and what multi-datacenter clusters and
 * tunnels need. The wording is original to this project, and the catalog generator never changes it.
 */

/** `{zero}` is 0 in the form that the setting takes, because Cassandra refuses it without a unit from 4.1 on. */
export const settingDocs: { readonly [name: string]: readonly [description: string, ...advice: string[]] } = {
  cluster_name: [
    'Sets the name of the cluster. A node ignores gossip from nodes that have a different cluster name.',
    'You cannot change the name on a node that already has data.',
    'Give each cluster its own name. Two clusters with the default name will merge if their nodes contact each other.',
  ],
  num_tokens: [
    'Sets the number of tokens (vnodes) that this node owns.',
    'A node with more tokens than the other nodes gets more token ranges and a larger share of the data.',
    'You cannot change the number after the node has joined.',
    'In 4.0 and later, the default cassandra.yaml sets 16 tokens and allocates them for replication factor 3.',
    'Fewer tokens lower the risk that two failed nodes cause an outage.',
  ],
  initial_token: [
    'Gives this node fixed tokens instead of automatically chosen ones. Separate the tokens with commas.',
    'The list must have as many tokens as num_tokens. Use this setting only if you plan the token ring yourself.',
  ],
  allocate_tokens_for_local_replication_factor: [
    'Makes a new node choose tokens that spread data evenly for this replication factor (RF).',
    'Set it to the RF that most keyspaces have in this datacenter.',
    'The datacenter must have either a single rack or at least as many racks as the RF.',
  ],
  allocate_tokens_for_keyspace: [
    'Makes a new node choose tokens that balance the data of this keyspace across the nodes.',
    'The keyspace must already exist. An easier alternative is allocate_tokens_for_local_replication_factor.',
  ],
  partitioner: [
    'Selects the class that maps each partition key to a token on the ring.',
    'All nodes of a cluster must use the same partitioner. Never change it on a node that has data.',
  ],
  endpoint_snitch: [
    'Selects the snitch, which tells Cassandra the datacenter and rack of each node.',
    'Replica placement and local consistency levels, such as LOCAL_QUORUM, depend on the snitch.',
    'With several datacenters, use `GossipingPropertyFileSnitch`.',
    'That snitch needs the file cassandra-rackdc.properties on each node.',
    'If a node already has data and you change its datacenter or rack, reads can miss data.',
  ],
  initial_location_provider: [
    'Selects the class that gives a node its own datacenter and rack when it joins the cluster.',
    'This setting and node_proximity together replace endpoint_snitch.',
  ],
  node_proximity: [
    'Selects the class that sorts replicas by their distance from the coordinator.',
    'This setting and initial_location_provider together replace endpoint_snitch.',
  ],
  addresses_config: [
    'Selects the class that finds the public and private addresses of this node in a cloud environment.',
  ],
  seed_provider: [
    'Selects the class that provides the list of seeds. A starting node contacts the seeds to find the cluster.',
    'Use the same list on all nodes. From each datacenter, list two nodes that are in different racks.',
    'Do not list a new node as a seed until it has joined, because a seed joins without streaming any data.',
  ],
  listen_address: [
    'Sets the address on which this node accepts connections from other nodes.',
    'The node also advertises this address, unless broadcast_address is set.',
    'In a WireGuard mesh, use the tunnel address. Never use 0.0.0.0.',
  ],
  listen_interface: [
    'Selects the network interface for connections from other nodes.',
    'Cassandra listens on the address of this interface.',
    'Set either listen_interface or listen_address, never both.',
    'You can use a WireGuard interface such as `wg0` if the tunnel is up before Cassandra starts.',
  ],
  broadcast_address: [
    'Tells other nodes which address to use to reach this node. By default, they use its listen_address.',
    'Set it if this node is behind NAT, or if other datacenters reach this node at a different address.',
    'Every node must be able to connect to this address.',
  ],
  listen_on_broadcast_address: [
    'Controls whether this node listens for other nodes on broadcast_address, in addition to listen_address.',
  ],
  rpc_address: [
    'Sets the address on which this node accepts client connections.',
    'If you use 0.0.0.0, you must also set broadcast_rpc_address to the address that drivers should connect to.',
  ],
  rpc_interface: [
    'Selects the network interface for client connections. Cassandra listens on the address of this interface.',
    'Set either rpc_interface or rpc_address, never both.',
  ],
  broadcast_rpc_address: [
    'Tells client drivers which address to use to reach this node.',
    'Set it if rpc_address is a wildcard address, or if clients connect through a different network.',
  ],
  storage_port: [
    'Sets the port for traffic between nodes.',
    'In 4.0 and later, this port carries both encrypted and unencrypted connections.',
    'Firewalls and tunnels must allow this port between all nodes. In 3.x, all nodes must use the same port.',
  ],
  ssl_storage_port: [
    'Sets the port for encrypted traffic between nodes in 3.x. In 4.0 and later, it is needed only during upgrades.',
  ],
  native_transport_port: [
    'Sets the port for CQL clients.',
    'With TLS, it also accepts unencrypted connections only if client_encryption_options has `optional: true`.',
  ],
  native_transport_port_ssl: [
    'Sets a separate port for CQL clients that use TLS.',
    'This setting is gone in 6.0, where native_transport_port serves both TLS clients and unencrypted clients.',
  ],
  start_native_transport: ['Controls whether this node accepts CQL clients.'],
  native_transport_max_threads: [
    'Sets the maximum number of client requests that this node processes at the same time.',
  ],
  native_transport_max_frame_size: [
    'Sets the maximum size of a frame in the CQL protocol. The node rejects larger frames.',
  ],
  native_transport_max_concurrent_connections: [
    'Limits the number of client connections to this node. Use -1 for no limit.',
  ],
  native_transport_max_concurrent_connections_per_ip: [
    'Limits the number of client connections from one IP address. Use -1 for no limit.',
  ],
  native_transport_allow_older_protocols: [
    'Controls whether clients may use versions of the CQL protocol that are older than the current one.',
  ],
  native_transport_idle_timeout: [
    'Sets how long a client connection may be idle before the node closes it. Use {zero} to keep idle connections open.',
  ],
  native_transport_flush_in_batches_legacy: [
    'Controls whether the node sends responses to clients in batches, as older versions of Cassandra did.',
  ],
  authenticator: [
    'Selects the class that authenticates clients, by password or by certificate.',
    '`AllowAllAuthenticator` lets anyone connect without logging in.',
    'Require logins before you open a node to other networks.',
    'To enable logins, first replicate keyspace `system_auth` to every datacenter, and run `nodetool repair -full system_auth` on every node.',
    'Next, give all clients credentials. Only then switch to `PasswordAuthenticator`.',
  ],
  authorizer: [
    'Selects the class that checks the permissions of roles.',
    '`AllowAllAuthorizer` lets every role do everything. `CassandraAuthorizer` allows only what was granted.',
    'Checking permissions requires an authenticator that makes clients log in.',
  ],
  role_manager: [
    'Selects the class that stores roles.',
    'Password authentication works only with `CassandraRoleManager`.',
  ],
  network_authorizer: [
    'Selects the class that decides which datacenters a role may connect to.',
    'For example, `CassandraNetworkAuthorizer` can block analytics users from the datacenter that serves live traffic.',
  ],
  cidr_authorizer: ['Selects the class that restricts each role to certain IP address ranges.'],
  internode_authenticator: ['Selects the class that decides which other nodes may connect to this node.'],
  roles_validity: [
    'Sets how long a node caches roles and role memberships before it reads them again.',
    'A longer time means fewer reads of keyspace `system_auth`, whose replicas may be in a remote datacenter.',
    'However, a revoked role also keeps working for longer.',
  ],
  roles_update_interval: ['Sets how often cached roles are refreshed in the background.'],
  permissions_validity: [
    'Sets how long a node caches permissions before it reads them again.',
    'A longer time means fewer reads of keyspace `system_auth`, whose replicas may be in a remote datacenter.',
    'However, a revoked permission also keeps working for longer.',
  ],
  permissions_update_interval: ['Sets how often cached permissions are refreshed in the background.'],
  credentials_validity: [
    'Sets how long a node caches login credentials before it reads them again.',
    'A longer time means fewer reads of keyspace `system_auth`, whose replicas may be in a remote datacenter.',
    'However, an old password also keeps working for longer.',
  ],
  credentials_update_interval: ['Sets how often cached login credentials are refreshed in the background.'],
  hinted_handoff_enabled: [
    'Controls whether a coordinator stores the writes that a down replica misses (hints), and delivers them later.',
    'Keep it enabled. Without hints, every missed write stays missing until a repair.',
  ],
  hinted_handoff_disabled_datacenters: [
    'Stops this node from storing hints for nodes in the listed datacenters.',
    'Spell each name exactly as the snitch reports it.',
  ],
  max_hint_window: [
    'Sets how long coordinators keep storing hints for a node that is down.',
    'Choose a time that covers the longest outage that you expect.',
    'If a node is down for longer than this time, it needs a repair.',
  ],
  hinted_handoff_throttle: [
    'Limits how fast this node sends hints to a node that is back after an outage.',
    'The sending rate is this value divided by the number of other nodes in the cluster.',
    'If many writes were missed, delivery can take longer than the outage.',
    'For faster delivery, raise this value on the sending nodes before the outage ends.',
    'Deliveries in progress keep the old rate.',
  ],
  max_hints_delivery_threads: [
    'Sets how many nodes can receive hints from this node at the same time.',
    'More threads help after several nodes were down together.',
  ],
  hints_directory: [
    'Sets the directory in which hints are stored.',
    'It must differ from the other Cassandra directories.',
  ],
  hints_flush_period: [
    'Sets how often buffered hints are written to disk.',
    'If the coordinator crashes, it loses the hints that it has not written yet.',
  ],
  max_hints_file_size: ['Sets the maximum size of one hints file.'],
  max_hints_size_per_host: [
    'Sets the maximum total size of the hints stored for one node. If it is {zero} or empty, there is no limit.',
  ],
  auto_hints_cleanup_enabled: [
    'Controls whether the node automatically deletes expired hints files for nodes that have left the cluster.',
  ],
  hints_compression: ['Selects the compressor for hints files.'],
  transfer_hints_on_decommission: [
    'Controls whether this node transfers its stored hints to other nodes when you decommission it.',
  ],
  batchlog_replay_throttle: [
    'Sets the maximum rate at which the whole cluster replays logged batches.',
    'Each node gets an equal share. If that share is less than 1 KiB/s, the node replays with no limit.',
  ],
  commitlog_sync: [
    'Controls when the commit log is synced to disk. A write is durable on this node only after the sync.',
    '`periodic` syncs at a fixed interval and does not make writes wait.',
    '`batch` syncs each write before acknowledging it.',
    '`group` syncs several writes together before acknowledging them.',
    'If one power failure can hit all replicas, use `batch`.',
    'If the replicas are in racks that do not lose power together, use `periodic`.',
  ],
  commitlog_sync_period: [
    'Sets how often the commit log is synced to disk when commitlog_sync is `periodic`.',
    'In a power failure, this node loses the writes that arrived since the last sync.',
  ],
  commitlog_sync_group_window: [
    'Sets how long the node collects writes before it syncs and acknowledges them.',
    'It applies when commitlog_sync is `group`.',
  ],
  commitlog_sync_batch_window_in_ms: [
    'Sets the maximum time between commit log syncs when commitlog_sync is `batch`.',
    'It has little or no effect, because every write triggers a sync.',
  ],
  commitlog_segment_size: [
    'Sets the size of one commit log file (segment).',
    'A single write (mutation) can be at most half this size.',
  ],
  commitlog_total_space: [
    'Limits the disk space for all commit log files together. ' +
      'At the limit, Cassandra flushes memtables so that it can delete old commit log files.',
  ],
  commitlog_directory: [
    'Sets the directory in which the commit log is stored.',
    'It must differ from the other Cassandra directories. If you use spinning disks, put it on a separate disk.',
  ],
  commitlog_compression: ['Selects the compressor for the commit log.'],
  commitlog_disk_access_mode: [
    'Controls whether the commit log is written with memory-mapped, direct or standard I/O.',
    'With `auto`, Cassandra chooses.',
  ],
  commit_failure_policy: [
    'Controls what the node does when it cannot write the commit log.',
    'With `stop` or `die`, the broken node stops serving requests. With `ignore`, acknowledged writes can be lost.',
  ],
  disk_failure_policy: [
    'Controls what the node does when a data disk fails.',
    'Use `stop` or `die` if other nodes have replicas of the data.',
    '`best_effort` may return stale data at consistency level ONE, and `ignore` hides the failure.',
  ],
  data_file_directories: [
    'Lists the directories in which SSTables are stored.',
    'Put each directory on a separate disk. These directories must differ from the other Cassandra directories.',
  ],
  local_system_data_file_directory: [
    'Sets a separate directory for the local system tables of this node, outside data_file_directories.',
  ],
  saved_caches_directory: [
    'Sets the directory in which the node saves its caches, so that it can reload them after a restart.',
  ],
  cdc_raw_directory: [
    'Sets the directory that holds commit log files until a change data capture (CDC) consumer has processed them.',
  ],
  cdc_enabled: [
    'Controls whether the node keeps commit log files for change data capture (CDC).',
    'When the CDC directory is full, writes to tables with CDC are rejected, unless cdc_block_writes is `false`.',
  ],
  max_mutation_size: [
    'Sets the maximum size of a single write (mutation).',
    'It must be at most half of commitlog_segment_size.',
  ],
  concurrent_reads: [
    'Sets the number of reads that this node executes at the same time.',
    'Cassandra recommends 16 per data disk.',
  ],
  concurrent_writes: [
    'Sets the number of writes that this node executes at the same time.',
    'Cassandra recommends 8 per CPU core.',
  ],
  concurrent_counter_writes: [
    'Sets the number of counter writes that this node executes at the same time. Each counter write includes a read.',
  ],
  concurrent_materialized_view_writes: [
    'Sets the number of materialized view updates that this node executes at the same time.',
    'Each update includes a read.',
  ],
  concurrent_materialized_view_builders: [
    'Sets the number of materialized view build tasks that run at the same time.',
  ],
  concurrent_compactors: [
    'Sets the number of compactions that run at the same time.',
    'The default is between 2 and 8, depending on the number of CPU cores and data directories.',
    'All compactions share the limit in compaction_throughput.',
  ],
  concurrent_validations: [
    'Sets the number of Merkle trees that this node builds for repairs at the same time.',
    'With {zero}, the number is the same as concurrent_compactors.',
  ],
  compaction_throughput: [
    'Limits the total throughput of all compactions on this node. Use {zero} for no limit.',
    'If the limit is too low, SSTables pile up and each read has to check more of them.',
  ],
  stream_throughput_outbound: [
    'Limits the total rate at which this node streams data to other nodes. Use {zero} for no limit.',
    'The old name, stream_throughput_outbound_megabits_per_sec, uses Mbit/s. The new name uses MiB/s.',
    'For comparison, 200 Mbit/s is about 24 MiB/s.',
  ],
  inter_dc_stream_throughput_outbound: [
    'Limits the rate at which this node streams data to other datacenters. Use {zero} for no limit.',
    'In 4.1 and later, streaming of entire SSTables has a separate limit.',
    'Keep the total streaming rate below the bandwidth of the tunnel, to leave room for requests.',
  ],
  entire_sstable_stream_throughput_outbound: [
    'Sets the maximum rate at which this node streams entire SSTables (zero-copy streaming).',
  ],
  entire_sstable_inter_dc_stream_throughput_outbound: [
    'Sets the maximum rate at which this node streams entire SSTables (zero-copy streaming) to other datacenters.',
  ],
  streaming_keep_alive_period: [
    'Sets how often a streaming session sends a keep-alive message.',
    'The session fails if it stalls for two such periods.',
    'Choose a period that is longer than any network pause that you expect.',
  ],
  streaming_connections_per_host: [
    'Sets the number of streaming connections to each other node.',
    'On a link with a long round-trip time, several connections help to use the full bandwidth.',
  ],
  stream_entire_sstables: [
    'Controls whether the node streams SSTables as whole files where possible (zero-copy streaming).',
  ],
  read_request_timeout: [
    'Sets how long a coordinator waits for the replicas to answer a single-partition read.',
    'The consistency level decides which replicas must answer.',
    'The timeout must exceed the round-trip time to the slowest of them.',
    'Allow extra time for pauses, such as garbage collection.',
  ],
  range_request_timeout: ['Sets how long a coordinator waits for the replicas to answer a range scan.'],
  write_request_timeout: [
    'Sets how long a coordinator waits for the replicas to acknowledge a write.',
    'The coordinator stores a hint for each replica that does not respond in time.',
    'The consistency level decides which datacenters must respond.',
    'The timeout must exceed the round-trip time to the farthest of them.',
  ],
  counter_write_request_timeout: ['Sets how long a coordinator waits for the replicas to acknowledge a counter write.'],
  cas_contention_timeout: [
    'Sets how long a lightweight transaction keeps retrying when other transactions are updating the same partition.',
    'With paxos_variant `v2`, the prepare and propose phases also count toward this time.',
    'With paxos_variant `v1`, the whole transaction is also limited by write_request_timeout.',
  ],
  truncate_request_timeout: [
    'Sets how long a coordinator waits for `TRUNCATE`, which needs a response from every node.',
  ],
  request_timeout: ['Sets how long a coordinator waits for requests that have no timeout setting of their own.'],
  internode_timeout: [
    'Controls when a replica starts to count the timeout of a request.',
    'With `false`, the timeout starts when the request arrives.',
    'With `true`, it starts when the coordinator sends the request, ' +
      'so the replica can drop requests that have already timed out.',
    'The value `true` works correctly only if the clocks of all nodes are synchronized.',
    'By default, this setting is on from 4.0 onward.',
  ],
  slow_query_log_timeout: [
    'Sets how long a query may take before it is logged as slow. Use {zero} to disable the slow query log.',
  ],
  phi_convict_threshold: [
    'Sets how certain the failure detector must be before it marks another node as down.',
    'Higher values tolerate longer network interruptions and GC pauses.',
  ],
  failure_detector: ['Selects the class that decides when another node is marked as down.'],
  internode_compression: [
    'Selects which traffic between nodes is compressed: `all`, `dc` (only traffic between datacenters) or `none`.',
    '`dc` saves bandwidth on tunnels.',
    'Within a datacenter, the saved bandwidth is not worth the CPU time for compression.',
  ],
  inter_dc_tcp_nodelay: [
    'Controls whether small packets to other datacenters are sent immediately (TCP_NODELAY).',
    'With `false`, the node sends fewer packets, but latency is higher.',
  ],
  internode_tcp_connect_timeout: [
    'Sets how long this node waits for a TCP connection to another node to open.',
    'Allow at least several times the round-trip time between the nodes.',
  ],
  internode_tcp_user_timeout: [
    'Closes a TCP connection to another node if that node does not acknowledge data within this time.',
  ],
  internode_streaming_tcp_user_timeout: [
    'Closes a streaming connection if the other node does not acknowledge data within this time.',
    'With {zero}, the operating system decides when to close it.',
  ],
  internode_application_send_queue_capacity: [
    'Sets the size of the send queue on each connection to another node.',
    'When the queue is full, further messages use reserve memory, which is shared between connections.',
    'The reserve is limited by internode_application_send_queue_reserve_endpoint_capacity (per remote node)',
    'and internode_application_send_queue_reserve_global_capacity (in total).',
  ],
  internode_application_receive_queue_capacity: [
    'Sets the size of the receive queue on each connection from another node.',
    'When the queue is full, further messages use reserve memory, which is shared between connections.',
    'The reserve is limited by internode_application_receive_queue_reserve_endpoint_capacity (per remote node)',
    'and internode_application_receive_queue_reserve_global_capacity (in total).',
  ],
  internode_max_message_size: ['Sets the maximum size of a message between nodes.'],
  internode_socket_send_buffer_size: [
    'Sets the TCP send buffer size for connections between nodes. Use {zero} to let the operating system choose.',
    'Set a size only if the operating system does not tune the buffer automatically.',
    'To calculate the size, multiply the round-trip time by the bandwidth.',
  ],
  internode_socket_receive_buffer_size: [
    'Sets the TCP receive buffer size for connections between nodes. Use {zero} to let the operating system choose.',
  ],
  server_encryption_options: [
    'Configures TLS for connections between nodes.',
    'Use `internode_encryption: all`, even with WireGuard, because other systems may share the tunnel.',
    'On a running cluster, follow the steps of the internode-encryption plan.',
    'If you enable TLS in one step, restarted nodes will not reach the other nodes.',
    'In 4.0 and later, storage_port carries both encrypted and unencrypted connections.',
  ],
  client_encryption_options: [
    'Configures TLS for client connections.',
    'Set `optional: true` until all clients have switched to TLS.',
    'Then set `optional: false` to reject unencrypted connections.',
  ],
  transparent_data_encryption_options: ['Configures encryption of the commit log and hints on disk.'],
  crypto_provider: ['Selects the Java cryptography provider that Cassandra uses.'],
  auto_bootstrap: [
    'Controls whether a new node streams its data from other nodes before it serves requests.',
    'Set it to `false` only on the nodes of a new datacenter. On all other nodes, leave it unset.',
    'After the new nodes have joined, add their datacenter to the replication settings of your keyspaces.',
    'Then run `nodetool rebuild` on each new node before you send clients there.',
  ],
  auto_snapshot: [
    'Controls whether the node takes a snapshot of a table before the table is dropped or truncated.',
    'Keep it enabled.',
  ],
  snapshot_before_compaction: [
    'Controls whether the node takes a snapshot before each compaction.',
    'These snapshots are not deleted automatically, so they will fill the disk.',
  ],
  snapshot_links_per_second: [
    'Limits the number of hard links that snapshots create per second. Use {zero} for no limit.',
  ],
  incremental_backups: [
    'Controls whether every flushed SSTable is hard-linked into a backups directory.',
    'Cassandra does not delete these files, so you must remove them yourself.',
  ],
  trickle_fsync: [
    'Controls whether the node syncs a large file to disk in small steps during the write.',
    'Enable it on SSDs to avoid latency spikes.',
  ],
  trickle_fsync_interval: ['Sets how much data is written between two syncs when trickle_fsync is enabled.'],
  disk_optimization_strategy: [
    'Tunes reads for a type of disk, either `ssd` or `spinning`. It affects how much data is read ahead.',
  ],
  disk_access_mode: [
    'Controls how SSTables are read.',
    'Cassandra can memory-map all files, memory-map only index files, or use standard I/O.',
  ],
  memtable_allocation_type: ['Controls whether memtables keep their data on the Java heap or off the heap.'],
  memtable_heap_space: [
    'Limits the heap memory that all memtables use together.',
    'The default is a quarter of the heap.',
  ],
  memtable_offheap_space: [
    'Limits the off-heap memory that all memtables use together.',
    'The default is a quarter of the heap size.',
  ],
  memtable_flush_writers: [
    'Sets the number of threads that flush memtables to disk. Each data directory gets this many threads.',
    'With a single data directory, the default is two threads.',
    'With several data directories, the default is one thread for each directory.',
  ],
  memtable_cleanup_threshold: [
    'Makes Cassandra flush the largest memtable when all memtables together reach this fraction of their memory limit.',
    'This setting is deprecated, because Cassandra calculates the fraction from memtable_flush_writers.',
  ],
  memtable: ['Defines named memtable configurations. A table can select one of them by its name.'],
  key_cache_size: [
    'Sets the amount of memory for the key cache. Use {zero} to disable the cache.',
    'The default is 5 % of the heap, but at most 100 MiB.',
  ],
  key_cache_save_period: ['Sets how often the key cache is saved to disk.'],
  row_cache_size: [
    'Sets the amount of memory for the row cache. Use {zero} to disable the cache.',
    'Use the row cache only for small tables that are read very often.',
  ],
  row_cache_save_period: ['Sets how often the row cache is saved to disk.'],
  counter_cache_size: [
    'Sets the amount of memory for the counter cache.',
    'The default is 2.5 % of the heap, but at most 50 MiB.',
  ],
  counter_cache_save_period: ['Sets how often the counter cache is saved to disk.'],
  file_cache_size: [
    'Sets the amount of memory for the chunk cache, which holds recently read parts of SSTables.',
    'The default is a quarter of the heap, but at most 512 MiB.',
    'In versions that have file_cache_enabled, the cache is used only if that setting is `true`.',
  ],
  networking_cache_size: [
    'Sets the amount of memory for the pool of network buffers.',
    'The default is 1/16 of the heap, but at most 128 MiB.',
  ],
  prepared_statements_cache_size: [
    'Sets the amount of memory for the cache of prepared statements.',
    'The default is 1/256 of the heap, but at least 10 MiB.',
    'If the log warns about discarded statements, clients are probably using literal values instead of bind markers.',
  ],
  index_summary_capacity: [
    'Sets the amount of memory for the index summaries of all SSTables.',
    'The default is 5 % of the heap.',
  ],
  index_summary_resize_interval: [
    'Sets how often the index summaries of SSTables are resized. An empty value disables resizing.',
  ],
  column_index_size: [
    'Sets the block size of the row index, which locates rows inside a partition. ' +
      'A partition smaller than one block has no row index.',
  ],
  column_index_cache_size: ['Sets the maximum size of a row index that is kept in the key cache.'],
  sstable_preemptive_open_interval: [
    'Lets reads use a new SSTable before its compaction has finished.',
    'Reads can start after the compaction has written this much data.',
    'An empty value disables this feature.',
  ],
  sstable: [
    'Configures the format in which new SSTables are written.',
    'With the `bti` format, the node will not start if storage_compatibility_mode is `CASSANDRA_4`.',
  ],
  storage_compatibility_mode: [
    'Controls whether 5.0 keeps its data compatible with 4.x, so that an upgrade can still be rolled back.',
    'Keep `CASSANDRA_4` until every node runs 5.0. Then change to `UPGRADING`, and finally to `NONE`.',
    'Each change needs its own rolling restart.',
  ],
  tombstone_warn_threshold: ['Logs a warning if one read scans more than this number of tombstones.'],
  tombstone_failure_threshold: ['Makes a read fail if it scans more than this number of tombstones.'],
  batch_size_warn_threshold: ['Logs a warning if a multi-partition batch is larger than this size.'],
  batch_size_fail_threshold: [
    'Rejects a multi-partition batch that is larger than this size.',
    'A batch that spans many partitions is slower than separate writes.',
  ],
  unlogged_batch_across_partitions_warn_threshold: [
    'Logs a warning if an unlogged batch writes to more than this number of partitions.',
  ],
  gc_log_threshold: ['Logs garbage collection (GC) pauses that last longer than this time.'],
  gc_warn_threshold: [
    'Logs a warning for garbage collection (GC) pauses that last longer than this time.',
    'During a very long pause, other nodes may mark this node as down.',
  ],
  dynamic_snitch: ['Controls whether coordinators prefer the replicas that have recently responded fastest.'],
  dynamic_snitch_update_interval: [
    'Sets how often the dynamic snitch recalculates its latency scores. It uses these scores to rank replicas.',
  ],
  dynamic_snitch_reset_interval: [
    'Sets how often the dynamic snitch resets its latency scores, so that a slow replica gets another chance.',
  ],
  dynamic_snitch_badness_threshold: [
    'Sets how much slower the nearest replica may be before reads switch to a faster one.',
    'For example, 0.2 means 20 % slower than the fastest replica.',
  ],
  user_defined_functions_enabled: [
    'Controls whether users may create user-defined functions (UDFs) in CQL.',
    'Keep it disabled unless you need UDFs.',
  ],
  scripted_user_defined_functions_enabled: [
    'Controls whether user-defined functions may be written in JavaScript.',
    'Support for JavaScript was removed in 5.0.',
  ],
  materialized_views_enabled: [
    'Controls whether users may create materialized views.',
    'By default, this setting is off from 4.0 onward.',
    'Views are risky because they can become permanently inconsistent with their base table.',
  ],
  sasi_indexes_enabled: ['Controls whether users may create SASI indexes.'],
  transient_replication_enabled: [
    'Controls whether keyspaces may have transient replicas, which store only unrepaired data.',
    'The feature is experimental and does not work with vnodes.',
  ],
  drop_compact_storage_enabled: ['Controls whether users may run `ALTER TABLE … DROP COMPACT STORAGE`.'],
  auto_optimise_full_repair_streams: [
    'Controls whether full repairs avoid streaming the same data from several replicas.',
  ],
  repair_session_space: [
    'Sets the amount of memory for the Merkle trees of one repair session.',
    'The default is 1/16 of the heap.',
  ],
  repair_session_max_tree_depth: [
    'Sets the maximum depth of the Merkle trees in a repair session.',
    'Use repair_session_space instead.',
  ],
  audit_logging_options: ['Configures the audit log, which records who ran which request.'],
  full_query_logging_options: ['Configures the full query log, which records every query so that it can be replayed.'],
  diagnostic_events_enabled: ['Controls whether the node publishes diagnostic events about its internal activity.'],
  ideal_consistency_level: [
    'Selects a consistency level for monitoring only. Metrics count the writes that did not reach this level.',
    'For example, with EACH_QUORUM, they count the writes that missed a quorum in at least one datacenter.',
  ],
  default_keyspace_rf: ['Sets the replication factor that a new keyspace gets if you do not specify one.'],
  minimum_replication_factor_fail_threshold: [
    'This guardrail rejects keyspaces with a replication factor below this number. Use -1 for no limit.',
  ],
  minimum_replication_factor_warn_threshold: [
    'This guardrail warns about keyspaces with a replication factor below this number. Use -1 for no limit.',
  ],
  maximum_replication_factor_fail_threshold: [
    'This guardrail rejects keyspaces with a replication factor above this number. Use -1 for no limit.',
  ],
  tables_warn_threshold: ['This guardrail warns when users create more than this number of tables.'],
  keyspaces_warn_threshold: ['This guardrail warns when users create more than this number of keyspaces.'],
  read_consistency_levels_disallowed: [
    'This guardrail rejects reads at these consistency levels.',
    'For example, list QUORUM and ALL so that clients cannot read across datacenters by mistake.',
  ],
  write_consistency_levels_disallowed: ['This guardrail rejects writes at these consistency levels.'],
  startup_checks: [
    'Configures the checks that a node runs at startup.',
    'For example, a node can check whether it was down for longer than gc_grace_seconds.',
  ],
  windows_timer_interval: ['Sets the timer resolution on Windows. It has no effect on other operating systems.'],
  start_rpc: ['Controls whether this node accepts Thrift clients.'],
  rpc_port: ['Sets the port for Thrift clients.'],
  rpc_server_type: ['Selects the threading model of the Thrift server.'],
  rpc_keepalive: ['Controls whether client connections use TCP keepalive.'],
  back_pressure_enabled: ['Controls whether coordinators slow down writes when replicas fall behind.'],
  otc_coalescing_strategy: [
    'Controls how messages to another node are combined before they are sent. It is only used in 3.x.',
  ],
  max_value_size: [
    'Sets the maximum size of a value in an SSTable. An SSTable with a larger value is treated as corrupt.',
  ],
  request_scheduler: ['Selects the class that schedules the requests of Thrift clients.'],
  thrift_framed_transport_size_in_mb: ['Sets the maximum size of a Thrift frame.'],
  snapshot_on_duplicate_row_detection: ['Controls whether a snapshot is taken when duplicate rows are detected.'],
  check_for_duplicate_rows_during_reads: ['Controls whether reads check for duplicate rows.'],
  check_for_duplicate_rows_during_compaction: ['Controls whether compactions check for duplicate rows.'],
  use_offheap_merkle_trees: ['Controls whether repairs keep their Merkle trees off the Java heap.'],
  dump_heap_on_uncaught_exception: [
    'Controls whether the node writes a heap dump when an uncaught exception occurs.',
    'The dump needs a directory (heap_dump_path) with enough free disk space for the whole heap.',
  ],
  heap_dump_path: [
    'Sets the directory in which heap dumps are written.',
    'The JVM option `-XX:HeapDumpPath` overrides this setting.',
  ],
  uuid_sstable_identifiers_enabled: [
    'Controls whether SSTable file names contain unique identifiers instead of sequence numbers.',
    'Versions before 4.1 cannot read SSTables with such names.',
  ],
  trace_type_query_ttl: ['Sets how long query traces are kept.'],
  trace_type_repair_ttl: ['Sets how long repair traces are kept.'],
  replica_filtering_protection: [
    'Limits the number of rows that a coordinator keeps in memory during a filtered read. ' +
      'The coordinator uses these rows to detect stale results.',
  ],
  partition_size_warn_threshold: [
    'This guardrail logs a warning when a flush or compaction writes a partition larger than this size.',
  ],
  partition_size_fail_threshold: [
    'This guardrail logs an error when a flush or compaction writes a partition larger than this size.',
    'The partition is still written.',
  ],
  partition_tombstones_warn_threshold: [
    'This guardrail logs a warning when a flush or compaction writes a partition ' +
      'with more than this number of tombstones.',
  ],
  partition_tombstones_fail_threshold: [
    'This guardrail logs an error when a flush or compaction writes a partition ' +
      'with more than this number of tombstones.',
    'The partition is still written.',
  ],
  repaired_data_tracking_for_range_reads_enabled: [
    'Controls whether range reads check that the replicas have the same repaired data.',
    'This check makes reads more expensive. Use it to find the cause of inconsistent replicas.',
  ],
  repaired_data_tracking_for_partition_reads_enabled: [
    'Controls whether single-partition reads check that the replicas have the same repaired data.',
    'The check runs when the responses of the replicas differ.',
    'This check makes reads more expensive. Use it to find the cause of inconsistent replicas.',
  ],
  report_unconfirmed_repaired_data_mismatches: [
    'Controls whether the metrics for repaired data tracking also count unconfirmed mismatches.',
    'When repaired data tracking is enabled, reads check that the replicas hold the same repaired data.',
    'A mismatch is unconfirmed if it may be a false alarm, for example during a repair.',
  ],
  thrift_prepared_statements_cache_size_mb: [
    'Sets the amount of memory for the cache of statements prepared by Thrift clients.',
  ],
  back_pressure_strategy: [
    'Selects the class that slows down writes when replicas fall behind. It has no effect in 4.0 and later.',
  ],
  triggers_policy: [
    'Controls what happens on a write to a table with triggers.',
    'Cassandra can run the triggers, skip them or reject the write.',
  ],
  jmx_server_options: ['Configures JMX. You can use this setting instead of the JMX options in cassandra-env.sh.'],
  batchlog_endpoint_strategy: [
    'Controls how a coordinator chooses the nodes that store a logged batch until it is applied.',
    'The coordinator can choose random nodes in other racks, prefer its own rack, or prefer the fastest nodes.',
  ],
  default_compaction: [
    'Selects the compaction strategy for tables that do not specify one.',
    'The cassandra_latest.yaml of 5.0 uses `UnifiedCompactionStrategy`.',
  ],
  default_secondary_index: [
    'Selects the type of index that `CREATE INDEX` creates when the statement has no `USING` clause.',
  ],
  default_secondary_index_enabled: [
    'Controls whether `CREATE INDEX` is allowed without a `USING` clause.',
    'With `true`, such a statement creates the index type that is set in default_secondary_index.',
    'With `false`, such a statement is rejected.',
  ],
  allow_filtering_enabled: [
    'Controls whether queries may use `ALLOW FILTERING`. Such a query can read much more data than it returns.',
  ],
  alter_table_enabled: ['Controls whether users may run `ALTER TABLE`.'],
  auth_cache_warming_enabled: [
    'Controls whether the node loads roles and permissions into its caches before it accepts clients.',
    'Loading them early speeds up the first logins after a restart, especially if keyspace `system_auth` is large.',
  ],
  auth_read_consistency_level: [
    'Sets the consistency level for reading roles and permissions.',
    'With LOCAL_QUORUM, a login reads only from the local datacenter.',
    'In that case, every datacenter needs replicas of keyspace `system_auth`.',
    'Logins as the default superuser `cassandra` always use QUORUM.',
  ],
  auth_write_consistency_level: [
    'Sets the consistency level for writing roles and permissions.',
    'EACH_QUORUM needs a quorum in every datacenter.',
  ],
  auto_snapshot_ttl: [
    'Sets how long the snapshots of dropped or truncated tables are kept. By default, they are never deleted.',
  ],
  automatic_sstable_upgrade: [
    'Controls whether a background task converts SSTables from older Cassandra versions to the current format.',
    'This cannot be undone, so enable this setting only after every node runs the new version.',
  ],
  max_concurrent_automatic_sstable_upgrades: [
    'Sets the number of SSTables that automatic_sstable_upgrade rewrites at the same time.',
  ],
  buffer_pool_use_heap_if_exhausted: [
    'Controls whether buffers are allocated on the Java heap when the buffer pool is used up.',
  ],
  bulk_load_enabled: ['Controls whether SSTables may be loaded with `sstableloader`.'],
  cache_load_timeout: ['Sets how long a starting node waits for its saved caches to load.'],
  cdc_block_writes: [
    'Controls what happens when the change data capture (CDC) directory is full.',
    '`true` rejects writes to tables with CDC, and `false` deletes the oldest CDC files.',
  ],
  cdc_free_space_check_interval: [
    'Sets how often the node checks whether a full change data capture (CDC) directory has free space again.',
  ],
  cdc_on_repair_enabled: [
    'Controls whether change data capture (CDC) sees the data that a repair streams.',
    'If so, that data goes through the normal write path.',
  ],
  cdc_total_space: [
    'Limits the disk space for commit log files that are kept for change data capture (CDC).',
    'When this space is full, writes to tables with CDC are rejected, unless cdc_block_writes is `false`.',
  ],
  client_error_reporting_exclusions: [
    'Hides client connection errors that come from the listed subnets.',
    'For example, list the subnets of your port scanners to keep their errors out of the log.',
  ],
  internode_error_reporting_exclusions: [
    'Hides internode connection errors that come from the listed subnets.',
    'For example, list the subnets of your port scanners to keep their errors out of the log.',
  ],
  concurrent_merkle_tree_requests: [
    'Sets the number of Merkle tree requests that one repair runs at the same time.',
    'A limit keeps the repair coordinator from running out of memory.',
  ],
  corrupted_tombstone_strategy: [
    'Controls what happens when a tombstone has an invalid deletion time.',
    'Cassandra can ignore the problem, log a warning, or raise an error.',
  ],
  counter_cache_keys_to_save: [
    'Sets the number of counter cache keys that are saved to disk. By default, all keys are saved.',
  ],
  key_cache_keys_to_save: [
    'Sets the number of key cache entries that are saved to disk. By default, all entries are saved.',
  ],
  row_cache_keys_to_save: ['Sets the number of row cache keys that are saved to disk. By default, all keys are saved.'],
  row_cache_class_name: ['Selects the class that implements the row cache.'],
  credentials_cache_active_update: [
    'Controls whether cached login credentials are refreshed in the background, even when no request uses them.',
  ],
  permissions_cache_active_update: [
    'Controls whether cached permissions are refreshed in the background, even when no request uses them.',
  ],
  roles_cache_active_update: [
    'Controls whether cached roles are refreshed in the background, even when no request uses them.',
  ],
  data_disk_usage_max_disk_size: [
    'Sets the disk size that the data_disk_usage_percentage guardrails assume. The default is the real disk size.',
  ],
  partition_denylist_enabled: ['Controls whether the node rejects requests for partitions on the denylist.'],
  denylist_consistency_level: [
    'Sets the consistency level for reading the partition denylist.',
    'QUORUM spans all datacenters. If too few replicas respond, the denylist on this node may be stale or empty.',
  ],
  denylist_initial_load_retry: [
    'Sets how long the node waits before it retries, if its first attempt to load the partition denylist fails.',
  ],
  denylist_max_keys_per_table: ['Sets the maximum number of partitions that the denylist holds for each table.'],
  denylist_max_keys_total: ['Sets the maximum number of partitions on the denylist, across all tables.'],
  denylist_range_reads_enabled: [
    'Controls whether the node rejects a range read if the range includes a partition on the denylist.',
  ],
  denylist_reads_enabled: ['Controls whether the node rejects reads of partitions on the denylist.'],
  denylist_writes_enabled: ['Controls whether the node rejects writes to partitions on the denylist.'],
  denylist_refresh: ['Sets how often the node reloads the partition denylist.'],
  drop_keyspace_enabled: ['Controls whether users may run `DROP KEYSPACE`.'],
  drop_truncate_table_enabled: ['Controls whether users may run `DROP TABLE` and `TRUNCATE`.'],
  dynamic_data_masking_enabled: [
    'Controls whether column values can be masked for roles that lack the `UNMASK` permission.',
  ],
  file_cache_enabled: ['Controls whether the chunk cache keeps recently read parts of SSTables in memory.'],
  flush_compression: [
    'Controls how flushed SSTables are compressed: not at all, with a fast compressor, ' +
      'or with the compressor of their table.',
    '`fast` keeps flushes short. Compaction later recompresses the data with the compressor of the table.',
  ],
  group_by_enabled: ['Controls whether queries may use `GROUP BY`.'],
  hint_window_persistent_enabled: [
    'Controls when a coordinator stops storing hints for a node that is down.',
    'With `false`, it stops when the current outage is longer than max_hint_window.',
    'With `true`, it also stops when an undelivered hint for that node is older than max_hint_window.',
    'That hint may be from an earlier outage.',
  ],
  internode_application_receive_queue_reserve_endpoint_capacity: [
    'Limits the reserve memory that this node uses for incoming messages from any single node.',
    'A connection uses reserve memory when its own queue is full.',
  ],
  internode_application_receive_queue_reserve_global_capacity: [
    'Limits the total reserve memory that this node uses for incoming messages.',
    'A connection uses reserve memory when its own queue is full.',
  ],
  internode_application_send_queue_reserve_endpoint_capacity: [
    'Limits the reserve memory that this node uses for outgoing messages to any single node.',
    'A connection uses reserve memory when its own queue is full.',
  ],
  internode_application_send_queue_reserve_global_capacity: [
    'Limits the total reserve memory that this node uses for outgoing messages.',
    'A connection uses reserve memory when its own queue is full.',
    'When the reserve memory is used up, messages are dropped.',
    'Leave enough room for the messages that queue up while a datacenter is unreachable.',
  ],
  listen_interface_prefer_ipv6: [
    'Controls whether the node uses an IPv6 address if listen_interface has several addresses.',
  ],
  rpc_interface_prefer_ipv6: ['Controls whether the node uses an IPv6 address if rpc_interface has several addresses.'],
  native_transport_max_auth_threads: [
    'Sets the number of threads that authenticate clients.',
    'Checking a password is slow by design. Separate threads keep a burst of logins from delaying other requests.',
  ],
  native_transport_max_requests_per_second: [
    'Limits the number of client requests per second.',
    'It applies only if native_transport_rate_limiting_enabled is `true`.',
  ],
  native_transport_rate_limiting_enabled: [
    'Controls whether client requests are limited to native_transport_max_requests_per_second.',
  ],
  native_transport_max_request_data_in_flight: [
    'Sets the maximum total size of the client requests in progress.',
    'Above this limit, requests wait. If the connection uses the THROW_ON_OVERLOAD option, they are rejected instead.',
    'The default is a tenth of the heap.',
  ],
  native_transport_max_request_data_in_flight_per_ip: [
    'Sets the maximum total size of the requests in progress from one IP address.',
    'Above this limit, requests wait. If the connection uses the THROW_ON_OVERLOAD option, they are rejected instead.',
    'The default is 1/40 of the heap.',
  ],
  non_partition_restricted_index_query_enabled: [
    'Controls whether secondary index queries may omit the partition key. Such queries can involve every node.',
  ],
  otc_backlog_expiration_interval_ms: [
    'Sets how often expired messages are dropped from the queue to another node. It is only used in 3.x.',
  ],
  otc_coalescing_enough_coalesced_messages: [
    'Sets how many messages must be queued before the node sends them without waiting for more.',
    'It is only used in 3.x.',
  ],
  otc_coalescing_window_us: [
    'Sets how long messages to another node are collected before they are sent together. It is only used in 3.x.',
  ],
  periodic_commitlog_sync_lag_block: [
    'Makes writes wait when the commit log sync is late by more than this time.',
    'It applies when commitlog_sync is `periodic`.',
  ],
  prefer_local_connections: [
    'Controls whether this node connects to nodes in the same datacenter at their local addresses (listen_address).',
    'Enable it only if the nodes in this datacenter can reach each other at those addresses.',
  ],
  read_before_write_list_operations_enabled: [
    'Controls whether users may run list operations that need a read before the write, ' +
      'such as setting an element by index.',
  ],
  read_thresholds_enabled: [
    'Controls whether the node checks the size of each read against the warning and failure thresholds.',
  ],
  repair: ['Configures how repair messages are retried.'],
  request_scheduler_id: ['Selects the property that the request scheduler uses to group Thrift requests.'],
  request_scheduler_options: ['Configures the request scheduler for Thrift clients.'],
  rpc_max_threads: ['Sets the maximum number of threads for Thrift clients.'],
  rpc_min_threads: ['Sets the minimum number of threads for Thrift clients.'],
  rpc_recv_buff_size_in_bytes: ['Sets the TCP receive buffer size for Thrift connections.'],
  rpc_send_buff_size_in_bytes: ['Sets the TCP send buffer size for Thrift connections.'],
  sai_options: ['Configures storage-attached indexes (SAI).'],
  secondary_indexes_enabled: ['Controls whether users may create secondary indexes.'],
  simplestrategy_enabled: [
    'Controls whether keyspaces may use `SimpleStrategy`.',
    'That strategy ignores datacenters when it places replicas.',
    'With `false`, statements that use `SimpleStrategy` are rejected.',
  ],
  streaming_socket_timeout_in_ms: [
    'Sets how long a streaming connection may be idle before it fails.',
    'Use streaming_keep_alive_period instead.',
  ],
  streaming_state_expires: ['Sets how long a stream stays listed in table `system_views.streaming`.'],
  streaming_state_size: ['Sets the amount of memory for the stream statistics in table `system_views.streaming`.'],
  streaming_stats_enabled: ['Controls whether the node collects stream statistics for table `system_views.streaming`.'],
  tombstone_read_purgeable_metric_granularity: [
    'Selects what the purgeable tombstone metric counts during reads. ' +
      '`row` counts partition, range and row tombstones. `cell` also counts cell tombstones.',
  ],
  traverse_auth_from_root: [
    'Controls the order in which permissions are looked up.',
    'With `true`, Cassandra first checks permissions on `ALL KEYSPACES`, then on the keyspace, then on the table.',
    'With `false`, it starts at the table.',
  ],
  uncompressed_tables_enabled: ['Controls whether users may create tables without compression.'],
  use_statements_enabled: ['Controls whether clients may run `USE` statements.'],
  user_timestamps_enabled: ['Controls whether clients may set write timestamps with `USING TIMESTAMP`.'],
  zero_ttl_on_twcs_enabled: ['Controls whether tables may use `TimeWindowCompactionStrategy` without a default TTL.'],
  auto_repair: [
    'Configures the built-in repair scheduler, which makes the nodes take turns repairing their data.',
    'You can use it instead of an external repair tool. All nodes must be repaired within gc_grace_seconds.',
  ],
  paxos_variant: [
    'Selects the version of the Paxos protocol that lightweight transactions use.',
    '`v2` (4.1 and later) needs fewer round trips than `v1`. The gain is largest on high-latency links.',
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
  collection_size: 'collections whose total size is above this value',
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
  maximum_timestamp:
    'writes whose client-supplied timestamp is too far in the future. ' +
    'The value is the largest allowed difference from the current time',
  minimum_timestamp:
    'writes whose client-supplied timestamp is too far in the past. ' +
    'The value is the largest allowed difference from the current time',
  page_size: 'queries with a page size above this number of rows',
  sai_frozen_term_size: 'frozen values larger than this size in a storage-attached index (SAI)',
  sai_string_term_size: 'strings larger than this size in a storage-attached index (SAI)',
  sai_vector_term_size: 'vectors larger than this size in a storage-attached index (SAI)',
  sai_sstable_indexes_per_query: 'storage-attached index (SAI) queries that search more than this number of SSTables',
  vector_dimensions: 'vectors with more than this number of dimensions',
  write_consistency_levels: 'writes at these consistency levels',
  read_consistency_levels: 'reads at these consistency levels',
  table_properties: 'these options in `CREATE TABLE` and `ALTER TABLE`',
  keyspace_properties: 'these options in `CREATE KEYSPACE` and `ALTER KEYSPACE`',
  minimum_client_driver_versions: 'client drivers older than these versions',
  zero_ttl_on_twcs: 'tables that use `TimeWindowCompactionStrategy` without a default TTL',
}
const guardrailActions: { readonly [ending: string]: string } = {
  warn_threshold: 'This guardrail warns about',
  fail_threshold: 'This guardrail rejects',
  warned: 'This guardrail warns about',
  disallowed: 'This guardrail rejects',
  ignored: 'This guardrail warns about and ignores',
}

function describeGuardrail(name: string): string | undefined {
  const match = /^(.+)_(warn_threshold|fail_threshold|warned|disallowed|ignored)$/.exec(name)
  if (!match || !Object.hasOwn(guardrailSubjects, match[1]!)) return undefined
  return `${guardrailActions[match[2]!]} ${guardrailSubjects[match[1]!]}.`
}

/** Returns the documentation of a setting, given its latest name. */
export function findSettingDoc(latestName: string, unit = ''): string | undefined {
  if (!Object.hasOwn(settingDocs, latestName)) return describeGuardrail(latestName)
  return settingDocs[latestName]!.join(' ').replaceAll('{zero}', `0${unit}`)
}
