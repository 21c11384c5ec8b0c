/**
 * What a running cluster needs to take an edit of a setting or a Java option. Without a row, that is a rolling restart.
 *
 * `npm run conformance -- sources` looks up the commands in the source code of each version, and
 * `npm run lab:changes -- --commands` compares each with a restart of a real node.
 */
import type { VersionSeries } from './versions/version-series.ts'

/** The arguments of nodetool that set a value until the next restart. */
export interface LiveCommand {
  /** The value follows, unless the setting is a switch or has no `unit`. */
  readonly set: string
  /** For a switch, which `set` turns on. */
  readonly off?: string
  /** The size of the argument's unit, in milliseconds, bytes or bytes per second. */
  readonly unit?: number
  /** Prints the value. */
  readonly get?: string
  /** The smallest argument that does what a start would do. */
  readonly min?: number
  /** A setting whose default a start computes from this one. The command leaves it, so it cannot apply an edit. */
  readonly misses?: string
}

/** `off` includes a line that is deleted. */
export type Direction = 'any' | 'on' | 'off' | 'lower' | { readonly to: string }

export interface SettingNeed {
  /**
   * - `first-start`: only a node that has not joined reads it.
   * - `saved`: the node compares it with the value in its data.
   * - `directory`: the node does not find the files that it leaves there.
   */
  readonly kind?: 'first-start' | 'saved' | 'directory'
  /** What a node does without the line, if its version has no default value. */
  readonly whenAbsent?: string
  /** The direction that a restart cannot take safely, and a sentence that says why. */
  readonly unsafe?: readonly [Direction, string]
  /** In that direction, the node does not start. */
  readonly stopsNode?: true
  /** A procedure has a step for that direction, so the opposite edit can be undone. */
  readonly hasProcedure?: true
  /** What must hold before the restart. */
  readonly before?: readonly [Direction, string]
  /** What to do after the restart. */
  readonly after?: readonly [Direction, string]
  /** By the version series from which it applies. */
  readonly commands?: { readonly [S in VersionSeries]?: LiveCommand | undefined }
}

const [kibibyte, mebibyte, megabit] = [2 ** 10, 2 ** 20, 125_000]

const command = (name: string, unit = 1, argument = ''): LiveCommand => ({
  set: `set${name} ${argument}`.trim(),
  get: `get${name} ${argument}`.trim(),
  unit,
})

/** A start raises a shorter timeout to 10 ms. */
const timeout = (type: string): LiveCommand => ({ ...command('timeout', 1, type), min: 10 })
const since = (series: VersionSeries, live: LiveCommand): SettingNeed => ({ commands: { [series]: live } })

/** Without its option, the command sets another limit, or takes megabits where the file has MiB. */
const streamLimit = (name: string): SettingNeed => ({
  commands: { '3.11': command(name, megabit), '4.1': command(name, mebibyte, '-m') },
})

const compactors = command('concurrentcompactors')
const writers = command('concurrency', 1, 'MutationStage')

const ordered = (why: string): SettingNeed => ({ unsafe: ['any', why] })
const nodeAddress = ordered('Peers, seed lists and firewalls know the old address.')
const clientAddress = ordered('Contact points and firewalls know the old address.')
const storagePort = ordered('A peer is known by its address and port, and a seed without a port gets the local one.')
const clientPort = ordered('A driver uses one port for all nodes.')
const access = ordered('Clients without credentials or grants lose their access.')
const location = ordered('Each node has saved the datacenter and rack that it joined with.')
const tlsMode = ordered('Peers or clients without TLS, or without a fitting certificate, are refused.')
const missedWrites = 'Run `nodetool repair -full -pr` on each node, because nodes that restarted got no hints.'

const tlsOptions = (section: string, others: string): Readonly<Record<string, SettingNeed>> => ({
  [section]: {
    before: ['any', `The ${others} trust each node's certificate, and have a protocol and a cipher in common with it.`],
  },
  [`${section}.enabled`]: tlsMode,
  [`${section}.optional`]: { unsafe: ['off', tlsMode.unsafe![1]], hasProcedure: true },
  [`${section}.require_client_auth`]: { unsafe: ['on', tlsMode.unsafe![1]] },
  [`${section}.require_endpoint_verification`]: { unsafe: ['on', tlsMode.unsafe![1]] },
})

/** By the newest name of the setting. A row for a section holds for its settings that have none. */
export const settingNeeds: Readonly<Record<string, SettingNeed>> = {
  allocate_tokens_for_keyspace: { kind: 'first-start' },
  allocate_tokens_for_local_replication_factor: { kind: 'first-start' },
  auto_bootstrap: { kind: 'first-start' },
  initial_token: { kind: 'first-start' },

  cluster_name: { kind: 'saved' },
  num_tokens: { kind: 'saved' },
  partitioner: { kind: 'saved' },

  cdc_raw_directory: { kind: 'directory' },
  commitlog_directory: { kind: 'directory' },
  data_file_directories: { kind: 'directory' },
  hints_directory: { kind: 'directory' },
  local_system_data_file_directory: { kind: 'directory' },

  addresses_config: nodeAddress,
  broadcast_address: nodeAddress,
  listen_address: nodeAddress,
  listen_interface: nodeAddress,
  listen_interface_prefer_ipv6: nodeAddress,
  listen_on_broadcast_address: { unsafe: ['off', nodeAddress.unsafe![1]] },
  ssl_storage_port: storagePort,
  storage_port: storagePort,
  endpoint_snitch: location,
  initial_location_provider: location,
  internode_authenticator: ordered('A peer that it rejects is cut off.'),

  broadcast_rpc_address: clientAddress,
  rpc_address: clientAddress,
  rpc_interface: clientAddress,
  rpc_interface_prefer_ipv6: clientAddress,
  native_transport_port: clientPort,
  native_transport_port_ssl: clientPort,
  start_native_transport: { unsafe: ['off', 'After the restarts, no node accepts clients.'] },

  authenticator: access,
  authorizer: access,
  cidr_authorizer: access,
  network_authorizer: access,
  role_manager: access,

  ...tlsOptions('client_encryption_options', 'clients'),
  ...tlsOptions('server_encryption_options', 'other nodes'),
  'server_encryption_options.internode_encryption': tlsMode,
  'server_encryption_options.legacy_ssl_storage_port_enabled': {
    unsafe: ['off', 'A peer that still connects to ssl_storage_port is cut off.'],
  },

  accord: ordered('All nodes must agree on how they run transactions.'),
  cdc_enabled: { before: ['off', 'No consumer needs the changes of a table with `cdc = true`.'] },
  dynamic_data_masking_enabled: { unsafe: ['off', 'Masked columns are then returned in the clear.'] },
  max_value_size: { unsafe: ['lower', 'An SSTable with a larger value is then read as corrupt.'] },
  paxos_state_purging: {
    whenAbsent: 'legacy',
    unsafe: [{ to: 'legacy' }, 'After another mode, lightweight transactions can give wrong results. Use `gc_grace`.'],
    before: [{ to: 'repaired' }, 'Every node runs with `paxos_variant: v2`, and Paxos repairs are scheduled.'],
  },
  paxos_variant: {
    whenAbsent: 'v1',
    unsafe: [{ to: 'v1' }, 'Clients must first stop committing at ANY or ONE.'],
    before: ['any', 'Every node runs 4.1 or later, and you have run `nodetool repair -full -pr` on each.'],
  },
  scripted_user_defined_functions_enabled: { unsafe: ['off', 'Existing functions then fail when they are called.'] },
  storage_compatibility_mode: ordered('All nodes must finish one mode before the next, and there is no way back.'),
  transient_replication_enabled: { unsafe: ['off', 'A keyspace with transient replicas can then not be loaded.'] },
  transparent_data_encryption_options: {
    before: ['any', 'The key provider still has the old key, which the stored hints need.'],
  },
  user_defined_functions_enabled: { unsafe: ['off', 'Existing functions then fail when they are called.'] },
  uuid_sstable_identifiers_enabled: {
    unsafe: ['off', 'Once it has written an SSTable with such an identifier, a node needs the setting for good.'],
    stopsNode: true,
  },

  hinted_handoff_disabled_datacenters: { after: ['on', missedWrites] },
  hinted_handoff_enabled: {
    after: ['off', missedWrites],
    ...since('3.11', { set: 'enablehandoff', off: 'disablehandoff', get: 'statushandoff' }),
  },
  hinted_handoff_throttle: since('3.11', { set: 'sethintedhandoffthrottlekb', unit: kibibyte }),
  max_hint_window: since('4.0', command('maxhintwindow')),
  seed_provider: {
    before: ['any', 'Each seed has joined and is up (UN).'],
    ...since('4.0', { set: 'reloadseeds', get: 'getseeds' }),
  },

  cas_contention_timeout: since('3.11', timeout('cascontention')),
  counter_write_request_timeout: since('3.11', timeout('counterwrite')),
  range_request_timeout: since('3.11', timeout('range')),
  read_request_timeout: since('3.11', timeout('read')),
  request_timeout: since('3.11', timeout('misc')),
  truncate_request_timeout: since('3.11', timeout('truncate')),
  write_request_timeout: since('3.11', timeout('write')),

  batchlog_replay_throttle: since('4.0', command('batchlogreplaythrottle', kibibyte)),
  column_index_size: since('4.1', command('columnindexsize', kibibyte)),
  compaction_throughput: since('3.11', command('compactionthroughput', mebibyte)),
  concurrent_compactors: {
    commands: { '3.11': compactors, '4.0': { ...compactors, misses: 'concurrent_validations' } },
  },
  concurrent_counter_writes: since('4.0', command('concurrency', 1, 'CounterMutationStage')),
  concurrent_materialized_view_builders: since('4.0', command('concurrentviewbuilders')),
  concurrent_reads: since('4.0', command('concurrency', 1, 'ReadStage')),
  concurrent_writes: { commands: { '4.0': writers, '4.1': { ...writers, misses: 'paxos_repair_parallelism' } } },
  default_keyspace_rf: since('4.1', { ...command('defaultrf'), min: 1 }),
  incremental_backups: since('3.11', { set: 'enablebackup', off: 'disablebackup', get: 'statusbackup' }),
  snapshot_links_per_second: since('4.0', command('snapshotthrottle')),

  entire_sstable_inter_dc_stream_throughput_outbound: since('4.1', command('interdcstreamthroughput', mebibyte, '-e')),
  entire_sstable_stream_throughput_outbound: since('4.1', command('streamthroughput', mebibyte, '-e')),
  inter_dc_stream_throughput_outbound: streamLimit('interdcstreamthroughput'),
  stream_throughput_outbound: streamLimit('streamthroughput'),
}

const oneStart = (why: string, to: string): SettingNeed => ({ unsafe: [{ to }, `${why} Pass it for one start only.`] })
const replacement: SettingNeed = {
  kind: 'first-start',
  unsafe: ['on', 'It is only for an empty node that takes the place of a dead one.'],
}
const openedModule: SettingNeed = { unsafe: ['off', 'Cassandra needs these modules on Java 11 and later.'] }

/** By the option without its value. One that Cassandra itself does not read concerns only its own process. */
export const javaOptionNeeds: Readonly<Record<string, SettingNeed>> = {
  '--add-exports': openedModule,
  '--add-opens': openedModule,

  '-Dcassandra.auto_bootstrap': { kind: 'first-start' },
  '-Dcassandra.initial_token': { kind: 'first-start' },
  '-Dcassandra.replace_address': replacement,
  '-Dcassandra.replace_address_first_boot': replacement,

  '-Dcassandra.autorepair.enable': {
    unsafe: ['off', 'It has added a column to the schema tables.'],
    before: ['on', 'Nothing changes the schema until every node has restarted.'],
  },
  '-Dcassandra.config': ordered('The node then reads another cassandra.yaml.'),
  '-Dcassandra.consistent.rangemovement': oneStart('A later bootstrap can then copy stale data.', 'false'),
  '-Dcassandra.ignore_dc': oneStart('It turns off the check of the saved datacenter.', 'true'),
  '-Dcassandra.ignore_rack': oneStart('It turns off the check of the saved rack.', 'true'),
  '-Dcassandra.join_ring': oneStart('The node then serves no requests.', 'false'),
  '-Dcassandra.load_ring_state': oneStart('The node then forgets its peers at each start.', 'false'),
  '-Dcassandra.native_transport_port': clientPort,
  '-Dcassandra.ssl_storage_port': storagePort,
  '-Dcassandra.start_native_transport': oneStart('The node then accepts no clients.', 'false'),
  '-Dcassandra.storage_port': storagePort,
  '-Dcassandra.storagedir': ordered('It is the parent of every directory that cassandra.yaml does not set.'),

  ...Object.fromEntries(
    [
      ...['available_processors', 'disable_auth_caches_remote_configuration', 'expiration_date_overflow_policy'],
      ...['jmx.authorizer', 'jmx.local.port', 'jmx.remote.login.config', 'jmx.remote.port', 'libjemalloc', 'logdir'],
      ...['max_local_pause_in_ms', 'max_queued_native_transport_requests', 'metricsReporterConfigFile'],
      ...['printHeapHistogramOnOutOfMemoryError', 'ring_delay_ms', 'skip_wait_for_gossip_to_settle'],
      ...['disable_stcs_in_l0', 'superuser_setup_delay_ms', 'triggers_dir'],
    ].map(name => [`-Dcassandra.${name}`, {}]),
  ),
}

/** For any other property of Cassandra, which can do anything. */
export const unknownPropertyNeed: SettingNeed = {
  unsafe: ['on', 'Foretell does not know what this property does to a running cluster.'],
}
