/**
 * Descriptions of the options nested inside cassandra.yaml settings, keyed by options class, by the class that reads
 * the parameters, or by path.
 *
 * The wording is original to this project. The source of each entry is the Apache Cassandra class that its key names.
 */

type Descriptions = { readonly [key: string]: string }

/** Keyed by options class. A nested class also uses the descriptions of its outer class. */
const optionDescriptions: { readonly [className: string]: Descriptions } = {
  ParameterizedClass: {
    class_name: 'Selects the class by its name. For most classes that come with Cassandra, you can omit the package.',
    parameters:
      'Passes parameters to the class, as `name: value` pairs. You can also write the pairs as a list with one item.',
  },
  InheritingClass: {
    class_name: 'Selects the class by its name.',
    inherits: 'Copies the values of another configuration in this block. Values that you set here take precedence.',
    parameters: 'Passes parameters to the class.',
  },
  EncryptionOptions: {
    internode_encryption:
      'Selects which connections between nodes are encrypted. ' +
      'The values are `all`, `dc` (between datacenters), `rack` (between racks) and `none`. ' +
      'Use `all` if tunnels or links are shared with others. ' +
      'On a running cluster, follow the steps of the internode-encryption plan. ' +
      'If you enable TLS in one step, restarted nodes will not reach the other nodes.',
    enabled:
      'Controls whether clients may connect with TLS. ' +
      'For connections between nodes, it has no effect, so use internode_encryption.',
    optional:
      'Controls whether the port for TLS also accepts unencrypted connections. ' +
      'Enable it during the switch to TLS, and disable it afterward.',
    legacy_ssl_storage_port_enabled:
      'Controls whether the node listens on ssl_storage_port in addition to storage_port. ' +
      'It is needed for 3.x nodes during an upgrade. Disable it after every node runs 4.0 or later.',
    keystore: 'Names the file that contains the certificate and private key of this node.',
    keystore_password:
      'Sets the password of the keystore. Restrict who can read cassandra.yaml, because it contains this password.',
    keystore_password_file: 'Names a file that contains the password of the keystore.',
    outbound_keystore:
      'Names a separate keystore for outgoing connections. ' +
      'It holds the certificate that this node presents to other nodes.',
    outbound_keystore_password: 'Sets the password of the outbound keystore.',
    outbound_keystore_password_file: 'Names a file that contains the password of the outbound keystore.',
    truststore:
      'Names the file with the trusted certificates. The node uses them to verify the other side of a connection.',
    truststore_password: 'Sets the password of the truststore.',
    truststore_password_file: 'Names a file that contains the password of the truststore.',
    require_client_auth:
      'Controls whether the connecting side must also present a certificate (mutual TLS). ' +
      'Between nodes, this check keeps unknown hosts out. ' +
      'Also set internode_encryption to `all`, because the check can be bypassed with `dc` or `rack`.',
    require_endpoint_verification:
      'Controls whether the other side of a connection must have a certificate ' +
      'that matches its host name or address. ' +
      'If so, every node needs its own certificate.',
    protocol:
      'Sets the protocol name that Cassandra passes to Java. With `TLS`, the versions come from accepted_protocols.',
    accepted_protocols: 'Lists the accepted TLS versions, such as `TLSv1.2` and `TLSv1.3`.',
    cipher_suites: 'Lists the accepted cipher suites. If it is not set, the Java defaults apply.',
    algorithm: 'Selects the algorithm of the Java key manager.',
    store_type: 'Sets the format of the keystore and truststore, `JKS` or `PKCS12`.',
    ssl_context_factory:
      'Selects the class that loads the keys and certificates for TLS. The default class reads Java keystores. ' +
      '`PEMBasedSslContextFactory` reads the PEM format.',
    max_certificate_validity_period: 'Rejects certificates whose validity period is longer than this time.',
    certificate_validity_warn_threshold: 'Warns about a certificate that will expire within this time.',
  },
  AuditLogOptions: {
    enabled:
      'Controls whether audit logging is enabled at startup. `nodetool enableauditlog` enables it on a running node.',
    logger:
      'Selects the class that writes the audit log. ' +
      '`BinAuditLogger` writes binary files, and `FileAuditLogger` writes through Logback.',
    audit_logs_dir: 'Sets the directory for the binary audit log.',
    included_keyspaces:
      'Lists the keyspaces to audit, separated by commas. If the list is empty, all keyspaces are audited.',
    excluded_keyspaces: 'Lists the keyspaces that are not audited.',
    included_categories:
      'Lists the categories of requests to audit: `QUERY`, `DML`, `DDL`, `DCL`, `OTHER`, `AUTH`, `ERROR` or `PREPARE`.',
    excluded_categories: 'Lists the categories of requests that are not audited.',
    included_users: 'Lists the users to audit. If it is set, no other users are audited.',
    excluded_users: 'Lists the users that are not audited.',
  },
  FullQueryLoggerOptions: {
    log_dir:
      'Sets the directory for the full query log. ' +
      'Keep nothing else in it, because `nodetool resetfullquerylog` deletes all of its contents.',
  },
  /** The audit log and the full query log share this implementation. */
  BinLogOptions: {
    roll_cycle: 'Sets how often a new log file is started.',
    block:
      'Controls what happens when the disk cannot keep up with the log. ' +
      '`true` makes requests wait, and `false` drops log entries.',
    max_queue_weight: 'Sets the maximum size, in bytes, of the log entries that are waiting to be written to disk.',
    max_log_size:
      'Sets the maximum size, in bytes, of all log files together. The oldest files are deleted first. ' +
      'This limit is ignored if archive_command is set.',
    archive_command: 'Runs this command for each finished log file. `%path` stands for the path of the file.',
    max_archive_retries: 'Sets how many times a failed archive command is retried.',
    allow_nodetool_archive_command:
      'Controls whether nodetool may set the archive command. ' +
      'If so, anyone with JMX access can run programs on the node.',
  },
  TransparentDataEncryptionOptions: {
    enabled: 'Controls whether the commit log and hints are encrypted on disk. SSTables are not encrypted.',
    chunk_length_kb: 'Sets the size, in KiB, of each chunk that is encrypted.',
    cipher: 'Sets the Java name of the cipher.',
    key_alias: 'Sets the alias of the encryption key in the keystore.',
    iv_length: 'Sets the length, in bytes, of the initialization vector.',
    key_provider: 'Selects the class that supplies the encryption keys. `JKSKeyProvider` reads them from a keystore.',
  },
  ReplicaFilteringProtectionOptions: {
    cached_rows_warn_threshold:
      'Logs a warning if one filtered read makes the coordinator keep more than this number of rows in memory. ' +
      'The coordinator uses these rows to detect stale results.',
    cached_rows_fail_threshold:
      'Makes a filtered read fail if the coordinator must keep more than this number of rows ' +
      'to detect stale results. ' +
      'A high number of such rows means that the replicas are inconsistent and need a repair.',
  },
  MemtableOptions: {
    configurations:
      'Defines memtable configurations with names that you choose. A table selects one with `WITH memtable = …`.',
  },
  SSTableConfig: {
    selected_format:
      'Selects the format of new SSTables, `big` or `bti`. ' +
      'Cassandra can read the SSTables of older versions, but not those of newer versions.',
    format: 'Holds the options for each SSTable format.',
  },
  StorageAttachedIndexOptions: {
    segment_write_buffer_size:
      'Sets the amount of memory for building index segments, shared by all index builds on this node.',
    prioritize_over_legacy_index:
      'Controls whether queries prefer a storage-attached index over a legacy secondary index when both are available.',
  },
  RepairConfig: { retries: 'Controls whether and how repair messages are retried.' },
  RetrySpec: {
    max_attempts: 'Sets the maximum number of attempts to send a repair message.',
    base_sleep_time: 'Sets the delay before the first retry. The delay grows with each attempt.',
    max_sleep_time: 'Sets the maximum delay between two attempts.',
    enabled: 'Controls whether repair messages are retried.',
    merkle_tree_response: 'Holds separate retry settings for responses that contain Merkle trees, which are large.',
  },
  RequestSchedulerOptions: {
    throttle_limit: 'Sets the maximum number of requests in progress for one client.',
    default_weight: 'Sets the scheduling weight of a keyspace that is not listed in weights.',
    weights: 'Sets the number of requests that are handled for each keyspace in one scheduling round.',
  },
  JMXServerOptions: {
    enabled: 'Controls whether the JMX server is started.',
    remote:
      'Controls whether JMX accepts connections from other hosts. With `false`, it accepts only local connections.',
    jmx_port: 'Sets the port for JMX connections.',
    rmi_port: 'Sets the RMI port for JMX. If it is not set, a random port is used, which a firewall may block.',
    authenticate:
      'Controls whether JMX requires a login. ' +
      'Enable it whenever remote is `true`, because a JMX client can stop the node and read its configuration.',
    password_file: 'Names the file that lists the JMX users and their passwords.',
    access_file: 'Names the file that lists the access rights of the JMX users.',
    authorizer:
      'Selects the class that checks JMX permissions. `AuthorizationProxy` uses the roles defined in Cassandra.',
    login_config_file: 'Names the JAAS configuration file for JMX logins.',
    login_config_name: 'Sets the name of the entry to use in the JAAS configuration file.',
    jmx_encryption_options: 'Configures TLS for JMX connections.',
  },
  AutoRepairConfig: {
    enabled: 'Controls whether the repair scheduler runs, so that nodes take turns repairing their data.',
    repair_type_overrides: 'Holds the options for each type of repair: `full`, `incremental` and `preview_repaired`.',
    global_settings: 'Holds the options that apply to every type of repair.',
    repair_check_interval: 'Sets how often a node checks whether its turn to repair has come.',
    repair_task_min_duration:
      'Sets the minimum duration of one repair task, so that many short tasks do not overload the node.',
    history_clear_delete_hosts_buffer_interval:
      'Sets how long the scheduler keeps the repair history of nodes that have left the cluster.',
    mixed_major_version_repair_enabled:
      'Controls whether automatic repairs continue when nodes run different major versions.',
  },
  AutoRepairOptions: {
    enabled: 'Controls whether this type of repair is scheduled.',
    min_repair_interval:
      'Sets the minimum time between two repairs of the same node. ' +
      'Every node must be repaired within gc_grace_seconds.',
    ignore_dcs: 'Lists the datacenters that are excluded from automatic repair.',
    parallel_repair_count: 'Sets the number of nodes that repair at the same time.',
    parallel_repair_percentage:
      'Sets the percentage of nodes that repair at the same time. ' +
      'If parallel_repair_count allows more nodes, Cassandra uses that count instead.',
    repair_primary_token_range_only:
      'Controls whether each node repairs only its primary token ranges, so that each range is repaired once.',
    repair_by_keyspace: 'Controls whether the tables of a keyspace are repaired together in one session.',
    number_of_repair_threads: 'Sets the number of threads for each repair.',
    sstable_upper_threshold: 'Makes automatic repair skip a table that has more than this number of SSTables.',
    table_max_repair_time: 'Sets the maximum time spent repairing one table before the scheduler moves on to the next.',
    repair_session_timeout: 'Sets how long a repair session may run before it is abandoned.',
    initial_scheduler_delay: 'Sets how long the repair scheduler waits after the node starts.',
    force_repair_new_node: 'Controls whether a new node runs a repair as soon as it has joined the cluster.',
    materialized_view_repair_enabled: 'Controls whether materialized views are also repaired.',
    repair_max_retries: 'Sets how many times a failed repair is retried.',
    repair_retry_backoff: 'Sets the delay before a failed repair is retried.',
    token_range_splitter: 'Selects the class that splits token ranges into repair tasks of limited size.',
  },
  SubnetGroups: { subnets: 'Lists subnets in CIDR notation, such as 10.0.0.0/8.' },
}

const baseClasses: { readonly [className: string]: readonly string[] } = {
  AuditLogOptions: ['BinLogOptions'],
  FullQueryLoggerOptions: ['BinLogOptions'],
  RepairRetrySpec: ['RetrySpec'],
}

/** Keyed by the class that reads the parameters. */
const parameterDescriptions: { readonly [className: string]: Descriptions } = {
  SimpleSeedProvider: {
    seeds:
      'Lists the addresses of the seed nodes, as one comma-separated string. ' +
      'Use the same list on every node. From each datacenter, list two nodes that are in different racks. ' +
      'Use addresses that all other nodes can reach. ' +
      'Do not list a new node until it has joined, because a seed joins without streaming any data.',
    resolve_multiple_ip_addresses_per_dns_record:
      'Controls whether Cassandra uses every IP address of a seed host name, not only the first (5.0 and later).',
  },
  LZ4Compressor: {
    lz4_compressor_type: 'Selects the LZ4 variant, `fast` or `high`. `high` compresses better, but writes more slowly.',
    lz4_high_compressor_level: 'Sets the compression level of the `high` compressor, from 1 to 17.',
  },
  ZstdCompressor: {
    compression_level: 'Sets the Zstd compression level. Higher levels give smaller files, but write more slowly.',
  },
  JKSKeyProvider: {
    keystore: 'Names the keystore file that contains the encryption keys.',
    keystore_password: 'Sets the password of the keystore.',
    store_type: 'Sets the format of the keystore, `JCEKS` or `PKCS12`.',
    key_password: 'Sets the password of the key in the keystore.',
  },
  RateBasedBackPressure: {
    high_ratio: 'Sets the fraction of writes that must be acknowledged before the rate limit is raised.',
    factor: 'Sets how quickly the rate limit is lowered and raised.',
    flow:
      'Controls whether writes are limited ' +
      'to the speed of the slowest replica (`SLOW`) or the fastest replica (`FAST`).',
  },
  MutualTlsAuthenticator: {
    validator_class_name:
      'Selects the class that extracts an identity from a certificate, such as `SpiffeCertificateValidator`.',
  },
  MutualTlsWithPasswordFallbackAuthenticator: {
    validator_class_name: 'Selects the class that extracts an identity from a certificate.',
  },
  MutualTlsInternodeAuthenticator: {
    validator_class_name: 'Selects the class that extracts an identity from a certificate.',
    trusted_peer_identities: 'Lists the certificate identities of the nodes that may connect.',
    node_identity: 'Sets the certificate identity of this node.',
  },
  PEMBasedSslContextFactory: {
    private_key: 'Sets the private key in PEM format. Omit it if the keystore is a PEM file.',
    private_key_password: 'Sets the password of the private key.',
    trusted_certificates:
      'Lists the trusted certificates. The node uses them to verify the other side of a connection.',
  },
  CassandraCIDRAuthorizer: {
    cidr_checks_for_superusers: 'Controls whether the IP address restrictions also apply to superusers.',
    cidr_authorizer_mode:
      'Controls whether access from a disallowed IP address is only logged (`MONITOR`) or rejected (`ENFORCE`).',
    cidr_groups_cache_refresh_interval: 'Sets how often, in minutes, the CIDR groups are reloaded.',
    ip_cache_max_size: 'Sets the maximum number of IP addresses whose CIDR groups are cached.',
  },
  DefaultCryptoProvider: {
    fail_on_missing_provider: 'Controls whether startup fails if the native cryptography library cannot be loaded.',
  },
  UnifiedCompactionStrategy: {
    scaling_parameters:
      'Controls how aggressively the SSTables of each level are compacted. ' +
      '`T4` is like size-tiered compaction, `L10` is like leveled compaction, and `N` is between the two.',
    target_sstable_size: 'Sets the SSTable size that compaction aims for.',
    base_shard_count: 'Splits the token range into at least this number of shards.',
    max_sstables_to_compact: 'Sets the maximum number of SSTables in one compaction.',
    sstable_growth: 'Controls the balance between larger SSTables and more SSTables when the data grows.',
    min_sstable_size: 'Prevents SSTables smaller than this size from being split into shards.',
  },
  TrieMemtable: {
    shards:
      'Sets the number of memtable shards that can be written concurrently. The default is the number of CPU cores.',
  },
  ShardedSkipListMemtable: {
    shards: 'Sets the number of memtable shards that can be written concurrently.',
    serialize_writes:
      'Controls whether each shard accepts only one write at a time. ' +
      'Otherwise, writes run concurrently and may have to retry.',
  },
}

/** Descriptions of free-form keys, by path from the top level. `*` matches any key. */
const pathDescriptions: Descriptions = {
  'startup_checks.check_filesystem_ownership':
    'Checks at startup that the correct volumes are mounted. The check reads an ownership file in each data directory.',
  'startup_checks.check_dc': 'Checks at startup that the datacenter of this node has not changed.',
  'startup_checks.check_rack': 'Checks at startup that the rack of this node has not changed.',
  'startup_checks.check_data_resurrection':
    'Keeps a node from starting if it was down for longer than the gc_grace_seconds of any table. ' +
    'Such a node could bring deleted data back.',
  'startup_checks.*.enabled': 'Controls whether this startup check runs.',
  'startup_checks.*.ownership_token': 'Sets the token that the ownership file must contain.',
  'startup_checks.*.ownership_filename': 'Sets the name of the ownership file.',
  'startup_checks.*.heartbeat_file': 'Names the file in which the node records when it was last running.',
  'startup_checks.*.excluded_keyspaces': 'Lists the keyspaces that this startup check ignores.',
  'startup_checks.*.excluded_tables': 'Lists the tables that this startup check ignores.',
  'memtable.configurations.*':
    'Defines a memtable configuration with a name that you choose. Tables that do not select one use `default`.',
  'sstable.format.*': 'Holds the options for one SSTable format.',
  'sstable.format.*.row_index_granularity':
    'Sets how much partition data each row index entry covers. It applies to the `bti` format.',
  'auto_repair.repair_type_overrides.*': 'Holds the options for one type of repair.',
  'minimum_client_driver_versions_warned.*': 'Sets the oldest version of this driver that connects without a warning.',
  'minimum_client_driver_versions_disallowed.*': 'Sets the oldest version of this driver that may connect.',
}

function getOwn<T>(table: { readonly [name: string]: T }, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined
}

/** Returns the description of an option in an options class. */
export function findNestedSettingDescription(className: string, key: string): string | undefined {
  const outerClass = className.split('.')[0]!
  for (const name of [className, outerClass, ...(getOwn(baseClasses, className) ?? [])]) {
    const description = getOwn(getOwn(optionDescriptions, name) ?? {}, key)
    if (description !== undefined) return description
  }
  return undefined
}

/** Returns the description of a parameter, given the simple name of the class that reads it. */
export function findClassParameterDescription(className: string, key: string): string | undefined {
  return getOwn(getOwn(parameterDescriptions, className) ?? {}, key)
}

export const listAllClassParameters = (): readonly string[] => Object.values(parameterDescriptions).flatMap(Object.keys)

/** Returns the documented parameters of a class. */
export function listClassParameters(className: string): readonly string[] {
  return Object.keys(getOwn(parameterDescriptions, className) ?? {})
}

/** Returns the description of a free-form key. */
export function findFreeFormSettingDescription(path: readonly string[]): string | undefined {
  const withWildcard = (index: number) => path.map((key, i) => (i === index ? '*' : key)).join('.')
  for (const pattern of [path.join('.'), ...path.map((_, i) => withWildcard(i)).slice(1)]) {
    const description = getOwn(pathDescriptions, pattern)
    if (description !== undefined) return description
  }
  return undefined
}

/** Returns the documented free-form keys directly below a path. */
export function listFreeFormSettingKeys(path: readonly string[]): readonly string[] {
  return Object.keys(pathDescriptions).flatMap(pattern => {
    const parts = pattern.split('.')
    const matches = parts.length === path.length + 1 && path.every((key, i) => parts[i] === key || parts[i] === '*')
    return matches && parts.at(-1) !== '*' ? [parts.at(-1)!] : []
  })
}
