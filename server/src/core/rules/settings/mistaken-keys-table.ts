/**
 * Keys that are often written in cassandra.yaml but never existed there, with advice on what to use instead. Collected
 * from forum questions, blogs and other products.
 */
import { namePlan, text, type Wording } from '../../format/text.ts'

export interface UnknownSettingAdvice {
  readonly help: Wording
  readonly detail?: string
  /** The intended setting, if there is one. The fix keeps the value. */
  readonly setting?: string
  /** No setting replaces the key, so the fix takes the line out. A `misplaced` value must first be set elsewhere. */
  readonly remove?: true | 'misplaced'
}

const gossipInterval: UnknownSettingAdvice = {
  help: 'Remove the line, because nodes gossip every second and this is not configurable',
  remove: true,
}
const replacement: UnknownSettingAdvice = {
  detail: 'A replacement node starts once with the JVM option `-Dcassandra.replace_address_first_boot=ADDRESS`.',
  help: text`Remove the line, and replace a dead node with ${namePlan('replace-node')}`,
  remove: 'misplaced',
}
const seedList: UnknownSettingAdvice = {
  help: 'Put the seeds in seed_provider, under parameters, as one comma-separated string',
}
const datacenter: UnknownSettingAdvice = {
  help: 'Remove the line, and on a new node set `dc=…` in cassandra-rackdc.properties',
  remove: 'misplaced',
}
const readRepairChance: UnknownSettingAdvice = {
  detail: 'It was a CQL table option, and was removed in Cassandra 4.0.',
  help: 'Remove the line',
  remove: true,
}
const heapSize: UnknownSettingAdvice = {
  help: 'Remove the line, and set the heap size with the JVM options `-Xms` and `-Xmx`',
  remove: 'misplaced',
}
const renameFromDse = (setting: string): UnknownSettingAdvice => ({
  detail: 'It is a DataStax Enterprise setting.',
  help: `Use ${setting}, which is its name in Apache Cassandra`,
  setting,
})

const mistakenKeys: { readonly [key: string]: UnknownSettingAdvice } = {
  gossip_interval_ms: gossipInterval,
  gossip_interval_in_ms: gossipInterval,
  gossip_interval: gossipInterval,
  failure_detector_timeout_in_ms: {
    help: 'Remove the line, and use phi_convict_threshold to control how soon a node is marked down',
    remove: true,
  },
  fd_initial_value_ms: {
    detail:
      'It is the JVM option `-Dcassandra.fd_initial_value_ms=…`. You probably want phi_convict_threshold instead.',
    help: 'Remove the line',
    remove: true,
  },
  shadow_round_ms: {
    detail: 'The gossip shadow round has no setting in this file.',
    help: 'Remove the line',
    remove: true,
  },
  replace_address: replacement,
  'cassandra.replace_address': replacement,
  replace_node: replacement,
  replace_token: replacement,
  seeds: seedList,
  seed: seedList,
  seed_list: seedList,
  seed_nodes: seedList,
  seed_addresses: seedList,
  dc: datacenter,
  datacenter,
  data_center: datacenter,
  rack: { help: 'Remove the line, and on a new node set `rack=…` in cassandra-rackdc.properties', remove: 'misplaced' },
  prefer_local: { help: 'Move the setting to cassandra-rackdc.properties', remove: 'misplaced' },
  snitch: { help: 'Rename the key to endpoint_snitch', setting: 'endpoint_snitch' },
  internode_encryption: {
    help: text`Set it in server_encryption_options; on a running cluster, use ${namePlan('internode-encryption')}`,
  },
  replication: {
    help: 'Remove the line, and set replication per keyspace with `CREATE KEYSPACE … WITH replication = …`',
    remove: true,
  },
  replication_factor: {
    detail: 'From Cassandra 4.1, default_keyspace_rf sets the default replication factor.',
    help: 'Remove the line, because the replication factor is set per keyspace in CQL',
    remove: true,
  },
  read_repair_chance: readRepairChance,
  dclocal_read_repair_chance: readRepairChance,
  gc_grace_seconds: { help: 'Remove the line, because it is a table option that you set in CQL', remove: true },
  max_hints_size_per_host_in_mb: {
    help: 'In Cassandra 4.1 and later, use max_hints_size_per_host, with a unit in the value',
  },
  max_hint_file_size_in_mb: {
    help: 'Use max_hints_file_size_in_mb (max_hints_file_size in Cassandra 4.1 and later)',
    setting: 'max_hints_file_size_in_mb',
  },
  heap_size: heapSize,
  max_heap_size: heapSize,
  heap_newsize: {
    help: 'Remove the line, and set the heap sizes in the JVM options or in cassandra-env.sh',
    remove: 'misplaced',
  },
  native_transport_address: renameFromDse('rpc_address'),
  native_transport_interface: renameFromDse('rpc_interface'),
  native_transport_broadcast_address: renameFromDse('broadcast_rpc_address'),
  address_config: {
    detail: 'The release notes misspell it.',
    help: 'In Cassandra 6.0 and later, rename the key to addresses_config',
    setting: 'addresses_config',
  },
  guardrails: {
    help: 'From Cassandra 4.1, set each guardrail as a top-level setting, such as tables_warn_threshold',
    remove: 'misplaced',
  },
}

export function findUnknownSettingAdvice(key: string): UnknownSettingAdvice | undefined {
  const name = key.toLowerCase()
  return Object.hasOwn(mistakenKeys, name) ? mistakenKeys[name] : undefined
}
