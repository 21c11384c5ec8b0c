/**
 * Decides which edits of a node need nothing but a rolling restart. A restart is the plan only for those, because many
 * others also take effect at a restart, and then cut the node off from its peers, its clients or its data.
 */

import { getSettingActivation } from './setting-activation.ts'
import { acceptsSetting, findSettingNameInSeries, getLatestSettingName } from './settings-catalog.ts'
import type { VersionSeries } from './versions/version-series.ts'

/** The settings that need more, besides those that setting-activation-table.ts marks. */
const settingsWithConditions: ReadonlySet<string> = new Set([
  // Where the other nodes find this one.
  ...['addresses_config', 'broadcast_address', 'listen_address', 'listen_interface', 'listen_interface_prefer_ipv6'],
  ...['listen_on_broadcast_address', 'seed_provider', 'prefer_local_connections', 'encryption_options'],
  // Whether and where clients and nodetool can connect.
  ...['broadcast_rpc_address', 'rpc_address', 'rpc_interface', 'rpc_interface_prefer_ipv6', 'rpc_port', 'start_rpc'],
  ...['native_transport_port', 'native_transport_port_ssl', 'start_native_transport', 'jmx_server_options'],
  ...['native_transport_allow_older_protocols', 'native_transport_max_negotiable_protocol_version'],
  ...['cidr_authorizer', 'crypto_provider', 'minimum_client_driver_versions_disallowed'],
  ...['auth_read_consistency_level', 'auth_write_consistency_level'],
  ...['read_consistency_levels_disallowed', 'write_consistency_levels_disallowed'],
  // Whether the node can read its files and its schema, now or after a rollback.
  ...['cdc_enabled', 'cdc_raw_directory', 'sstable', 'uuid_sstable_identifiers_enabled', 'max_value_size', 'memtable'],
  ...['transparent_data_encryption_options', 'dynamic_data_masking_enabled', 'user_defined_functions_enabled'],
  'scripted_user_defined_functions_enabled',
  // What all nodes must have done before one of them changes it.
  ...['accord', 'paxos_state_purging', 'paxos_repair_enabled', 'skip_paxos_repair_on_topology_change'],
])

/** Accepts any name of a setting, dotted for a nested one. A setting that the version does not have needs more. */
export function isPlainRestartSetting(series: VersionSeries, name: string): boolean {
  const latestName = getLatestSettingName(name.split('.')[0]!)
  const { when } = getSettingActivation(series, name)
  return (
    (when === 'restart' || when === 'live') &&
    !settingsWithConditions.has(latestName) &&
    acceptsSetting(series, findSettingNameInSeries(series, latestName) ?? latestName)
  )
}

/** A system property can do anything, such as replace a node, so only these are known to be plain. */
const plainProperties: ReadonlySet<string> = new Set([
  'cassandra.available_processors',
  'cassandra.max_queued_native_transport_requests',
  'cassandra.ring_delay_ms',
  'cassandra.printHeapHistogramOnOutOfMemoryError',
  'io.netty.tryReflectionSetAccessible',
  'jdk.attach.allowAttachSelf',
  'jdk.nio.maxCachedBufferSize',
])

/** `flag` has no value: `-Xmx`, `-XX:UseG1GC`, `-Dcassandra.join_ring`. */
export function isPlainRestartFlag(flag: string): boolean {
  const [name = ''] = flag.split(' ')
  if (name.startsWith('-D')) return plainProperties.has(name.slice(2))
  return /^-(?:X|ea|da|verbose|server|-add-(?:exports|opens))/.test(name)
}
