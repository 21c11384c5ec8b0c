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
    class_name: 'The name of the class. For most classes that come with Cassandra, you can omit the package.',
    parameters: 'The parameters of the class, as `name: value` pairs. The pairs can also be the single item of a list.',
  },
  InheritingClass: {
    class_name: 'The name of the class.',
    inherits:
      'The name of another configuration in this block. Its values apply unless this configuration overrides them.',
    parameters: 'The parameters of the class.',
  },
  EncryptionOptions: {
    internode_encryption:
      'Which connections between nodes are encrypted. ' +
      'The values are `all`, `dc` (between datacenters), `rack` (between racks) and `none`. ' +
      'Use `all` if tunnels or links are shared with others. ' +
      'On a running cluster, enable TLS in several steps. ' +
      'If you enable it in one step, restarted nodes will not reach the other nodes.',
    enabled:
      'Whether clients may connect with TLS. It has no effect between nodes, where internode_encryption applies.',
    optional:
      'Whether the same port also accepts unencrypted connections. ' +
      'Enable it while you switch to TLS, and disable it afterward.',
    legacy_ssl_storage_port_enabled:
      'Whether the node listens on ssl_storage_port as well as on storage_port. ' +
      'It is needed for 3.x nodes during an upgrade. Disable it once every node runs 4.0 or later.',
    keystore: 'The file that contains the certificate and private key of this node.',
    keystore_password:
      'The password of the keystore. Restrict who can read cassandra.yaml, because it contains this password.',
    keystore_password_file: 'A file that contains the password of the keystore.',
    outbound_keystore:
      'A separate keystore with the certificate that this node presents when it connects to other nodes.',
    outbound_keystore_password: 'The password of the outbound keystore.',
    outbound_keystore_password_file: 'A file that contains the password of the outbound keystore.',
    truststore: 'The file with the trusted certificates against which the certificate of the other side is verified.',
    truststore_password: 'The password of the truststore.',
    truststore_password_file: 'A file that contains the password of the truststore.',
    require_client_auth:
      'Whether the connecting side must also present a certificate (mutual TLS). ' +
      'Between nodes, this check keeps unknown hosts out. ' +
      'Set internode_encryption to `all`, because the check can be bypassed with `dc` or `rack`.',
    require_endpoint_verification:
      'Whether the certificate of the other side must match its host name or address. ' +
      'If so, every node needs its own certificate.',
    protocol: 'The name of the protocol that is passed to Java. With `TLS`, accepted_protocols decides the versions.',
    accepted_protocols: 'The TLS versions that are accepted, such as `TLSv1.2` and `TLSv1.3`.',
    cipher_suites: 'The cipher suites that are accepted. If it is not set, the Java defaults apply.',
    algorithm: 'The algorithm of the Java key manager.',
    store_type: 'The format of the keystore and truststore, `JKS` or `PKCS12`.',
    ssl_context_factory:
      'The class that loads the keys and certificates for TLS. The default class reads Java keystores. ' +
      '`PEMBasedSslContextFactory` reads the PEM format.',
    max_certificate_validity_period:
      'The maximum validity period of a certificate. Certificates that are valid for longer are rejected.',
    certificate_validity_warn_threshold: 'Cassandra warns about a certificate that expires within this time.',
  },
  AuditLogOptions: {
    enabled: 'Whether audit logging is enabled at startup. `nodetool enableauditlog` enables it on a running node.',
    logger:
      'The class that writes the audit log. ' +
      '`BinAuditLogger` writes binary files, and `FileAuditLogger` writes through Logback.',
    audit_logs_dir: 'The directory for the binary audit log.',
    included_keyspaces: 'A comma-separated list of the keyspaces to audit. If it is empty, all keyspaces are audited.',
    excluded_keyspaces: 'The keyspaces that are not audited.',
    included_categories:
      'The categories of requests to audit: `QUERY`, `DML`, `DDL`, `DCL`, `OTHER`, `AUTH`, `ERROR` or `PREPARE`.',
    excluded_categories: 'The categories of requests that are not audited.',
    included_users: 'The users to audit. If it is set, no other users are audited.',
    excluded_users: 'The users that are not audited.',
  },
  FullQueryLoggerOptions: {
    log_dir:
      'The directory for the full query log. ' +
      'Keep nothing else in it, because `nodetool resetfullquerylog` deletes all of its contents.',
  },
  /** The audit log and the full query log share this implementation. */
  BinLogOptions: {
    roll_cycle: 'How often a new log file is started.',
    block:
      'What happens when the disk cannot keep up with the log. ' +
      '`true` makes requests wait, and `false` drops log entries.',
    max_queue_weight: 'The maximum size, in bytes, of the log entries that are waiting to be written to disk.',
    max_log_size:
      'The maximum size, in bytes, of all log files together. The oldest files are deleted first. ' +
      'This limit is ignored if archive_command is set.',
    archive_command: 'A command that is run for each finished log file. `%path` stands for the path of the file.',
    max_archive_retries: 'How many times a failed archive command is retried.',
    allow_nodetool_archive_command:
      'Whether nodetool may set the archive command. If so, anyone with JMX access can run programs on the node.',
  },
  TransparentDataEncryptionOptions: {
    enabled: 'Whether the commit log and hints are encrypted on disk. SSTables are not encrypted.',
    chunk_length_kb: 'The size, in KiB, of each chunk that is encrypted.',
    cipher: 'The Java name of the cipher.',
    key_alias: 'The alias of the encryption key in the keystore.',
    iv_length: 'The length, in bytes, of the initialization vector.',
    key_provider: 'The class that supplies the encryption keys. `JKSKeyProvider` reads them from a keystore.',
  },
  ReplicaFilteringProtectionOptions: {
    cached_rows_warn_threshold:
      'A coordinator logs a warning if it holds more rows than this to recheck one filtered read.',
    cached_rows_fail_threshold:
      'A filtered read fails if the coordinator holds more rows than this to recheck it. ' +
      'Many such rows mean that the replicas are inconsistent and need a repair.',
  },
  MemtableOptions: {
    configurations: 'Memtable configurations with names that you choose. A table selects one with `WITH memtable = …`.',
  },
  SSTableConfig: {
    selected_format:
      'The format of new SSTables, `big` or `bti`. ' +
      'Cassandra can read the SSTables of older versions, but not those of newer versions.',
    format: 'The options for each SSTable format.',
  },
  StorageAttachedIndexOptions: {
    segment_write_buffer_size: 'The memory for building index segments, shared by all index builds on this node.',
    prioritize_over_legacy_index:
      'Whether a query uses the storage-attached index when a legacy secondary index could also serve it.',
  },
  RepairConfig: { retries: 'Whether and how repair messages are retried.' },
  RetrySpec: {
    max_attempts: 'The maximum number of attempts to send a repair message.',
    base_sleep_time: 'The delay before the first retry. The delay grows with each attempt.',
    max_sleep_time: 'The maximum delay between two attempts.',
    enabled: 'Whether repair messages are retried.',
    merkle_tree_response: 'Separate retry settings for responses that contain Merkle trees, which are large.',
  },
  RequestSchedulerOptions: {
    throttle_limit: 'The maximum number of requests in progress for one client.',
    default_weight: 'The scheduling weight of a keyspace that is not listed in weights.',
    weights: 'The number of requests that are handled for each keyspace in one scheduling round.',
  },
  JMXServerOptions: {
    enabled: 'Whether the JMX server is started.',
    remote: 'Whether JMX accepts connections from other hosts. With `false`, it accepts only local connections.',
    jmx_port: 'The port for JMX connections.',
    rmi_port: 'The RMI port for JMX. If it is not set, a random port is used, which a firewall may block.',
    authenticate:
      'Whether JMX requires a login. ' +
      'Enable it whenever remote is `true`, because a JMX client can stop the node and read its configuration.',
    password_file: 'The file that lists the JMX users and their passwords.',
    access_file: 'The file that lists the access rights of the JMX users.',
    authorizer: 'The class that checks JMX permissions. `AuthorizationProxy` uses the roles defined in Cassandra.',
    login_config_file: 'The JAAS configuration file for JMX logins.',
    login_config_name: 'The name of the entry to use in the JAAS configuration file.',
    jmx_encryption_options: 'The TLS settings for JMX connections.',
  },
  AutoRepairConfig: {
    enabled: 'Whether the repair scheduler runs, so that nodes take turns repairing their data.',
    repair_type_overrides: 'The options for each type of repair: `full`, `incremental` and `preview_repaired`.',
    global_settings: 'The options that apply to every type of repair.',
    repair_check_interval: 'How often a node checks whether it is its turn to repair.',
    repair_task_min_duration:
      'The minimum duration of one repair task, so that many short tasks do not overload the node.',
    history_clear_delete_hosts_buffer_interval:
      'How long the scheduler keeps the repair history of nodes that have left the cluster.',
    mixed_major_version_repair_enabled: 'Whether automatic repairs continue while nodes run different major versions.',
  },
  AutoRepairOptions: {
    enabled: 'Whether this type of repair is scheduled.',
    min_repair_interval:
      'The minimum time between two repairs of the same node. ' +
      'Every node must be repaired within gc_grace_seconds.',
    ignore_dcs: 'The datacenters that are excluded from automatic repair.',
    parallel_repair_count: 'The number of nodes that repair at the same time.',
    parallel_repair_percentage:
      'The percentage of nodes that repair at the same time. ' +
      'Cassandra uses this or parallel_repair_count, whichever allows more nodes.',
    repair_primary_token_range_only:
      'Whether each node repairs only its primary token ranges, so that each range is repaired once.',
    repair_by_keyspace: 'Whether the tables of a keyspace are repaired together in one session.',
    number_of_repair_threads: 'The number of threads for each repair.',
    sstable_upper_threshold: 'The number of SSTables above which automatic repair skips a table.',
    table_max_repair_time: 'The maximum time spent repairing one table before the scheduler moves on to the next.',
    repair_session_timeout: 'How long a repair session may run before it is abandoned.',
    initial_scheduler_delay: 'How long the repair scheduler waits after the node starts.',
    force_repair_new_node: 'Whether a new node runs a repair as soon as it has joined the cluster.',
    materialized_view_repair_enabled: 'Whether materialized views are also repaired.',
    repair_max_retries: 'How many times a failed repair is retried.',
    repair_retry_backoff: 'The delay before a failed repair is retried.',
    token_range_splitter: 'The class that splits token ranges into repair tasks of limited size.',
  },
  SubnetGroups: { subnets: 'A list of subnets in CIDR notation, such as 10.0.0.0/8.' },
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
      'The addresses of the seed nodes, as one comma-separated string. ' +
      'Use the same list on every node. From each datacenter, list two nodes that are in different racks. ' +
      'Use addresses that all other nodes can reach.',
    resolve_multiple_ip_addresses_per_dns_record:
      'Whether to use every IP address of a seed host name, not only the first (5.0 and later).',
  },
  LZ4Compressor: {
    lz4_compressor_type: 'The LZ4 variant, `fast` or `high`. `high` compresses better, but writes more slowly.',
    lz4_high_compressor_level: 'The compression level of the `high` compressor, from 1 to 17.',
  },
  ZstdCompressor: {
    compression_level: 'The Zstd compression level. Higher levels give smaller files, but write more slowly.',
  },
  JKSKeyProvider: {
    keystore: 'The keystore file that contains the encryption keys.',
    keystore_password: 'The password of the keystore.',
    store_type: 'The format of the keystore, `JCEKS` or `PKCS12`.',
    key_password: 'The password of the key in the keystore.',
  },
  RateBasedBackPressure: {
    high_ratio: 'The fraction of writes that must be acknowledged before the rate limit is raised.',
    factor: 'How quickly the rate limit is lowered and raised.',
    flow: 'Whether writes are limited to the speed of the slowest replica (`SLOW`) or the fastest replica (`FAST`).',
  },
  MutualTlsAuthenticator: {
    validator_class_name:
      'The class that extracts an identity from a certificate, such as `SpiffeCertificateValidator`.',
  },
  MutualTlsWithPasswordFallbackAuthenticator: {
    validator_class_name: 'The class that extracts an identity from a certificate.',
  },
  MutualTlsInternodeAuthenticator: {
    validator_class_name: 'The class that extracts an identity from a certificate.',
    trusted_peer_identities: 'The certificate identities of the nodes that may connect.',
    node_identity: 'The certificate identity of this node.',
  },
  PEMBasedSslContextFactory: {
    private_key: 'The private key in PEM format. Omit it if the keystore is a PEM file.',
    private_key_password: 'The password of the private key.',
    trusted_certificates: 'The trusted certificates against which the certificate of the other side is verified.',
  },
  CassandraCIDRAuthorizer: {
    cidr_checks_for_superusers: 'Whether the IP address restrictions also apply to superusers.',
    cidr_authorizer_mode:
      'Whether access from a disallowed IP address is only logged (`MONITOR`) or rejected (`ENFORCE`).',
    cidr_groups_cache_refresh_interval: 'How often, in minutes, the CIDR groups are reloaded.',
    ip_cache_max_size: 'The maximum number of IP addresses whose CIDR groups are cached.',
  },
  DefaultCryptoProvider: {
    fail_on_missing_provider: 'Whether startup fails if the native cryptography library cannot be loaded.',
  },
  UnifiedCompactionStrategy: {
    scaling_parameters:
      'How eagerly the SSTables of each level are compacted. ' +
      '`T4` is like size-tiered compaction, `L10` is like leveled compaction, and `N` is between the two.',
    target_sstable_size: 'The SSTable size that compaction aims for.',
    base_shard_count: 'The minimum number of shards into which the token range is split.',
    max_sstables_to_compact: 'The maximum number of SSTables in one compaction.',
    sstable_growth: 'How much of the growth in data goes into larger SSTables rather than into more SSTables.',
    min_sstable_size: 'The size below which SSTables are not split into shards.',
  },
  TrieMemtable: {
    shards: 'The number of memtable shards that can be written concurrently. The default is the number of CPU cores.',
  },
  ShardedSkipListMemtable: {
    shards: 'The number of memtable shards that can be written concurrently.',
    serialize_writes:
      'Whether each shard accepts one write at a time, instead of concurrent writes that may have to retry.',
  },
}

/** Descriptions of free-form keys, by path from the top level. `*` matches any key. */
const pathDescriptions: Descriptions = {
  'startup_checks.check_filesystem_ownership':
    'Checks at startup that the correct volumes are mounted, using an ownership file in each data directory.',
  'startup_checks.check_dc': 'Checks at startup that the datacenter of this node has not changed.',
  'startup_checks.check_rack': 'Checks at startup that the rack of this node has not changed.',
  'startup_checks.check_data_resurrection':
    'Keeps a node from starting if it was down for longer than the gc_grace_seconds of any table. ' +
    'Such a node could bring deleted data back.',
  'startup_checks.*.enabled': 'Whether this startup check runs.',
  'startup_checks.*.ownership_token': 'The token that the ownership file must contain.',
  'startup_checks.*.ownership_filename': 'The name of the ownership file.',
  'startup_checks.*.heartbeat_file': 'The file in which the node records when it was last running.',
  'startup_checks.*.excluded_keyspaces': 'The keyspaces that this startup check ignores.',
  'startup_checks.*.excluded_tables': 'The tables that this startup check ignores.',
  'memtable.configurations.*':
    'A memtable configuration with a name that you choose. Tables that do not select one use `default`.',
  'sstable.format.*': 'The options for one SSTable format.',
  'sstable.format.*.row_index_granularity':
    'The amount of data in a partition that one row index entry covers in the `bti` format.',
  'auto_repair.repair_type_overrides.*': 'The options for one type of repair.',
  'minimum_client_driver_versions_warned.*': 'The oldest version of this driver that connects without a warning.',
  'minimum_client_driver_versions_disallowed.*': 'The oldest version of this driver that may connect.',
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
