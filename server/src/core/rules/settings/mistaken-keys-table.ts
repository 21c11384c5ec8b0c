/**
 * Keys that are often written in cassandra.yaml but never existed there, with advice on what to use instead. Collected
 * from forum questions, blogs and other products.
 */

export interface UnknownSettingAdvice {
  /** The last sentence of the message, which says what to do instead. */
  readonly advice: string
  /** The intended setting, if there is one. The fix keeps the value. */
  readonly setting?: string
  /** No setting replaces the key, so the fix deletes the line. */
  readonly remove?: true
}

const mistakenKeys: { readonly [key: string]: UnknownSettingAdvice } = {
  gossip_interval_ms: {
    advice: 'Nodes gossip every second, and this interval is not configurable. Remove the line.',
    remove: true,
  },
  gossip_interval_in_ms: {
    advice: 'Nodes gossip every second, and this interval is not configurable. Remove the line.',
    remove: true,
  },
  gossip_interval: {
    advice: 'Nodes gossip every second, and this interval is not configurable. Remove the line.',
    remove: true,
  },
  failure_detector_timeout_in_ms: {
    advice: 'Use phi_convict_threshold to control how soon a node is marked down.',
    remove: true,
  },
  fd_initial_value_ms: {
    advice:
      'It is the JVM option `-Dcassandra.fd_initial_value_ms=…`. You probably want phi_convict_threshold instead.',
    remove: true,
  },
  shadow_round_ms: { advice: 'The gossip shadow round has no setting in this file. Remove the line.', remove: true },
  replace_address: {
    advice: 'Start the new node once with the JVM option `-Dcassandra.replace_address_first_boot=ADDRESS`.',
    remove: true,
  },
  'cassandra.replace_address': {
    advice: 'Start the new node once with the JVM option `-Dcassandra.replace_address_first_boot=ADDRESS`.',
    remove: true,
  },
  replace_node: {
    advice: 'Start the new node once with the JVM option `-Dcassandra.replace_address_first_boot=ADDRESS`.',
    remove: true,
  },
  replace_token: {
    advice: 'Start the new node once with the JVM option `-Dcassandra.replace_address_first_boot=ADDRESS`.',
    remove: true,
  },
  seeds: { advice: 'Put the seeds in seed_provider, under parameters, as one comma-separated string.' },
  seed: { advice: 'Put the seeds in seed_provider, under parameters, as one comma-separated string.' },
  seed_list: { advice: 'Put the seeds in seed_provider, under parameters, as one comma-separated string.' },
  seed_nodes: { advice: 'Put the seeds in seed_provider, under parameters, as one comma-separated string.' },
  seed_addresses: { advice: 'Put the seeds in seed_provider, under parameters, as one comma-separated string.' },
  dc: { advice: 'It belongs in cassandra-rackdc.properties.', remove: true },
  rack: { advice: 'It belongs in cassandra-rackdc.properties.', remove: true },
  datacenter: { advice: 'It belongs in cassandra-rackdc.properties, as `dc=…`.', remove: true },
  data_center: { advice: 'It belongs in cassandra-rackdc.properties, as `dc=…`.', remove: true },
  prefer_local: { advice: 'It belongs in cassandra-rackdc.properties.', remove: true },
  snitch: { advice: 'The setting is called endpoint_snitch.', setting: 'endpoint_snitch' },
  internode_encryption: { advice: 'It belongs in server_encryption_options.' },
  replication: {
    advice: 'Replication is set per keyspace in CQL, with `CREATE KEYSPACE … WITH replication = …`.',
    remove: true,
  },
  replication_factor: {
    advice:
      'The replication factor is set per keyspace in CQL. From Cassandra 4.1, default_keyspace_rf sets its default.',
    remove: true,
  },
  read_repair_chance: { advice: 'It was a CQL table option, and was removed in Cassandra 4.0.', remove: true },
  dclocal_read_repair_chance: { advice: 'It was a CQL table option, and was removed in Cassandra 4.0.', remove: true },
  gc_grace_seconds: { advice: 'It is a table option that you set in CQL.', remove: true },
  max_hints_size_per_host_in_mb: {
    advice: 'In Cassandra 4.1 and later, use max_hints_size_per_host, with a unit in the value.',
  },
  max_hint_file_size_in_mb: {
    advice: 'The setting is called max_hints_file_size_in_mb (max_hints_file_size in Cassandra 4.1 and later).',
    setting: 'max_hints_file_size_in_mb',
  },
  heap_size: { advice: 'Set the heap size with the JVM options `-Xms` and `-Xmx`.', remove: true },
  max_heap_size: { advice: 'Set the heap size with the JVM options `-Xms` and `-Xmx`.', remove: true },
  heap_newsize: { advice: 'Set the heap sizes in the JVM options or in cassandra-env.sh.', remove: true },
  native_transport_address: {
    advice: 'It is a DataStax Enterprise setting. Apache Cassandra calls it rpc_address.',
    setting: 'rpc_address',
  },
  native_transport_interface: {
    advice: 'It is a DataStax Enterprise setting. Apache Cassandra calls it rpc_interface.',
    setting: 'rpc_interface',
  },
  native_transport_broadcast_address: {
    advice: 'It is a DataStax Enterprise setting. Apache Cassandra calls it broadcast_rpc_address.',
    setting: 'broadcast_rpc_address',
  },
  address_config: {
    advice: 'In Cassandra 6.0 and later, the setting is called addresses_config. The release notes misspell it.',
    setting: 'addresses_config',
  },
  guardrails: {
    advice: 'From Cassandra 4.1, each guardrail is a separate top-level setting, such as tables_warn_threshold.',
    remove: true,
  },
}

export function findUnknownSettingAdvice(key: string): UnknownSettingAdvice | undefined {
  const name = key.toLowerCase()
  return Object.hasOwn(mistakenKeys, name) ? mistakenKeys[name] : undefined
}
