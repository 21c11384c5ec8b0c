/** Tells what an unknown setting, JVM option or file can change. Most cannot change the outcome of a failure. */
import { type Aspect, allAspects, nodeAspects } from '../source/not-analyzed.ts'

const patternsByAspect: Readonly<Record<Exclude<Aspect, 'settings'>, RegExp>> = {
  membership: /^(?:cluster_name|seed_provider|seeds|auto_bootstrap)$/,
  locations: /^(?:endpoint_snitch|initial_location_provider|dc|rack)$/,
  replication: /token|partitioner|replication|keyspace_rf/,
  network: /^(?:listen_|broadcast_address)|storage_port|server_encryption|internode_(?:encryption|authenticator)/,
  clients: /consistency_levels|^start_native_transport$/,
  authentication: /^auth|authorizer|^role_manager$|^(?:roles|permissions|credentials)_/,
}

/** Takes a top-level key of cassandra.yaml, or the target of an image's variable. */
export function listSettingAspects(name: string): readonly Aspect[] {
  return allAspects.filter(aspect => aspect === 'settings' || patternsByAspect[aspect].test(name))
}

/** The properties that replace a file or a setting, or change how a node joins. Operators spell them with `_`. */
const topologyPropertyPattern =
  /cassandra[._-](?:config|rackdc|settings|system_distributed|(?:ssl_)?storage_port|partitioner)|join_ring|replace_address|initial_token|write_survey|auto_bootstrap/

/** Takes what is known of the text of JVM options. */
export function listJvmOptionAspects(text: string): readonly Aspect[] {
  return topologyPropertyPattern.test(text) ? allAspects : ['settings']
}

/** Takes the standard name of one of a node's files. */
export function listFileAspects(name: string): readonly Aspect[] {
  if (name.endsWith('.options') || name === 'cassandra-env.sh') return ['settings']
  return name.endsWith('.properties') ? ['locations', 'network'] : nodeAspects
}
